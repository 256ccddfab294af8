/** The run that a follow-up waits for. It follows from the state, so a reopened interview starts it again. */
import { bestCaseOf } from '../../../simulation/designs/judge/best-case.ts';
import type { DesignPool } from '../../../simulation/workers/worker-pool.ts';
import { conditionsFor, seenIn, type Seen } from './follow-ups.ts';
import { LOAD_TEST, seenInLoadTest } from './load-test.ts';
import type { OpenRound } from './walkthroughs.ts';

interface PendingRun {
  /** Changes with the follow-up and with the drawing. */
  readonly id: string;
  /** Gives undefined if the pool was stopped. */
  readonly start: (pool: Pick<DesignPool, 'tryOut'>) => Promise<Seen | undefined>;
}

export function pendingRun({ entry, round: { followUp, judged, saved } }: OpenRound): PendingRun | undefined {
  if (!followUp?.shownBy || followUp.seen || !judged.judgment) return undefined;
  const { text = '' } = judged.judgment;
  const isLoadTest = followUp.id === LOAD_TEST;
  return {
    id: `${entry.id} ${followUp.id} ${saved.design}`,
    start: async (pool) => {
      const run = isLoadTest
        ? bestCaseOf(text, judged.conditions)
        : { text, conditions: conditionsFor(followUp, judged.conditions) };
      const tryout = await pool.tryOut(run.text, run.conditions);
      return tryout && (isLoadTest ? seenInLoadTest(tryout) : seenIn(tryout, followUp));
    },
  };
}
