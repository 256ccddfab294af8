/** Who waits for whom: row locks, InnoDB's gap locks, and deadlocks. */
import type { Scene } from './events.ts';
import { wholeTable, type LockRequest, type RowLock, type Transaction } from './world.ts';

export const locksGaps = ({ level }: Transaction): boolean => level.locksGaps === true || level.locks === 'ranges';

/** The other open transactions on the same box. */
export function rivalsOf({ world }: Scene, own: Transaction): readonly Transaction[] {
  const rivals = [];
  for (const { transactions } of world.attempts)
    for (const each of transactions) if (each !== own && each.box === own.box) rivals.push(each);
  return rivals;
}

export function blockersOf(scene: Scene, own: Transaction, wanted: LockRequest): readonly Transaction[] {
  const { slots } = scene.program;
  const table = slots.tableOf(wanted.range);
  const conflicts = ({ range, mode }: RowLock): boolean => {
    if (mode !== 'gap') return range === wanted.range && (mode !== 'shared' || wanted.mode !== 'shared');
    // A key without a row may still have a deleted one that isn't purged yet, which is locked like any other.
    if (wanted.mode !== 'insert')
      return wanted.isQueued && !scene.world.rows[wanted.range] && [wanted.range, wholeTable(table)].includes(range);
    if (range < 0) return range === wholeTable(table);
    return range === wanted.range || (wanted.isQueued && slots.tableOf(range) === table);
  };
  return rivalsOf(scene, own).filter(
    ({ locks, wants }) => locks.some(conflicts) || (wanted.isQueued && wants !== undefined && conflicts(wants)),
  );
}

/** The transactions that wait for each other in a circle with this one. Empty if there is no deadlock. */
export function deadlockOf(
  scene: Scene,
  own: Transaction,
  path: readonly Transaction[] = [own],
): readonly Transaction[] {
  const last = path.at(-1)!;
  for (const blocker of last.wants ? blockersOf(scene, last, last.wants) : []) {
    if (blocker === own) return path;
    const circle = path.includes(blocker) ? [] : deadlockOf(scene, own, [...path, blocker]);
    if (circle.length > 0) return circle;
  }
  return [];
}

/** Whether a deadlock comes from taking rows in opposite orders. The others are how InnoDB enforces isolation. */
export function isFromLockOrder(circle: readonly Transaction[]): boolean {
  const isOwned = (range: number | undefined): boolean =>
    circle.some(({ locks }) => locks.some((lock) => lock.range === range && lock.mode === 'exclusive'));
  return circle.every(({ wants }) => isOwned(wants?.range));
}
