// @tag slow
import { AUDITORS } from './auditors/lambda.ts';
import { itIsTrueInFreePlay } from './declare.ts';

describe('the Lambda simulator in free play', () => itIsTrueInFreePlay(AUDITORS));
