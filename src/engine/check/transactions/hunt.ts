/**
 * Finds the anomalies that are cycles. Strongly connected components tell in linear time whether there are any, except
 * for G-single. Each component with a cycle reports its shortest.
 */
import type { AnomalyName, CycleName, OrderedCycleName } from './anomalies.ts';
import type { EdgeBudget } from './budget.ts';
import { findComponents, costOfComponents, type Components } from './components.ts';
import { CycleSearch, type CycleResult, type CycleLink, type Sought } from './cycles.ts';
import type { Findings } from './findings.ts';
import { DOUBTFUL_WW, NOWHERE, PROCESS, REAL_TIME, RW, WR, WW, type DependencyGraph, type Walk } from './graph.ts';
import type { TransactionHistory } from './history.ts';
import type { IsolationLevel, LevelOrder } from './levels.ts';
import { describeCycle, describeLink } from './words.ts';

const WRITES = WW | DOUBTFUL_WW;
const DATA = WRITES | WR;
const ALL = DATA | RW;

/** An order, and the levels that its cycles rule out, from cycles of writes alone to any cycle. */
interface Stage {
  readonly order: LevelOrder;
  /** The kinds of edges that the order adds. */
  readonly kinds: number;
  readonly levels: readonly [
    writes: IsolationLevel,
    reads: IsolationLevel,
    snapshots: IsolationLevel,
    serial: IsolationLevel,
  ];
}

const STAGES: readonly Stage[] = [
  { order: 'none', kinds: 0, levels: ['read-uncommitted', 'read-committed', 'snapshot-isolation', 'serializable'] },
  {
    order: 'process',
    kinds: PROCESS,
    levels: [
      'strong-session-read-uncommitted',
      'strong-session-read-committed',
      'strong-session-snapshot-isolation',
      'strong-session-serializable',
    ],
  },
  {
    order: 'real-time',
    kinds: PROCESS | REAL_TIME,
    levels: ['strong-read-uncommitted', 'strong-read-committed', 'strong-snapshot-isolation', 'strict-serializable'],
  },
];

/**
 * Reports cycles of each kind. Cycles that depend on client order or real time are sought only if they would rule out
 * another level.
 * @param orders the orders that the graph has edges for
 * @returns levels left undecided because the budget ran out; other findings may still rule them out
 */
export function huntCycles(
  history: TransactionHistory,
  graph: DependencyGraph,
  orders: readonly LevelOrder[],
  findings: Findings,
  budget: EdgeBudget,
): readonly IsolationLevel[] {
  const hunt = new Hunt(history, graph, findings, budget);
  for (const stage of STAGES) if (orders.includes(stage.order)) hunt.search(stage);
  return hunt.undecided;
}

class Hunt {
  /** Levels that this search couldn't decide. Other findings may still rule them out. */
  readonly undecided: IsolationLevel[] = [];
  private readonly history: TransactionHistory;
  private readonly graph: DependencyGraph;
  private readonly findings: Findings;
  private readonly budget: EdgeBudget;
  private readonly cycles: CycleSearch;
  /** The components that contain every possible cycle. */
  private readonly everything: Components | undefined;

  constructor(history: TransactionHistory, graph: DependencyGraph, findings: Findings, budget: EdgeBudget) {
    this.history = history;
    this.graph = graph;
    this.findings = findings;
    this.budget = budget;
    this.cycles = new CycleSearch(graph, budget);
    this.everything = this.components({ kinds: ALL | PROCESS | REAL_TIME, separated: false });
  }

  search(stage: Stage): void {
    if (this.everything === undefined) this.undecided.push(...stage.levels);
    else if (this.everything.members.length === 0) return;
    else if (stage.order === 'none') this.searchData(stage);
    else this.searchOrdered(stage);
  }

  private searchData({ levels: [ofWrites, ofReads] }: Stage): void {
    const sure = this.components({ kinds: WW, separated: false }, ofWrites);
    const writes = this.components({ kinds: WRITES, separated: false }, ofReads);
    const data = this.components({ kinds: DATA, separated: false }, ofReads);
    const snapshots = this.components({ kinds: ALL, separated: true }, 'cursor-stability');
    const all = this.components({ kinds: ALL, separated: false }, 'cursor-stability');
    if (sure) this.reportEach(sure, { first: WW, rest: WW, isCertain: true });
    if (writes)
      this.reportEach(writes, { first: WRITES, rest: WRITES, isCertain: true }, (states) => !isAnyIn(states, sure));
    if (data) this.reportEach(data, { first: WR, rest: DATA, isCertain: true });
    if (snapshots) this.searchSnapshots(snapshots, data);
    if (all) this.searchSerial(all, snapshots);
  }

  /** Looks for cycles with one anti-dependency, or else with several, no two in a row. */
  private searchSnapshots(snapshots: Components, data: Components | undefined): void {
    snapshots.members.forEach((states, component) => {
      const single = this.report(snapshots, component, { first: RW, rest: DATA, isCertain: false });
      if (single === 'unfinished') this.undecided.push('consistent-view');
      // If the component has a cycle of writes and reads, a walk could use it to separate any two anti-dependencies.
      if (single !== 'found' && !isAnyIn(states, data))
        this.report(snapshots, component, { first: RW, rest: ALL, isCertain: true });
    });
  }

