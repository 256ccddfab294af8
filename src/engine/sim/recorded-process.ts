/**
 * Records what processes do, as plain data, and replays it. A replayed process reacts to the same inputs in the same
 * way, so a run can be shown where the original code can't run. It can also be copied, which a learner's process
 * usually can't, so the engine can take checkpoints.
 */
import { withOverrides } from './context.ts';
import type { Evidence } from './monitor.ts';
import type { Context, NodeId, Process } from './process.ts';
import type { NetworkSpec } from './network.ts';
import type { Schedule } from './schedule.ts';
import type { Micros } from './time.ts';

export type ProcessEffect =
  | readonly [kind: 'send', to: NodeId, message: unknown]
  | readonly [kind: 'set-timer', name: string, delay: Micros]
  | readonly [kind: 'cancel-timer', name: string]
  | readonly [kind: 'write', key: string, value: unknown]
  | readonly [kind: 'sync', laterWrites?: number];

/** How a process reacted to one input. */
export interface ProcessReaction {
  /** The reaction's effects, under the key that run files have. */
  readonly deeds: readonly ProcessEffect[];
  /** The state that the process showed afterwards; left out if it hasn't changed. */
  readonly shown?: unknown;
}

/** A process that knows what it has done in its life so far. */
export interface ReactionKeeper extends Process<unknown> {
  listReactions(): readonly ProcessReaction[];
}

/** The reactions of a node, life by life. */
type RecordedNode = readonly (readonly ProcessReaction[])[];

export interface RunRecord {
  /** The names of the nodes. */
  readonly names: readonly string[];
  /** Which nodes are clients; none if left out. */
  readonly clients?: readonly number[];
  /** Which nodes belong to the surroundings; none if left out. */
  readonly external?: readonly number[];
  readonly seed: number;
  readonly schedule: Schedule;
  readonly network: NetworkSpec;
  readonly nodes: readonly RecordedNode[];
  readonly steps: number;
  readonly until: Micros;
  /** The first step after which something was wrong, what, and the events that show it; null if nothing was. */
  readonly failure: {
    readonly step: number;
    readonly message: string;
    readonly evidence?: readonly Evidence[] | undefined;
  } | null;
}

interface Describe {
  /** These two turn what a process sends and shows into plain data. */
  message(message: unknown): unknown;
  shown(shown: unknown): unknown;
  /** Called for each effect of the process, while its code is running. */
  did?(effect: ProcessEffect): void;
}

/** Runs a process and records what it does. The process may use the store's cells but not its log. */
export class RecordedProcess<Message> implements Process<Message> {
  private readonly process: Process<Message>;
  private readonly reactions: ProcessReaction[];
  private readonly describe: Describe;
  private deeds: ProcessEffect[] = [];
  private lastShown: unknown;

  /**
   * @param create creates the process with a context that records it
   * @param reactions receives the reactions of this life
   */
  constructor(
    context: Context<Message, unknown>,
    create: (context: Context<Message, unknown>) => Process<Message>,
    reactions: ProcessReaction[],
    describe: Describe,
  ) {
    this.reactions = reactions;
    this.describe = describe;
    this.process = create(this.watched(context));
  }

  onStart(): void {
    this.react(() => this.process.onStart());
  }

  onRestart(): void {
    this.react(() => this.process.onRestart());
  }

  onMessage(from: NodeId, message: Message): void {
    this.react(() => this.process.onMessage(from, message));
  }

  onTimer(name: string): void {
    this.react(() => this.process.onTimer(name));
  }

  onCommand(command: string): void {
    this.react(() => this.process.onCommand?.(command));
  }

  show(): unknown {
    return this.process.show?.();
  }

  /** Even if the process throws, the record has what it did before. */
  private react(work: () => void): void {
    try {
      work();
    } finally {
      const { deeds } = this;
      this.deeds = [];
      this.reactions.push({ deeds });
    }
    const shown = this.process.show?.();
    if (shown === this.lastShown) return;
    this.lastShown = shown;
    if (shown === undefined) return;
    this.reactions[this.reactions.length - 1] = { ...this.reactions.at(-1)!, shown: this.describe.shown(shown) };
  }

  private watched(context: Context<Message, unknown>): Context<Message, unknown> {
    const did = (...effect: ProcessEffect): void => {
      this.deeds.push(effect);
      this.describe.did?.(effect);
    };
    const { store } = context;
    return withOverrides(context, {
      store: {
        log: store.log,
        get keys() {
          return store.keys;
        },
        get: (key) => store.get(key),
        isDamaged: (key) => store.isDamaged(key),
        set(key, value) {
          did('write', key, value);
          store.set(key, value);
        },
        sync(laterWrites = 0) {
          if (laterWrites === 0) did('sync');
          else did('sync', laterWrites);
          store.sync(laterWrites);
        },
      },
      send: (to, message) => {
        context.send(to, message);
        did('send', to, this.describe.message(message));
      },
      setTimer(name, delay) {
        context.setTimer(name, delay);
        did('set-timer', name, delay);
      },
      cancelTimer(name) {
        did('cancel-timer', name);
        context.cancelTimer(name);
      },
    });
  }
}

/** Replays one reaction for each input, and does nothing once the record ends. */
export class ReplayedProcess implements ReactionKeeper {
  private readonly context: Context<unknown, unknown>;
  private readonly reactions: readonly ProcessReaction[];
  private taken = 0;

  constructor(context: Context<unknown, unknown>, reactions: readonly ProcessReaction[]) {
    this.context = context;
    this.reactions = reactions;
  }

  onStart(): void {
    this.take();
  }

  onRestart(): void {
    this.take();
  }

  onMessage(): void {
    this.take();
  }

  onTimer(): void {
    this.take();
  }

  onCommand(): void {
    this.take();
  }

  capture(): unknown {
    return this.taken;
  }

  restore(state: unknown): void {
    this.taken = state as number;
  }

  /** The state that the process showed last; undefined if it has shown nothing yet. */
  show(): unknown {
    return this.reactions.findLast(({ shown }, index) => index < this.taken && shown !== undefined)?.shown;
  }

  listReactions(): readonly ProcessReaction[] {
    return this.reactions.slice(0, this.taken);
  }

  private take(): void {
    repeat(this.reactions[this.taken++]?.deeds ?? [], this.context);
  }
}

/** Does what a process did. */
export function repeat(deeds: readonly ProcessEffect[], context: Context<unknown, unknown>): void {
  for (const effect of deeds) {
    switch (effect[0]) {
      case 'send':
        context.send(effect[1], effect[2]);
        break;
      case 'set-timer':
        context.setTimer(effect[1], effect[2]);
        break;
      case 'cancel-timer':
        context.cancelTimer(effect[1]);
        break;
      case 'write':
        context.store.set(effect[1], effect[2]);
        break;
      case 'sync':
        context.store.sync(effect[1]);
    }
  }
}
