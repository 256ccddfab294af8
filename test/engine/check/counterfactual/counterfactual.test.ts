import assert from 'node:assert/strict';
import { replayChanged, type Outcome } from '../../../../src/engine/check/counterfactual/replay-changed.ts';
import { actionsOf, type PastActions } from '../../../../src/engine/check/counterfactual/actions.ts';
import type { RaftMessage } from '../../../../src/engine/protocols/raft/messages.ts';
import { flawedServer, RAFT_FLAWS } from '../../../../src/engine/protocols/raft/flaws.ts';
import { RaftSafety } from '../../../../src/engine/protocols/raft/safety.ts';
import { DEFAULT_RAFT, raftSystem } from '../../../../src/engine/protocols/raft/system.ts';
import { chaosOf, randomSchedule } from '../../../../src/engine/sim/chaos.ts';
import { Random } from '../../../../src/engine/sim/random.ts';
import { Run } from '../../../../src/engine/sim/run.ts';
import type { Action, Schedule } from '../../../../src/engine/sim/schedule.ts';
import type { System } from '../../../../src/engine/sim/system.ts';
import { MILLISECOND, SECOND, type Micros } from '../../../../src/engine/sim/time.ts';
import { actionOf } from '../../sim/script.ts';
import { end } from '../shrinking/minimality.ts';

const SEED = 7;

const actions = (system: System<RaftMessage>, schedule: Schedule, until: Micros, seed = SEED) =>
  end(actionsOf(system, seed, schedule, until));

function outcomeOf(
  system: System<RaftMessage>,
  done: PastActions,
  until: Micros,
  watch: (seen: RaftSafety) => (simulator: Parameters<RaftSafety['afterStep']>[0]) => string | undefined,
  seed = SEED,
): Outcome {
  return end(replayChanged({ system, seed, done, until, watch: watch(new RaftSafety()) }));
}

const nothing = () => () => undefined;
const anyProperty = (safety: RaftSafety) => (simulator: Parameters<RaftSafety['afterStep']>[0]) =>
  safety.afterStep(simulator)[0]?.property;

function eventsOf(system: System<RaftMessage>, schedule: Schedule, until: Micros, seed = SEED): readonly string[] {
  const run = new Run({ system, seed, schedule });
  run.advanceUntil(until);
  return Array.from({ length: run.trace.length }, (_, id) => JSON.stringify(run.trace.at(id)));
}

/** A run with manual actions at all kinds of moments: before a moment, between its steps, and on messages. */
function handmade(seed: number): {
  readonly system: System<RaftMessage>;
  readonly schedule: Schedule;
  readonly until: Micros;
} {
  const random = Random.fromSeed(seed);
  const system = raftSystem({
    ...DEFAULT_RAFT,
    clients: 2,
    thinkTime: 60 * MILLISECOND,
    latency: { kind: 'constant', value: 10 * MILLISECOND },
  });
  const run = new Run({ system, seed });
  const node = () => random.integer(5);
  run.advanceTo(system.nodes.length);
  for (let count = 0; count < 60; count++) {
    const steps = random.integer(13);
    for (let taken = 0; taken < steps; taken++) run.advance();
    const { trace } = run;
    const flight = run.at(run.steps).messagesInFlight();
    const message = random.pick(flight)?.id ?? 0;
    const actions: readonly Action[] = [
      { kind: 'crash', node: node() },
      { kind: 'restart', node: node() },
      { kind: 'pause', node: node() },
      { kind: 'resume', node: node() },
      { kind: 'drop', message },
      { kind: 'deliver', message },
      { kind: 'copy', message },
      { kind: 'delay', message, by: 7 * MILLISECOND },
      actionOf('partition e0+e1+e5 e2+e3+e4+e6'),
      { kind: 'heal' },
      { kind: 'fire', node: node(), timer: 'election' },
    ];
    const action = random.pick(actions);
    if (action && run.at(run.steps).objection(action) === undefined) run.act(trace.timeOf(run.steps), action);
  }
  return { system, schedule: run.schedule, until: run.trace.timeOf(run.steps) };
}

