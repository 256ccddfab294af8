import assert from 'node:assert/strict';
import { CORE } from '../../../course/pack/loaded.ts';
import { linesOf } from '#harness/expected.ts';
import { until } from '#harness/until.ts';
import { inEditor } from '../../../transcripts/kit/editor.ts';

describe('the Mock Interview page', () => {
  it('offers to resume a mock that is begun beside it, although the mock is saved only later', () =>
    linesOf(
      inEditor(async function* (editor) {
        await editor.install(CORE);
        yield* editor.choosesInterview('Design typeahead');
        yield* editor.runs('mockInterview');
        const { interview, mockList } = editor.parts.panels;
        const [{ content }] = mockList.opened;
        let announced = Promise.resolve(undefined);
        const listening = content.onDidChange(() => (announced = content.state()));
        const resumes = (state) => state?.next.some(({ label }) => label.startsWith('Resume')) ?? false;
        const params = { mode: 'mock', minutes: 45 };
        interview.panels[0].webview.receive({ kind: 'request', id: 1, method: 'begin', params });
        await until(async () => resumes(await content.state()), 'the mock is saved');
        listening.dispose();
        assert.ok(resumes(await announced), 'The page wasn’t told of the saved mock.');
      }),
    ));

  it('offers to resume a round with stories and a design under the name that it was chosen by', () =>
    linesOf(
      inEditor(async function* (editor) {
        await editor.install(CORE);
        yield* editor.choosesInterview('Amazon round');
        yield* editor.asks('converse', { model: '', level: 'senior', remembers: false });
        yield* editor.runs('mockInterview');
        const [{ content }] = editor.parts.panels.mockList.opened;
        const resumed = async () => (await content.state()).next.find(({ label }) => label.startsWith('Resume'));
        assert.equal((await until(resumed, 'the round is saved')).label, 'Resume: Amazon round');
      }),
    ));
});
