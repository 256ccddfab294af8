/** Runs one select, insert, update or delete in a transaction, as PostgreSQL or InnoDB does. */
import { Evaluator, type Found } from './evaluate.ts';
import type { Scene, StepEvent } from './events.ts';
import { compare, NotModeled } from './functions.ts';
import { ROWS, type Assignment, type Query, type Statement, type Table } from './program.ts';
import { blockersOf, locksGaps, rivalsOf } from './row-locks.ts';
import type { Row } from './slots.ts';
import { abortsCautiously, begin, commit } from './transactions.ts';
import {
  wholeTable,
  withEntry,
  type Attempt,
  type LockRequest,
  type RowLock,
  type Transaction,
  type Version,
} from './world.ts';

export type Interruption = NonNullable<StepEvent['interruption']>;

const versionAt = (versions: readonly Version[] | undefined, slot: number): Version | undefined =>
  versions?.find((each) => each.slot === slot);

/** An interrupted statement keeps its locks and its snapshot, but none of its writes. */
export class Execution extends Evaluator {
  readonly transaction: Transaction;
  private readonly attempt: Attempt;
  private readonly statement: Statement;
  private readonly scansLatest: boolean;
  /** The lock that it was waiting for, if it has started before. */
  private readonly awaited: LockRequest | undefined;
  /** Once it's set, no more locks are taken. Waiting is too common in a search to be thrown. */
  private interruption: Interruption | undefined = undefined;

  constructor(scene: Scene, attempt: Attempt, statement: Statement) {
    super(scene, attempt.request, attempt);
    const { box } = statement.query.table;
    const { level, scansLatest } = scene.program.stores.get(box)!;
    this.attempt = attempt;
    this.statement = statement;
    this.scansLatest = scansLatest;
    this.transaction = attempt.transactions.find((each) => each.box === box) ?? begin(attempt, box, level, true);
    this.awaited = this.transaction.wants;
  }

  /** @param live the variables that are read later */
  run(live: readonly number[]): Interruption | undefined {
    const { scene, attempt, transaction, statement } = this;
    const { query, into } = statement;
    const { writes, level } = transaction;
    if (transaction.isAborted) return 'aborted';
    transaction.wants = undefined;
    if (!transaction.snapshot && (!this.scansLatest || level.reads === 'latest')) {
      transaction.snapshot = [];
      if (scene.strikes('slow')) return 'under way';
    }
    const found = this.perform();
    const outputs = this.outputsOf(query, found);
    if (abortsCautiously(scene, transaction)) this.interruption = 'serialization';
    const isUnfinished = this.interruption === 'waits' || this.interruption === 'under way';
    if (level.reads === 'latest' && !isUnfinished) transaction.snapshot = undefined;
    if (this.interruption) {
      transaction.writes = writes;
      return this.interruption;
    }
    if (found.length > 1 && !query.isAggregate && into.some((index) => live.includes(index)))
      throw new NotModeled(`a statement returns several rows of ${query.table.name}, and the flow uses them as one`);
    attempt.variables[ROWS] = found.length;
    for (let position = 0; position < into.length; position++) attempt.variables[into[position]!] = outputs[position]!;
    return !transaction.isImplicit || commit(scene, attempt, transaction) ? undefined : 'serialization';
  }

  protected override find(query: Query): readonly Found[] {
    const { transaction } = this;
    const slots = this.slotsOf(query);
    const range = query.key ? slots[0]! : wholeTable(query.table.index);
    this.watch(range);
    const feedsWrite = this.statement.kind !== 'select' && locksGaps(transaction);
    const mode = query.lock ?? (transaction.level.locks !== 'nothing' || feedsWrite ? 'shared' : undefined);
    if (mode && this.scansLatest) return this.lockLatest(query, slots, { range, mode });
    transaction.snapshot ??= [];
    const visible = this.matching(query, slots, (slot) => this.visible(slot));
    const shadowed = transaction.level.refusesChangedRows
      ? this.matching(query, slots, (slot) => this.shadowed(slot))
      : [];
    if (mode && shadowed.length > 0) this.interruption ??= 'serialization';
    return mode ? this.lockVisible(query, visible, mode) : this.limited(query, [...shadowed, ...visible]);
  }

