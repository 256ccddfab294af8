// @tag slow
/** What a learner reads when measuring many trials: the form, and the figures for each preset. */
import assert from 'node:assert/strict';
import * as v from 'valibot';
import { ExplorationView, type MeasurementView } from '#shared/contract/simulation/exploration.ts';
import { loadExploration, requireExploration } from '#simulation/measurement/exploration/registry.ts';
import { openTrialRun } from '#simulation/measurement/exploration/run.ts';
import { MeasuringTask } from '#simulation/measurement/exploration/task.ts';
import { viewExploration } from '#simulation/measurement/exploration/view.ts';
import { simulationOfType } from '#simulation/catalog/registry.ts';
import { joined } from './kit/facts.ts';
import { cite, form } from './kit/forms.ts';
import { transcripts } from './kit/transcript.ts';

const TRIALS = 20;

transcripts('./explorations', ['raft', 'replicated-store'], async function* (type) {
  const exploration = requireExploration(await loadExploration(type));
  const { title, measured, over, parameters, columns } = viewExploration(exploration, null, []);
  yield* [`# ${title}`, measured, `The curve shows ${over}.`, ...form(parameters), columns.join(' | ')];
  for (const [group, presets] of Map.groupBy(exploration.presets, (preset) => preset.group)) {
    yield `\n## ${group}`;
    for (const [index, { values }] of presets.entries()) {
      const task = new MeasuringTask(exploration, { ...values, trials: TRIALS });
      let measurement = task.run();
      while (!measurement) measurement = task.run();
      const view = viewExploration(exploration, values, [{ id: 1, ...measurement }]);
      assert.deepEqual(v.parse(ExplorationView, view), view);
      const shown = view.measurements[0]!;
      yield `${shown.label} (${values['trials']} by default): ${shown.cells.join(' | ')}`;
      if (index < presets.length - 1) continue;
      yield* details(shown);
      if (shown.trials.reason !== null) continue;
      const {
        headline,
        details: more,
        session,
      } = openTrialRun(simulationOfType(type), exploration, measurement, 'slowest');
      yield `  Opens “${session.branches[0]?.label}”: ${[headline, ...more].join(' ')}`;
    }
  }
});

function* details({ setting, published, points, facts, trials }: MeasurementView): Iterable<string> {
  yield `  ${setting}`;
  for (const row of published.flatMap(({ rows }) => rows)) yield `  ${Object.values(row).join(' | ')}`;
  for (const { share, label } of points) yield `  drawn at ${share}: ${label}`;
  for (const row of facts.rows) yield `  ${joined(Object.values(row), ' | ')}`;
  yield `  ${facts.remark}${cite(facts.reference)}`;
  yield `  ${trials.reason ?? trials.offers.map(({ label }) => `[${label}]`).join(' ')}`;
}
