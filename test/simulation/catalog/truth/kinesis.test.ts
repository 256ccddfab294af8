// @tag slow
import { AUDITORS } from './auditors/kinesis.ts';
import { itIsTrueInFreePlay } from './declare.ts';
import { itIsTrueInScenes } from './flawed-scenes.ts';

describe('the Kinesis simulator in free play', () => itIsTrueInFreePlay(AUDITORS));

describe('Kinesis with a consumer that breaks a rule', () =>
  itIsTrueInScenes(AUDITORS[0], 'kinesis-inside', {
    'child-overtakes': /This is out of order/,
    'child-from-latest': /only what arrives after its first read/,
  }));
