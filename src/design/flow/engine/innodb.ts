/**
 * How InnoDB finds and locks rows: it walks along an index, and locks the latest version of each entry that it meets.
 * It never looks at the snapshot for that, which is why repeatable read doesn't prevent a lost update in MySQL.
 *
 * A row's lock has PostgreSQL's modes: `key share` and `update` also cover its entries in the other indexes, and `share`
 * and `no key update` only the row itself. `index-locks.ts` has the order in which a statement gets to the two.
 */
import type { FoundSlot } from './evaluate.ts';
import { lockEntry, numberOfEntry, waitForClaims } from './index-locks.ts';
import {
  columnsOf,
  compareEntries,
  entryOf,
  fixes,
  PRIMARY,
  computeIndexRanges,
  sideOf,
  wholeIndex,
} from './index-ranges.ts';
import { within } from './liveness.ts';
import type { Expression, Query, RowMode } from './program.ts';
import type { RowAccess } from './row-access.ts';
import { locksGaps, strengthOf } from './row-locks.ts';
import type { IndexRange, StoredRow } from './slots.ts';
import type { RowLock } from './world.ts';

interface Plan {
  readonly index: number;
  readonly ranges: readonly IndexRange[];
  /** Whether each range is one key of a unique index. */
  readonly isUnique: boolean;
  /** Whether the condition narrows the scan at all, and whether it does so by equalities. */
  readonly isNarrowed: boolean;
  readonly isLookup: boolean;
  /** Whether it starts from a subquery's rows, and looks up only those that they lead to. */
  readonly isSemiJoin?: boolean;
}

interface Entry {
  readonly slot: number;
  readonly values: StoredRow;
}

/** A locking read, or the search of an update or a delete. */
export function lockLatest(access: RowAccess, query: Query, isExclusive: boolean): readonly FoundSlot[] {
  if (isImpossible(access, query, query.where)) return [];
  if (query.key) return lockByKey(access, query, isExclusive ? 'no key update' : 'share');
  const shortcut = shortcutFor(query);
  if (shortcut && access.plan(query, 'shortcut', 2) === 1) return lockLatest(access, shortcut, isExclusive);
  const plan = choosePlan(access, query);
  const direction = directionOf(query, plan);
  const scan = new Scan(access, query, plan, modeOf(query, plan, isExclusive), direction);
  for (const range of direction === -1 ? plan.ranges.toReversed() : plan.ranges) scan.walk(range);
  // Rows that the index doesn't deliver in order are all locked first, and then sorted.
  return direction === undefined ? access.limited(query, access.sorted(query, scan.found)) : scan.found;
}

/** MySQL reads and locks nothing if a part of the condition fails whatever the row. */
function isImpossible(access: RowAccess, query: Query, test: Expression | undefined): boolean {
  if (test?.kind !== 'apply') return false;
  if (test.name === 'and') return test.operands.some((each) => isImpossible(access, query, each));
  const [left, right] = test.operands;
  const { key, notNull } = query.table;
  const isNullTest = test.name === 'is' && right?.kind === 'value' && right.value === null;
  if (isNullTest && left?.kind === 'column' && left.scope === query.scope)
    return key.includes(left.index) || notNull.includes(left.index);
  return within(test).every((each) => each.kind !== 'column' && !('query' in each)) && !access.holds(test);
}

