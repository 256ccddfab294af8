/** A client as the instructions describe it: one request at a time, repeated until a server confirms it. */
import type { Client, ClientNode } from 'dsim/grading';

export const GROUP_SIZE = 3;
const SHARDS = 4;

/** How long a client waits for a reply (`TIMEOUT`) and after a refusal (`PAUSE`), in milliseconds. */
const TIMEOUT = 150;
const PAUSE = 10;

export interface Operation {
  readonly kind: 'get' | 'put' | 'append' | 'move';
  readonly key: string;
  readonly value: string;
  readonly to?: number;
  /** The server that the client asks first. */
  readonly first?: number;
  /** How long the client waits for the first server. */
  readonly timeout?: number;
  /** A server that the client knows to be down. */
  readonly avoid?: number;
}

/** An operation that a client has begun. */
export interface Call extends Operation {
  readonly node: number;
  readonly seq: number;
  readonly begun: number;
}

export interface Answer {
  readonly call: Call;
  readonly server: number;
  readonly at: number;
  readonly reply: unknown;
}

interface Attempt {
  readonly server: number;
  readonly sent: number;
  readonly at: number;
  readonly outcome: 'not-leader' | 'wrong-group' | 'no reply';
}

export interface Listener {
  begin(call: Call): void;
  /** Called with any reply other than a refusal. */
  end(answer: Answer): void;
}

export const get = (key: string): Operation => ({ kind: 'get', key, value: '' });
export const put = (key: string, value: string): Operation => ({ kind: 'put', key, value });
/** Creates an append. Each mark is used only once in a run, so a value shows which appends it includes. */
export const append = (key: string, mark: string): Operation => ({ kind: 'append', key, value: `${mark};` });
export const move = (key: string, to: number): Operation => ({ kind: 'move', key, value: '', to });

export function say({ kind, key, value, to }: Operation): string {
  const shown = value.length > 20 ? `${value.length} characters` : `"${value}"`;
  if (kind === 'move') return `move the shard of "${key}" to group ${to}`;
  return kind === 'get' ? `get "${key}"` : `${kind} ${shown} ${kind === 'put' ? 'into' : 'to'} "${key}"`;
}

export function groupOf(server: number): number {
  return Math.floor(server / GROUP_SIZE);
}

export function shardOf(key: string): number {
  let sum = 0;
  for (const character of key) sum += character.codePointAt(0)!;
  return sum % SHARDS;
}

export class KvClient implements Client {
  /** The operation that the client is waiting for. */
  call: Call | undefined;
  /** The client's failed attempts at its current operation. */
  attempts: Attempt[] = [];
  private readonly node: ClientNode;
  private readonly name: string;
  private readonly commands: ReadonlyMap<string, readonly Operation[]>;
  private readonly listener: Listener;
  private readonly queue: Operation[] = [];
  private seq = 0;
  private sent = 0;
  /** The client's guesses about which group has each key, and which member leads each group. */
  private readonly groups = new Map<string, number>();
  private readonly leaders: number[];
  private failures = 0;

  constructor(node: ClientNode, servers: number, commands: KvClient['commands'], listener: Listener) {
    this.node = node;
    this.name = `c${node.id - servers + 1}`;
    this.commands = commands;
    this.listener = listener;
    this.leaders = Array.from({ length: servers / GROUP_SIZE }, (_, group) => group * GROUP_SIZE);
  }

  onCommand(command: string): void {
    this.queue.push(...this.commands.get(command)!);
    if (!this.call) this.next();
  }

  onReply(server: number, reply: unknown, request: unknown): void {
    const { call, node } = this;
    if (!call || (request as { seq: number }).seq !== this.seq) return;
    const { status } = Object(reply) as { status?: unknown };
    if (status !== 'not-leader' && status !== 'wrong-group') {
      this.aim(server);
      this.listener.end({ call, server, at: node.now, reply });
      this.next();
    } else if (server === this.target) {
      this.attempts.push({ server, sent: this.sent, at: node.now, outcome: status });
      this.turn(status === 'wrong-group');
      node.setTimer(PAUSE, 'retry');
    }
  }

  onTimer(tag: string): void {
    if (tag === 'timeout') {
      this.attempts.push({ server: this.target, sent: this.sent, at: this.node.now, outcome: 'no reply' });
      this.turn(false);
    }
    this.send(TIMEOUT);
  }

  inspect(): unknown {
    return this.call ? { seq: this.seq, request: say(this.call) } : { seq: this.seq };
  }

  private get group(): number {
    return this.groups.get(this.call!.key) ?? 0;
  }

  private get target(): number {
    return this.leaders[this.group]!;
  }

  private aim(server: number): void {
    this.groups.set(this.call!.key, groupOf(server));
    this.leaders[groupOf(server)] = server;
  }

  /** Goes on to the next server, and to the next group once it has tried all members of this one. */
  private turn(isWrongGroup: boolean): void {
    const { group, leaders } = this;
    this.node.cancelTimer('timeout');
    if (!isWrongGroup)
      do leaders[group] = group * GROUP_SIZE + ((leaders[group]! + 1) % GROUP_SIZE);
      while (leaders[group] === this.call!.avoid);
    if (!isWrongGroup && ++this.failures < GROUP_SIZE) return;
    this.failures = 0;
    this.groups.set(this.call!.key, (group + 1) % leaders.length);
  }

  private next(): void {
    const { node } = this;
    const operation = this.queue.shift();
    node.cancelTimer('retry');
    node.cancelTimer('timeout');
    this.call = operation && { ...operation, node: node.id, seq: ++this.seq, begun: node.now };
    if (!this.call) return;
    this.attempts = [];
    this.failures = 0;
    if (this.call.first !== undefined) this.aim(this.call.first);
    this.listener.begin(this.call);
    this.send(this.call.timeout ?? TIMEOUT);
  }

  private send(timeout: number): void {
    const { kind, key, value, to } = this.call!;
    const request = { kind, client: this.name, seq: this.seq, key, value };
    this.sent = this.node.now;
    this.node.send(this.target, to === undefined ? request : { ...request, to });
    this.node.setTimer(timeout, 'timeout');
  }
}
