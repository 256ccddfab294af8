// @tag second-half
import { expectToFit } from './fit.ts';
import { EXPERIMENTS, SCENES } from './stills.ts';

describe('all of the course’s still pictures', () => expectToFit(SCENES, EXPERIMENTS));