/** For an aggregate of an indexed column, MySQL can skip the nulls, and for "min" or "max" read just one end. */
function shortcutFor(query: Query): Query | undefined {
  const { table, where, outputs } = query;
  const [aggregate, ...others] = new Set(outputs.flatMap(within).filter((each) => each.kind === 'aggregate'));
  if (
    !query.isAggregate ||
    !aggregate ||
    others.length > 0 ||
    !['min', 'max', 'count distinct'].includes(aggregate.name)
  )
    return undefined;
  const by = within(aggregate.operand).find((each) => each.kind === 'column');
  const isPlain = by === aggregate.operand || aggregate.name === 'count distinct';
  if (
    !by ||
    !isPlain ||
    ![table.key, ...table.indexes.map(({ columns }) => columns)].some((columns) => columns.includes(by.index))
  )
    return undefined;
  const isNull: Expression = { kind: 'apply', name: 'is', operands: [by, { kind: 'value', value: null }] };
  const isSet: Expression = { kind: 'apply', name: 'not', operands: [isNull] };
  const rows: Query = {
    ...query,
    isAggregate: false,
    where: where ? { kind: 'apply', name: 'and', operands: [where, isSet] } : isSet,
  };
  const isCaseless = table.types[by.index]!.isCaseless === true;
  const order = [{ by, isDescending: aggregate.name === 'max', isNullFirst: false, isCaseless }];
  return aggregate.name === 'count distinct' ? { ...rows, limit: undefined } : { ...rows, order, limit: 1 };
}

function lockByKey(access: RowAccess, query: Query, mode: RowMode): readonly FoundSlot[] {
  const { transaction } = access;
  const { table, ifLocked } = query;
  const [slot] = access.slotsOf(query) as [number];
  const [row, { locks }] = [access.latest(slot), transaction];
  const keepsAll = locksGaps(transaction);
  // A deleted row stays in the index until it's purged, and is locked like any other.
  const hasEntry =
    row || access.isBlocked(slot, mode) || (keepsAll && table.hasDeletes && access.takes('unpurged row'));
  if (hasEntry && !access.lock(slot, mode, ifLocked)) return [];
  if (row && access.matches(query, row)) return [{ slot, row }];
  if (!keepsAll && !(access.awaited?.target === slot && access.takes('kept lock'))) transaction.locks = locks;
  if (keepsAll && !row) for (const range of computeIndexRanges(access, query, PRIMARY) ?? []) access.lockGap(range);
  return [];
}

/**
 * Chooses a query's plan. The optimizer goes by statistics that a flow doesn't have, so each plan that it may pick is
 * tried.
 */
function choosePlan(access: RowAccess, query: Query): Plan {
  const { table, limit, order } = query;
  const plans = [PRIMARY, ...table.indexes.keys()].map((index): Plan => {
    const ranges = computeIndexRanges(access, query, index);
    const { columns, isUnique } = table.indexes[index] ?? { columns: table.key, isUnique: true };
    const hasNull = ranges?.some(({ low }) => low.values.includes(null));
    return {
      index,
      ranges: ranges ?? [wholeIndex(table, index)],
      isUnique: isUnique && ranges !== undefined && !hasNull && fixes(ranges, columns.length),
      isNarrowed: ranges !== undefined,
      isLookup: ranges !== undefined && ranges.length < 2 && fixes(ranges, 1),
    };
  });
  // After "binary", an index in another collation is no sure thing.
  const sure = within(query.where).some((each) => each.kind === 'cast' && each.type.kind === 'text') ? [] : plans;
  const unique = sure.find(({ index, isUnique, isLookup }) => isUnique && (isLookup || index === PRIMARY));
  if (unique) return unique;
  const hasLookup = sure.some(({ isLookup }) => isLookup);
  const onlyReads = access.statement.kind === 'select' || query !== access.statement.query;
  const isLikely = (plan: Plan): boolean =>
    plan.isNarrowed ||
    (!hasLookup && (plan.index === PRIMARY || (onlyReads && isCovering(query, plan)))) ||
    (limit !== undefined && order !== undefined && directionOf(query, plan) !== undefined);
  const likely = plans.filter(isLikely).toSorted((one, other) => Number(other.isNarrowed) - Number(one.isNarrowed));
  if (hasSemiJoin(query.where)) likely.push({ ...plans[0]!, isSemiJoin: true });
  return likely[access.plan(query, 'index', likely.length)] ?? likely[0]!;
}

const hasSubquery = ({ where }: Query): boolean => within(where).some((each) => 'query' in each);

const hasSemiJoin = (test: Expression | undefined): boolean =>
  test?.kind === 'apply'
    ? test.name === 'and' && test.operands.some(hasSemiJoin)
    : test?.kind === 'in' || (test?.kind === 'exists' && test.query.isCorrelated === true);

