/** What a drawing itself says about who takes a responsibility. */
import { periodIn } from './periods.ts';
import type { Responsibility } from '../../../shared/contract/conditions.ts';
import { holdsData, type Drawing, type DrawnArrow, type DrawnBox } from './drawing.ts';
import { affirms, denies, type Clauses } from './mentions.ts';
import type { Walk } from './paths.ts';
import { isNeverAwaited, writeBehindCache } from './write-behind.ts';

export type Evidence =
  /** Each of these may be the one, and the clearest come first. */
  | { readonly says: 'taken'; readonly boxes: readonly DrawnBox[] }
  /** `against` is the box that says so. Without one, no box is left that could do it. */
  | { readonly says: 'missing'; readonly against?: DrawnBox | undefined }
  | { readonly says: 'unclear' };

/**
 * @param walks of the responsibility's operations
 * @param busy the boxes that are known to have another responsibility
 */
export function evidenceFor(
  duty: Responsibility,
  drawing: Drawing,
  walks: readonly Walk[],
  busy: ReadonlySet<string>,
): Evidence {
  const boxes = [...drawing.boxes.values()];
  const named = namedBoxes(duty, drawing);
  // A "likes queue" is no evidence that posts are queued.
  const isForOthers = (box: DrawnBox): boolean => walks.length > 0 && walks.every((walk) => walk.isForeign(box));
  const evident = boxes.filter((box) => duty.evident.includes(box.role) && !isForOthers(box));
  const regions = duty.regions === undefined ? 0 : regionsIn(boxes);
  const spread = regions >= (duty.regions ?? Infinity) ? boxes.filter(({ role }) => role === 'server') : [];
  const takers = [named.labeled, named.called, evident, spread].find((some) => some.length > 0) ?? [];

  const mistaken = boxes.find((box) => affirms(allSaidAbout(box, drawing), duty.unless));
  if (mistaken) return { says: 'missing', against: mistaken };
  // "No fan-out" on one arrow says nothing against a box that is named for it. "No idempotency key" does.
  const mindsDenial = !duty.by || named.labeled.length === 0;
  const doubtful = boxes.find((box) => {
    const text = allSaidAbout(box, drawing);
    return affirms(text, duty.doubts) || (mindsDenial && denies(text, duty.words));
  });
  if (doubtful) return takers.length > 0 ? { says: 'unclear' } : { says: 'missing', against: doubtful };
  const lateBy = (ways: 'every' | 'some') =>
    takers.map((box) => delayBefore(box, duty.within ?? Infinity, ways, drawing));
  if (takers.length > 0 && duty.within !== undefined && lateBy('some').every(Boolean)) {
    // An arrow into a store may be a query, so one slow way of several proves nothing.
    const late = lateBy('every');
    return late.every(Boolean) ? { says: 'missing', against: late[0] } : { says: 'unclear' };
  }
  if (takers.length > 0) {
    const isDurable = duty.evident.includes('database');
    const cache = isDurable ? writeBehindCache(takers, drawing) : undefined;
    if (cache) return { says: 'missing', against: cache };
    const hasRival = named.labeled.length === 0 && boxes.some((box) => isRival(box, duty, drawing));
    return hasRival || (isDurable && isNeverAwaited(takers, drawing))
      ? { says: 'unclear' }
      : { says: 'taken', boxes: takers };
  }
  // "Editor with a CRDT" may only be a client's name, but it is reason enough to ask.
  if (duty.crux) return { says: boxes.some(({ words }) => affirms(words, duty.words)) ? 'unclear' : 'missing' };
  if (duty.regions !== undefined) return { says: regions === 0 ? 'unclear' : 'missing' };
  const isSpare = (box: DrawnBox): boolean => (duty.by?.includes(box.role) ?? true) && !busy.has(box.id);
  // We may have the kind of a box wrong, except that a cache is no durable store.
  const isMisread = (box: DrawnBox): boolean =>
    (box.isGuess || duty.evident.length === 0 || !box.kind) && affirms(ownWords(box), duty.words);
  return { says: !duty.by || boxes.some((box) => isSpare(box) || isMisread(box)) ? 'unclear' : 'missing' };
}

/** Whether a candidate may name this box. A server or a gateway can keep in memory whatever a cache can. */
export function canTake({ by }: Responsibility, { role }: DrawnBox): boolean {
  return by === undefined || by.includes(role) || (['server', 'gateway'].includes(role) && by.includes('cache'));
}

/**
 * The boxes whose own label or incoming arrows have the words, and those that such a box calls: in "Seat service -->
 * PostgreSQL", it's PostgreSQL that keeps the seats.
 */
