/**
 * Runs a program in any language, as a process of its own. It gets one event on a line of JSON, and answers with
 * all of the event's effects. docs/reference/grader-protocol.md describes the protocol.
 */
import type { GuestBridge, HostBridge, WireError, WireOutcome, WireWait } from './bridge.ts';
import { ProcessConnection, Conversation, NetworkHistory, type ExchangeLine } from './conversation.ts';
import type { ThreadStep } from './interleaving.ts';
import { createOwnNumbering, createSharedNumbering, type Numbering } from './numbering.ts';
import { ProgramEnded } from './program-ended.ts';
import { ReplyCache } from './reply-cache.ts';
import type { RealmProgram, RunFacts, Runtime, ShownLock } from './runtime.ts';
import { ShowPrefetch } from './show-prefetch.ts';

/** The frames of a stack as a program reports them, the innermost first. */
type Places = readonly (readonly [name: string, file: string, line: number])[];

interface ReportedError {
  readonly name: string;
  readonly message: string;
  readonly frames?: Places;
  readonly exports?: readonly string[];
}

interface ReportedWait {
  readonly frames?: Places;
  readonly call?: number;
  readonly timer?: boolean;
  readonly since?: number;
  readonly behind?: boolean;
  readonly locked?: Places;
}

type Effect =
  | readonly ['timer', number, number, Places?]
  | readonly ['cancel', number]
  | readonly ['alarm', string, number]
  | readonly ['disarm', string]
  | readonly ['print', unknown, Places?]
  | readonly ['set', string, string, Places?]
  | readonly ['get', string, Places?]
  | readonly ['types', readonly string[]]
  | readonly ['sync', number, Places?]
  | readonly ['send', number, unknown, Places?]
  | readonly ['call', number, unknown, number]
  | readonly ['returned', number, unknown]
  | readonly ['threw', number, ReportedError]
  | readonly ['uncaught', ReportedError]
  | readonly ['unfetched', ReportedError, string?]
  | readonly ['caught', ReportedError]
  | readonly ['mistake', ReportedError]
  | readonly ['paused', number]
  | readonly ['resumed']
  | readonly ['step', number, ThreadStep['kind'], readonly string[], string, number, Places]
  | readonly ['race', string, number];

interface Reply {
  readonly did?: readonly Effect[];
  readonly value?: unknown;
  readonly error?: ReportedError;
  readonly waits?: boolean;
  readonly ask?: 'callback';
  readonly id?: number;
  readonly values?: unknown;
  readonly frames?: Places;
  readonly shortcuts?: boolean;
  readonly stacks?: boolean;
  readonly locked?: { readonly released?: unknown };
}

/** How much of an unreadable answer the learner sees. */
const MAX_SHOWN = 100;

/** Seeds are whole numbers below this. */
const SEEDS = 2 ** 32;

/** The outcome of a callback that returns a promise, with that promise's number. */
const PROMISED = /^v\{"\$":"promise","v":(-\d+)\}$/;

/** The commonest replies, which needn't be parsed. */
const NOTHING: Reply = {};
const WAITS: Reply = { waits: true };

interface RemoteLife {
  readonly id: number;
  readonly numbering: Numbering;
  /** The program's own numbers for the promises of async callbacks, by the tests' numbers. */
  readonly promises: Map<number, number>;
  /** Begins with the life's first event. */
  conversation: Conversation | undefined;
  /** The object that was called last, if the life is a node of a network. */
  called: number | undefined;
  isNode: boolean;
  /** The latest reply to `show` that had only a value. Most events change nothing, and then it needn't be read again. */
  shown?: { readonly reply: string; readonly outcome: WireOutcome };
}

/** What a run with shortcuts uses. */
interface Shortcuts {
  readonly cache: ReplyCache | undefined;
  readonly network: NetworkHistory | undefined;
  readonly prefetch: ShowPrefetch;
}

export interface ProcessProgram extends RealmProgram {
  /**
   * Returns a `start` that takes the protocol's shortcuts, if the program knows them. It is for the many runs of a case,
   * in which nobody looks at the places behind effects.
   * @param cacheSize of each reply cache in bytes, or 0 for none
   */
  startWithShortcuts(cacheSize: number): RealmProgram['start'];
  /** Has the program confirm the replies that the tests have got ahead of it. @throws ProgramEnded */
  catchUp(): void;
  /** Whether the shortcuts have misled the tests. Nothing can run after that. */
  readonly hasDiverged: () => boolean;
}

