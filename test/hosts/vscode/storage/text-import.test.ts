import assert from 'node:assert/strict';
import { deletionOf, recordDeletion } from '#hosts/vscode/storage/deletions.ts';
import { keepVersion, storedVersionsOf } from '#hosts/vscode/storage/earlier-versions.ts';
import { fingerprintOf } from '#hosts/vscode/storage/passages.ts';
import { mergeTexts } from '#hosts/vscode/storage/text-import.ts';
import { readText, writeText } from '#hosts/vscode/storage/texts.ts';
import { createTimedStores } from './in-memory.ts';

const PAGE = { kind: 'drafts', key: 'page' };

/**
 * Builds a side from its parts. "ab@2" is a text with two passages that was edited at 2, "(c@1)" is an earlier version,
 * "[c@1]" one that isn't exported, "-@3" a deletion at 3, and "-c" the deletion of a version.
 */
async function sideWith(parts: string) {
  const stores = createTimedStores();
  for (const [, mark, letters, at] of parts.matchAll(/(?<=^| )([-([]?)([a-z]*)(?:@(\d))?/gu)) {
    const text = { ...PAGE, value: [...letters], changedAt: Number(at) };
    if (mark === '-')
      await recordDeletion(
        stores,
        PAGE,
        at ? { at: text.changedAt, versions: [] } : { versions: [fingerprintOf(text)] },
      );
    else if (mark) await keepVersion(stores, { ...text, ...(mark === '[' && { isLocal: true }) });
    else if (at) await writeText(stores, text, text.changedAt);
  }
  return stores;
}

function print(stores): string {
  const tell = ({ value, changedAt }): string => `${value.join('')}@${changedAt}`;
  const [text, { at }] = [readText(stores, PAGE), deletionOf(stores, PAGE)];
  const versions = storedVersionsOf(stores, PAGE).map((each) => (each.isLocal ? `[${tell(each)}]` : `(${tell(each)})`));
  return [text && tell(text), ...versions, at && `-@${at}`].filter(Boolean).join(' ');
}

async function merge(own, file) {
  return Object.fromEntries(Object.entries(await mergeTexts(own, file)).filter(([, count]) => count !== 0));
}

describe('an imported text', () => {
  for (const [rule, own, file, merged, changes = {}] of [
    ['is added with its time and its versions', '', 'a@2 (b@1) (c@1)', 'a@2 (b@1) (c@1)'],
    ['replaces an earlier one', 'a@1', 'b@2', 'b@2 (a@1)', { replaced: 1 }],
    ['replaces an earlier one silently if it has all of its words', 'a@1', 'ab@2', 'ab@2'],
    ['loses at the same time', 'a@2', 'b@2', 'a@2 (b@2)', { passedOver: 1 }],
    ['loses silently if it has no other words', 'ab@2', 'a@1', 'ab@2'],
    ['loses silently if it is a version already', 'a@2 (b@1)', 'b@1', 'a@2 (b@1)'],
    ['loses to one of unknown age', 'a@0', 'b@2', 'a@0 (b@2)', { passedOver: 1 }],
    ['gives its time to the same one of unknown age', 'a@0', 'a@2', 'a@2'],
    ['without words loses to an earlier one with words', 'a@1', '@2', 'a@1'],
    ['wins against a later one without words', '@2', 'a@1', 'a@1'],
    ['without words is added in spite of a deletion', '-@3', '@2', '@2 -@3'],
    ['stays out if it was deleted here since', '-@2', 'a@2 (b@1)', '-@2', { deletedHere: 1 }],
    ['stays out silently if it was typed again', 'a@3 -@2', 'a@1', 'a@3 -@2'],
    ['is added if it was edited after its deletion', '-@2', 'a@3 (b@2)', 'a@3 -@2'],
    ['becomes no version that was deleted here', 'a@3 -b -c', 'b@2 (c@1) (d@1)', 'a@3 (d@1)'],
    ['that was deleted leaves a local version', 'a@2 (b@1)', '-@2', '[a@2] [b@1] -@2', { deletedElsewhere: 1 }],
    [
      'that was deleted leaves a later edit',
      'a@5 (b@4) (c@2) (d@1)',
      '-@3',
      'a@5 (b@4) [c@2] [d@1] -@3',
      { deletedElsewhere: 2 },
    ],
    ['that was deleted leaves one of unknown age', 'a@0', '-@3', 'a@0 -@3'],
    ['that was deleted leaves a page without words', '@1', '-@3', '@1 -@3'],
    ['that was deleted and typed again replaces silently', 'a@1', 'ab@3 -@2', 'ab@3 -@2'],
    ['that was deleted twice keeps the later deletion', '-@4', '-@2', '-@4'],
    [
      'makes a version local that was deleted there',
      'a@3 (b@2) (c@1)',
      '-b',
      'a@3 [b@2] (c@1)',
      { deletedElsewhere: 1 },
    ],
    ['makes the text that it replaces local if that was deleted there', 'a@1', 'b@2 -a', 'b@2 [a@1]', { replaced: 1 }],
  ] as const)
    it(`${rule}, and a second import changes nothing`, async () => {
      const sides = [await sideWith(own), await sideWith(file)];
      assert.deepEqual([await merge(...sides), print(sides[0])], [changes, merged]);
      const { deletedHere } = changes;
      assert.deepEqual([await merge(...sides), print(sides[0])], [deletedHere ? { deletedHere } : {}, merged]);
    });

  it('is counted with the others that have met the same fate', async () => {
    const [own, file] = [createTimedStores(), createTimedStores()];
    for (const key of ['a', 'b']) {
      for (const [fate, mine, theirs] of [
        ['replaced', 1, 2],
        ['passed', 2, 1],
      ]) {
        await own.answers.update(`${fate} ${key}`, 'Mine', mine);
        await file.answers.update(`${fate} ${key}`, 'Theirs', theirs);
      }
      for (const [name, deleting, keeping] of [
        ['here', own, file],
        ['there', file, own],
      ] as const) {
        await keeping.answers.update(`${name} ${key}`, 'Words', 1);
        await recordDeletion(deleting, { kind: 'answers', key: `${name} ${key}` }, { at: 2, versions: [] });
      }
    }
    assert.deepEqual(await merge(own, file), { replaced: 2, passedOver: 2, deletedHere: 2, deletedElsewhere: 2 });
  });

  for (const key of ['interview/1', 'experience/story/1', 'experience/project/1'])
    it(`doesn't replace ${key} if this version can't read it`, async () => {
      const [own, file] = [createTimedStores(), createTimedStores()];
      await own.answers.update(key, '{"at": "of a later version"}', 1);
      await file.answers.update(key, '{"title": "Theirs"}', 2);
      assert.deepEqual(await merge(own, file), { passedOver: 1 });
    });
});