function namedBoxes(duty: Responsibility, drawing: Drawing) {
  const boxes = [...drawing.boxes.values()];
  const able = (some: readonly DrawnBox[]): readonly DrawnBox[] =>
    [...new Set(some)].filter((box) => canTake(duty, box)).toSorted((one, other) => fit(other) - fit(one));
  const fit = ({ role }: DrawnBox): number => (duty.by ? Number(duty.by.includes(role)) : Number(role !== 'client'));

  const byLabel = boxes.filter((box) => affirms(ownWords(box), duty.words));
  const arrows = drawing.arrows.filter(({ words }) => affirms(words, duty.words));
  const byArrow = arrows.flatMap(({ to }) => behindGateways(to, drawing));
  const callers = byLabel.filter(({ role }) => role === 'server');
  return {
    labeled: [...new Set([...able(byLabel), ...able(byArrow)])],
    called: able([
      ...callers.flatMap(({ id }) => calledBy(id, drawing)),
      ...arrows.map(({ from }) => drawing.boxes.get(from)!),
      ...boxes.filter((box) => affirms(allSaidAbout(box, drawing), duty.words)),
    ]),
  };
}

/** "Redis: orders" may be the only place that has them, even if there's a database for something else. */
function isRival(box: DrawnBox, duty: Responsibility, drawing: Drawing): boolean {
  if (box.role !== 'cache' || canTake(duty, box) || duty.evident.length === 0) return false;
  const text = allSaidAbout(box, drawing);
  return affirms(text, duty.words) && !affirms(text, ['cach', 'memcache', 'hot', 'miss', 'ttl', 'lock']);
}

/** The box with a longer period: this one, or one on every or on some way to it. */
function delayBefore(
  box: DrawnBox,
  seconds: number,
  ways: 'every' | 'some',
  drawing: Drawing,
  passed = new Set<DrawnBox>(),
): DrawnBox | undefined {
  if (periodIn(box.words) > seconds) return box;
  passed.add(box);
  const delays = inputsOf(box, drawing)
    .filter(({ from }) => !passed.has(drawing.boxes.get(from)!))
    .map(({ from, words }) =>
      periodIn(words) > seconds ? box : delayBefore(drawing.boxes.get(from)!, seconds, ways, drawing, passed),
    );
  return delays[ways](Boolean) ? delays.find(Boolean) : undefined;
}

/** The arrows into a box. If it has none, it polls the stores that it points at, so those arrows are turned around. */
function inputsOf({ id, role }: DrawnBox, { boxes, arrows }: Drawing): readonly DrawnArrow[] {
  const incoming = arrows.filter(({ to }) => to === id);
  if (incoming.length > 0 || role !== 'server') return incoming;
  return arrows
    .filter(({ from, to }) => from === id && holdsData(boxes.get(to)!.role))
    .map((arrow) => ({ ...arrow, from: arrow.to, to: id }));
}

function calledBy(id: string, { boxes, arrows }: Drawing): readonly DrawnBox[] {
  return arrows.filter(({ from }) => from === id).map(({ to }) => boxes.get(to)!);
}

/** What an arrow says is meant for the box that handles the request, not for a load balancer on the way. */
function behindGateways(id: string, drawing: Drawing): readonly DrawnBox[] {
  const passed = new Set([drawing.boxes.get(id)!]);
  for (const box of passed) if (box.role === 'gateway') for (const next of calledBy(box.id, drawing)) passed.add(next);
  return [...passed].toSorted((one, other) => Number(one.role === 'gateway') - Number(other.role === 'gateway'));
}

/** A client's name says who it is, not what the design does for it: "Auditors" keep no history. Inside a frame, it may be a part of the device. */
function ownWords({ role, isGuess, words, frames }: DrawnBox): Clauses {
  return [...(role === 'client' && !isGuess && frames.length === 0 ? words.slice(1) : words), ...frames];
}

function allSaidAbout(box: DrawnBox, { arrows }: Drawing): Clauses {
  return [...ownWords(box), ...arrows.filter(({ to }) => to === box.id).flatMap(({ words }) => words)];
}

const CONTINENTS = [
  ['us', 'usa', 'america', 'virginia', 'oregon'],
  ['eu', 'europe', 'ireland', 'frankfurt'],
  ['ap', 'apac', 'asia', 'tokyo', 'japan', 'india', 'mumbai'],
];

/** Where the users are says nothing about where the servers are. */
function regionsIn(boxes: readonly DrawnBox[]): number {
  const ours = boxes.filter(({ role }) => role !== 'client');
  const text = ours.flatMap(({ words, frames }) => [...words, ...frames]);
  const framed = new Set(ours.flatMap(({ region }) => region ?? []));
  return Math.max(framed.size, CONTINENTS.filter((names) => affirms(text, names)).length);
}
