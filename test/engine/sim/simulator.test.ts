import assert from 'node:assert/strict';
import type { NetworkSpec } from '../../../src/engine/sim/network.ts';
import type { Schedule } from '../../../src/engine/sim/schedule.ts';
import { Simulator } from '../../../src/engine/sim/simulator.ts';
import type { System } from '../../../src/engine/sim/system.ts';
import { Trace } from '../../../src/engine/sim/trace.ts';
import { examples } from '../examples.ts';
import { Echo, echoSystem, systemOf } from './echo.ts';
import { actionOf, scheduleOf } from './script.ts';

function simulate(script: string | Schedule, system: System<number> = echoSystem(3)) {
  const [trace, schedule] = [new Trace(), typeof script === 'string' ? scheduleOf(script) : script];
  const simulator = new Simulator({ system, seed: 1, schedule, trace });
  while (simulator.advance());
  const seen = (node: number) => (simulator.nodes[node]!.life as Echo | undefined)?.seen ?? ['down'];
  return { simulator, trace, seen, all: (kind: string) => [...trace].filter((event) => event.kind === kind) };
}

const MISHAPS = ['blocked', 'refused', 'drop', 'duplicate', 'delay', 'lose-disk', 'corrupt-disk'];

/** What each of three echoes has seen in its last life, and the mishaps. Messages take 10 µs; the first is event 4. */
function story(script: string, system?: System<number>): string {
  const { simulator, trace, seen } = simulate(script, system);
  const ofNodes = simulator.nodes.flatMap(({ id, name }) => {
    const lines = seen(id).filter((line, place) => place > 0 || line !== 'start');
    return lines.length > 0 ? `${name}: ${lines.join(', ')}` : [];
  });
  const mishaps = [...trace].filter(({ kind }) => MISHAPS.includes(kind)).map(({ kind, time }) => `${kind} at ${time}`);
  return [...ofNodes, ...mishaps].join('; ') || 'nothing';
}

