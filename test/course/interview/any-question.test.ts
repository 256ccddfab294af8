import assert from 'node:assert/strict';
import { questionAbout } from '../../../src/course/experience/weak-spots.ts';
import {
  anyQuestion,
  nameOfQuestion,
  readGoals,
  requirePrompt,
  sharedDives,
} from '../../../src/course/interview/any-question.ts';
import { renderSnippet } from '../../../src/course/pack/markdown.ts';
import { BLANK_QUESTION } from '../../../src/shared/contract/any-question.ts';
import { corePack } from '../pack/loaded.ts';
import { DESIGN } from './box-office.ts';

const posed = (changes: object) => ({
  ...BLANK_QUESTION,
  prompt: 'Design a kiosk.',
  load: '5k',
  p99: '300 ms',
  ...changes,
});

describe('a question that no pack has', () => {
  for (const p99 of ['300 ms', '300', '0.3s', 'p99 < 300ms'])
    it(`reads the latency goal "${p99}"`, () => assert.deepEqual(readGoals(posed({ p99 })), { load: 5000, p99: 0.3 }));

  for (const [changes, message] of [
    [{ load: '1M a day' }, /requests a second/],
    [{ p99: 'fast' }, /p99 latency/],
    [{ p99: '30 s' }, /50 ms to 10 s/],
  ] as const)
    it(`says what is wrong with ${JSON.stringify(changes)}`, () =>
      assert.throws(() => readGoals(posed(changes)), message));

  it('needs a prompt', () => assert.throws(() => requirePrompt(posed({ prompt: ' ' })), /no question yet/));

  it('keeps its prompt as text', () => {
    const { html } = renderSnippet(anyQuestion(posed({ prompt: '# <b>2*3*4</b> [a](b)' })).prompt);
    assert.equal(html.split('\n')[0], '<p># &lt;b&gt;2*3*4&lt;/b&gt; [a](b)</p>');
  });

  it('is named by its first sentence', () => {
    assert.equal(nameOfQuestion(posed({ prompt: 'Serve 1.5M kiosks. Go.' })), 'Serve 1.5M kiosks');
    assert.match(nameOfQuestion(posed({ prompt: 'word '.repeat(99) })), /^(word ){11}word…$/);
  });

  it('is offered the deep dives whose blanks all have defaults', async () => {
    const ids = sharedDives(await corePack()).map(({ id }) => id);
    assert.deepEqual([ids.length, ids.includes('hot-writes'), ids.includes('flash-stock')], [16, true, false]);
  });

  it('can be a system that the candidate built', () => {
    const texts = { name: 'Kiosks', drawing: DESIGN, load: '5k', goals: 'errors below 1%\np99 below 0.3 s' };
    assert.deepEqual(questionAbout({ texts }), posed({ prompt: 'Kiosks', load: '5,000', design: DESIGN }));
  });
});
