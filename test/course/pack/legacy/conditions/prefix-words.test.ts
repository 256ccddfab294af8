import assert from 'node:assert/strict';
import { affirms, splitIntoClauses } from '../../../../../src/design/drawing/model/mentions.ts';
import { packOf } from '../../loaded.ts';
import { load, SAMPLE } from '../../packs.ts';

const QUESTIONS = 'topics/order/questions.yaml';

async function finds(engine, word, label) {
  const question = `  - id: desk
    kind: design
    difficulty: beginner
    prompt: Design a desk.
    rubric: [Stores orders.]
    solution: Store it.
    conditions:
      load: 5
      requests: [{ name: order, share: 1, does: writes }]
      goals: [errors below 1%]
      responsibilities: [{ id: hide, does: hides it, otherwise: It leaks., remedy: Hide it., words: ["${word}"] }]
`;
  const manifest = SAMPLE['pack.json'].replace('^0.1.0', engine);
  const pack = packOf(await load({ ...SAMPLE, 'pack.json': manifest, [QUESTIONS]: SAMPLE[QUESTIONS] + question }));
  const { questions } = pack.modules.flatMap(({ topics }) => topics).find(({ topicId }) => topicId === 'order');
  return affirms(splitIntoClauses(label), questions.at(-1).conditions.responsibilities[0].words);
}

describe("a responsibility's words", () => {
  for (const [engine, word, label, expected] of [
    ['^0.1.9', 'encr', 'Encryption', true],
    ['^0.1.9', 'encr + disk', 'Disk encryption', true],
    ['^0.1.9', 'enc', 'Encryption', false],
    ['^0.1.10', 'encr', 'Encryption', false],
    ['^0.1.10', 'encr*', 'Encryption', true],
  ])
    it(`in a pack for ${engine}, "${word}" ${expected ? 'finds' : "doesn't find"} "${label}"`, async () => {
      assert.equal(await finds(engine, word, label), expected);
    });
});
