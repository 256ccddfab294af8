import type { Fault, Grading, SimulatedNode } from 'dsim/grading';
import { HINTS } from './hints.ts';
import { History, expectTimestamp, type Happening, type Timestamp } from './history.ts';

interface Message {
  readonly sent: Timestamp;
  /** The index of the send event in the history. */
  readonly event: number;
}

/** How long an event may wait for its timestamp, in milliseconds. A sync takes far less. */
const PATIENCE = 60;

/**
 * Runs processes that send each other messages at random times, over a network that delays, reorders, loses and
 * duplicates.
 */
export function runProcesses(t: Grading, processes: number, until: number, faults: readonly Fault[] = []): History {
  const history = new History(processes);
  t.simulate<Message>({
    nodes: processes,
    network: { latency: [1, 60], loss: 0.1, duplication: 0.2 },
    faults,
    until,
    process: (node) => createProcess(t, history, node),
  });
  const overdue = history.overdue(PATIENCE);
  if (overdue) {
    const { kind, process: node, at } = overdue;
    t.note(`Node ${node} calls ${kind}().`, {
      node,
      at,
      value: `${kind}() is pending`,
      method: `LamportClock.${kind}`,
    });
    t.expect.fail(`${kind}() has not returned after ${PATIENCE} ms.`, {
      expected: 'a timestamp',
      actual: 'the call is still waiting',
      hint: HINTS.waiting,
    });
  }
  return history;
}

function createProcess(t: Grading, history: History, node: SimulatedNode<Message>) {
  const { id, size, random, learner } = node;
  const clock = learner.create('LamportClock', id, learner.store);
  history.restart(id);
  let latest: Timestamp | undefined;
  const stamp = (event: Happening, value: unknown): Timestamp => {
    latest = expectTimestamp(t, value, event.kind);
    event.stamp = latest;
    event.stampedAt = node.now;
    return latest;
  };

  const wait = (): void => node.setTimer(random.between(1, 30), 'act');
  const act = (): void => {
    const event = history.add(id, node.now);
    const index = history.events.length - 1;
    clock.start('tick').whenReturned((value) => {
      const sent = stamp(event, value);
      node.send((id + 1 + random.integer(size - 1)) % size, { sent, event: index });
    });
    wait();
  };
  const receive = ({ sent, event: sending }: Message): void => {
    const event = history.add(id, node.now, history.events[sending]);
    clock.start('receive', sent).whenReturned((value) => void stamp(event, value));
  };
  return {
    onStart: wait,
    onRestart: wait,
    onTimer: act,
    onMessage: (_from: number, message: Message) => receive(message),
    inspect: () => (latest ? { counter: latest.counter } : {}),
  };
}

/** If a happened before b, then C(a) < C(b). */
export function expectClockCondition(t: Grading, history: History): void {
  const [a, b] = history.disorder() ?? [];
  if (!a || !b) return;
  const counter = ({ stamp }: typeof a): string => `counter ${stamp.counter}`;
  const note = (event: typeof a, sentence: string): void =>
    t.note(sentence, {
      node: event.process,
      at: event.stampedAt,
      value: counter(event),
      method: `LamportClock.${event.kind}`,
    });
  if (a.process === b.process) {
    note(a, `Node ${a.process} ${WHAT[a.kind]}, and ${a.kind}() returns ${counter(a)}.`);
    note(b, `Then it ${WHAT[b.kind]}, and ${b.kind}() returns ${counter(b)}.`);
  } else {
    note(a, `Node ${a.process} sends node ${b.process} a message with ${counter(a)}.`);
    note(b, `Node ${b.process} receives it, and receive() returns ${counter(b)}.`);
  }
  t.expect.fail(
    a.process === b.process
      ? `An event of node ${b.process} got ${counter(b)}, although an earlier one had ${counter(a)}. Each event of a node needs a larger counter than the event before it.`
      : `Node ${b.process} received a message with ${counter(a)}, and the receipt got ${counter(b)}. Receiving comes after sending, so it needs a larger counter than the message has.`,
    {
      expected: `a counter above ${a.stamp.counter}`,
      actual: counter(b),
      hint: hintFor(a, b),
    },
  );
}

/** @param b an event whose counter should be above that of `a` */
function hintFor(a: Required<Happening>, b: Required<Happening>): string {
  if (a.process !== b.process) return HINTS.receive;
  if (a.life !== b.life) return HINTS.restart;
  return b.at <= a.stampedAt ? HINTS.overlap : HINTS[b.kind];
}

const WHAT = { tick: 'has a local event', receive: 'receives a message' } as const;
