/** Two requests can't oversell two seats, so a flow that leaves their number open is tried with more. */
import type { FlowResult } from './engine/check.ts';
import { within } from './engine/liveness.ts';
import type { FlowFlaw } from './judges.ts';
import type { FlowRemark } from './language/assembly.ts';
import type { Runnable } from './runnable.ts';
import { unreachedIn } from './vacuity.ts';

export interface Searched {
  readonly runnable: Runnable;
  readonly result: FlowResult<FlowFlaw>;
  readonly remarks?: readonly FlowRemark[];
}

/** The operations that test a limit which no run reaches. */
function belowLimit({ runnable, result }: Searched): readonly string[] {
  const branches = unreachedIn(runnable.program, result.coverage);
  return branches.flatMap(({ isLimit, operation }) => (isLimit && runnable.uncounted.has(operation) ? operation : []));
}

const hasBound = ({ invariants }: Runnable): boolean =>
  invariants.some(({ condition }) =>
    within(condition).some((each) => each.kind === 'apply' && /^[<>]/.test(each.name)),
  );

/**
 * Adds a request while no run reaches a limit, and once if an invariant has a bound. A failure counts if it takes a race
 * or a fault. Otherwise, the invariant may just be written for fewer requests, so it only gets a note.
 * @param searchWith with so many more requests for each operation; undefined if those are too many
 */
export function withMoreRequests(
  first: Searched,
  searchWith: (extra: ReadonlyMap<string, number>) => Searched | undefined,
): Searched {
  const extra = new Map<string, number>();
  let best = first;
  let operation = belowLimit(first)[0] ?? (hasBound(first.runnable) ? first.runnable.doubled : undefined);
  while (operation !== undefined && first.result.verdict === 'safe') {
    const next = searchWith(extra.set(operation, (extra.get(operation) ?? 0) + 1));
    if (next?.result.verdict === 'unsafe') {
      const { needsRace, events, damage } = next.result.counterexample;
      if (needsRace || events.some(({ fault }) => fault)) return next;
      const message = `With ${next.runnable.program.requests.length} requests in a row, this invariant breaks.`;
      return { ...best, remarks: damage?.kind === 'invariant' ? [{ message, line: damage.invariant.line }] : [] };
    }
    if (next?.result.verdict !== 'safe') break;
    if (belowLimit(next).length < belowLimit(best).length) best = next;
    [operation] = belowLimit(next);
  }
  return best;
}