  /** Looks for write skew between two transactions, or else for any cycle if no more specific kind was found. */
  private searchSerial(all: Components, snapshots: Components | undefined): void {
    all.members.forEach((states, component) => {
      const pair = this.report(all, component, { first: RW, rest: RW, longest: 2, isCertain: false });
      if (pair !== 'found' && !isAnyIn(states, snapshots))
        this.report(all, component, { first: RW, rest: ALL, isCertain: true });
    });
  }

  /** A level that still stands has no cycles of data alone, so every cycle found here uses an edge of the order. */
  private searchOrdered({ kinds, levels: [ofWrites, ofReads, ofSnapshots, serial] }: Stage): void {
    this.searchIfOpen(ofWrites, { kinds: WW | kinds, separated: false }, kinds);
    this.searchIfOpen(ofReads, { kinds: DATA | kinds, separated: false }, kinds);
    this.searchIfOpen(ofSnapshots, { kinds: ALL | kinds, separated: true }, RW);
    this.searchIfOpen(serial, { kinds: ALL | kinds, separated: false }, kinds);
  }

  private searchIfOpen(level: IsolationLevel, walk: Walk, first: number): void {
    if (this.findings.isRuledOut(level)) return;
    const components = this.components(walk, level);
    if (components) this.reportEach(components, { first, rest: walk.kinds, isCertain: true });
  }

  private reportEach(
    components: Components,
    sought: Sought,
    isOfInterest: (states: Int32Array) => boolean = () => true,
  ): void {
    components.members.forEach((states, component) => {
      if (isOfInterest(states)) this.report(components, component, sought);
    });
  }

  private report(components: Components, component: number, sought: Sought): CycleResult['kind'] {
    const result = this.cycles.shortest(components, component, sought);
    if (result.kind !== 'found') return result.kind;
    const { links, isShortest } = result;
    const name = nameOfCycle(links, this.history);
    const witness = () => {
      const dependencies = links.map((link) => describeLink(this.history, link));
      return {
        transactions: links.map(({ from }) => from),
        dependencies,
        isSmallest: isShortest,
        meaning: describeCycle(name, dependencies),
      };
    };
    this.findings.report(name, witness, strengthOf(name, links));
    return 'found';
  }

  /**
   * Finds the strongly connected components for a walk.
   * @param level the weakest level that cycles of this walk can rule out
   * @returns undefined if the budget doesn't suffice; the level is then undecided
   */
  private components(walk: Walk, level?: IsolationLevel): Components | undefined {
    const cost = costOfComponents(this.graph, walk, this.everything);
    if (cost > this.budget.remaining) {
      if (level) this.undecided.push(level);
      return undefined;
    }
    this.budget.spend(cost);
    return findComponents(this.graph, walk, this.everything);
  }
}

function isAnyIn(states: Int32Array, components: Components | undefined): boolean {
  return (
    components !== undefined &&
    states.some((state) => components.of[state & ~1] !== NOWHERE || components.of[state | 1] !== NOWHERE)
  );
}

function nameOfCycle(links: readonly CycleLink[], history: TransactionHistory): CycleName | OrderedCycleName {
  const name = nameByAntiDependencies(links);
  if (links.some(({ kind }) => kind === REAL_TIME)) return `${name}-realtime`;
  if (links.some(({ kind }) => kind === PROCESS)) return `${name}-process`;
  return nameOfUpdates(links, history) ?? name;
}

function nameByAntiDependencies(links: readonly CycleLink[]): Exclude<CycleName, 'lost-update' | 'write-skew'> {
  const count = links.filter(({ kind }) => kind === RW).length;
  if (count === 0) return links.some(({ kind }) => kind === WR) ? 'G1c' : 'G0';
  if (count === 1) return 'G-single';
  return links.some(({ kind }, i) => kind === RW && links[(i + 1) % links.length]!.kind === RW)
    ? 'G2-item'
    : 'G-nonadjacent';
}

/**
 * The specific name of a cycle in which transactions overwrote what they had read themselves, or what the other had
 * read.
 */
function nameOfUpdates(
  links: readonly CycleLink[],
  history: TransactionHistory,
): 'lost-update' | 'write-skew' | undefined {
  const isOverwrite = ({ kind }: CycleLink) => (kind & (WRITES | RW)) !== 0;
  const antiDependencies = links.filter(({ kind }) => kind === RW).length;
  if (!links.every(isOverwrite) || antiDependencies === 0) return undefined;
  const isPair = links.length === 2 && antiDependencies === 2;
  const keys = new Set(links.map(({ from, fromOperation }) => history[from]!.operations[fromOperation]!.key));
  if (keys.size === 1 && (isPair || antiDependencies === 1)) return 'lost-update';
  return isPair && !writeTheSame(links[0]!.from, links[1]!.from, history) ? 'write-skew' : undefined;
}

function writeTheSame(one: number, other: number, history: TransactionHistory): boolean {
  const written = new Set(history[one]!.operations.filter(({ op }) => op !== 'read').map(({ key }) => key));
  return history[other]!.operations.some(({ op, key }) => op !== 'read' && written.has(key));
}

/**
 * A cycle of writes that contains a doubtful dependency is real unless an aborted write was read, which is as bad as a
 * cycle of reads.
 */
function strengthOf(name: AnomalyName, links: readonly CycleLink[]): AnomalyName {
  if (!links.some(({ kind }) => kind === DOUBTFUL_WW)) return name;
  switch (name) {
    case 'G0':
      return 'G1c';
    case 'G0-process':
      return 'G1c-process';
    case 'G0-realtime':
      return 'G1c-realtime';
    default:
      return name;
  }
}
