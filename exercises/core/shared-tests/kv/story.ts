/**
 * A run that is told step by step, and judged by what clients get, Raft's invariants and the disks' sizes. To find out
 * what comes next, it's run again from the beginning with the faults so far: the same seed gives the same run.
 */
import type { CrashPoint, Fault, Grading, SimulationOptions, SimulationView } from 'dsim/grading';
import { append, get, GROUP_SIZE, KvClient, say, type Operation } from './client.ts';
import { diagnose, type Finding, type Suspects } from './diagnosis.ts';
import { History } from './history.ts';
import { Invariants, raftStateOf } from './invariants.ts';
import { explainLag, explainStall, RECENT } from './stalls.ts';
import { Timeline } from './timeline.ts';
import { Trace } from './trace.ts';

export const CLIENTS = [1, 2, 3, 4];

/** A story waits `PATIENCE` milliseconds, enough for a few split votes, plus `PER_OPERATION` for each operation. */
const PATIENCE = 4_000;
const PER_OPERATION = 150;

/** The most messages that may be sent per group within 100 ms. Correct solutions stay far below this limit. */
const MOST_MESSAGES = 600;

/** Thrown to end a run early, once it has served its purpose. */
class Finished extends Error {}

type Setting = Pick<SimulationOptions<unknown>, 'network' | 'sync'> & { readonly groups?: number };
type WithoutTime<Each> = Each extends Fault ? Omit<Each, 'at'> : never;

export class Story {
  now = 0;
  readonly servers: readonly number[];
  /** Looks at the run after every event. */
  watch: ((view: SimulationView) => void) | undefined;
  /** From this time on, the invariants are checked after every message and sync. */
  inspectsFrom = Infinity;
  /** The hints to give if the next steps fail. The steps so far have passed, which rules out many other causes. */
  suspects: Suspects = {};
  private readonly t: Grading;
  private readonly setting: Setting;
  private readonly faults: Fault[] = [];
  private readonly commands = new Map<string, readonly Operation[]>();
  /** How many operations have been requested since the last wait. */
  private open = 0;

  constructor(t: Grading, setting: Setting = {}) {
    this.t = t;
    this.setting = setting;
    this.servers = Array.from({ length: (setting.groups ?? 1) * GROUP_SIZE }, (_, server) => server);
  }

  nodeOf(client: number): number {
    return this.servers.length + client - 1;
  }

  /** The other members of a server's group. */
  peersOf(server: number): [number, number] {
    const first = server - (server % GROUP_SIZE);
    return [first + ((server + 1) % GROUP_SIZE), first + ((server + 2) % GROUP_SIZE)];
  }

  pass(milliseconds: number): void {
    this.now += milliseconds;
  }

  /** Schedules faults right after the story's latest event. */
  add(...faults: readonly WithoutTime<Fault>[]): void {
    this.now += 0.01;
    for (const fault of faults) this.faults.push({ ...fault, at: this.now });
  }

  crash(...servers: readonly number[]): void {
    this.add(...servers.map((node) => ({ kind: 'crash', node }) as const));
  }

  restart(...servers: readonly number[]): void {
    this.add(...servers.map((node) => ({ kind: 'restart', node }) as const));
  }

  reboot(...servers: readonly number[]): void {
    this.crash(...servers);
    this.restart(...servers);
  }

  /** A copy of this story up to a time, to go on differently from there. */
  copy(t: Grading, until = this.now): Story {
    const copy = new Story(t, this.setting);
    copy.faults.push(...this.faults.filter((fault) => fault.at <= until));
    for (const [command, operations] of this.commands) copy.commands.set(command, operations);
    copy.now = until;
    return copy;
  }

  /** A copy that ends with a crash at this point. */
  crashAt(t: Grading, { node, at }: CrashPoint): Story {
    const copy = this.copy(t, at);
    copy.faults.push({ kind: 'crash', node, at });
    return copy;
  }

  /** Makes each sync take this much longer. 0 restores the disks. */
  slowDisks(servers: readonly number[], perSync: number): void {
    this.add(...servers.map((node) => ({ kind: 'slow-disk', node, perSync }) as const));
  }

