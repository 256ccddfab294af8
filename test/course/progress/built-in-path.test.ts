// @tag slow
import assert from 'node:assert/strict';
import { nodeFiles } from '#course/pack/files/node-files.ts';
import { loadSearchEntries } from '#course/pack/search/entries.ts';
import { SearchIndex } from '#course/pack/search/search.ts';
import { nextStep } from '#course/progress/next-step.ts';
import { recordAnswer, recordGrade, setItemDone, NO_PROGRESS } from '#course/progress/progress.ts';
import { stepWith } from '#course/progress/steps.ts';
import { CORE, corePack } from '../pack/loaded.ts';

function finish(progress, key, now: number) {
  if (key.kind === 'question') return recordAnswer(progress, key, true, now);
  return key.kind === 'exercise' ? recordGrade(progress, key, [], [], now) : setItemDone(progress, key, true, now);
}

/** The topic, counted from 1, in which a newcomer who only presses Continue first meets this kind of step. */
async function firstTopicWith(kind: string): Promise<number> {
  const topics = (await corePack()).modules.flatMap((module) => module.topics);
  let progress = NO_PROGRESS;
  for (let now = 1; ; now++) {
    const key = nextStep(progress, topics);
    assert.ok(key, `The path has no ${kind}.`);
    const index = topics.findIndex(({ topicId }) => topicId === key.topicId);
    if (stepWith(topics[index], key).kind === kind) return index + 1;
    progress = finish(progress, key, now);
  }
}

describe('a newcomer to the built-in course', () => {
  it('reaches a puzzle in the first topic', async () => assert.equal(await firstTopicWith('puzzle'), 1));

  it('writes code by the third topic', async () => assert.ok((await firstTopicWith('exercise')) <= 3));

  it('finds simulators, flow questions and exercises by searching', async () => {
    const index = await SearchIndex.of(await loadSearchEntries(await corePack(), nodeFiles(CORE)));
    const found = ['CAP simulator', 'find the race', 'java'].map((query) => index.find(query)[0].entry);
    assert.deepEqual(
      found.map(({ kind }) => kind),
      ['simulation', 'flow-question', 'exercise'],
    );
    assert.equal(found[0].topicId, 'cap');
  });
});
