/** Audits the course's scenes in which a rule is broken, since random play seldom gets as far as the damage. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { buildSavedSession } from '#simulation/scenario/session.ts';
import { carryOut } from '#simulation/scenario/trial.ts';
import { restoreSession } from '#harness/sessions.ts';
import { inProject } from '#scripts/lib/project.ts';

/** The steps after the first violation that are still checked. */
const AFTERMATH = 10;

/** @param scenes for each scene of the topic, a sentence that has to be told in it */
export function itIsTrueInScenes(auditor, topic: string, scenes: Record<string, RegExp>) {
  for (const [id, damage] of Object.entries(scenes))
    it(`${id}: tells the damage, and shows only what its trace confirms`, async () => {
      const file = inProject(`exercises/core/topics/${topic}/scenarios/${id}.dsim`);
      // A scene hides the parts that aren't its subject, whereas an auditor expects a simulator's whole picture.
      const scene = compileOrThrow(readFileSync(file, 'utf8').replace(/^(view architecture) of .*/m, '$1'));
      const played = carryOut(scene, 1);
      const session = restoreSession(buildSavedSession(scene, 1, played));
      const last = Math.min(played.run.steps, Math.max(...played.run.violations.map(({ step }) => step)) + AFTERMATH);
      const told = [];
      let [reader, eventsRead] = [undefined, 0];
      for (let step = 1; step <= last; step++) {
        const view = await session.seek({ step });
        const { run, values } = session.branches.current;
        const { trace } = run;
        reader ??= auditor.start(values);
        for (; eventsRead < trace.eventsUntil(step); eventsRead++) reader.read(trace.at(eventsRead));
        const faults = [...reader.check({ view, values, step, trace, events: trace.eventsOf(step) })];
        assert.deepEqual(faults, [], `step ${step}`);
        told.push(`${view.telling.now?.title} ${view.telling.now?.rule}`);
      }
      assert.ok(
        told.some((sentence) => damage.test(sentence)),
        `No step says ${damage}.`,
      );
    });
}