describe('Simulator', () => {
  examples(
    `
    delivers messages after their latency
      100 e0 send 1 3 → e0: 4 from 1 at 120; e1: 3 from 0 at 110, 5 from 0 at 130
    fires a timer once, at the time that it was last set to
      5 e0 timer t 20 → e0: t at 25
      5 e0 timer t 20, 10 e0 timer t 100 → e0: t at 110
      5 e0 timer t 100, 10 e0 timer t 5 → e0: t at 15
      1 e0 timer t 100, 2 e0 timer t 9, 3 e0 timer t 50, 4 e0 timer t 80 → e0: t at 84
      1 e0 timer t 50, 9 fire e0 t, 10 fire e0 t → e0: t at 9
    fires no timer that was canceled or belongs to an earlier life
      5 e0 timer t 20, 6 e0 cancel t → nothing
      5 e0 timer t 20, 6 crash e0, 7 restart e0 → e0: restart undefined
    loses memory and unsynced writes in a crash, and refuses messages until the restart
      1 e0 save kept, 2 e0 sync, 3 e0 save lost, 4 crash e0, 5 restart e0 → e0: restart kept
      5 crash e1, 6 e0 send 1 5, 50 restart e1, 60 e0 send 1 5 → e1: restart undefined, 5 from 0 at 70; refused at 16
      0 crash e0 → e0: down
    makes messages, timers and commands wait during a pause, in the order of their arrival
      1 e1 timer t 20, 5 pause e1, 6 e0 send 1 5, 30 e1 timer u 7, 100 resume e1
        → e1: 5 from 0 at 100, t at 100, u at 107
      1 e1 timer t 200, 5 pause e1, 100 resume e1 → e1: t at 201
    pauses no node before its start, when commands wait for it
      0 pause e0, 0 e0 timer t 3, 5 resume e0 → e0: t at 3
    cuts off messages in flight, but not those that wait at a paused or slow node
      1 e0 send 1 5, 5 cut e0 e1 → blocked at 11
      5 pause e1, 45 e0 send 1 5, 50 cut e0 e1, 100 resume e1 → blocked at 55
      5 pause e1, 6 e0 send 1 5, 50 cut e0 e1, 100 resume e1 → e1: 5 from 0 at 100
      1 slow e1 100, 2 e0 send 1 5, 3 e0 send 1 6, 50 cut e0 e1 → e1: 5 from 0 at 12, 6 from 0 at 112
    loses what waits at a node that crashes, and reports nothing about what was dropped meanwhile
      5 pause e1, 6 e0 send 1 5, 50 crash e1, 60 restart e1 → e1: restart undefined; refused at 50
      5 pause e1, 6 e0 send 1 5, 40 drop 5, 50 crash e1 → e1: down; drop at 40
      1 slow e1 100, 2 e0 send 1 5, 3 e0 send 1 6, 50 crash e1 → e1: down; refused at 112
    lets a slow node take its time for each input, even for those that wait when it is repaired
      1 slow e1 100, 2 e1 timer t 20, 3 e0 send 1 5, 4 e0 send 1 6, 200 e1 timer u 1
        → e1: 5 from 0 at 102, 6 from 0 at 202, t at 302, u at 502
      1 slow e1 100, 2 e0 send 1 5, 3 e0 send 1 6, 20 slow e1 0, 21 e0 send 1 7
        → e1: 5 from 0 at 12, 7 from 0 at 31, 6 from 0 at 112
    sets the clock of one node only
      1 clock e0 1000 0, 5 e0 timer t 20, 6 e1 timer t 20 → e0: t at 1025; e1: t at 26
    damages a disk only while its node is down
      1 e0 save a, 2 e0 sync, 4 crash e0, 4 lose-disk e0, 5 restart e0 → e0: restart undefined; lose-disk at 4
      1 e0 save a, 2 e0 sync, 4 crash e0, 4 corrupt-disk e0, 5 restart e0 → e0: restart undefined; corrupt-disk at 4
      1 e0 save a, 2 e0 sync, 3 lose-disk e0, 3 corrupt-disk e0, 4 crash e0, 5 restart e0 → e0: restart a
    changes one direction of a link or all links for new messages, and restores them
      1 e0 send 1 5, 2 link e0 e1 slow, 3 e0 send 1 6, 4 e1 send 0 7, 5 link e0 e1, 6 e0 send 1 8
        → e0: 7 from 1 at 14; e1: 5 from 0 at 11, 8 from 0 at 16, 6 from 0 at 503
      1 network slow, 2 e0 send 1 5, 3 e1 send 0 5, 4 network, 5 e0 send 1 6
        → e0: 5 from 1 at 503; e1: 6 from 0 at 15, 5 from 0 at 502
    makes messages wait for each other if a digit takes 10 µs
      0 network narrow, 1 e0 send 1 5, 1 e0 send 1 6, 2 e0 send 1 1234567, 500 e0 send 1 8
        → e1: 5 from 0 at 21, 6 from 0 at 31, 1234567 from 0 at 101, 8 from 0 at 520
    cuts one direction, and separates groups and nodes without a group until the network heals
      1 cut e0 e1, 2 e0 send 1 5, 3 e1 send 0 5 → e0: 5 from 1 at 13; blocked at 2
      1 partition e0+e1, 2 e0 send 1 5, 3 e0 send 2 5 → e1: 5 from 0 at 12; blocked at 3
      1 partition e0, 4 e1 send 2 5, 50 heal, 60 e1 send 2 6 → e2: 6 from 1 at 70; blocked at 4
    drops, duplicates or delivers exactly the given message
      1 e0 send 1 5, 2 e0 send 1 6, 4 drop 4 → e1: 6 from 0 at 12; drop at 4
      1 e0 send 1 5, 3 copy 4 → e1: 5 from 0 at 11, 5 from 0 at 13; duplicate at 3
      1 e0 send 1 5, 3 deliver 4 → e1: 5 from 0 at 3
    delivers no message early over a cut, or to a paused node
      1 e0 send 1 5, 2 cut e0 e1, 3 deliver 4 → blocked at 11
      1 e0 send 1 5, 2 pause e1, 3 deliver 4, 50 resume e1 → e1: 5 from 0 at 50
    delays a message, even when it is due, and keeps simultaneous ones in the order in which they were sent
      1 e0 send 1 5, 2 e0 send 1 6, 4 delay 4 7 → e1: 6 from 0 at 12, 5 from 0 at 18; delay at 4
      1 e0 send 1 5, 2 e0 send 1 6, 4 delay 4 1 → e1: 5 from 0 at 12, 6 from 0 at 12; delay at 4
      1 e0 send 1 5, 2 e0 send 1 6, 11 delay 4 1 → e1: 5 from 0 at 12, 6 from 0 at 12; delay at 11
    adds delays up, and can still drop, deliver or duplicate the message
      1 e0 send 1 5, 4 delay 4 7, 5 delay 4 100 → e1: 5 from 0 at 118; delay at 4; delay at 5
      1 e0 send 1 5, 4 delay 4 107, 50 drop 4 → delay at 4; drop at 50
      1 e0 send 1 5, 4 delay 4 107, 50 deliver 4 → e1: 5 from 0 at 50; delay at 4
      1 e0 send 1 5, 4 delay 4 107, 50 copy 4 → e1: 5 from 0 at 60, 5 from 0 at 118; delay at 4; duplicate at 50
    delays the later messages of an ordered link too, unless they are later anyway
      0 network ordered, 1 e0 send 1 5, 2 e0 send 1 6, 3 e0 send 2 5, 4 e0 send 1 7, 6 delay 7 30, 7 e0 send 1 8
        → e1: 5 from 0 at 11, 6 from 0 at 42, 7 from 0 at 42, 8 from 0 at 42; e2: 5 from 0 at 13; delay at 6; delay at 6
      0 network ordered, 1 e0 send 1 5, 2 e0 send 1 6, 4 delay 5 1 → e1: 5 from 0 at 12, 6 from 0 at 12; delay at 4
    ends a delay at a cut, at a node that is down, or at one that was restarted
      1 e0 send 1 5, 2 delay 4 50, 30 cut e0 e1 → delay at 2; blocked at 61
      1 e0 send 1 5, 2 delay 4 50, 30 crash e1 → e1: down; delay at 2; refused at 61
      1 e0 send 1 5, 2 delay 4 50, 5 crash e1, 30 restart e1 → e1: restart undefined, 5 from 0 at 61; delay at 2
    delays a message only until it has reached its node, even a paused or busy one
      1 e0 send 1 5, 20 delay 4 5, 21 delay 99 5, 22 delay 3 5 → e1: 5 from 0 at 11
      1 e0 send 1 5, 2 e0 send 1 6, 3 pause e1, 12 delay 4 5, 12 delay 6 5, 50 resume e1
        → e1: 5 from 0 at 50, 6 from 0 at 50
      1 e0 send 1 5, 2 e0 send 1 6, 3 slow e1 6, 13 delay 6 50 → e1: 5 from 0 at 11, 6 from 0 at 17
      1 e0 send 1 5, 3 pause e1, 10 delay 4 100, 50 resume e1 → e1: 5 from 0 at 111; delay at 10
    refuses an invalid schedule, and names the entry
      1 crash e3 → RangeError: Action 1 of the schedule (crash) names node 3; this simulation has nodes 0 to 2.
      1 cut e0 -1 → RangeError: Action 1 of the schedule (cut) names node -1; this simulation has nodes 0 to 2.
      1 partition e0 0.5
        → RangeError: Action 1 of the schedule (partition) names node 0.5; this simulation has nodes 0 to 2.
      5 heal, 1 heal
        → RangeError: Action 2 of the schedule (heal) is at 1 µs but stands after one at 5 µs: put them in order of
        time.
      -1 heal
        → RangeError: Action 1 of the schedule (heal) happens at a whole number of microseconds from 0 on, not at -1.
      1 slow e0 -1
        → RangeError: Action 1 of the schedule (slow): A slow node takes a whole number of microseconds from 0 on for
        each input, not -1.
      1 clock e0 0 2000000
        → RangeError: Action 1 of the schedule (clock): A clock drifts by a whole number of parts per million above
        -1000000 and up to 1000000, not by 2000000.
      1 link e0 e1 invalid
        → RangeError: Action 1 of the schedule (link): The probability of loss lies between 0 and 1; 2 does not.
      1 network invalid
        → RangeError: Action 1 of the schedule (network): The probability of loss lies between 0 and 1; 2 does not.
      1 delay 4 0
        → RangeError: Action 1 of the schedule (delay): A message is delayed by a whole number of microseconds from 1
        on, not by 0.
      1 delay 4 0.5
        → RangeError: Action 1 of the schedule (delay): A message is delayed by a whole number of microseconds from 1
        on, not by 0.5.
    reports the mistakes of a process
      1 e0 send 3 1 → RangeError: e0 sends to node 3; this simulation has nodes 0 to 2.
      1 e0 timer t -5 → RangeError: e0 sets its t timer to -5: a delay is a whole number of microseconds from 0 on.
    `,
    story,
  );

  describe('says why an action is impossible', () => {
    examples(
      `
      at a node
        1 crash e0: crash e0 → e0 has crashed already: restart it first.
        1 pause e0: restart e0 → e0 is paused: only a crashed node can be restarted. Crash it first.
        1 pause e0: pause e0 → e0 is paused already.
        1 crash e0: pause e0 → e0 is crashed: only a running node can be paused. Restart it first.
        1 crash e0: resume e0 → e0 is crashed: only a paused node can be resumed.
        1 heal: lose-disk e0 → e0 is running: its disk can be damaged while it is down. Crash it first.
        1 clock e0 5 7: clock e0 5 7 → e0's clock is set so already.
        1 clock e0 5 7: clock e0 5 0 → possible
        1 slow-disk e0 5: slow-disk e0 5 → e0 takes so long over each sync already.
        1 crash e0: e0 sync → e0 is crashed and takes no command: restart it first.
        1 heal: crash e7 → There is no such node.
      at a timer
        1 e0 timer t 50, 2 crash e0: fire e0 t → e0 is crashed, and its timers are gone: restart it first.
        1 e0 timer t 50, 2 pause e0: fire e0 t → e0 is paused, and its timers wait until it is resumed.
        1 e0 timer t 50: fire e0 u → e0 has no u timer set.
      on a link
        1 heal: cut e0 e0 → A node always reaches itself: there is no link to cut.
        1 cut e0 e1: cut e0 e1 → This direction of the link is cut already.
        1 cut e0 e1: mend e1 e0 → This direction of the link is not cut.
        1 link e0 e1 slow: link e1 e0 → This direction of the link is as it was at first.
        1 link e0 e1 slow, 2 link e0 e1: network → Every link is as it was at first.
        1 heal: partition e0+e1 e1 → e1 is in two groups of the partition: put it into one.
      for a message
        1 e0 send 1 5, 2 drop 4: copy 4
          → This message is not in flight anymore: go back to a moment at which it is on its way.
        1 e0 send 1 5, 2 cut e0 e1: deliver 4 → The link from e0 to e1 is cut: mend it first.
        1 e0 send 1 5, 2 pause e1: deliver 4 → e1 is paused, and takes no messages until it is resumed.
        1 e0 send 1 5, 2 pause e1, 10 heal: delay 4 5 → possible
        1 e0 send 1 5, 2 pause e1, 11 heal: delay 4 5
          → It has come to e1 already, which is paused and takes it later: only what is still on its way can be delayed.
        1 e0 send 1 5, 2 e0 send 1 6, 3 slow e1 9, 12 heal: delay 6 5
          → It has come to e1 already, which is busy and takes it later: only what is still on its way can be delayed.
      `,
      (input) => {
        const [script, action] = input.split(': ');
        const schedule = scheduleOf(script!);
        const simulator = new Simulator({ system: echoSystem(3), seed: 1, schedule });
        while (simulator.schedulePosition < schedule.length) simulator.advance();
        // Looking ahead sets the events of a paused node aside, which must make no difference.
        assert.ok(simulator.nextTime >= simulator.now);
        return simulator.objection(actionOf(action!)) ?? 'possible';
      },
    );
  });

  it('judges a command after those that wait at a paused node', () => {
    class Picky extends Echo {
      objectionTo(): string | undefined {
        return this.seen.includes('told') ? 'Once is enough.' : undefined;
      }

      override onCommand(): void {
        this.seen.push('told');
      }
    }
    const judged = (script: string) => {
      const { simulator, seen } = simulate(script, systemOf(Picky));
      return [simulator.objectionToCommand(0, 'go'), seen(0)];
    };
    assert.deepEqual(judged('1 pause e0'), [undefined, ['start']]);
    assert.deepEqual(judged('1 pause e0, 2 e0 go'), ['Once is enough.', ['start']]);
  });

  it('records the cause and the details of each event', () => {
    const { trace } = simulate(
      '1 e0 send 1 5, 2 copy 4, 3 delay 4 7, 4 e0 save a, 5 crash e0 torn, 6 restart e0, 7 e0 save b, 8 e0 sync, 9 crash e0, 9 corrupt-disk e0',
    );
    const message = (id: number, arrivesAt: number) => ({ id, from: 0, to: 1, message: 5, sentAt: 1, arrivesAt });
    const details = [...trace].filter(({ kind }) => !['start', 'command', 'restart', 'sync'].includes(kind));
    assert.deepEqual(
      details.map(({ kind, node, cause, payload }) => [kind, node, cause, payload]),
      [
        ['send', 0, 3, message(4, 11)],
        ['duplicate', 0, 4, message(5, 12)],
        ['delay', null, 4, message(4, 18)],
        ['crash', 0, null, { cell: 'saved' }],
        ['crash', 0, null, null],
        ['corrupt-disk', 0, null, { cell: 'saved' }],
        ['deliver', 1, 5, message(5, 12)],
        ['deliver', 1, 4, message(4, 18)],
      ],
    );
  });

  it('begins a single life if a node crashes and restarts before its start', () => {
    const { simulator, trace } = simulate('0 crash e0, 0 restart e0', echoSystem(2));
    const kinds = [...trace].map(({ kind }) => kind);
    assert.deepEqual([kinds, simulator.nodes[0]!.lives], [['crash', 'restart', 'start'], 1]);
  });

  it('fires timers early on a fast clock and late on a slow one, which may be off from the start', () => {
    const fired = (drift: number) => simulate(`1 clock e0 0 ${drift}, 1000 e0 timer t 10000`).all('timer')[0]!.time;
    assert.deepEqual([100_000, 0, -100_000].map(fired), [1000 + 9091, 1000 + 10_000, 1000 + 11_112]);
    const system = echoSystem(1);
    const nodes = system.nodes.map((spec) => ({ ...spec, clock: { offset: -50, drift: 0 } }));
    assert.equal(story('100 e0 timer t 5', { ...system, nodes }), 'e0: t at 55');
  });

  it('can keep messages in order, and reorders some if told to', () => {
    const sorted = Array.from({ length: 200 }, (_, i) => 1000 + i);
    const shots = sorted.map((message, i) => `${10 + 10 * i} e0 send 1 ${message}`).join(', ');
    const order = (network: Partial<NetworkSpec>) =>
      simulate(shots, echoSystem(2, network))
        .seen(1)
        .slice(1)
        .map((line) => parseInt(line));
    const latency = { kind: 'uniform', minimum: 1, maximum: 500 } as const;
    assert.deepEqual(order({ latency, ordered: true }), sorted);
    assert.notDeepEqual(order({ latency }), sorted);
    const held = order({ latency: { kind: 'constant', value: 25 }, reordering: 0.2 });
    assert.notDeepEqual(held, sorted);
    // A message that takes one latency longer is overtaken by the next two, and by no others.
    held.forEach((message, position) => assert.ok(Math.abs(message - 1000 - position) <= 5));
  });

  it('refuses an invalid network, and says why', () => {
    const using = (network: Partial<NetworkSpec>) => () => new Simulator({ system: echoSystem(2, network), seed: 1 });
    assert.throws(using({ reordering: 1.5 }), /probability of reordering lies between 0 and 1/);
    assert.throws(using({ duplication: -0.1 }), /probability of duplication lies between 0 and 1/);
    assert.throws(using({ reordering: 0.5, ordered: true }), /leave out one of the two/);
    assert.throws(using({ bandwidth: 0 }), /bandwidth is a number of bytes a second above 0/);
    assert.throws(using({ latency: { kind: 'constant', value: -1 } }), /constant latency's value/);
    assert.throws(using({ links: [{ from: 0, to: 2, quality: echoSystem(2).network }] }), {
      message: 'There is no link from node 0 to node 2: nodes are numbered 0 to 1.',
    });
    assert.doesNotThrow(using({ loss: 1, duplication: 1, reordering: 0, ordered: true }));
  });

  it('leaves an exempt node its links to every group, and names all other nodes in the partition', () => {
    const script = '1 partition e0 e1, 2 e0 send 2 5, 3 e2 send 1 5, 4 e0 send 1 5';
    assert.equal(story(script, echoSystem(3, { exempt: [2] })), 'e1: 5 from 2 at 13; e2: 5 from 0 at 12; blocked at 4');
    const schedule: Schedule = [{ at: 1, action: { kind: 'partition', groups: [[0, 2], []] } }];
    const told = (exempt: number[]) => simulate(schedule, echoSystem(4, { exempt })).all('partition')[0]!.payload;
    assert.deepEqual(told([]), [[0, 2], [1], [3]]);
    assert.deepEqual(told([1, 2]), [[0], [3]]);
  });

  it('loses and duplicates with the given probabilities', () => {
    const shots = Array.from({ length: 4000 }, (_, i) => `${i * 100} e0 send 1 5`).join(', ');
    const { all } = simulate(shots, echoSystem(2, { loss: 0.25, duplication: 0.1 }));
    const [lost, duplicated] = [all('lose').length, all('duplicate').length];
    assert.ok(Math.abs(lost - 1000) < 100 && Math.abs(duplicated - 400) < 60);
    assert.equal(all('deliver').length, 4000 - lost + duplicated);
  });

  it('draws numbers for each link independently', () => {
    const system = echoSystem(3, { latency: { kind: 'uniform', minimum: 1, maximum: 1_000_000 } });
    const [, alone] = simulate('5 e0 send 1 5', system).seen(1);
    assert.ok(simulate('1 e2 send 1 5, 2 e0 send 2 5, 5 e0 send 1 5', system).seen(1).includes(alone!));
  });

  it('delivers no message early to a node that has not started', () => {
    class Greeter extends Echo {
      override onStart(): void {
        this.onCommand('send 1 5');
      }
    }
    const [system, action] = [systemOf(Greeter), actionOf('deliver 1')];
    const simulator = new Simulator({ system, seed: 1 });
    simulator.advance();
    assert.equal(simulator.objection(action), 'e1 has not started yet: let the run continue until it has.');
    assert.deepEqual(simulate([{ at: 0, after: 1, action }], system).seen(1), ['5 from 0 at 10', '5 from 1 at 10']);
  });

  it('skips impossible actions, also when it says when the next step is', () => {
    const schedule = scheduleOf('10 restart e0, 20 resume e0, 30 drop 99, 50 e0 sync');
    const simulator = new Simulator({ system: echoSystem(1), seed: 1, schedule });
    simulator.advance();
    assert.deepEqual([simulator.nextTime, simulate(schedule, echoSystem(1)).trace.length], [50, 2]);
  });

  it('can go back to a moment before or after a message was dropped', () => {
    const schedule = scheduleOf('1 e0 send 1 5, 5 drop 4');
    const simulator = new Simulator({ system: echoSystem(3), seed: 1, schedule });
    const checkpoints = [2, 6].map((time) => {
      while (simulator.advance(time));
      return simulator.capture()!;
    });
    const [before, after] = checkpoints.map((checkpoint) => {
      simulator.restore(checkpoint);
      return [simulator.messagesInFlight().map(({ id }) => id), simulator.messageInFlight(4)?.arrivesAt];
    });
    assert.deepEqual({ before, after }, { before: [[4], 11], after: [[], undefined] });
  });

  it("stops if time doesn't advance", () => {
    class Restless extends Echo {
      override onTimer(): void {
        this.onCommand('timer again 0');
      }
    }
    assert.throws(
      () => simulate('7 e0 timer again 0', systemOf(Restless)),
      /e0 keeps time at 7 µs: 100000 steps without an end. Does it set a timer of 0 µs/,
    );
  });

  it('records a crash before the messages that it loses', () => {
    const { trace } = simulate('5 pause e1, 6 e0 send 1 5, 50 crash e1');
    assert.deepEqual([trace.at(trace.length - 2).kind, trace.at(trace.length - 1).kind], ['crash', 'refused']);
  });
});