  /** Loses messages in one direction. */
  cut(senders: readonly number[], receivers: readonly number[]): void {
    this.add(...senders.flatMap((from) => receivers.map((to) => ({ kind: 'cut', from, to }) as const)));
  }

  /** Cuts a server off from its group. Clients still reach it. */
  isolate(server: number): void {
    this.cut([server], this.peersOf(server));
    this.cut(this.peersOf(server), [server]);
  }

  /** Undoes `isolate`, and leaves other cuts as they are. */
  rejoin(server: number): void {
    for (const peer of this.peersOf(server))
      this.add({ kind: 'mend', from: server, to: peer }, { kind: 'mend', from: peer, to: server });
  }

  heal(): void {
    this.add({ kind: 'heal' });
  }

  /** Delays messages in one direction that are sent from now on. 0 restores the links. */
  delay(senders: readonly number[], receivers: readonly number[], milliseconds: number): void {
    const quality = milliseconds === 0 ? null : { latency: [milliseconds, milliseconds] as const };
    this.add(...senders.flatMap((from) => receivers.map((to) => ({ kind: 'link', from, to, quality }) as const)));
  }

  /**
   * Has a client run operations one after another. Each is a separate command, so a failing run keeps only those that
   * it needs.
   */
  ask(client: number, ...operations: readonly Operation[]): void {
    for (const operation of operations) this.askAsOne(client, say(operation), [operation]);
  }

  askAsOne(client: number, title: string, operations: readonly Operation[]): void {
    const command = `${this.commands.size + 1}. ${title}`;
    this.commands.set(command, operations);
    this.open += operations.length;
    this.add({ kind: 'command', node: this.nodeOf(client), command });
  }

  /** Has a client run operations, waits for them, and returns the server that confirmed the last one. */
  do(client: number, ...operations: readonly Operation[]): number {
    this.ask(client, ...operations);
    return this.wait(client);
  }

  /**
   * Goes on until these clients have all of their answers. The servers that they need have to be able to give them.
   * @returns the server that has confirmed the first client's last operation
   */
  wait(...waiting: readonly number[]): number {
    const { t, servers, setting, now: from } = this;
    const names = [...servers.map((server) => `server ${server}`), ...CLIENTS.map((client) => `client ${client}`)];
    const trace = new Trace(
      servers,
      this.faults.flatMap((fault) => (fault.kind === 'slow-disk' && fault.perSync > 0 ? [fault.node] : [])),
    );
    const history = new History(t, names, (wrong) => diagnose(wrong, trace, this.suspects));
    const timeline = new Timeline(names);
    const invariants = new Invariants(t, timeline, trace);
    const clients = new Map<number, KvClient>();
    const until = from + PATIENCE + PER_OPERATION * this.open;
    const checkTraffic = createTrafficCheck(t, trace);
    let commits: readonly (number | undefined)[] | undefined;
    const check = (view: SimulationView): void => {
      timeline.watch(view);
      trace.watch(view);
      history.check();
      const node = view.events[0]?.node ?? -1;
      if (servers.includes(node)) invariants.check(view, node, view.now >= this.inspectsFrom);
      checkTraffic(view);
      this.watch?.(view);
      if (view.now <= from + 0.005) return;
      const late = waiting.map((client) => clients.get(this.nodeOf(client))!).find(({ call }) => call);
      if (view.now >= until - RECENT) commits ??= servers.map((server) => raftStateOf(view, server).commitIndex);
      if (late && view.now >= until)
        this.failToAnswer(late, names, invariants, view, explainStall(late, view, trace, this.suspects, commits!));
      if (late) return;
      this.now = view.now;
      throw new Finished();
    };
    try {
      t.simulate({
        nodes: names.length,
        names,
        process: 'KvServer',
        clients: {
          count: CLIENTS.length,
          create: (node) =>
            clients.set(node.id, new KvClient(node, servers.length, this.commands, history)).get(node.id)!,
        },
        network: setting.network ?? {},
        sync: setting.sync ?? staggeredSyncs(),
        faults: this.faults,
        until,
        check,
      });
    } catch (error) {
      if (!(error instanceof Finished)) {
        timeline.tell(t);
        throw error;
      }
    }
    this.open = 0;
    return history.answers.get(this.nodeOf(waiting[0]!))?.server ?? 0;
  }

