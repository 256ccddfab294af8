/** Processes that exchange messages, with a record of which event knew of which others. */
import type { Grading, SimulatedNode } from 'dsim/grading';
import { show, type VectorClock } from './clocks.ts';
import { Process } from './process.ts';

export interface Happening {
  /** The event's index in the log. */
  readonly id: number;
  /** Where the event happened, and when. */
  readonly node: number;
  readonly at: number;
  readonly process: string;
  readonly what: string;
  readonly clock: VectorClock;
  /** The indexes of all events that happened before this one. */
  readonly past: ReadonlySet<number>;
}

export class Log {
  readonly events: Happening[] = [];
  private readonly latest = new Map<string, Happening>();

  /**
   * Adds the next event of a process.
   * @param sending the send event of the message that this event receives
   */
  add(
    { id: node, now: at }: SimulatedNode<Message>,
    process: string,
    what: string,
    clock: VectorClock,
    sending?: Happening,
  ): Happening {
    const before = [this.latest.get(process), sending].filter((event) => event !== undefined);
    const event: Happening = {
      id: this.events.length,
      node,
      at,
      process,
      what,
      clock,
      past: new Set(before.flatMap(({ id, past }) => [id, ...past])),
    };
    this.events.push(event);
    this.latest.set(process, event);
    return event;
  }
}

/** Derives the causal relation of two events from the messages, without using clocks. */
export function relationOf(a: Happening, b: Happening): string {
  if (a.id === b.id) return 'equal';
  if (b.past.has(a.id)) return 'before';
  return a.past.has(b.id) ? 'after' : 'concurrent';
}

export function noteEvent(t: Grading, { node, at, process, what, clock }: Happening): void {
  t.note(`${process} ${what} and has the clock ${show(clock)}.`, { node, at, value: show(clock) });
}

interface Message {
  readonly clock: VectorClock;
  /** The index of the message's send event in the log. */
  readonly sending: number;
}

/** Lets processes send each other messages over a bad network. */
export function runProcesses(t: Grading, processes: number, until: number): Log {
  const log = new Log();
  const nameOf = namesOfLives();
  t.simulate<Message>({
    nodes: processes,
    names: NAMES,
    network: { latency: [1, 40], loss: 0.1, duplication: 0.2 },
    faults: t.crashes({ nodes: processes, times: 1, until: until / 2, down: [1, 40] }),
    until,
    process: (node) => createProcess(t, log, node, nameOf(node.id)),
  });
  return log;
}

function createProcess(t: Grading, log: Log, node: SimulatedNode<Message>, name: string) {
  const { id, size, random } = node;
  const clock = new Process(t, name, node);
  const wait = (): void => node.setTimer(random.between(5, 40), 'act');
  return {
    onStart: wait,
    onRestart: wait,
    onTimer() {
      const event = log.add(node, name, 'sends a message', clock.tick());
      node.send((id + 1 + random.integer(size - 1)) % size, { clock: event.clock, sending: event.id });
      wait();
    },
    onMessage(_from: number, message: Message) {
      const sending = log.events[message.sending]!;
      log.add(node, name, `receives a message from ${sending.process}`, clock.receive(message.clock), sending);
    },
  };
}

export const NAMES = ['ann', 'bob', 'cat', 'dan'];

/** A process that restarts takes a new name: `ann`, then `ann2`. */
export function namesOfLives(): (node: number) => string {
  const lives = new Map<number, number>();
  return (node) => {
    const life = (lives.get(node) ?? 0) + 1;
    lives.set(node, life);
    return life === 1 ? NAMES[node]! : `${NAMES[node]}${life}`;
  };
}
