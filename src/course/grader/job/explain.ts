/** Gives a failed case its account. The case is replayed for that, because finding lines of code slows a run down. */
import type { Account } from '../account/account.ts';
import { buildCallAccount } from '../account/calls/build.ts';
import { identify } from '../grading/failing-run.ts';
import { simulate } from '../grading/simulation.ts';
import { Tester } from '../grading/tester.ts';
import type { Realm } from '../realm/realm.ts';
import { buildSimulationAccount, type Recorded } from './record.ts';
import type { RunContext } from './sandbox.ts';
import type { Sources } from './sources.ts';

interface FailedCase extends Omit<Recorded, 'order'> {
  readonly tester: Tester;
  readonly failure: unknown;
}

/** @param newRealm undefined if there is no time for a replay. The account then has fewer lines of code */
export async function explainFailure(
  failed: FailedCase,
  newRealm: (() => Promise<Realm>) | undefined,
  { sandbox, sources }: RunContext,
): Promise<Account | undefined> {
  const { latestJournal, hasSimulated } = failed.tester;
  let account: Account | undefined;
  try {
    if (newRealm && (hasSimulated || (!latestJournal.isTraced && latestJournal.entries.length > 0))) {
      const realm = await newRealm();
      sandbox.inTime(() => {
        account = (hasSimulated ? buildSimulationAccount : replayCalls)(realm, failed, sources);
      });
    }
  } catch {
    // A failed replay is ignored, because the verdict doesn't depend on the account.
  }
  return account ?? buildCallAccount(latestJournal, failed.failure, sources);
}

/** Replays a case with tracing, and returns its account. Returns undefined unless it fails in the same way again. */
function replayCalls(realm: Realm, { body, seed, more, failure }: FailedCase, sources: Sources): Account | undefined {
  return realm.trace(() => {
    // A failure without a seed has come after all seeds have passed, so one of them is enough.
    const tester = new Tester(realm, 1, { simulate, seed: seed ?? 1, more });
    try {
      body?.(tester);
      return undefined;
    } catch (again) {
      const isSame = identify(again) === identify(failure);
      return isSame ? buildCallAccount(tester.latestJournal, again, sources) : undefined;
    } finally {
      tester.end();
    }
  });
}
