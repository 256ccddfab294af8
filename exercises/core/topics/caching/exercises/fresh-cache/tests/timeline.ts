/** Directed examples, as calls at fixed times. `Callers` and `Database` judge them. */
import type { Grading } from 'dsim/grading';
import { Callers } from './callers.ts';
import type { Treatment } from './database.ts';

export const QUICK: Treatment = { fate: 'answered', takes: 10, isLate: true };

/** A call's options. The treatment applies to the read or write that it starts right away. All others are quick. */
type Details = Partial<Treatment> & { readonly key?: string; readonly value?: string };
type Step = Details & { readonly method: 'get' | 'put'; readonly at: number };

export const get = (at: number, details?: Details): Step => ({ method: 'get', at, ...details });
export const put = (at: number, details?: Details): Step => ({ method: 'put', at, ...details });

/** Plays the calls on a fresh machine. Two more calls at the end show what the cache has kept. */
export function play(t: Grading, ...steps: readonly Step[]): void {
  t.seeds(1, (t) => {
    const callers = new Callers(t);
    for (const { method, at, key = 'apple', value, ...treatment } of steps) {
      t.advance(at - t.now);
      callers.database.treat = () => (t.now === at ? { ...QUICK, ...treatment } : QUICK);
      callers[method](key, value);
    }
    callers.expectRight();
    for (let time = 0; time < 2; time++) {
      t.advance(5);
      callers.get(steps[0]?.key ?? 'apple');
      callers.expectRight();
    }
  });
}
