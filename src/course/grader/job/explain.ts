/** Finds a failed case's account and clues. The case is replayed for that, because finding lines slows a run down. */
import { buildCallAccount } from '../account/calls/build.ts';
import { identify } from '../grading/failing-run.ts';
import { simulate } from '../grading/simulation.ts';
import { Tester } from '../grading/tester.ts';
import type { Realm } from '../realm/realm.ts';
import { explainSimulation, type ReplayFindings, type RecordedCase } from './record.ts';
import type { RunContext } from './sandbox.ts';
import type { LearnerSources } from './sources.ts';

interface FailedCase extends Omit<RecordedCase, 'order'> {
  readonly tester: Tester;
  readonly failure: unknown;
}

/** @param newRealm undefined if there is no time for a replay. The account then has fewer lines of code */
export async function explainFailure(
  failed: FailedCase,
  newRealm: (() => Promise<Realm>) | undefined,
  { sandbox, sources }: RunContext,
): Promise<ReplayFindings> {
  const { latestJournal, hasSimulated, clues } = failed.tester;
  let replayed: ReplayFindings | undefined;
  try {
    if (newRealm && (hasSimulated || (!latestJournal.isTraced && latestJournal.entries.length > 0))) {
      const realm = await newRealm();
      sandbox.inTime(() => {
        replayed = (hasSimulated ? explainSimulation : replayCalls)(realm, failed, sources);
      });
    }
  } catch {
    // A failed replay is ignored, because the verdict doesn't depend on the account.
  }
  return {
    account: replayed?.account ?? buildCallAccount(latestJournal, failed.failure, sources),
    clues: replayed?.clues ?? clues,
  };
}

/** Replays a case with tracing. Returns undefined unless it fails in the same way again. */
function replayCalls(
  realm: Realm,
  { body, seed, more, failure }: FailedCase,
  sources: LearnerSources,
): ReplayFindings | undefined {
  return realm.trace(() => {
    // A failure without a seed has come after all seeds have passed, so one of them is enough.
    const tester = new Tester(realm, 1, { simulate, seed: seed ?? 1, more });
    try {
      if (body) tester.run(body);
      return undefined;
    } catch (again) {
      if (identify(again) !== identify(failure)) return undefined;
      return { account: buildCallAccount(tester.latestJournal, again, sources), clues: tester.clues };
    } finally {
      tester.end();
    }
  });
}
