/** The way of a request through a design: for each box, the calls that it makes, in order. */
import type { NodeId } from '../sim/process.ts';
import type { Micros } from '../sim/time.ts';
import type { Arrow, Box, Design, RequestKind } from './design.ts';
import { callSettingsOf, KINDS, settingsOf, type Behavior } from './kinds.ts';
import type { Purpose, Request } from './messages.ts';

export interface Hop {
  readonly to: NodeId;
  readonly waits: boolean;
  /** Whether it leads back to a box that the request has passed. That box calls nobody, so cycles end. */
  readonly isLast: boolean;
  /** Its part of the step's calls. The shares of a step's options add up to 1. */
  readonly share: number;
  /** For an asynchronous replica, how long the primary keeps a write before it sends it. */
  readonly lag: Micros;
}

/** One call. */
export interface Step {
  readonly purpose: Purpose;
  /** The call goes to one of these. */
  readonly options: readonly Hop[];
  /** Who takes the call once no option answers any more: the other copies of a store. */
  readonly standbys: readonly Hop[];
  /** Whether it is skipped once a cache has had the key. */
  readonly onMiss: boolean;
  /** Whether the request goes on if the call fails. */
  readonly isOptional: boolean;
  /** Missing if every request makes the call. */
  readonly only?: Lots;
}

/** At each box, a request draws a lot between 0 and 1. These are the lots that make a call, wrapping around at 1. */
interface Lots {
  readonly from: number;
  readonly share: number;
}

/** The lot follows from the request's id, so a retry takes the same way, and a monitor can tell which way that is. */
export function isTaken({ only }: Step, node: NodeId, { id }: Request): boolean {
  if (!only) return true;
  const mixed = Math.imul(id + Math.imul(node, 0x9e3779b1), 0x85ebca6b);
  const lot = (Math.imul(mixed ^ (mixed >>> 15), 0xc2b2ae35) >>> 0) / 0x1_0000_0000;
  return (lot + 1 - only.from) % 1 < only.share;
}

/** The steps of each box that the request can reach, in the order in which it first reaches them. */
export type Routes = ReadonlyMap<NodeId, readonly Step[]>;

export function routesOf(design: Design, request: RequestKind): Routes {
  return new Router(design, request).routes;
}

/** An arrow between two stores of one kind is replication, unless it is a feed. */
export function replicasOf({ boxes, arrows }: Design, { id, kind }: Box): readonly string[] {
  if (KINDS[kind].behavior !== 'store') return [];
  return arrows
    .filter(({ from, to, isFeed }) => from === id && to !== id && !isFeed)
    .map(({ to }) => to)
    .filter((to) => boxes.some((box) => box.id === to && box.kind === kind));
}

/** A write is stored before anybody else hears of it. */
const ORDER: readonly Behavior[] = ['store', 'server', 'cache', 'queue', 'users'];

class Router {
  readonly routes = new Map<NodeId, readonly Step[]>();
  private readonly design: Design;
  private readonly request: RequestKind;
  private readonly nodes: ReadonlyMap<string, NodeId>;
  /** The boxes between the users and the one that is being visited. */
  private readonly passed = new Set<string>();

  constructor(design: Design, request: RequestKind) {
    this.design = design;
    this.request = request;
    this.nodes = new Map(design.boxes.map(({ id }, node) => [id, node]));
    for (const { id, kind } of design.boxes) if (kind === 'users') this.visit(id);
  }

  private visit(id: string): void {
    const node = this.nodes.get(id)!;
    if (this.routes.has(node)) return;
    this.passed.add(id);
    const steps = this.stepsOf(this.box(id));
    this.routes.set(node, steps);
    for (const { purpose, options, standbys } of steps) {
      if (purpose === 'put') continue;
      for (const { to, isLast } of [...options, ...standbys]) if (!isLast) this.visit(this.design.boxes[to]!.id);
    }
    this.passed.delete(id);
  }