  /** After inserting a key that another transaction has deleted, PostgreSQL's snapshot has both rows. */
  private shadowed(slot: number): Row | undefined {
    const { writes, snapshot } = this.transaction;
    return versionAt(writes, slot) && this.scene.program.slots.row(versionAt(snapshot, slot)?.row);
  }

  private perform(): readonly Found[] {
    const { statement } = this;
    if (statement.kind === 'insert') return this.holds(statement.query.where) ? this.insert(statement) : [];
    const found = this.find(statement.query);
    if (statement.kind === 'update') {
      const rows = found.map(({ row }) => this.changed(row, statement.set));
      return found.map((each, position) => this.update(each, rows[position]!));
    }
    if (statement.kind === 'delete') for (const { slot } of found) this.write(slot, undefined, true);
    return found;
  }

  /** PostgreSQL picks rows from its snapshot, waits for each, and then checks the latest version again. */
  private lockVisible(query: Query, visible: readonly Found[], mode: RowLock['mode']): readonly Found[] {
    const { snapshot, level, writes } = this.transaction;
    this.lockOneAndPause(query, visible, mode);
    const found: Found[] = [];
    for (const { slot } of visible) {
      if (found.length === query.limit) break;
      if (!this.lock(slot, mode, query.ifLocked)) continue;
      const change = versionAt(writes, slot) ? undefined : versionAt(snapshot, slot);
      if (change && level.refusesChangedRows) this.interruption ??= 'serialization';
      const row = this.latest(slot);
      if (row && (!change || (!change.isReplaced && this.matches(query, row)))) found.push({ slot, row });
    }
    return found;
  }

  /** InnoDB locks the latest rows as it scans them. With gap locks, it keeps even those that don't match. */
  private lockLatest(query: Query, slots: readonly number[], { range, mode }: RowLock): readonly Found[] {
    const keepsAll = locksGaps(this.transaction);
    const matching = this.matching(query, slots, (slot) => this.latest(slot));
    this.lockOneAndPause(query, matching, mode);
    const locked: number[] = [];
    for (const slot of slots) {
      if (this.interruption || (locked.length === query.limit && !query.order)) break;
      const isMatch = matching.some((each) => each.slot === slot);
      const draft = this.draftAt(slot);
      if (!this.latest(slot) && !draft && !this.isBlocked(slot, mode)) {
        const isWanted = rivalsOf(this.scene, this.transaction).some(({ wants }) => wants?.range === slot);
        if ((query.key || isWanted) && keepsAll && this.queues(slot, mode))
          this.wait({ range: slot, mode, isQueued: true }, query.ifLocked);
        continue;
      }
      if (!query.key && query.usesIndex && !isMatch && !this.matches(query, draft)) continue;
      if (!keepsAll && this.passesOver(query, slot, isMatch)) continue;
      const { locks } = this.transaction;
      if (keepsAll && !query.key) this.hold(slot, 'gap');
      if (this.lock(slot, mode, query.ifLocked) && isMatch) locked.push(slot);
      else if (!keepsAll) this.transaction.locks = locks;
    }
    if (keepsAll && !this.interruption && !(query.key && this.latest(range))) this.hold(range, 'gap');
    return this.limited(
      query,
      matching.filter(({ slot }) => locked.includes(slot)),
    );
  }

  /** At read committed, a scan doesn't return to rows behind it, and an update waits only for rows that match. */
  private passesOver(query: Query, slot: number, isMatch: boolean): boolean {
    if (query.key) return false;
    const isBehind = this.awaited !== undefined && this.scene.program.slots.compare(slot, this.awaited.range) < 0;
    return isBehind ? !this.has(slot, 'shared') : !isMatch && this.statement.kind === 'update';
  }

