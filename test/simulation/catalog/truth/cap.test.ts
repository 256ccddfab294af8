// @tag slow
import { AUDITORS } from './auditors/cap.ts';
import { itIsTrueInFreePlay } from './declare.ts';

describe('the CAP and quorum simulators in free play', () => itIsTrueInFreePlay(AUDITORS));
