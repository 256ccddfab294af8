/** Sums up a store's requests so far in CAP's terms: whether it has stayed consistent, and available. */
import type { OperationView } from '../../../src/shared/contract/elements.ts';
import { memo } from '../../kit/memo.tsx';

type Problem = NonNullable<OperationView['problem']>['kind'];

/** Each guarantee, what it means to keep it, and the problems that break it. */
const GUARANTEES: readonly (readonly [string, string, Readonly<Record<string, readonly Problem[]>>])[] = [
  ['Consistent', 'no stale reads', { 'stale read': ['wrong', 'weak'], 'lost write': ['lost'] }],
  ['Available', 'no failed requests', { 'failed request': ['refused', 'unknown'] }],
];

export const Guarantees = memo(DrawnGuarantees);

function DrawnGuarantees({ operations }: { readonly operations: readonly OperationView[] }) {
  return (
    <div class="guarantees" role="group" aria-label="Requests so far" aria-live="polite">
      {GUARANTEES.map(([name, kept, breaches]) => {
        const counts = Object.entries(breaches).flatMap(([noun, kinds]) => {
          const { length } = operations.filter(({ problem }) => problem && kinds.includes(problem.kind));
          return length > 0 ? `${length} ${noun}${length > 1 ? 's' : ''}` : [];
        });
        const isBroken = counts.length > 0;
        return (
          <p key={name} data-broken={isBroken || undefined}>
            <strong>{isBroken ? `✗ Not ${name.toLowerCase()}` : `✓ ${name}`}</strong>{' '}
            <span>{counts.join(', ') || kept}</span>
          </p>
        );
      })}
    </div>
  );
}
