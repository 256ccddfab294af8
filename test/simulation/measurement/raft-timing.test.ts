// @tag slow
/** Measures Raft's elections in the settings of the papers, with a small sample of each. */
import assert from 'node:assert/strict';
import { holdElection } from '#simulation/measurement/model/elections/election.ts';
import type { Values } from '#simulation/catalog/kit/definition.ts';
import { presetOf } from '#simulation/measurement/exploration/exploration.ts';
import { openTrialRun } from '#simulation/measurement/exploration/run.ts';
import { MeasuringTask } from '#simulation/measurement/exploration/task.ts';
import { viewExploration } from '#simulation/measurement/exploration/view.ts';
import { resolveValues } from '#simulation/catalog/parameters.ts';
import { findReproduction } from '#simulation/measurement/published/measurements/all.ts';
import {
  lan,
  LAN_RANGES,
  SPLIT_VOTES,
  splitVoteSetting,
  wan,
  wanWithLogs,
} from '#simulation/measurement/published/measurements/raft.ts';
import { tables } from '#simulation/measurement/published/tables/all.ts';
import { raftSimulation } from '#simulation/catalog/consensus/raft/definition.ts';
import { RAFT_TIMING } from '#simulation/measurement/exploration/raft-timing/exploration.ts';
import {
  electionSetting,
  TIMING_PARAMETERS,
  timingComplaints,
  valuesOfSetting,
} from '#simulation/measurement/exploration/raft-timing/parameters.ts';
import { restoreSession } from '#harness/sessions.ts';

const preset = (label: string) =>
  RAFT_TIMING.presets.find((each) => each.label === label) ?? assert.fail(`There is no preset “${label}”.`);

function measured(values: Values) {
  const task = new MeasuringTask(RAFT_TIMING, values);
  for (;;) {
    const measurement = task.run();
    if (measurement) return measurement;
  }
}

const complaintsOf = (changes: Values) =>
  timingComplaints(resolveValues(TIMING_PARAMETERS, changes)).map(
    ({ parameter, message }) => `${parameter}: ${message}`,
  );

describe('the settings of election timing', () => {
  it('match the reproductions that check published figures', () => {
    for (const setting of [
      wan(0),
      wan(1),
      wanWithLogs(1),
      ...LAN_RANGES.map(lan),
      ...SPLIT_VOTES.map(splitVoteSetting),
    ]) {
      assert.deepEqual(electionSetting(valuesOfSetting(setting)), setting);
    }
    for (const { label, values, reproduction } of RAFT_TIMING.presets) {
      assert.deepEqual(
        JSON.parse(JSON.stringify(electionSetting(values))),
        findReproduction(reproduction).parameters,
        label,
      );
    }
  });

  it('are in range, consistent, and different', () => {
    for (const one of RAFT_TIMING.presets) {
      assert.deepEqual(resolveValues(TIMING_PARAMETERS, one.values), one.values, one.label);
      assert.deepEqual(timingComplaints(one.values), [], one.label);
      assert.equal(presetOf(RAFT_TIMING, one.values), one);
    }
  });

  it('include all published figures of single elections', () => {
    const reproductions = new Set(
      tables
        .filter(({ model }) => model === 'raft')
        .flatMap(({ rows }) => rows.map(({ reproduction }) => reproduction)),
    );
    const missing = [...reproductions].filter(
      (reproduction) => !RAFT_TIMING.presets.some((one) => one.reproduction === reproduction),
    );
    assert.ok(
      missing.every((reproduction) => /closed form|order of medians/.test(reproduction)),
      missing.join(),
    );
  });
});

describe('the figures of election timing', () => {
  for (const [label, trials] of [
    ['WAN, none of five failed', 2_000],
    ['WAN, one of five failed', 4_000],
    ['WAN, one of five failed, logs differ', 4_000],
    ['Figure 16, 150–150 ms', 10],
    ['Figure 16, 150–155 ms', 1_000],
    ['Figure 16, 150–200 ms', 1_000],
    ['Figure 16, 150–300 ms', 1_000],
    ['Figure 16, 12–24 ms', 1_000],
    ['Split votes, 4 of 5 up, latency 0.2 of the range', 4_000],
  ] as const) {
    it(`match the published ones, or deviate by what may be chance: ${label}`, () => {
      const values = { ...preset(label).values, trials };
      const view = viewExploration(RAFT_TIMING, values, [{ id: 1, ...measured(values) }]).measurements[0];
      const rows = view?.published.flatMap((table) => table.rows) ?? [];
      assert.ok(rows.length > 0);
      assert.deepEqual(
        rows.filter(({ within, deviation }) => !within && !deviation.includes('may be chance')),
        [],
      );
    });
  }

  it('are the same for the same seed, and others for another', () => {
    const values = { ...preset('WAN, none of five failed').values, trials: 50 };
    assert.deepEqual(measured(values), measured(values));
    assert.notDeepEqual(measured({ ...values, seed: 50 }).curve, measured(values).curve);
  });

  it('match the reproductions with the same number of elections', () => {
    const { reproduction, values } = preset('WAN, none of five failed');
    const { quantities } = measured({ ...values, trials: 100 });
    for (const [name, value] of Object.entries(findReproduction(reproduction).measure(100).quantities))
      assert.equal(quantities[name], value, name);
  });
});

