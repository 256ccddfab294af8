/** The feedback on a round with stories may cite them, so its gaps need the same consent wherever they go later. */
import assert from 'node:assert/strict';
import { writtenInterview } from '#course/interview/past.ts';
import { mistakesInFeedback } from '#course/mistakes/in-feedback.ts';
import { nameOf } from '#course/practice/topic-question.ts';
import { until } from '#harness/until.ts';
import { judged } from '../../../course/interview/talk/judged.ts';
import { pastOf } from '../../../course/interview/talk/talked.ts';
import { COURSE } from '../../../transcripts/kit/course.ts';
import { closeEditors, openEditor } from '../coach/asking.ts';

const model = 'stand-in';

async function practice({ editor, run }, round) {
  const [{ practice: asked }] = mistakesInFeedback([round], (await editor.parts.course.catalog()).packs);
  await run('practice', { questions: [nameOf(asked)] });
  await until(() => editor.parts.panels.questions.opened[0], 'the question is open');
}

const WAYS = {
  async 'a design round that recalls it'({ editor, call }) {
    await editor.parts.panels.interview.open({ interview: 'design' }, 1);
    await call('interview', 'begin', { mode: 'mock', minutes: 45 });
    await call('interview', 'converse', { model, level: 'senior', remembers: true });
  },
  async 'the review of an answer to its question'(learner, round) {
    await practice(learner, round);
    await learner.call('questions', 'answer', { kind: 'text', text: 'At Acme, I rolled the release back.' });
    await learner.call('questions', 'read', { model, level: null });
  },
  async 'the coach beside its question'(learner, round) {
    await practice(learner, round);
    await learner.ask();
  },
};

describe("a round's gap needs consent only if that round had stories", function () {
  this.timeout(60_000);
  let design;
  before(async () => void (design = pastOf(await judged())));
  afterEach(closeEditors);

  for (const [way, send] of Object.entries(WAYS))
    for (const isFull of [true, false])
      it(`in ${way}, after a round ${isFull ? 'with' : 'without'} stories`, async () => {
        const learner = await openEditor(COURSE);
        const { window, parts } = learner.editor;
        window.usualAnswers.delete('Send');
        const round = { ...design, isFull };
        await parts.panels.coach.services.written.keep(...writtenInterview(round));
        await send(learner, round);
        const outcome = () => ({
          wasAsked: window.shown.some((line) => line.includes('Send your résumé')),
          wasSent: learner.sent.length > 0,
        });
        await until(() => outcome().wasAsked || outcome().wasSent, 'a dialog or a request');
        assert.deepEqual(outcome(), { wasAsked: isFull, wasSent: !isFull });
      });
});
