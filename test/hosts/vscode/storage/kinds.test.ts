import assert from 'node:assert/strict';
import { ALL_KINDS, KINDS, RANKS } from '#hosts/vscode/storage/kinds.ts';

const namesOf = (isWanted): string => ALL_KINDS.flatMap(([name, kind]) => (isWanted(kind) ? name : [])).join(' ');

describe('the kinds of stored data', () => {
  it('are exported only if they are meant for another computer', () =>
    assert.equal(
      namesOf(({ travels }) => travels),
      'answers drafts earlierVersions deletions predictions plan pictures results rounds hints revisions failures whereabouts closedPanels languageModel',
    ));

  it('leave a full backup in this order: replays, conversations and earlier versions, and then all other work', () => {
    assert.deepEqual(
      Object.values(RANKS)
        .toSorted()
        .map((rank) => namesOf(({ backup }) => backup?.('any') === rank)),
      [
        'predictions runs',
        'earlierVersions',
        'answers drafts deletions plan results rounds hints revisions folders whereabouts',
      ],
    );
    assert.deepEqual(
      [KINDS.answers.backup('interview/5'), KINDS.drafts.backup('interview {}')],
      [RANKS.conversation, RANKS.conversation],
    );
  });
});
