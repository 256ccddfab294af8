// @tag slow
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { SceneRun } from '#engine/scene/scene-run.ts';
import { Run } from '#engine/sim/run.ts';
import type { Action, Schedule } from '#engine/sim/schedule.ts';
import { SECOND } from '#engine/sim/time.ts';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { scenarioOfRun } from '#simulation/scenario/recorded.ts';
import type { Values } from '#simulation/catalog/kit/definition.ts';
import { resolveValues } from '#simulation/catalog/parameters.ts';
import { raftSimulation } from '#simulation/catalog/consensus/raft/definition.ts';
import { simulationOfType, simulations } from '#simulation/catalog/registry.ts';
import { buildSystem } from '#simulation/catalog/system.ts';
import { stageFor } from '#simulation/catalog/stage.ts';
import { exactAction, micros, parameters } from './arbitrary.ts';
import { fitting } from '../catalog/fitting.ts';
import { traceHash } from '../../engine/sim/trace-text.ts';

const UNTIL = 3 * SECOND;

function recorded(values: Values, schedule: Schedule, type = 'raft'): Run<unknown> {
  const run = new Run<unknown>({ system: simulationOfType(type).build(values), seed: values['seed']!, schedule });
  run.advanceUntil(UNTIL);
  return run;
}

function forked(run: Run<unknown>, step: number, action: Action): Run<unknown> {
  const fork = run.fork(step, run.trace.timeOf(step), action);
  fork.advanceUntil(UNTIL);
  return fork;
}

/** Exports a run, and checks that the scenario has the same trace. */
function exportAndReplay(values: Values, run: Run<unknown>, type = 'raft', bounds?: Values): string {
  const source = { type, values, ...(bounds && { bounds }), schedule: run.schedule, until: UNTIL, violated: [] };
  const text = scenarioOfRun('a run', source);
  const scene = compileOrThrow(text);
  const again = new SceneRun(scene, stageFor(scene, scene.seeds.first), scene.seeds.first);
  again.finish();
  assert.equal(traceHash(again.run.trace), traceHash(run.trace), text);
  return text;
}

describe('a run that is exported as a scenario', () => {
  it('gives the same events, whatever was done to it at which moments', async () => {
    const forks = fc.array(fc.tuple(fc.double({ min: 0, max: 1, noNaN: true }), exactAction), { maxLength: 4 });
    const entry = fc.record({ at: micros.map((time) => time % UNTIL), action: exactAction });
    const inputs = fc.tuple(parameters, fc.nat(4_294_967_295), fc.array(entry, { maxLength: 5 }), forks, fc.nat(3));
    const isRepeated = fc.property(inputs, ([changes, seed, schedule, cuts, faults]) => {
      const given = { ...changes, thinkTime: 50_000, seed, faults, faultsUntil: 2 * SECOND };
      const values = resolveValues(raftSimulation.parameters, given);
      const all = [...(raftSimulation.schedule?.(values) ?? []), ...schedule].sort((one, other) => one.at - other.at);
      let run = recorded(values, all);
      for (const [share, action] of cuts) run = forked(run, Math.floor(share * run.steps), action);
      exportAndReplay(values, run);
    });
    await fc.assert(isRepeated, { numRuns: 40, seed: 20_261_124 });
  });

  it('gives the same events if single messages were delayed, dropped, duplicated and delivered', () => {
    const values = resolveValues(raftSimulation.parameters, { thinkTime: 50_000, seed: 3 });
    let run = recorded(values, []);
    const kinds = ['delay', 'drop', 'copy', 'delay', 'deliver', 'delay'] as const;
    for (const [index, kind] of kinds.entries()) {
      const step = Array.from({ length: run.steps }, (_, each) => each + 60 * (index + 1)).find(
        (each) => run.at(each).messagesInFlight().length > 1,
      )!;
      const message = run.at(step).messagesInFlight().at(-1)!.id;
      run = forked(run, step, kind === 'delay' ? { kind, message, by: 30_000 + index } : { kind, message });
    }
    assert.deepEqual([...run.trace].filter(({ kind }) => kind === 'delay').length, 3);
    const text = exportAndReplay(values, run);
    assert.match(text, /at [\d.]+\w+ after event \d+ delay message \d+ by 30\.003ms/);
  });

  for (const { type, parameters: definitions, schedule } of simulations.values()) {
    it(`gives the same events of ${type}, with and without random disturbances`, () => {
      for (let seed = 1; seed <= 4; seed++) {
        const values = resolveValues(definitions, fitting(type, { seed, faults: seed % 4, faultsUntil: 2 * SECOND }));
        const whole = recorded(values, schedule?.(values) ?? [], type);
        const healed = forked(whole, whole.steps >> 1, { kind: 'heal' });
        for (const run of [whole, healed, recorded(values, [], type)]) exportAndReplay(values, run, type);
      }
    });
  }

  it('uses the small system in which a search has found it, and claims the violated property', () => {
    const values = resolveValues(raftSimulation.parameters, { seed: 3, flaw: 2 });
    const bounds = { commands: 0, maximalTerm: 1 };
    const system = buildSystem(raftSimulation, values, bounds);
    const run = new Run({
      system,
      seed: 3,
      schedule: [{ at: 300_000, action: { kind: 'crash', node: 1, torn: false } }],
      monitor: () => raftSimulation.monitor(values, system),
    });
    run.advanceUntil(UNTIL);
    const text = exportAndReplay(values, run, 'raft', bounds);
    assert.match(text, /\nsearched \{\n {2}commands 0\n {2}maximal-term 1\n\}\n/);
    const violating = { type: 'raft', values, schedule: [], until: UNTIL, violated: ['election-safety'] };
    assert.match(scenarioOfRun('a run', violating), /expect "Election Safety" violation of election-safety/);
  });

  it('refers to the seed if all faults come from it, and lists them if some are missing', () => {
    const values = resolveValues(raftSimulation.parameters, { seed: 4, faults: 3, faultsUntil: 2 * SECOND });
    const run = recorded(values, raftSimulation.schedule?.(values) ?? []);
    const text = exportAndReplay(values, run);
    assert.match(text, /faults hostile\n/);
    assert.doesNotMatch(text, /schedule/);
    const cut = recorded(values, run.schedule.slice(1));
    const written = exportAndReplay(values, cut);
    assert.match(written, /system raft undisturbed/);
    assert.match(written, /schedule \{\n {2}at /);
  });

  it('may have no actions at all', () => {
    const values = resolveValues(raftSimulation.parameters, { seed: 9 });
    const text = exportAndReplay(values, recorded(values, []));
    assert.equal(text, 'scenario "a run"\nsystem raft\nseeds 9\nuntil 3s\n');
  });
});