  /** Waits for all clients, and then reads these keys. */
  finish(...keys: readonly string[]): void {
    this.wait(...CLIENTS);
    this.do(1, ...keys.map(get));
  }

  private failToAnswer(
    { call, attempts }: KvClient,
    names: readonly string[],
    invariants: Invariants,
    view: SimulationView,
    { seen = '', hint }: Finding,
  ): never {
    const { node, begun } = call!;
    const client = names[node]!.replace('c', 'C');
    this.t.note(`${client} asks: ${say(call!)}.`, { node, at: begun });
    const missed = attempts.find(({ server, sent }) => sent > invariants.leadsSince(view, server));
    if (missed) {
      const { server, outcome, at } = missed;
      const got = outcome === 'no reply' ? outcome : `"${outcome}"`;
      this.t.note(`${client} gets ${got} from server ${server}, which is the leader.`, {
        node,
        at,
        value: outcome,
        isFailure: true,
      });
    }
    const outcomes = new Map(attempts.map(({ server, outcome }) => [server, outcome]));
    return this.t.expect.fail(
      `${client} keeps asking to ${say(call!)}, although a majority is up and connected. ${seen}`.trim(),
      {
        hint,
        expected: 'the status "ok"',
        actual: [...outcomes]
          .map(([server, outcome]) => `server ${server}: ${outcome}`)
          .sort()
          .join(', '),
      },
    );
  }
}

/** A sync takes a millisecond. Syncs that a server begins together end a little apart, so a crash fits between them. */
function staggeredSyncs(): (node: number, now: number) => readonly [number, number] {
  const latest = new Map<number, { readonly now: number; readonly duration: number }>();
  return (node, now) => {
    const before = latest.get(node);
    const duration = before?.now === now ? before.duration + 0.01 : 1;
    latest.set(node, { now, duration });
    return [duration, duration];
  };
}

/** Creates a check of the message rate. Without it, servers that answer each other forever would fill the memory. */
function createTrafficCheck(t: Grading, trace: Trace): (view: SimulationView) => void {
  const most = (MOST_MESSAGES * trace.servers.length) / GROUP_SIZE;
  let since = { now: 0, sent: 0 };
  return (view) => {
    const { now, sent } = view;
    if (now > since.now + 100) since = { now, sent: sent() };
    if (sent() - since.sent <= most) return;
    const leader = trace.elections.at(-1);
    const { seen = '', hint = '' } = (leader && explainLag(leader.server, view, trace)) ?? {};
    t.expect.fail(`The servers flood the network. ${seen}`.trim(), {
      expected: `at most ${most} messages within 100 ms`,
      hint,
    });
  };
}

/** An unreliable network, whose latency varies so much that messages overtake each other. */
export const ROUGH = { latency: [1, 40], loss: 0.03, duplication: 0.2 } as const;

/**
 * Three clients read and append while servers crash and are cut off. In the end, everything is repaired.
 * @param each called in each round, to add more
 */
export function storm(
  { random }: Grading,
  story: Story,
  keys: readonly string[],
  rounds: number,
  each?: (round: number) => void,
): void {
  const pick = <Item>(items: readonly Item[]): Item => items[random.integer(items.length)]!;
  let down: number[] = [];
  story.pass(300);
  for (let round = 1; round <= rounds; round++) {
    for (const client of [1, 2, 3]) {
      const key = pick(keys);
      story.ask(client, random.chance(0.6) ? append(key, `${'abc'[client - 1]}${round}`) : get(key));
      story.pass(random.integer(60));
    }
    each?.(round);
    if (!random.chance(0.3)) continue;
    story.heal();
    story.restart(...down);
    down = [];
    const server = pick(story.servers);
    const fault = random.integer(4);
    if (fault === 0) story.isolate(server);
    else if (fault === 1) story.crash(...(down = [server]));
    else story.reboot(server, ...(fault === 2 ? [] : story.peersOf(server)));
  }
  story.heal();
  story.restart(...down);
  // `finish` would play the storm twice. The client that ends last reads after every write has been confirmed.
  for (const client of CLIENTS) story.ask(client, ...keys.map(get));
  story.wait(...CLIENTS);
}
