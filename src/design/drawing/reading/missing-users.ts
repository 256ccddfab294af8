/** Many drawings begin at the load balancer, the API or a scheduler. Load has to come from somewhere, so we assume users. */
import { KINDS } from '../../run/kinds.ts';
import type { DesignReading, Reading } from './reading.ts';
import { holdsData } from './senses.ts';
import type { AddedUsers, DrawingSource } from './source.ts';

/** The users to add to a drawing; undefined if it has a source of load, or no clear way in. */
export function missingUsers({ chart }: DrawingSource, { isDesign, boxes, arrows }: Reading): AddedUsers | undefined {
  const isConnected = (id: string): boolean => arrows.some(({ from, to }) => from === id || to === id);
  if (isDesign || boxes.some(({ id, kind }) => kind === 'users' && !isConnected(id))) return undefined;
  const calls = arrows.flatMap(({ arrow }) => arrow ?? []);
  const callers = boxes.filter(({ id }) => calls.some(({ from }) => from === id));
  const sources = callers.filter(({ id }) => !calls.some(({ to }) => to === id));
  const entrances = sources.filter(({ kind }) => ['cdn', 'balancer', 'gateway'].includes(kind!));
  const servers = sources.filter(
    ({ kind, isGuess }) => KINDS[kind!].behavior === 'server' && kind !== 'worker' && !isGuess,
  );
  // A crawler is a cycle, which begins at its queue.
  const queue = callers.filter(({ kind }) => KINDS[kind!].behavior === 'queue').slice(0, 1);
  const hasStore = boxes.some(({ kind }) => kind && KINDS[kind].behavior === 'store');
  const others = boxes.some(({ kind }) => holdsData(kind))
    ? [servers, sources.slice(0, 1), hasStore ? queue : []]
    : [servers.filter(({ label }) => /\bapi\b/i.test(label))];
  const entries = [entrances, ...others].find((each) => each.length > 0) ?? [];
  const id = ['users', 'people'].find((name) => !chart.nodes.has(name) && !chart.subgraphs.has(name));
  return id && entries.length > 0 ? { id, entries: entries.map((entry) => entry.id) } : undefined;
}

/**
 * The reading with the added users explained as an assumption. Their line isn't in the text, so they point at that of
 * the box that they call.
 */
export function withUsersAssumed(reading: DesignReading, { id, entries }: AddedUsers): DesignReading {
  const { line, label } = reading.boxes.find((box) => box.id === entries[0])!;
  const why = `The drawing has none, so we send the load to "${label}", where the arrows start.`;
  const doubt = `The drawing has no users, so we send the load to "${label}". To decide that yourself, draw them with a line such as: ${id}[Users] --> ${entries[0]}`;
  return {
    ...reading,
    doubts: [doubt, ...reading.doubts],
    boxes: reading.boxes.map((box) => (box.id === id ? { ...box, why, line, isAssumed: true } : box)),
    arrows: reading.arrows.map((arrow) => (arrow.from === id ? { ...arrow, line } : arrow)),
  };
}
