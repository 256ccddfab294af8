/** Stores that get a write only after it was confirmed, so that a crash in between loses it. */
import { holdsData, type Drawing, type DrawnArrow, type DrawnBox } from './drawing.ts';
import { affirms } from './mentions.ts';
import { periodIn } from './periods.ts';

const WRITES = ['write', 'insert', 'upsert', 'update', 'save', 'put'];

/** Whether no caller waits for these stores, and no queue keeps the writes until they get there. */
export function isNeverAwaited(stores: readonly DrawnBox[], drawing: Drawing): boolean {
  const incoming = arrowsInto(stores, drawing);
  const hasQueue = [...drawing.boxes.values()].some(({ role }) => role === 'queue');
  return !hasQueue && incoming.length > 0 && incoming.every(({ waits }) => !waits);
}

/** The cache that requests write to, if they only read these stores, and a periodic job copies the writes over. */
export function writeBehindCache(stores: readonly DrawnBox[], drawing: Drawing): DrawnBox | undefined {
  const boxes = [...drawing.boxes.values()];
  const serving = servingRequests(drawing);
  const writes = arrowsInto(stores, drawing).filter((arrow) => !isRead(arrow));
  const isLogged = boxes.some((box) => box.role === 'queue' && !mayBeCache(box));
  if (isLogged || writes.some(({ from, waits }) => waits && serving.has(from))) return undefined;
  // Beside a store that requests reach, a cache may only hold counters, and "on a miss" may stand for writes, too.
  const isReached = arrowsInto(stores, drawing).some(({ from }) => serving.has(from));
  const takesWrites = (cache: DrawnBox): boolean =>
    arrowsInto([cache], drawing).some(({ from, words }) => serving.has(from) && (!isReached || affirms(words, WRITES)));
  return boxes.find(
    (box) => mayBeCache(box) && takesWrites(box) && writes.some((write) => isPeriodicCopy(box, write, drawing)),
  );
}

/** A Redis that a worker empties is read as a queue, but only as a guess. */
function mayBeCache({ role, isGuess }: DrawnBox): boolean {
  return role === 'cache' || (role === 'queue' && isGuess);
}

function isRead({ carries, words }: DrawnArrow): boolean {
  return carries === 'reads' || (affirms(words, ['miss']) && !affirms(words, WRITES));
}

/** The write comes from the cache itself, or from a job whose arrow to the cache may point either way. */
function isPeriodicCopy(cache: DrawnBox, write: DrawnArrow, { boxes, arrows }: Drawing): boolean {
  if (write.from === cache.id) return periodIn(write.words) > 0;
  const job = boxes.get(write.from)!;
  return arrows
    .filter(({ from, to }) => [from, to].includes(cache.id) && [from, to].includes(job.id))
    .some(({ words }) => periodIn([...words, ...job.words, ...write.words]) > 0);
}

/** The ids of the clients, and of the boxes that their requests run through. */
function servingRequests({ boxes, arrows }: Drawing): ReadonlySet<string> {
  const serving = new Set([...boxes.values()].filter(({ role }) => role === 'client').map(({ id }) => id));
  for (const id of serving)
    for (const { from, to } of arrows) if (from === id && !holdsData(boxes.get(to)!.role)) serving.add(to);
  return serving;
}

function arrowsInto(boxes: readonly DrawnBox[], { arrows }: Drawing): readonly DrawnArrow[] {
  return arrows.filter(({ to }) => boxes.some(({ id }) => id === to));
}
