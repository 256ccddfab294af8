/**
 * Finished rounds exactly as releases stored them, in formats 3 to 8. A tab keeps only such a round's key, so what its
 * page doesn't show is looked for in what the next change would store.
 */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { inProject } from '#scripts/lib/project.ts';
import { nodeFiles } from '#course/pack/files/node-files.ts';
import { loadPack } from '#course/pack/loading/load-pack.ts';
import { LanguageModels } from '#hosts/vscode/language-model/language-models.ts';
import { interviewContent, openSession } from '#hosts/vscode/panels/interview/panel.ts';
import { indexOf } from '../../../../course/pack/indexed.ts';
import { corePack, packOf } from '../../../../course/pack/loaded.ts';
import { SAMPLE } from '../../../../course/pack/packs.ts';
import { createMemento, createSecrets, readGuide } from '../../fake.ts';
import { Learner } from '../../learner.ts';
import { runServiceFor } from '../../run-service.ts';
import { signal } from '../kinds.ts';

const FOLDER = inProject('test/fixtures/interview/released');
/** Each has the stored `record`, and the `facts` that the release's own page had. */
const ROUNDS = JSON.parse(readFileSync(`${FOLDER}/rounds.json`, 'utf8'));

const objectsIn = (data) =>
  typeof data === 'object' && data !== null ? [data, ...Object.values(data).flatMap(objectsIn)] : [];

function assertTexts(data, texts: readonly string[]): void {
  const all = objectsIn(data).flatMap(Object.values);
  const gone = texts.filter((text) => !all.some((each) => typeof each === 'string' && each.includes(text)));
  assert.deepEqual(gone, [], 'These texts are gone.');
}

/** Asserts that some object has each name with its value, as a key or as another value. */
function assertPairs(data, pairs): void {
  const objects = objectsIn(data);
  const gone = pairs.filter(
    ([name, value]) =>
      !objects.some((each) => each[name] === value || [name, value].every((it) => Object.values(each).includes(it))),
  );
  assert.deepEqual(gone, [], 'These results are gone.');
}

function assertFeedback({ feedback, dismissed }, facts): void {
  assert.partialDeepStrictEqual(feedback, facts.opinion);
  for (const [sentence, isDismissed] of Object.entries(facts.dismissed ?? {})) {
    const { id } = feedback.gaps.find(({ gap }) => gap === sentence);
    assert.equal(dismissed.includes(id), isDismissed, sentence);
  }
}

describe('a finished round of a release', () => {
  let packs;

  before(async () => {
    const loaded = readdirSync(`${FOLDER}/packs`).map(async (name) => {
      const folder = `${FOLDER}/packs/${name}`;
      return packOf(await loadPack(nodeFiles(folder), { kind: 'folder', folder }, {}));
    });
    packs = (await Promise.all([corePack(), ...loaded])).map((pack) => ({ kind: 'loaded', pack, problems: [] }));
  });

  for (const [name, { subject = { interview: 'design' }, record, facts }] of Object.entries(ROUNDS))
    it(`keeps its texts, drawing and results: ${name}`, async () => {
      const { at, panel } = JSON.parse(record);
      const learner = new Learner(...packs);
      const { vscode } = learner;
      learner.now = at;
      await learner.written.keep(`interview/${at}`, record);
      const models = new LanguageModels(vscode, createMemento(), createSecrets());
      const index = { get: () => indexOf(SAMPLE) };
      const services = { ...learner.services, index, models, runService: runServiceFor(vscode), readGuide };
      const page = await interviewContent(services, { ...subject, past: at }, undefined);
      const session = await openSession(services, subject, () => {}, panel);
      const [shown, stored] = JSON.parse(JSON.stringify([await page.state(), session.toSaved()]));

      assertTexts(shown, facts.shown);
      assertTexts([shown, stored], [...(facts.kept ?? []), ...facts.drawing.split('\n').map((line) => line.trim())]);
      assertPairs(
        [shown, stored],
        [...Object.entries(facts.standings ?? {}), ...(facts.marks ?? []), ...(facts.jobs ?? [])],
      );
      for (const path of facts.paths ?? [])
        assert.ok(
          objectsIn(stored).some((each) => isDeepStrictEqual(each, path)),
          `The path ${path} is gone.`,
        );
      if (facts.opinion) assertFeedback(stored.conversation, facts);
      if (facts.replay) assertTexts(await page.methods.replay({ id: facts.replay.id }, signal), facts.replay.texts);
      page.dispose();
      session.dispose();
    });
});