/** Whether the index has all the columns that the query uses. */
function isCovering({ table, scope, where, outputs, order = [] }: Query, { index }: Plan): boolean {
  const used = [where, ...outputs, ...order.map(({ by }) => by)].flatMap(within);
  return used.every(
    (each) => each.kind !== 'column' || each.scope !== scope || columnsOf(table, index).includes(each.index),
  );
}

/** A shared read that a secondary index covers never visits the row, so others can still update its other columns. */
function modeOf(query: Query, plan: Plan, isExclusive: boolean): RowMode {
  if (plan.index === PRIMARY) return isExclusive ? 'no key update' : 'share';
  if (isExclusive) return 'update';
  return isCovering(query, plan) ? 'key share' : 'share';
}

/** The direction in which the index delivers the query's order, if it does. */
function directionOf({ table, order }: Query, { index, ranges, isLookup }: Plan): 1 | -1 | undefined {
  if (!order) return 1;
  const columns = columnsOf(table, index);
  const fixed = columns.slice(0, isLookup ? ranges[0]?.low.values.length : 0);
  const open = order.filter(({ by }) => by.kind !== 'column' || !fixed.includes(by.index));
  const isInOrder = open.every(
    ({ by, isDescending }, at) =>
      fixed.length + at >= columns.length ||
      (by.kind === 'column' && by.index === columns[fixed.length + at] && isDescending === open[0]!.isDescending),
  );
  if (!isInOrder || columns.length === 0) return undefined;
  return open[0]?.isDescending ? -1 : 1;
}

class Scan {
  readonly found: FoundSlot[] = [];
  private readonly access: RowAccess;
  private readonly query: Query;
  private readonly plan: Plan;
  private readonly mode: RowMode;
  private readonly direction: 1 | -1 | undefined;
  /**
   * With gap locks, the scan keeps the locks of everything it has met. At read committed, only those of rows that
   * match.
   */
  private readonly keepsAll: boolean;
  private hasLocked = false;

  constructor(access: RowAccess, query: Query, plan: Plan, mode: RowMode, direction: 1 | -1 | undefined) {
    this.access = access;
    this.query = query;
    this.plan = plan;
    this.mode = mode;
    this.direction = direction;
    this.keepsAll = locksGaps(access.transaction);
  }

  private get isOver(): boolean {
    const { limit, isAggregate } = this.query;
    const hasEnough = this.direction !== undefined && !isAggregate && this.found.length === limit;
    return hasEnough || this.access.interruption !== undefined;
  }

  walk(range: IndexRange): void {
    if (!this.isOver) waitForClaims(this.access, range, this.query.ifLocked);
    if (this.isOver) return;
    const entries = this.entriesIn(range);
    const awaited = entries.findIndex((entry) => this.wasAwaited(entry));
    let last: Entry | undefined;
    for (const [index, entry] of entries.entries()) {
      last = entry;
      this.visit(entry, index < awaited);
      if (this.isOver) break;
    }
    if (!this.isOver && !fixes([range], 1)) this.visitNext(range);
    if (this.access.interruption === 'under way') return;
    // A unique key that has a row can't get a second one, so it needs no gap.
    if (!this.keepsAll || this.plan.isSemiJoin || (this.plan.isUnique && entries.length > 0)) return;
    // An entry's lock includes the gap below it, in whichever direction the scan goes.
    const end = last &&
      this.isOver && { values: last.values, isExclusive: last.values.length > 0 && this.direction !== -1 };
    this.access.lockGap(end ? { ...range, [this.direction === -1 ? 'low' : 'high']: end } : range);
  }

