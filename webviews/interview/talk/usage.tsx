/** What an interview has sent to language models so far. */
import { BUDGET, type Usage } from '../../../src/shared/contract/talk.ts';

const thousands = (tokens: number): string => `${Math.ceil(tokens / 1000)}k`;

export function UsageCount({ usage: { requests, tokens } }: { readonly usage: Usage }) {
  return (
    <p class="usage muted small" title="What this interview has sent to the language model">
      <span>
        {requests} of {BUDGET.requests} requests
      </span>{' '}
      <span>
        {thousands(tokens)} of {thousands(BUDGET.tokens)} tokens
      </span>
    </p>
  );
}
