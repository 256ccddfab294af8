// @tag second-half
import assert from 'node:assert/strict';
import { MULTI_PAXOS_INVARIANTS } from '#simulation/catalog/consensus/multi-paxos/model/invariants.ts';
import type { MultiPaxosMessage, MultiPaxosNote } from '#simulation/catalog/consensus/multi-paxos/model/messages.ts';
import { MultiPaxosSafety } from '#simulation/catalog/consensus/multi-paxos/model/safety.ts';
import { smallCluster, type Reign } from '#simulation/catalog/consensus/multi-paxos/model/search.ts';
import { MultiPaxosServer } from '#simulation/catalog/consensus/multi-paxos/model/server.ts';
import { multiPaxosSystem, type MultiPaxosParameters } from '#simulation/catalog/consensus/multi-paxos/model/system.ts';
import { Run } from '#engine/sim/run.ts';
import type { Schedule } from '#engine/sim/schedule.ts';
import { MILLISECOND, SECOND } from '#engine/sim/time.ts';
import { multiPaxosParameters } from '#simulation/catalog/consensus/multi-paxos/parameters.ts';
import { itFinds, verdictOf } from '../../../models/hunts.ts';
import { countOf, crash, ms, notesIn, restart, STEADY, tell } from '../../../models/runs.ts';
import { inOrder } from '../../../models/trials.ts';
import { multiPaxosMutants } from './mutants.ts';

/** The node ID of the first client, which comes after the three servers. */
const CLIENT = 3;

/** Runs three servers, the first of which becomes the leader, and two clients. Each message takes 10 ms. */
function run(schedule: Schedule, parameters: Partial<MultiPaxosParameters> = {}): Run<MultiPaxosMessage> {
  const lead = ms(1, { kind: 'fire', node: 0, timer: 'election' });
  const system = multiPaxosSystem({ ...multiPaxosParameters({ nodes: 3 }), clients: 2, ...STEADY, ...parameters });
  const whole = new Run({
    system,
    seed: 1,
    schedule: inOrder([lead, ...schedule]),
    monitor: () => new MultiPaxosSafety(),
  });
  whole.advanceUntil(5 * SECOND);
  assert.deepEqual(whole.violations, []);
  return whole;
}

const notes = <Kind extends MultiPaxosNote['note']>(of: Run<MultiPaxosMessage>, kind: Kind) =>
  notesIn<MultiPaxosNote, Kind>(of as Run<never>, kind);

const answers = (of: Run<MultiPaxosMessage>) =>
  notes(of, 'completed').map(({ result }) => ('value' in result ? result.value : result));

const servers = (of: Run<MultiPaxosMessage>) =>
  of.at(of.steps).nodes.flatMap(({ life }) => (life instanceof MultiPaxosServer ? [life] : []));

const commands = (from: number, count: number, node = CLIENT) =>
  Array.from({ length: count }, (_, index) => tell(from + index, node, 'add x 1'));

describe('a stable leader of Multi-Paxos', () => {
  it('answers after two message delays besides the client’s own, and forces its promise, accepted values and chosen values', () => {
    const of = run([tell(200, CLIENT, 'set x 7')]);
    const chosen = notes(of, 'chosen').map(({ time, slot, acceptors }) => [time, slot, acceptors]);
    assert.deepEqual(chosen, [[230_000, 1, [0, 1]]]);
    assert.deepEqual(answers(of), [7]);
    assert.equal(notes(of, 'completed')[0]?.time, 240_000);
    assert.deepEqual(countOf(of, 'sync'), { s1: 3, s2: 3, s3: 3, c1: 1, c2: 0 });
  });

  it('has as many slots in progress as the window allows', () => {
    const latenciesWithWindow = (window: number) => {
      const six = Array.from({ length: 6 }, (_, client) => tell(200, CLIENT + client, 'add x 1'));
      const of = run(six, { clients: 6, window, retryTimeout: 2 * SECOND });
      return notes(of, 'completed').map(({ time }) => time / MILLISECOND - 200);
    };
    // Clients that ask another server first are sent on to the leader, 20 ms later.
    assert.deepEqual(latenciesWithWindow(16), [40, 40, 60, 60, 60, 60]);
    assert.deepEqual(latenciesWithWindow(1), [40, 60, 80, 100, 120, 140]);
  });
});