  /** A scan finds the end of its range by reading one more entry, and may lock that one too. */
  private visitNext(range: IndexRange): void {
    const { access, query, mode, keepsAll } = this;
    if (keepsAll && range.index === PRIMARY) return;
    const beyond = this.entriesIn(wholeIndex(query.table, range.index)).find(
      ({ values }) => sideOf(range, values) === (this.direction ?? 1),
    );
    if (!beyond || access.has(beyond.slot, mode) || (!keepsAll && !access.isBlocked(beyond.slot, mode))) return;
    if (access.awaited?.target !== beyond.slot && !access.takes('queued')) return;
    if (keepsAll) this.lock(beyond.slot);
    else access.waitFor(beyond.slot, mode, query.ifLocked);
  }

  /** The index also has the entries that others have inserted, changed or deleted without committing. */
  private entriesIn(range: IndexRange): readonly Entry[] {
    const {
      access,
      query: { table },
    } = this;
    const entries = access.env.program.slots.of(table.index).flatMap((slot) => {
      const versions = [access.latest(slot), access.draftRowAt(slot)].flatMap((row) =>
        row ? [entryOf(table, range.index, row)] : [],
      );
      const isBeingInserted =
        versions.length === 0 && range.index === PRIMARY && table.key.length > 0 && access.isBlocked(slot, 'key share');
      if (isBeingInserted) versions.push(access.env.program.slots.keyOf(slot));
      return versions.filter((values) => sideOf(range, values) === 0).map((values) => ({ slot, values }));
    });
    return entries.toSorted((one, other) => compareEntries(one.values, other.values) * (this.direction ?? 1));
  }

  /** @param isBehind whether the scan had passed it before it began to wait */
  private visit(entry: Entry, isBehind: boolean): void {
    const { access, query, mode, keepsAll } = this;
    const { slot } = entry;
    if (this.found.some((each) => each.slot === slot)) return;
    // A subquery in the condition may run before the first row is locked, or after.
    const isFirst = keepsAll && !this.hasLocked && !access.has(slot, mode) && query === access.statement.query;
    if (isFirst && hasSubquery(query) && access.plan(query, 'order', 2) === 1) this.lock(slot);
    const row = access.latest(slot);
    const isMatch = access.matches(query, row);
    const isNew = !access.has(slot, mode);
    if (this.plan.isSemiJoin && !isMatch && !access.matches(query, access.draftRowAt(slot))) return;
    if (!keepsAll && isNew) {
      // An update reads the committed version first, and waits for the row only if that matches.
      const isSemiConsistent = access.statement.kind === 'update' && this.plan.index === PRIMARY && !this.plan.isUnique;
      if (isBehind || (isSemiConsistent && !isMatch && this.direction !== undefined)) return;
      // The scan may also have passed the row before another transaction made it match.
      if (isMatch && access.changeAt(slot) && !access.matches(query, access.visible(slot)) && access.takes('slow'))
        return;
    }
    if (this.lock(slot) && row && isMatch) this.found.push({ slot, row });
    else if (!keepsAll && isNew && !access.interruption) this.release(entry);
    this.hasLocked ||= isNew && access.has(slot, mode);
  }

  private lock(slot: number): boolean {
    const { access, plan, mode, query } = this;
    const hasEntry =
      plan.index === PRIMARY ||
      lockEntry(access, query.table, plan.index, slot, mode === 'update' ? 'entry' : 'shared entry', query.ifLocked);
    return hasEntry && access.lock(slot, mode, query.ifLocked);
  }

  /** At read committed, a row that doesn't match is unlocked at once. */
  private release(entry: Entry): void {
    const { access, mode } = this;
    if (this.wasAwaited(entry) && access.takes('kept lock')) return;
    access.transaction.locks = access.transaction.locks.filter(
      (lock) => !this.isOn(lock, entry) || (strengthOf(lock.mode) >= 0 && lock.mode !== mode),
    );
  }

  private wasAwaited(entry: Entry): boolean {
    return this.access.awaited !== undefined && this.isOn(this.access.awaited, entry);
  }

  private isOn({ target, mode }: RowLock, { slot, values }: Entry): boolean {
    if (strengthOf(mode) >= 0) return target === slot;
    return mode.endsWith('entry') && target === numberOfEntry(this.access, this.query.table, this.plan.index, values);
  }
}
