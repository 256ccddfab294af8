/** The way of a request through a drawing, from the boxes that it visits. It may visit a box more than once. */

export interface Link {
  readonly from: string;
  readonly to: string;
  /** Whether the caller waits for the work behind it. */
  readonly waits: boolean;
}

export interface Leg {
  readonly from: string;
  readonly to: string;
  /** After a `lookup`, the caller goes on with the answer. After a `hand-off`, the callee goes on by itself. */
  readonly kind: 'call' | 'lookup' | 'hand-off';
}

/**
 * The legs of a request that visits these boxes. A box is reached from the latest one before it that links to it,
 * unless the request has come back from that one.
 */
export function traceLegs(visits: readonly string[], links: readonly Link[]): Leg[] {
  const linkOf = (from: string | undefined, to: string) => links.find((link) => link.from === from && link.to === to);
  const taken: Link[] = [];
  const answered = new Set<Link>();
  let callers: string[] = [];
  for (const id of visits) {
    const last = taken.at(-1);
    const isReply = last?.from === id || (callers.includes(id) && !linkOf(callers.at(-1), id));
    const link = isReply ? undefined : callers.map((from) => linkOf(from, id)).findLast(Boolean);
    if (last && last.from === (link?.from ?? id)) answered.add(last);
    if (link) taken.push(link);
    callers = isReply ? callers.slice(0, callers.lastIndexOf(id) + 1) : [...callers, id];
  }
  return taken.map((link) => {
    const isLookup = answered.has(link) && !taken.some(({ from }) => from === link.to);
    return { from: link.from, to: link.to, kind: link.waits ? (isLookup ? 'lookup' : 'call') : 'hand-off' };
  });
}
