// @tag slow
import assert from 'node:assert/strict';
import { replayChanged } from '#engine/check/counterfactual/replay-changed.ts';
import { collectPastActions, type PastActions } from '#engine/check/counterfactual/actions.ts';
import type { RaftMessage } from '#simulation/catalog/consensus/raft/model/messages.ts';
import { flawedServer, RAFT_FLAWS } from '#simulation/catalog/consensus/raft/model/flaws.ts';
import { RaftSafety } from '#simulation/catalog/consensus/raft/model/safety.ts';
import { DEFAULT_RAFT, raftSystem } from '#simulation/catalog/consensus/raft/model/system.ts';
import { chaosOf, drawRandomSchedule } from '#engine/sim/chaos.ts';
import { Random } from '#engine/sim/random.ts';
import { Run } from '#engine/sim/run.ts';
import type { Action, Schedule } from '#engine/sim/schedule.ts';
import type { Simulator } from '#engine/sim/simulator.ts';
import type { System } from '#engine/sim/system.ts';
import { MILLISECOND, SECOND, type Micros } from '#engine/sim/time.ts';
import { actionOf } from '../../sim/script.ts';
import { end } from '../shrinking/minimality.ts';

interface Past {
  readonly system: System<RaftMessage>;
  readonly seed: number;
  readonly schedule: Schedule;
  readonly until: Micros;
}

const doneIn = ({ system, seed, schedule, until }: Past) => end(collectPastActions(system, seed, schedule, until));

type Watch = (simulator: Simulator<RaftMessage>) => string | undefined;

const replayed = ({ system, seed, until }: Past, done: PastActions, watch: Watch = () => undefined) =>
  end(replayChanged({ system, seed, done, until, watch }));

function eventsOf({ system, seed, until }: Past, schedule: Schedule): readonly string[] {
  const run = new Run({ system, seed, schedule });
  run.advanceUntil(until);
  return [...run.trace].map((event) => JSON.stringify(event));
}

/** A run with manual actions at all kinds of moments: before a moment, between its steps, and on messages. */
function handmade(seed: number): Past {
  const random = Random.fromSeed(seed);
  const latency = { kind: 'constant', value: 10 * MILLISECOND } as const;
  const system = raftSystem({ ...DEFAULT_RAFT, clients: 2, thinkTime: 60 * MILLISECOND, latency });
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
      ...(['crash', 'restart', 'pause', 'resume'] as const).map((kind) => ({ kind, node: node() })),
      ...(['drop', 'deliver', 'copy'] as const).map((kind) => ({ kind, message })),
      { kind: 'delay', message, by: 7 * MILLISECOND },
      actionOf('partition e0+e1+e5 e2+e3+e4+e6'),
      { kind: 'heal' },
      { kind: 'fire', node: node(), timer: 'election' },
    ];
    const action = random.pick(actions);
    if (action && run.at(run.steps).objection(action) === undefined) run.act(trace.timeOf(run.steps), action);
  }
  return { system, seed, schedule: run.schedule, until: run.trace.timeOf(run.steps) };
}

describe('what was done to a run', () => {
  it('gives the same run again, whatever it was', () => {
    for (let seed = 1; seed <= 25; seed++) {
      const past = handmade(seed);
      const done = doneIn(past);
      assert.equal(done.actions.length, past.schedule.length);
      assert.deepEqual(eventsOf(past, replayed(past, done).schedule), eventsOf(past, past.schedule), `seed ${seed}`);
    }
  });

  it('gives the same run again under all kinds of faults, and keeps everything that comes later', () => {
    const system = raftSystem({ ...DEFAULT_RAFT, clients: 2, thinkTime: 100 * MILLISECOND });
    const nodes = system.nodes.map((_, node) => node);
    for (let seed = 1; seed <= 5; seed++) {
      const chaos = chaosOf('hostile', { nodes, from: 200 * MILLISECOND, until: 4 * SECOND });
      const schedule = drawRandomSchedule(Random.fromSeed(seed), { ...chaos, interval: 100 * MILLISECOND });
      const past = { system, seed, schedule, until: 2 * SECOND };
      const [done, longer] = [doneIn(past), { ...past, until: 5 * SECOND }];
      assert.ok(done.actions.length > 0 && done.rest.length > 0);
      assert.deepEqual(eventsOf(longer, replayed(past, done).schedule), eventsOf(longer, schedule), `seed ${seed}`);
    }
  });

  it('is found again even if counting events would miss it', () => {
    const flawed = raftSystem({ ...DEFAULT_RAFT, servers: 3 }, flawedServer(RAFT_FLAWS[1]));
    const sound = raftSystem({ ...DEFAULT_RAFT, servers: 3 });
    const run = new Run<RaftMessage>({ system: flawed, seed: 7 });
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
    const past = { system: flawed, seed: 7, schedule: run.schedule, until: run.trace.timeOf(run.steps) };
    const done = doneIn(past);
    const outcomeOf = (system: System<RaftMessage>, omitted?: Action['kind']) => {
      const safety = new RaftSafety();
      const watch: Watch = (simulator) => safety.afterStep(simulator)[0]?.property;
      const actions = done.actions.filter(({ action }) => action.kind !== omitted);
      const { failure, schedule } = replayed({ ...past, system }, { ...done, actions }, watch);
      return `${failure?.message ?? 'safe'}: ${schedule.map(({ action }) => action.kind).join(' ')}`;
    };
    assert.equal(outcomeOf(flawed), 'election-safety: network fire deliver deliver crash restart fire deliver deliver');
    // A correct n2 syncs its vote before it answers, so it has one more event. n3 still asks it, but doesn't get the
    // answer that was delivered.
    assert.equal(outcomeOf(sound), 'safe: network fire deliver deliver crash restart fire deliver');
    // A restart without a crash is impossible.
    assert.equal(outcomeOf(flawed, 'crash'), 'safe: network fire deliver deliver fire deliver');
  });

  it('diverges from the run at an omitted action, and not before', () => {
    for (const past of [1, 2, 3].map(handmade)) {
      const [done, whole, run] = [doneIn(past), eventsOf(past, past.schedule), new Run(past)];
      for (const omitted of done.actions) {
        const { schedule } = replayed(past, { ...done, actions: done.actions.filter((each) => each !== omitted) });
        run.advanceTo(omitted.step! - 1);
        const { length } = run.trace;
        assert.deepEqual(eventsOf(past, schedule).slice(0, length), whole.slice(0, length), `seed ${past.seed}`);
      }
    }
  });

  it('ends at a violation', () => {
    const past = handmade(3);
    const { failure, steps } = replayed(past, doneIn(past), ({ step }) => (step === 20 ? 'twenty' : undefined));
    assert.equal(failure?.message, 'twenty');
    assert.equal(failure?.step, 20);
    assert.equal(steps, 20);
  });
});