/**
 * A program that runs in another process, behind an exchange.
 * @param files the learner's files by the names that the program gives them
 */
export function processProgram(
  exchange: ExchangeLine,
  entry: string,
  files: ReadonlyMap<string, string>,
): ProcessProgram {
  const connection = new ProcessConnection(exchange);
  return {
    entry,
    files,
    nullEqualsUndefined: true,
    isRemote: true,
    start: (host, run) => startProgram(connection, host, run),
    startWithShortcuts(cacheSize) {
      const cache = cacheSize > 0 ? new ReplyCache(cacheSize) : undefined;
      const network = cache && new NetworkHistory(connection, new ReplyCache(cacheSize));
      const shortcuts = { cache, network, prefetch: new ShowPrefetch() };
      return (host, run) => startProgram(connection, host, run, connection.hasShortcuts ? shortcuts : undefined);
    },
    catchUp: () => connection.catchUp(),
    hasDiverged: () => connection.hasDiverged,
  };
}

function startProgram(connection: ProcessConnection, host: HostBridge, run?: RunFacts, shortcuts?: Shortcuts): Runtime {
  const lives = new Map<number, RemoteLife>();
  const sharedNumbering = createSharedNumbering();
  let places: Places = [];
  let types: readonly string[] | undefined;
  let shownLock: ShownLock | undefined;

  const carryOut = (life: RemoteLife, effect: Effect): void => {
    places = [];
    switch (effect[0]) {
      case 'timer':
        places = effect[3] ?? [];
        return host.setTimer(effect[1], effect[2]);
      case 'cancel':
        return host.clearTimer(effect[1]);
      case 'alarm':
        return heed(host.setTag(effect[1], effect[2]));
      case 'disarm':
        return host.clearTag(effect[1]);
      case 'print':
        if (host.prints()) host.print(JSON.stringify([effect[1]]), stackOf(effect[2]));
        return;
      case 'set':
        places = effect[3] ?? [];
        host.storeSet(effect[1], effect[2]);
        types = undefined;
        return;
      case 'types':
        types = effect[1];
        return;
      case 'get':
        places = effect[2] ?? [];
        return void host.storeGet(effect[1]);
      case 'sync':
        places = effect[2] ?? [];
        return host.storeSync(effect[1]);
      case 'send':
        places = effect[3] ?? [];
        return heed(host.send(effect[1], JSON.stringify(effect[2])));
      case 'call':
        return callAsync(life, effect[1], effect[2], effect[3]);
      case 'returned':
        return host.settled(life.id, effect[1], returned(effect[2]));
      case 'threw':
        return host.settled(life.id, effect[1], threw(effect[2]));
      case 'uncaught':
        return host.uncaught(JSON.stringify(wireError(effect[1])));
      case 'unfetched':
        return host.unfetched(
          JSON.stringify(wireError(effect[1])),
          effect[2] ?? 'in a task whose result nothing fetched',
        );
      case 'caught':
        return host.caught(JSON.stringify(wireError(effect[1])));
      case 'mistake':
        return host.mistake(JSON.stringify(wireError(effect[1])));
      case 'paused':
        return run?.interleaving?.record({ kind: 'paused', thread: effect[1] });
      case 'resumed':
        return run?.interleaving?.record({ kind: 'resumed' });
      case 'step': {
        const [, thread, kind, cells, label, point, frames] = effect;
        return run?.interleaving?.record({ kind, thread, cells, label, point, stack: stackOf(frames) });
      }
      case 'race':
        return run?.interleaving?.record({ kind: 'race', message: effect[1], step: effect[2] });
    }
  };

  /** The program has checked its calls already, so a complaint is about the program, not about the learner's code. */
  const heed = (complaint: string): void => {
    if (complaint !== '') throw new Error(complaint);
  };

  /** Makes a call for which the program hasn't waited. It has numbered the promise itself. */
  const callAsync = ({ numbering, promises }: RemoteLife, id: number, values: unknown, promise: number): void => {
    const promised = PROMISED.exec(host.callback(numbering.callbackOf(id), JSON.stringify(values)));
    if (promised) promises.set(Number(promised[1]), promise);
  };

  const answer = ({ numbering }: RemoteLife, { id = 0, values, frames = [] }: Reply): string => {
    places = frames;
    const outcome = host.callback(numbering.callbackOf(id), JSON.stringify(values));
    const text = numbering.translate(outcome.slice(1)) || 'null';
    return outcome.startsWith('t') ? `{"error":${text}}` : `{"value":${text}}`;
  };

  /** Carries out the effects of an event, and answers its callbacks. @returns its last reply */
  const follow = (life: RemoteLife, first: string): Reply => {
    for (let reply = parseReply(first); ; reply = parseReply(life.conversation!.tell(answer(life, reply)))) {
      if (reply.did) for (const effect of reply.did) carryOut(life, effect);
      if (reply.ask === undefined) return reply;
    }
  };

  /** Sends an event to a life, and carries out its effects. @param rest the event's other fields, as JSON */
  const send = (life: RemoteLife, what: string, rest: string): Reply => {
    const isNew = !life.conversation;
    const begin = isNew ? beginning(life) : '';
    const trace = run?.isTracing ? ',"trace":true' : '';
    const pause = run?.interleaving?.pause ? `,"pause":[${run.interleaving.pause.join()}]` : '';
    const { conversation, numbering, called } = life;
    const now = host.now();
    const event = `{"do":"${what}","now":${now}${numbering.translate(rest)}${begin}${trace}${pause}}`;
    const expectsShow = what !== 'create' && what !== 'show' && shortcuts?.prefetch.begin(life.id);
    // A callback's result has to be the next message.
    if (!expectsShow || called === undefined || numbering.hasCallbacks() || trace !== '')
      return follow(life, conversation!.tell(event));
    const id = numbering.next();
    const [reply = '', shown = ''] = conversation!.tellBoth(
      event,
      `{"do":"show","now":${now},"id":${id},"on":${called}}`,
    );
    shortcuts?.prefetch.keep({ handle: called, now, id, reply: shown });
    return follow(life, reply);
  };

  /** Begins a life's conversation. @returns the extra field of its first event */
  const beginning = (life: RemoteLife): string => {
    const node = host.nodeId();
    life.isNode = node >= 0;
    life.conversation = life.isNode
      ? new Conversation(connection, undefined, shortcuts?.network)
      : new Conversation(connection, shortcuts?.cache);
    const network = life.isNode ? `"node":${node},"nodes":${host.nodeCount()},` : '';
    const brief = shortcuts ? ',"brief":true' : '';
    const switches = run?.switchesAtUnlock ? ',"switches":true' : '';
    const points = run?.interleaving ? ',"points":true' : '';
    return `,"begin":{"seed":${Math.floor(host.random() * SEEDS)},${network}"store":${host.storeAll()}${brief}${switches}${points}}`;
  };

  const lifeOf = (id: number): RemoteLife => lives.get(id)!;

  const ask = (life: RemoteLife, what: string, rest: string): WireOutcome => {
    const id = life.numbering.next();
    return outcomeOf(send(life, what, `,"id":${id}${rest}`), id);
  };

  const guest: GuestBridge = {
    begin(id) {
      const numbering = shortcuts ? createOwnNumbering((callback) => run?.isAsync(callback) ?? false) : sharedNumbering;
      lives.set(id, { id, numbering, promises: new Map(), conversation: undefined, called: undefined, isNode: false });
    },
    end(id) {
      lives.get(id)?.conversation?.end();
      lives.delete(id);
    },
    load(life) {
      const id = lifeOf(life).numbering.next();
      const reply = send(lifeOf(life), 'load', `,"id":${id}`);
      connection.hasShortcuts ||= reply.shortcuts === true;
      connection.hasStacks ||= reply.stacks === true;
      return outcomeOf(reply, id);
    },
    construct(life, name, values) {
      const handle = lifeOf(life).numbering.next();
      const { error } = send(lifeOf(life), 'create', `,"name":"${name}","values":${values},"keep":${handle}`);
      return error ? threw(error) : `o${handle}`;
    },
    call: (life, name, values) => ask(lifeOf(life), 'call', `,"name":"${name}","values":${values}`),
    invoke(id, handle, method, values, optional) {
      const life = lifeOf(id);
      if (life.isNode) life.called = handle;
      const rest = `,"on":${handle},"name":"${method}","values":${values}${optional ? ',"optional":true' : ''}`;
      return ask(life, 'call', run?.hasMoreCalls ? `${rest},"more":true` : rest);
    },
    invokeAndHold(id, handle, method, values) {
      const life = lifeOf(id);
      return ask(life, 'call', `,"on":${handle},"name":"${method}","values":${values},"keep":${life.numbering.next()}`);
    },
    get: (life, handle, property) => ask(lifeOf(life), 'get', `,"on":${handle},"name":"${property}"`),
    hold(life, value) {
      const handle = lifeOf(life).numbering.next();
      send(lifeOf(life), 'keep', `,"keep":${handle},"value":${value}`);
      return `v${handle}`;
    },
    held: (life, handle) => ask(lifeOf(life), 'look', `,"on":${handle}`),
    show(lifeId, handle) {
      const life = lifeOf(lifeId);
      shownLock = undefined;
      const prefetched = shortcuts?.prefetch.take(lifeId, handle, host.now());
      const id = prefetched?.id ?? life.numbering.next();
      if (prefetched && prefetched.reply === life.shown?.reply) return life.shown.outcome;
      const reply = prefetched ? follow(life, prefetched.reply) : send(life, 'show', `,"id":${id},"on":${handle}`);
      const isPlain = !reply.did && !reply.error && !reply.waits;
      shortcuts?.prefetch.shown(isPlain);
      const outcome = outcomeOf(reply, id);
      if (reply.locked) shownLock = { released: JSON.stringify(reply.locked.released ?? undefined) };
      else if (prefetched && isPlain) life.shown = { reply: prefetched.reply, outcome };
      return outcome;
    },
    stacks(life) {
      const value = connection.hasStacks ? send(lifeOf(life), 'stacks', '').value : undefined;
      const waits = Array.isArray(value) ? (value as readonly ReportedWait[]) : [];
      return JSON.stringify(
        waits.map(({ frames, call, timer, since, behind, locked }): WireWait => ({
          stack: stackOf(frames),
          task: call,
          hasTimer: timer,
          since,
          isBehind: behind,
          locked: locked && stackOf(locked),
        })),
      );
    },
    describe: (reason) => JSON.stringify(wireError({ name: 'Error', message: String(reason) })),
    fire: (life, timer) => void send(lifeOf(life), 'timer', `,"id":${timer}`),
    settle(id, promise, outcome) {
      const life = lifeOf(id);
      const text = outcome.slice(1) || 'null';
      const number = life.promises.get(promise) ?? promise;
      send(life, 'settle', `,"promise":${number},"${outcome.startsWith('t') ? 'error' : 'value'}":${text}`);
    },
  };
  return {
    ...guest,
    drain: () => undefined,
    faultOf: (error) => (error instanceof Error ? error : new Error(String(error))),
    stackAt: () => stackOf(places),
    writtenTypes: () => types,
    shownLock: () => shownLock,
  };
}

function parseReply(text: string): Reply {
  if (text === '{}') return NOTHING;
  if (text === '{"waits":true}') return WAITS;
  try {
    return JSON.parse(text) as Reply;
  } catch {
    throw new ProgramEnded(
      `Your program sent a line that isn't JSON: ${text.slice(0, MAX_SHOWN)}. Does it print to standard output itself?`,
    );
  }
}

function outcomeOf({ error, waits, value }: Reply, call: number): WireOutcome {
  return error ? threw(error) : waits ? `p${call}` : returned(value);
}

function returned(value: unknown): WireOutcome {
  return value === undefined ? 'v' : `v${JSON.stringify(value)}`;
}

function threw(error: ReportedError): WireOutcome {
  return `t${JSON.stringify(wireError(error))}`;
}

function wireError({ name, message, frames = [], exports = [] }: ReportedError): WireError {
  return { name, message, stack: stackOf(frames), instanceOf: exports };
}

/** Formats frames as a V8 stack trace, which is what the rest of the grader reads. */
function stackOf(frames: Places = []): string {
  return frames.map(([name, file, line]) => `\n    at ${name} (${file}:${line}:1)`).join('');
}