describe('a new leader of Multi-Paxos', () => {
  it('steps down once any message shows it a higher ballot, and believes no choice of that ballot', () => {
    const [leader] = servers(run([tell(200, CLIENT, 'add x 1')]));
    const later = { slot: 2, ballot: 9, value: { kind: 'no-op' }, chosen: true } as const;
    leader!.onMessage(1, { type: 'Decided', ballot: 9, chosen: 2, snapshot: null, entries: [later] });
    assert.equal(leader!.state.role, 'follower');
    assert.equal(leader!.ballot, 9);
    assert.equal(leader!.replica.state.executed, 2);
    // This server accepted a value for slot 3 from an earlier leader. A later leader reports the slot as chosen, which
    // doesn't mean that this value was chosen.
    leader!.onMessage(2, { type: 'Accept', ballot: 9, slot: 3, value: { kind: 'no-op' }, chosen: 2 });
    leader!.onMessage(1, { type: 'Heartbeat', ballot: 11, chosen: 3, executedByAll: 0 });
    assert.equal(leader!.replica.state.executed, 2);
    leader!.onMessage(1, { type: 'Accept', ballot: 11, slot: 3, value: { kind: 'no-op' }, chosen: 3 });
    assert.equal(leader!.replica.state.executed, 3);
    // A chosen value stays chosen, even if a leader that doesn't know it proposes it again.
    leader!.onMessage(2, { type: 'Accept', ballot: 12, slot: 3, value: { kind: 'no-op' }, chosen: 2 });
    assert.ok(leader!.log.isChosen(3));
  });
});

describe('garbage collection of Multi-Paxos', () => {
  it('forgets slots that all servers have executed and that a snapshot covers', () => {
    const of = run(commands(200, 12), { snapshotInterval: 5, retained: 100 });
    assert.equal(servers(of).length, 3);
    for (const { log } of servers(of)) {
      const slots = log.from(1).map(({ slot }) => slot);
      assert.equal(log.state.snapshot?.slot, 10);
      assert.equal(log.state.collected, 10);
      assert.deepEqual(slots, [11, 12]);
    }
    for (const { disk } of of.at(of.steps).nodes.slice(0, 3))
      assert.ok(disk.log.start > 0 && disk.log.length - disk.log.start <= 2 * 7, `${disk.log.length} records`);
    assert.ok(notes(of, 'collected').every(({ executedByAll }) => executedByAll));
  });
});

describe('a search of Multi-Paxos', () => {
  it('finds no violation within small bounds', () => {
    const leader: Reign = { leader: 0, ballot: 1, promises: [0, 1], requests: [[0, 'add x 1']] };
    const rival: Reign = { leader: 2, ballot: 3, promises: [1, 2], requests: [[2, 'add x 2']] };
    const collecting = { snapshotInterval: 1, retained: 0 };
    for (const small of [
      { bounds: { timers: 2 } },
      { bounds: { timers: 1, crashes: 1, restarts: true } },
      { parameters: collecting, reigns: [leader], commands: [], bounds: { timers: 2, crashes: 1, restarts: true } },
      { parameters: { servers: 3 }, reigns: [leader, rival], commands: [], bounds: { timers: 0 } },
    ]) {
      const model = smallCluster(multiPaxosParameters({}), small);
      const goals = { invariants: MULTI_PAXOS_INVARIANTS };
      assert.equal(verdictOf({ model, goals }, { states: 200_000 }), 'exhausted');
    }
  });

  itFinds(multiPaxosMutants);
});

describe('Multi-Paxos', () => {
  it('takes no part in anything with an unreadable disk', () => {
    const damage = [crash(400, 2), ms(401, { kind: 'corrupt-disk', node: 2 }), restart(402, 2)];
    const of = run([...commands(200, 2), ...damage, ...commands(500, 2)]);
    assert.equal(notes(of, 'out-of-service').length, 1);
    assert.deepEqual(answers(of), [1, 2, 3, 4]);
  });

  it('reports invalid parameters and commands', () => {
    const broken: readonly (readonly [Partial<MultiPaxosParameters>, RegExp])[] = [
      [{ servers: 0 }, /at least one server, not 0/],
      [{ clients: -1 }, /clients is 0 or more, not -1/],
      [{ window: 0 }, /at least one slot under way, not 0/],
      [{ batch: 0.5 }, /at least one slot at a time, not 0.5/],
      [{ snapshotInterval: -1 }, /0 slots \(no snapshots\) or more, not -1/],
      [{ retained: NaN }, /0 slots are kept or more, not NaN/],
      [{ electionTimeoutMax: 1 }, /longest election timeout \(1 µs\) is below/],
      [{ heartbeatInterval: SECOND }, /heartbeat interval \(1 s\) is not below/],
    ];
    for (const [parameters, error] of broken) assert.throws(() => run([], parameters), error);
    assert.throws(() => run([tell(1, CLIENT, 'put x 1')]), /A command is "set KEY NUMBER".*"put x 1" is none of them/);
  });
});
