// @tag slow
/** The verdict on the drawings of every built-in scenario. test/hosts/one-verdict.test.ts shows that no host changes it. */
import { checksOf } from '#course/pack/design-questions/checks.ts';
import { assess } from '#design/checks/assess.ts';
import { counts } from '#shared/contract/design/judgment.ts';
import { drawingsOf, scenarios } from './kit/scenario-drawings.ts';
import { transcripts } from './kit/transcript.ts';

transcripts('./assessments', [...scenarios.keys()], function* (id) {
  const question = scenarios.get(id);
  for (const [name, text] of drawingsOf(question)) {
    const { outcome, results } = assess({ text }, checksOf(question));
    yield `\n=== ${name}: ${outcome}`;
    for (const result of results) {
      if (result.kind === 'paths') {
        const { findings, questions } = result.judgment;
        for (const finding of findings.filter(counts)) yield `flaw: ${finding.id} (${result.basis})`;
        for (const open of questions.filter(({ answer }) => !answer)) yield `open: ${open.id}`;
      } else if (result.outcome !== 'unchecked') yield `${result.id}: ${result.outcome} (${result.basis})`;
    }
  }
});
