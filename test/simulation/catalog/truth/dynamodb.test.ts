// @tag slow
import { AUDITORS } from './auditors/dynamodb.ts';
import { itIsTrueInFreePlay } from './declare.ts';
import { itIsTrueInScenes } from './flawed-scenes.ts';

describe('the DynamoDB simulator in free play', () => itIsTrueInFreePlay(AUDITORS));

describe('DynamoDB with a broken rule', () =>
  itIsTrueInScenes(AUDITORS[0], 'dynamo-to-dynamodb', {
    'no-lease-wait': /asks for a lease at once/,
    'expired-lease': /although its lease has expired/,
    'one-log': /only its own log has it/,
    'dropped-record': /drops log record 2/,
    'follower-read': /This read is stale/,
  }));
