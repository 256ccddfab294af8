// @tag slow
import assert from 'node:assert/strict';
import { auditRun } from './audit.ts';
import { AUDITORS } from './auditors/s3.ts';
import { itIsTrueInFreePlay } from './declare.ts';
import { itIsTrueInScenes } from './flawed-scenes.ts';

describe('the S3 simulator in free play', () => {
  itIsTrueInFreePlay(AUDITORS);

  it('keeps the disk of a dropped message while that is told', async () =>
    assert.equal((await auditRun(AUDITORS[0], 111)).report, undefined));
});

describe('S3 with a broken rule', () =>
  itIsTrueInScenes(AUDITORS[0], 's3-inside', {
    'late-witnesses': /This read is stale/,
    'one-witness': /One witness knows of no later write/,
    'forgetful-witnesses': /Two witnesses know of no later write/,
    'one-index-replica': /This read is stale/,
  }));
