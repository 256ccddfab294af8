import type { Cases } from '../grading/api.ts';
import { simulate } from '../grading/simulation.ts';
import { Tester } from '../grading/tester.ts';
import type { RunContext } from '../job/sandbox.ts';
import { Realm } from '../realm/realm.ts';
import type { RealmProgram } from '../realm/runtime.ts';
import { SILENT } from '../job/output.ts';
import { describeDifference, type Repeated } from './repeatable.ts';
import { isEnd, Unfit, unfitAfter } from '../job/unfit.ts';

/** Runs a case twice with the same seed. @throws Unfit if the runs differ, or if one of them never ends */
export async function checkRepeats(
  repeated: Repeated,
  program: RealmProgram,
  body: Cases[string] | undefined,
  seed: number | undefined,
  context: RunContext,
): Promise<void> {
  const { job, sources, sandbox } = context;
  let ended: { readonly realm: Realm; readonly error: unknown } | undefined;
  let entered = '';
  const difference = repeated.compare(() => {
    if (ended) return;
    const realm = new Realm(program, SILENT);
    const tester = new Tester(realm, 1, { simulate, seed: seed ?? job.seed ?? 1 });
    try {
      sandbox.inTime(() => body?.(tester));
    } catch (error) {
      // Any other error is ignored here, because the case itself will report it.
      if (isEnd(error)) ended = { realm, error };
    } finally {
      entered = realm.entered ?? '';
      tester.end();
    }
  });
  if (ended) throw await unfitAfter(ended.error, ended.realm, context);
  if (!difference) return;
  const { place, ...told } = describeDifference(
    difference,
    job.language?.surprises ?? 'the clock, and random numbers',
    entered,
  );
  const file = place && (program.respell?.(place.file) ?? place.file);
  const location = place && file !== undefined ? sources.placeOf({ ...place, file }) : sources.declarationOf(entered);
  throw new Unfit({ kind: 'not-repeatable', ...told, location });
}