  private stepsOf(box: Box): readonly Step[] {
    const arrows = this.request.way.length > 0 ? this.statedArrows(box) : this.usualArrows(box);
    const caches = arrows.filter((arrow) => this.isBeside(arrow, arrows));
    const calls = this.group(
      box,
      arrows.filter((arrow) => !caches.includes(arrow)),
    );
    const steps = this.withLots(box, calls);
    const put = (arrow: Arrow): Step => ({ ...this.step([arrow]), purpose: 'put', isOptional: calls.length > 0 });
    if (this.request.writes) return [...steps, ...caches.map(put)];

    // A cache stands in for the stores beside it, and if there are none, for whatever the box waits for.
    const hasStore = calls.some(([first]) => this.behavior(first!.to) === 'store');
    const isCached = ({ to, waits }: Arrow): boolean =>
      caches.length > 0 && (hasStore ? this.behavior(to) === 'store' : waits);
    return [
      ...caches.map((arrow): Step => ({ ...put({ ...arrow, waits: true }), purpose: 'lookup', onMiss: true })),
      ...steps.map((step, place) => ({ ...step, onMiss: isCached(calls[place]![0]!) })),
      ...caches.map((arrow) => ({ ...put({ ...arrow, waits: false }), onMiss: true })),
    ];
  }

  /** Calls that only some requests make get lots beside each other, so two calls with 50% are a choice. */
  private withLots(box: Box, calls: readonly (readonly Arrow[])[]): readonly Step[] {
    let next = 0;
    return calls.map((group) => {
      const { callShare: share } = callSettingsOf(box, group[0]!);
      if (share === 1) return this.step(group);
      const only = { from: next, share };
      next = (next + share) % 1;
      return { ...this.step(group), only };
    });
  }

  /** The arrows that the kinds of the boxes suggest. */
  private usualArrows(box: Box): readonly Arrow[] {
    const { writes } = this.request;
    const { behavior, chooses } = KINDS[box.kind];
    const open = this.leaving(box.id).filter(({ carries }) => carries !== (writes ? 'reads' : 'writes'));
    const usual = open.filter((arrow) => arrow.carries ?? (writes ? this.takesWrites(arrow) : this.takesReads(arrow)));
    const mustPassOn = behavior === 'queue' || (chooses && usual.length === 0);
    return distinct(mustPassOn ? open : this.oneCopy(usual)).toSorted(
      (one, other) => ORDER.indexOf(this.behavior(one.to)) - ORDER.indexOf(this.behavior(other.to)),
    );
  }

  private takesReads({ from, to, waits }: Arrow): boolean {
    if (this.leadsBack(to) || this.behavior(from) === 'store') return false;
    if (this.box(from).kind === 'cache') return this.behavior(to) === 'store';
    // People draw a cache with dots because it is optional, not because nobody reads it.
    if (!waits) return this.box(to).kind === 'cache';
    return this.behavior(to) !== 'queue' && this.box(to).kind !== 'outside-service';
  }

  private takesWrites({ from, to }: Arrow): boolean {
    const { kind } = this.box(to);
    return kind !== 'cdn' && !(kind === 'object-store' && KINDS[this.box(from).kind].chooses);
  }

  /** Of a primary and its replicas, writes go to the primary and reads to the replicas. */
  private oneCopy(arrows: readonly Arrow[]): readonly Arrow[] {
    const copies = (primary: Arrow, replica: Arrow): boolean => this.replicasOf(primary.to).includes(replica.to);
    return arrows.filter((arrow) => {
      const isPrimary = arrows.some((other) => copies(arrow, other));
      const isReplica = arrows.some((other) => copies(other, arrow));
      if (isPrimary === isReplica) return true;
      if (this.request.writes) return isPrimary;
      return this.readsReplicas(arrow.to) ? isReplica : isPrimary;
    });
  }

  private readsReplicas(store: string): boolean {
    return this.copiesOf(store).every((copy) => settingsOf(this.box(copy)).replicaReads);
  }

  /** The arrows that the request's way names, or else those that lead to where it begins. */
  private statedArrows({ id }: Box): readonly Arrow[] {
    const { way, writes } = this.request;
    const leaving = this.leaving(id);
    const named = way
      .filter(({ from }) => from === id)
      .map(({ to }) => leaving.find((arrow) => arrow.to === to) ?? { from: id, to, waits: true, settings: {} });
    const replication = leaving.filter(
      (arrow) => writes && this.replicasOf(id).includes(arrow.to) && !named.includes(arrow),
    );
    if (named.length + replication.length > 0) return [...named, ...replication];

    const beginnings = way.filter(({ from }, index) => !way.slice(0, index).some(({ to }) => to === from));
    const reached = new Set(beginnings.map(({ from }) => from).filter((from) => !this.leadsBack(from)));
    for (let size = 0; size < reached.size;) {
      const toward = leaving.filter(({ to }) => reached.has(to));
      if (toward.length > 0) return distinct(toward);
      size = reached.size;
      const before = this.design.arrows.filter(({ from, to }) => reached.has(to) && !this.leadsBack(from));
      for (const { from } of before) reached.add(from);
    }
    return [];
  }