  /** Without "order by", the query plan decides which row is locked first. */
  private lockOneAndPause(query: Query, found: readonly Found[], mode: RowLock['mode']): void {
    if (found.length < 2 || query.limit !== undefined || query.ifLocked) return;
    const open = found.filter(({ slot }) => !this.has(slot, mode));
    if (open.length < 2) return;
    const isLast = !query.order && this.scene.strikes('last row');
    if (!isLast && !this.scene.strikes('first row')) return;
    if (this.lock(open.at(isLast ? -1 : 0)!.slot, mode)) this.interruption = 'under way';
  }

  private insert({ query: { table }, values, onConflict }: Statement & { kind: 'insert' }): readonly Found[] {
    const row = values.map((value) => this.valueOf(value));
    const slot = this.slotFor(table, row);
    const duplicate = this.duplicateOf(table, row, slot, true);
    if (!duplicate) {
      this.check(table, row);
      if (this.lock(slot, 'insert')) this.write(slot, row, true);
      return [{ slot, row }];
    }
    const isExpected =
      onConflict && (onConflict.columns?.every((column) => duplicate.row[column] === row[column]) ?? true);
    const updates = isExpected && onConflict.set.length > 0;
    if (updates || this.scansLatest) this.lock(duplicate.slot, updates ? 'exclusive' : 'shared');
    const { level, snapshot, writes } = this.transaction;
    if (!isExpected) this.interruption ??= 'duplicate';
    else if (level.refusesChangedRows && versionAt(snapshot, duplicate.slot) && !versionAt(writes, duplicate.slot))
      this.interruption ??= 'serialization';
    this.watch(duplicate.slot);
    [this.scopes[0], this.scopes[1]] = [duplicate.row, row];
    return updates && this.holds(onConflict.where)
      ? [this.update(duplicate, this.changed(duplicate.row, onConflict.set))]
      : [];
  }

  /** In MySQL, an assignment sees those before it. */
  private changed(before: Row, set: readonly Assignment[]): Row {
    const row = before.slice();
    for (const [column, value] of set) row[column] = this.valueAt(this.scansLatest ? row : before, 0, value);
    return row;
  }

  private update({ slot, row: before }: Found, row: Row): Found {
    const { table } = this.statement.query;
    if (table.key.some((column) => row[column] !== before[column]))
      throw new NotModeled(`an update changes the primary key of ${table.name}`);
    this.check(table, row);
    if (this.duplicateOf(table, row, slot, false)) this.interruption ??= 'duplicate';
    // InnoDB writes no version for an update that changes nothing, so the snapshot goes on showing the old row.
    if (!this.scansLatest || row.some((value, column) => value !== before[column])) this.write(slot, row, false);
    return { slot, row };
  }

  private check({ checks }: Table, row: Row): void {
    for (const check of checks) if (this.valueAt(row, 0, check) === false) this.interruption ??= 'constraint';
  }

  /** The row with the same key or unique value. If another transaction is changing one, the statement waits. */
  private duplicateOf(table: Table, row: Row, own: number, isNew: boolean): Found | undefined {
    const collides = (slot: number, other: Row | undefined): boolean =>
      other !== undefined && (slot === own ? isNew : this.sharesUniqueValue(table, row, other));
    for (const slot of table.uniques.length > 0 ? this.scene.program.slots.of(table.index) : [own]) {
      const latest = this.latest(slot);
      const isChanging = rivalsOf(this.scene, this.transaction).some(({ writes }) => versionAt(writes, slot));
      if (isChanging && (collides(slot, latest) || collides(slot, this.draftAt(slot)))) this.lock(slot, 'shared');
      if (latest && collides(slot, latest)) return { slot, row: latest };
    }
    return undefined;
  }

