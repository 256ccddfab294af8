/** Checks one figure at a time. A wrong value often tells which formula has produced it. */
import type { Grading } from 'dsim/grading';
import { cite, findLast } from '../../../../../shared-tests/patterns/evidence.ts';
import { modelPlan, priceOf, type Index, type Kind, type Plan, type Requests } from './model.ts';

export interface Explanation {
  readonly rule: string;
  /** What common mistakes would give, each with its hint. The first match counts. */
  readonly suspects?: readonly (readonly [value: number, hint: string])[];
  /** The hint for a wrong value that matches no suspect. */
  readonly hint: string;
}

export interface Example extends Explanation {
  readonly load: readonly Requests[];
  readonly indexes?: readonly Index[];
}

export function expectPrice(t: Grading, kind: Kind, bytes: number, explanation: Explanation): void {
  const actual = t.learner.call('unitsOf', kind, bytes);
  const expected = priceOf(kind, bytes);
  if (actual === expected) return;
  t.expect.fail(
    `unitsOf() returned ${String(actual)} instead of ${expected} for one ${kind} of ${bytes.toLocaleString('en-US')} bytes. ${explanation.rule}`,
    {
      expected,
      actual,
      hint: hintFor(actual, explanation),
      evidence: [cite.failure(findLast(t, 'return'), `should be ${expected}`)],
    },
  );
}

/** Compares one part of the plan with the model's. */
export function expectPart(t: Grading, part: keyof Plan, example: Example, plan = planFor(t, example)): void {
  const figuresOf = (whole: Plan): Readonly<Record<string, number>> => ({ ...whole[part] });
  const figures = figuresOf(plan);
  const returned = findLast(t, 'return', 'planFor');
  const model = figuresOf(modelPlan(example.load, example.indexes ?? []));
  if (part === 'indexes')
    t.expect.equal(Object.keys(figures).sort(), Object.keys(model).sort(), 'The plan lists the wrong indexes.', {
      evidence: [cite.failure(returned, `lists ${Object.keys(figures).join(', ') || 'no indexes'}`)],
      hint: 'List every index of this call by its name, even one that needs 0 units, and no others.',
    });
  for (const [name, expected] of Object.entries(model)) {
    const actual = figures[name];
    if (isClose(actual, expected)) continue;
    const isRepeatable = Object.is(figuresOf(t.untold(() => planFor(t, example)))[name], actual);
    t.expect.fail(
      `The plan’s \`${part}\` has ${String(actual)} for “${name}” instead of ${expected}. ${example.rule}`,
      {
        // The load is named here, because in the message it would keep a random failure from shrinking.
        expected: `${expected}, for ${describe(example.load)}`,
        actual,
        evidence: [cite.failure(returned, `${part}.${name} is ${String(actual)}`)],
        hint: isRepeatable
          ? hintFor(actual, example)
          : 'The same call gives another result the next time. Does a total outlive the call?',
      },
    );
  }
}

export function planFor(t: Grading, { load, indexes = [] }: Pick<Example, 'load' | 'indexes'>): Plan {
  const plan = t.expect.shape<Plan>(
    t.learner.call('planFor', load, indexes),
    { table: 'object', indexes: 'object', monthly: 'object', heat: 'object' },
    'planFor() didn’t return a plan with all of its fields.',
  );
  for (const part of ['table', 'monthly', 'heat'] as const)
    t.expect.shape(
      plan[part],
      { read: 'number', write: 'number' },
      `The plan's field "${part}" doesn’t have the numbers read and write.`,
    );
  return plan;
}

function hintFor(actual: unknown, { suspects = [], hint }: Explanation): string {
  return suspects.find(([value]) => isClose(actual, value))?.[1] ?? hint;
}

function isClose(actual: unknown, expected: number): boolean {
  return typeof actual === 'number' && Math.abs(actual - expected) < 1e-9;
}

function describe(load: readonly Requests[]): string {
  const parts = load.map(({ kind, perSecond, itemBytes }) => `${perSecond} ${kind}s/s of ${itemBytes} bytes`);
  return parts.join(' and ') || 'a table without requests';
}
