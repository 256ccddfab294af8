// @tag slow
/** Which passages of the built-in course go along with a question. */
import assert from 'node:assert/strict';
import { coachRequests } from '#course/coach/requests.ts';
import { EMPTY_THREAD } from '#course/coach/thread.ts';
import { loadSearchEntries } from '#course/pack/search/entries.ts';
import { SearchIndex } from '#course/pack/search/search.ts';
import { nodeFiles } from '#course/pack/files/node-files.ts';
import { CORE, corePack } from '../pack/loaded.ts';
import { PAGE } from './talk.ts';

describe("the search's passages in a request", () => {
  let course: SearchIndex;
  before(async () => {
    course = await SearchIndex.of(await loadSearchEntries(await corePack(), nodeFiles(CORE)));
  });

  function topicsFor(...questions: string[]): string[] {
    const said = questions.map((text) => ({ from: 'candidate', text }));
    const material = { brief: PAGE, guide: '', learner: '', course };
    const [messages] = coachRequests({ ...EMPTY_THREAD, said }, material);
    return [...new Set(messages.at(-1).text.match(/(?<=course:core\/)[\w-]+/gu))];
  }

  it('are left out of a question that has only common words', () => {
    for (const question of ['What if n4 stays down?', 'Can you explain that again with an example?'])
      assert.deepEqual(topicsFor(question), [], question);
  });

  it('go along with a single word that names a term', () => assert.ok(topicsFor('What is a saga?').includes('saga')));

  it('fit the latest question, or the one before it if that says nothing of its subject', () => {
    const [fencing, kafka] = ['What is a fencing token?', 'Can Kafka lose messages?'];
    assert.deepEqual(topicsFor(kafka, fencing), ['leases-and-fencing']);
    assert.deepEqual(topicsFor(fencing, 'Why?'), ['leases-and-fencing']);
  });
});