  /** Whether the box looks keys up in this cache and fills it, instead of passing requests through it. */
  private isBeside({ to }: Arrow, arrows: readonly Arrow[]): boolean {
    if (this.box(to).kind !== 'cache' || this.leadsBack(to)) return false;
    const behind = this.leaving(to).map((arrow) => this.behavior(arrow.to));
    if (!this.request.writes) return !behind.includes('store') || arrows.length > 1;
    const hasStore = arrows.some((arrow) => this.behavior(arrow.to) === 'store');
    return behind.every((behavior) => behavior === 'store' && hasStore);
  }

  /** Puts arrows together if a request takes only one of them. */
  private group(box: Box, arrows: readonly Arrow[]): readonly (readonly Arrow[])[] {
    const { chooses, behavior } = KINDS[box.kind];
    const areAlternatives = (one: Arrow, other: Arrow): boolean => {
      if (this.leadsBack(one.to) || this.leadsBack(other.to)) return false;
      // Workers compete for a queue's messages. Other consumers each get all of them.
      if (behavior === 'queue') return chooses && [one, other].every(({ to }) => this.box(to).kind === 'worker');
      if (chooses) return one.waits === other.waits;
      return behavior !== 'store' && this.copiesOf(one.to).includes(other.to);
    };
    const groups: Arrow[][] = [];
    for (const arrow of arrows) {
      const group = groups.find(([first]) => areAlternatives(first!, arrow));
      if (group) group.push(arrow);
      else groups.push([arrow]);
    }
    return groups;
  }

  private step(arrows: readonly Arrow[]): Step {
    const first = arrows[0]!;
    const { kind } = this.box(first.from);
    const weigh = ({ to }: Arrow): number => (kind === 'balancer' ? settingsOf(this.box(to)).servers : 1);
    const total = arrows.reduce((sum, arrow) => sum + weigh(arrow), 0);
    const copies = this.behavior(first.from) === 'store' ? [] : this.copiesOf(first.to);
    const standbys = copies.filter((copy) => !arrows.some(({ to }) => to === copy));
    return {
      purpose: 'call',
      options: arrows.map((arrow) => this.hop(arrow, weigh(arrow) / total)),
      standbys: standbys.map((to) => this.hop({ ...first, to }, 0)),
      onMiss: false,
      isOptional: false,
    };
  }

  private hop(arrow: Arrow, share: number): Hop {
    const { from, to } = arrow;
    const waits = this.waitsOn(arrow);
    const isBehind = !waits && this.replicasOf(from).includes(to);
    const lag = isBehind ? (this.box(to).settings.lag ?? settingsOf(this.box(from)).lag) : 0;
    return { to: this.nodes.get(to)!, waits, isLast: this.leadsBack(to), share, lag };
  }

  private waitsOn({ from, to, waits }: Arrow): boolean {
    const behavior = this.behavior(from);
    // A queue needs its consumer's acknowledgment, and a cache the value that it lacks.
    if (behavior === 'queue') return true;
    if (this.leadsBack(to)) return false;
    if (behavior === 'cache' && !this.request.writes) return true;
    if (behavior !== 'store') return waits;
    return this.replicasOf(from).includes(to) && [from, to].some((id) => this.box(id).settings.synchronous === true);
  }

  private replicasOf(id: string): readonly string[] {
    return replicasOf(this.design, this.box(id));
  }

  /** A store's primary, and all of that one's replicas. */
  private copiesOf(id: string): readonly string[] {
    const primary = this.design.boxes.find((box) => this.replicasOf(box.id).includes(id))?.id ?? id;
    return [primary, ...this.replicasOf(primary)];
  }

  private leaving(id: string): readonly Arrow[] {
    const isUsers = this.behavior(id) === 'users';
    return this.design.arrows.filter(
      ({ from, to }) => from === id && to !== id && !(isUsers && this.behavior(to) === 'users'),
    );
  }

  private leadsBack(to: string): boolean {
    return this.passed.has(to) || this.behavior(to) === 'users';
  }

  private behavior(id: string): Behavior {
    return KINDS[this.box(id).kind].behavior;
  }

  private box(id: string): Box {
    return this.design.boxes[this.nodes.get(id)!]!;
  }
}

/** Two arrows to one box are one call. */
function distinct(arrows: readonly Arrow[]): readonly Arrow[] {
  return arrows.filter((arrow) => arrows.find(({ to }) => to === arrow.to) === arrow);
}