describe('what was done to a run', () => {
  it('gives the same run again, whatever it was', () => {
    for (let seed = 1; seed <= 25; seed++) {
      const { system, schedule, until } = handmade(seed);
      const done = actions(system, schedule, until, seed);
      assert.equal(done.actions.length, schedule.length);
      const again = outcomeOf(system, done, until, nothing, seed);
      assert.deepEqual(
        eventsOf(system, again.schedule, until, seed),
        eventsOf(system, schedule, until, seed),
        `seed ${seed}`,
      );
    }
  });

  it('gives the same run again under all kinds of faults, and keeps everything that comes later', () => {
    const system = raftSystem({ ...DEFAULT_RAFT, clients: 2, thinkTime: 100 * MILLISECOND });
    const nodes = system.nodes.map((_, node) => node);
    for (let seed = 1; seed <= 5; seed++) {
      const schedule = randomSchedule(Random.fromSeed(seed), {
        ...chaosOf('hostile', { nodes, from: 200 * MILLISECOND, until: 4 * SECOND }),
        interval: 100 * MILLISECOND,
      });
      const done = actions(system, schedule, 2 * SECOND, seed);
      assert.ok(done.actions.length > 0 && done.rest.length > 0);
      const again = outcomeOf(system, done, 2 * SECOND, nothing, seed);
      assert.deepEqual(
        eventsOf(system, again.schedule, 5 * SECOND, seed),
        eventsOf(system, schedule, 5 * SECOND, seed),
        `seed ${seed}`,
      );
    }
  });

  it('is found again even if counting events would miss it', () => {
    const flawed = raftSystem({ ...DEFAULT_RAFT, servers: 3 }, flawedServer(RAFT_FLAWS[1]));
    const sound = raftSystem({ ...DEFAULT_RAFT, servers: 3 });
    const run = new Run<RaftMessage>({ system: flawed, seed: SEED });
    run.advanceTo(sound.nodes.length);
    const act = (action: Action) =>
      run.act(run.trace.timeOf(run.steps) + (action.kind === 'network' ? 10 * MILLISECOND : 0), action);
    const inFlight = (from: number, to: number) =>
      run
        .at(run.steps)
        .messagesInFlight()
        .find((each) => each.from === from && each.to === to)!.id;
    act({ kind: 'network', quality: { latency: { kind: 'constant', value: 60 * SECOND }, loss: 0, duplication: 0 } });
    act({ kind: 'fire', node: 0, timer: 'election' });
    act({ kind: 'deliver', message: inFlight(0, 1) });
    act({ kind: 'deliver', message: inFlight(1, 0) });
    act({ kind: 'crash', node: 1 });
    act({ kind: 'restart', node: 1 });
    act({ kind: 'fire', node: 2, timer: 'election' });
    act({ kind: 'deliver', message: inFlight(2, 1) });
    act({ kind: 'deliver', message: inFlight(1, 2) });
    const until = run.trace.timeOf(run.steps);
    const done = actions(flawed, run.schedule, until);
    assert.equal(outcomeOf(flawed, done, until, anyProperty).failure?.message, 'election-safety');
    const kept = outcomeOf(sound, done, until, anyProperty);
    assert.equal(kept.failure, undefined);
    // With the vote on its disk before it answers, n2 has one more event. n3 still asks it, but doesn't get the answer
    // that was delivered.
    assert.deepEqual(
      kept.schedule.map(({ action }) => action.kind),
      run.schedule.slice(0, -1).map(({ action }) => action.kind),
    );
    const withoutCrash = outcomeOf(
      flawed,
      { ...done, actions: done.actions.filter(({ action }) => action.kind !== 'crash') },
      until,
      anyProperty,
    );
    assert.equal(withoutCrash.failure, undefined);
    assert.ok(
      withoutCrash.schedule.every(({ action }) => action.kind !== 'restart'),
      'a restart without a crash is impossible',
    );
  });

  it('diverges from the run at an omitted action, and not before', () => {
    for (let seed = 1; seed <= 3; seed++) {
      const { system, schedule, until } = handmade(seed);
      const done = actions(system, schedule, until, seed);
      const whole = eventsOf(system, schedule, until, seed);
      const run = new Run({ system, seed, schedule });
      for (const { position, step } of done.actions) {
        const outcome = outcomeOf(
          system,
          { ...done, actions: done.actions.filter((past) => past.position !== position) },
          until,
          nothing,
          seed,
        );
        run.advanceTo(step! - 1);
        assert.deepEqual(
          eventsOf(system, outcome.schedule, until, seed).slice(0, run.trace.length),
          whole.slice(0, run.trace.length),
          `seed ${seed}, action ${position}`,
        );
      }
    }
  });

  it('ends at a violation', () => {
    const { system, schedule, until } = handmade(3);
    const done = actions(system, schedule, until, 3);
    const atTwenty = ({ step }: { readonly step: number }) => (step === 20 ? 'twenty' : undefined);
    const outcome = outcomeOf(system, done, until, () => atTwenty, 3);
    assert.deepEqual([outcome.failure?.message, outcome.failure?.step, outcome.steps], ['twenty', 20, 20]);
  });
});
