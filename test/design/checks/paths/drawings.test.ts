// @tag slow
import assert from 'node:assert/strict';
import { counts } from '#shared/contract/design/judgment.ts';
import { assess } from '#design/checks/assess.ts';
import { checksOf } from '#course/pack/design-questions/checks.ts';
import { examples } from '#harness/expected.ts';
import { scenarios } from '../../../transcripts/kit/scenario-drawings.ts';
import { questions } from './questions.ts';
import { judgeDesign } from './judged.ts';

describe("drawings for the course's design questions", () => {
  examples(new URL('./drawings.txt', import.meta.url), function* (drawing, title) {
    const [id, quality] = title.split(/, |: /);
    const judgment = judgeDesign(drawing, questions.get(id).conditions, { paths: {}, answers: {} });
    // Rewriting the file must not be able to accept a wrong verdict.
    const { outcome, reason } = assess({ text: drawing }, checksOf(scenarios.get(id)));
    assert.notEqual(outcome, quality === 'good' ? 'flawed' : 'sound', reason);

    yield judgment.outcome;
    for (const { statement } of judgment.findings.filter(counts)) yield `finding: ${statement}`;
    for (const { text, answer } of judgment.questions) yield `${text} ${answer?.option ?? '(open)'}`;
    for (const { name, path } of judgment.operations) yield `${name}: ${path.join(', ')}`;
  });

  for (const [id, { design, conditions }] of questions)
    it(`finds the solution of ${id} sound, without any question`, () => {
      const { outcome, questions: asked, reason } = judgeDesign(design, conditions, { paths: {}, answers: {} });
      assert.deepEqual(
        asked.filter(({ answer }) => !answer).map(({ text }) => text),
        [],
      );
      assert.equal(outcome, 'sound', reason);
    });
});
