/** Reads a sketch's state. The account of a failure shows only the readings that a check cites. */
import type { Evidence, Grading, LearnerObject } from 'dsim/grading';
import { cite, findLast, type Found } from '../../../../../shared-tests/patterns/evidence.ts';

const returns = new WeakMap<object, Found>();

/** @param isRight whether a list has the shape that `what` describes */
export function readList<Item>(
  t: Grading,
  sketch: LearnerObject,
  method: string,
  what: string,
  isRight = (_: readonly Item[]) => true,
): readonly Item[] {
  const call = t.untold(() => sketch.attempt<readonly Item[]>(method));
  const list = call.value;
  const isList: boolean = Array.isArray(list);
  if (!isList || !isRight(list))
    t.expect.fail(`${method}() didn’t return ${what}.`, {
      actual: list,
      hint: '',
      evidence: [cite.failure(call.event?.end, `not ${what}`)],
    });
  returns.set(list, call.event?.end);
  return list;
}

/** Cites the call that returned this list. */
export function citeReading(list: readonly unknown[], remark: string): Evidence {
  return cite.context(returns.get(list), remark);
}

/** Cites the last two results of estimate(), which have to be equal. */
export function citeEstimates(t: Grading, first: string, second: string): Evidence[] {
  const [one, other] = t.events.filter(({ kind, name }) => kind === 'return' && name === 'estimate').slice(-2);
  return [cite.context(one, first), cite.context(other, second)];
}

export function citeLastCall(t: Grading, method: string, remark: string): Evidence {
  return cite.context(findLast(t, 'call', method), remark);
}