  private sharesUniqueValue({ uniques }: Table, row: Row, other: Row): boolean {
    const isShared = (column: number): boolean => row[column] !== null && compare(row[column]!, other[column]!) === 0;
    return uniques.some(({ columns, where }) => {
      const isIndexed = (each: Row): boolean => !where || Boolean(this.valueAt(each, 0, where));
      return columns.every(isShared) && isIndexed(row) && isIndexed(other);
    });
  }

  /** Without a primary key, a row takes its request's first free slot. */
  private slotFor({ index, key }: Table, row: Row): number {
    const { slots } = this.scene.program;
    if (key.length > 0)
      return slots.at(
        index,
        key.map((column) => row[column]!),
      );
    for (let number = 0; ; number++) {
      const slot = slots.at(index, [this.attempt.request, number]);
      if (!this.latest(slot) && !this.visible(slot) && !this.isBlocked(slot, 'exclusive')) return slot;
    }
  }

  private lock(range: number, mode: RowLock['mode'], ifLocked?: Query['ifLocked']): boolean {
    if (this.interruption) return false;
    if (this.has(range, mode)) return true;
    const isBlocked = this.isBlocked(range, mode);
    const waits = isBlocked || this.queues(range, mode);
    if (waits) this.wait({ range, mode, isQueued: !isBlocked }, ifLocked);
    else this.hold(range, mode === 'insert' ? 'exclusive' : mode);
    return !waits;
  }

  /** Whether it waits in this run for something that InnoDB may or may not wait for. */
  private queues(range: number, mode: RowLock['mode']): boolean {
    const wasQueued = this.awaited?.range === range && this.awaited.isQueued;
    return this.scansLatest && this.isBlocked(range, mode, true) && (wasQueued || this.scene.strikes('queued'));
  }

  private wait(wanted: LockRequest, ifLocked: Query['ifLocked']): void {
    if (ifLocked === 'fail') this.interruption = 'locked';
    if (!ifLocked) [this.interruption, this.transaction.wants] = ['waits', wanted];
  }

  private isBlocked(range: number, mode: RowLock['mode'], isQueued = false): boolean {
    return blockersOf(this.scene, this.transaction, { range, mode, isQueued }).length > 0;
  }

  private has(range: number, mode: RowLock['mode']): boolean {
    const covers = (held: RowLock): boolean => held.mode === mode || (held.mode === 'exclusive' && mode !== 'gap');
    return this.transaction.locks.some((held) => held.range === range && covers(held));
  }

  private hold(range: number, mode: RowLock['mode']): void {
    if (!this.has(range, mode)) this.transaction.locks = [...this.transaction.locks, { range, mode }];
  }

  private watch(range: number): void {
    const { level, reads } = this.transaction;
    if (level.watchesReads && !reads.includes(range)) this.transaction.reads = withEntry(reads, range);
  }

  private write(slot: number, row: Row | undefined, replaces: boolean): void {
    const { writes } = this.transaction;
    const earlier = versionAt(writes, slot);
    const version = {
      slot,
      row: this.scene.program.slots.numberOfRow(row),
      isReplaced: replaces || earlier?.isReplaced === true,
    };
    this.transaction.writes = earlier ? writes.with(writes.indexOf(earlier), version) : [...writes, version];
  }

  private latest(slot: number): Row | undefined {
    const { program, world, replica } = this.scene;
    return program.slots.row(versionAt(this.transaction.writes, slot)?.row ?? (replica ?? world.rows)[slot]);
  }

  private visible(slot: number): Row | undefined {
    const version = versionAt(this.transaction.writes, slot) ?? versionAt(this.transaction.snapshot, slot);
    return version ? this.scene.program.slots.row(version.row) : this.latest(slot);
  }

  /** What another transaction has written there, and not committed. */
  private draftAt(slot: number): Row | undefined {
    const drafts = rivalsOf(this.scene, this.transaction).flatMap(({ writes }) => writes);
    return this.scene.program.slots.row(versionAt(drafts, slot)?.row);
  }
}