describe('split votes by formula', () => {
  it('are as likely as measured, even after a crash', () => {
    const values = {
      ...resolveValues(TIMING_PARAMETERS, {}),
      start: 1,
      timeoutMin: 500_000,
      timeoutMax: 1_000_000,
      latencyMin: 100_000,
      latencyMax: 100_000,
      trials: 4_000,
    };
    const form = RAFT_TIMING.closedForm(values);
    assert.ok('probability' in form);
    const { quantities, margins } = measured(values);
    const [low, high] = margins['probability'] ?? assert.fail();
    assert.ok(
      low !== null && high !== null && low < form.probability && form.probability < high,
      `${form.probability}, measured ${quantities['probability']}`,
    );
    assert.ok(Math.abs(form.attempts - 1.2207) < 1e-3, `${form.attempts}`);
  });

  const fixed = { ...resolveValues(TIMING_PARAMETERS, {}), latencyMin: 30_000, latencyMax: 30_000 };
  for (const [what, changes] of [
    ['latencies differ', { latencyMax: 31_000 }],
    ['votes are written', { write: 1_000 }],
    ['logs differ', { logs: 1 }],
    ['timeouts are alike', { timeoutMax: 300_000 }],
    ['messages take as long as timeouts differ', { timeoutMax: 330_000 }],
    ['votes come back when the first timeout is over', { timeoutMin: 60_000 }],
  ] as const) {
    it(`aren't computed if ${what}`, () => {
      assert.ok('probability' in RAFT_TIMING.closedForm(fixed));
      assert.ok('reason' in RAFT_TIMING.closedForm({ ...fixed, ...changes }));
    });
  }
});

describe('contradictory election timing', () => {
  it('is reported at the parameter that is best corrected', () => {
    assert.deepEqual(complaintsOf({}), []);
    assert.deepEqual(complaintsOf({ failed: 2 }), []);
    assert.deepEqual(complaintsOf({ failed: 3 }), [
      'failed: Nobody can win. A leader needs 3 of 5 votes, and with 3 down only 2 servers are left. Set this to 2 or less.',
    ]);
    assert.deepEqual(complaintsOf({ start: 1, failed: 2 }), [
      'failed: Nobody can win. A leader needs 3 of 5 votes, and with 2 down and the leader crashed only 2 servers are left. Set this to 1 or less.',
    ]);
    assert.deepEqual(complaintsOf({ start: 1, servers: 3, failed: 1 }), [
      'failed: Nobody can win. A leader needs 2 of 3 votes, and with 1 down and the leader crashed only 1 server is left. Set this to 0.',
    ]);
    assert.deepEqual(complaintsOf({ timeoutMin: 700_000 }), [
      'timeoutMax: This is below the minimum, 700 ms. Raise it, or lower the minimum.',
    ]);
    assert.deepEqual(complaintsOf({ latencyMin: 50_000 }), [
      'latencyMax: This is below the minimum, 50 ms. Raise it, or lower the minimum.',
    ]);
    assert.deepEqual(complaintsOf({ patience: 600_000 }), [
      'patience: This has to be above the maximum election timeout, 600 ms. Otherwise elections are given up before they begin.',
    ]);
  });
});

describe('an election as a run of the panel', () => {
  it('is the same one: its leader is elected at the same moment', async () => {
    for (const [start, failed] of [
      [0, 0],
      [0, 1],
      [0, 2],
      [1, 0],
      [1, 1],
    ] as const) {
      const values = { ...resolveValues(TIMING_PARAMETERS, { start, failed, trials: 200, seed: 5 }) };
      const measurement = measured(values);
      for (const which of ['median', 'slowest'] as const) {
        const { headline, session } = openTrialRun(raftSimulation, RAFT_TIMING, measurement, which);
        assert.match(
          headline,
          which === 'median'
            ? /^A median one of 200 elections takes \d+ ms\.$/
            : /^The slowest of 200 elections takes \d+ ms\.$/,
        );
        const run = restoreSession(session);
        const { cursor } = await run.snapshot();
        if (start === 0) assert.deepEqual(cursor, { step: 0, time: 0 });
        const next = await run.seek({ step: cursor.step + 1 });
        const clockStart = next.cursor.time;
        if (start === 1) assert.equal(next.now[0]?.title, 'n1 crashes');
        const found = await run.findEvent({
          kind: null,
          note: 'leader',
          node: null,
          from: next.now.at(-1)?.id ?? null,
          direction: 'on',
        });
        assert.ok('event' in found);
        const { event } = await run.inspectEvent(found.event);
        assert.equal(event.time - clockStart, measurement[which].time);
        assert.equal(event.time - clockStart, holdElection(electionSetting(values), measurement[which].seed).time);
        const end = await run.seek({ event: found.event });
        assert.equal(end.nodes.filter(({ status }) => status === 'crashed').length, failed + start);
        assert.deepEqual(end.head.step, end.cursor.step, 'the run goes so far and no further');
      }
    }
  });

  it('is offered only if the panel supports the settings', () => {
    const basis = resolveValues(TIMING_PARAMETERS, {});
    assert.ok('values' in RAFT_TIMING.run(basis, 1));
    for (const changes of [{ logs: 1 }, { write: 1_000 }])
      assert.match(reasonOf({ ...basis, ...changes }), /In runs, votes take no time to write/);
    assert.match(
      reasonOf({ ...basis, timeoutMin: 12_000 }),
      /^This election can't be opened as a run: Election timeout \(min\) is between 20 ms and 10 s, not 12 ms\./,
    );
  });

  function reasonOf(values: Values): string {
    const found = RAFT_TIMING.run(values, 1);
    return 'reason' in found ? found.reason : assert.fail('It is offered.');
  }
});
