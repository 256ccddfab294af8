// @tag slow
import { examineTask } from '#design/flow/examine.ts';
import { drawingFor } from '#design/flow/standalone.ts';
import { examples } from '#harness/expected.ts';

function verdictOn(input) {
  const { text, offset } = input.startsWith('flowchart') ? { text: input, offset: 0 } : drawingFor(input);
  const { verdict, summary, problems, notes = [] } = examineTask(text);
  const located = [...problems, ...notes].map(({ line, message }) => `line ${line + offset + 1}: ${message}`);
  return [verdict === 'invalid' ? verdict : `${verdict}: ${summary}`, ...located];
}

examples(new URL('verdicts.txt', import.meta.url), verdictOn);
examples(new URL('everyday.txt', import.meta.url), verdictOn);
examples(new URL('harshness.txt', import.meta.url), verdictOn);
examples(new URL('sdk-calls.txt', import.meta.url), verdictOn);
examples(new URL('rewrites.txt', import.meta.url), verdictOn);
examples(new URL('client-results.txt', import.meta.url), verdictOn);
examples(new URL('client-libraries.txt', import.meta.url), verdictOn);
examples(new URL('service-code.txt', import.meta.url), verdictOn);
