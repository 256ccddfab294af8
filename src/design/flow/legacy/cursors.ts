/** A reader fetches what follows the last number that it saw, so it skips a row that appears with a lower one. */
import { Body } from '../language/body.ts';
import type { Emitter } from '../language/emitter.ts';
import type { FlowStep } from '../../../shared/contract/flow.ts';
import type { Layout } from './layout.ts';
import { compileExists } from './timers.ts';

/** Compiles a step, and after it the statements that mark its request if the step commits such a row. */
export function watchingCursors(out: Emitter, layout: Layout, step: FlowStep, compile: () => void): void {
  const tables = layout.effect.records.flatMap(({ name: subject, ordered }) => {
    const [box] = layout.placesOf(subject).sources;
    const mayCommit = step.action === 'commit' || step.subject === subject;
    return ordered && box && mayCommit ? layout.rowsOf({ subject, box }) : [];
  });
  for (const table of tables) out.assign(`had_${table}`, compileExists(out, `from ${table} where id = :user`));
  compile();
  for (const table of tables) {
    const later = `select 1 from ${table} other where other.id != :user and other.version >= own.version`;
    out.onlyIf(
      compileExists(out, `from ${table} own where id = :user and not :had_${table} and exists (${later})`),
      () =>
        new Body(out).expand([
          `insert into ${layout.marks} values (concat('skipped ', :user), true) on conflict do nothing`,
        ]),
    );
  }
}
