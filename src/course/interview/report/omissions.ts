/** Says what the candidate left out of a mock, which no test's result shows. */
import type { Interview } from '../interview.ts';

export function listOmissions({ stages, state }: Interview): string[] {
  if (!stages?.workOf('requirements') || stages.facts.length === 0) return [];
  const forgotten = stages.forgotten.map(({ question }) => `“${question}”`).join(' ');
  // In a conversation, a question is only recorded if one of the facts answers it.
  if (stages.asked.length === 0 && !state.conversation)
    return [`You asked no clarifying question.${forgotten && ` These matter most: ${forgotten}`}`];
  return forgotten === '' ? [] : [`You didn't ask: ${forgotten}`];
}
