/** Checks which keys move when a server joins or leaves. */
import type { Grading } from 'dsim/grading';
import { citeLookup, KEYS, list, Ring, drawServerNames } from './ring.ts';

export const SPREAD =
  'Does each server get the right number of tokens, all at different positions? Hash its name together with each number, with the starter’s hash function, which you also use for keys.';

export function expectFewKeysToMove(t: Grading): void {
  const [added = '', ...servers] = drawServerNames(t, 6);
  const ring = new Ring(t, 100, servers);
  const before = KEYS.map((key) => ring.ownersOf(key, 1));
  ring.add(added);
  const lookups = KEYS.map((key) => ring.ownersOf(key, 1));
  const after = lookups.map(([primary]) => primary);
  const citeMove = (key: string) => [
    citeLookup(before[KEYS.indexOf(key)]!, 'the primary before'),
    ring.citeChange(added),
    citeLookup(lookups[KEYS.indexOf(key)]!, 'the primary afterward'),
  ];
  const strays = KEYS.filter((_, key) => after[key] !== before[key]![0] && after[key] !== added);
  if (strays[0])
    ring.fail(
      strays[0],
      1,
      `When ${added} joined, ${strays.length} of ${KEYS.length} keys moved between servers that were already there, such as "${strays[0]}". Keys may only move to the new server.`,
      {
        evidence: citeMove(strays[0]),
        hint: 'Are the positions sorted as numbers after each add(), with a comparison that can’t overflow? If so, does a position or a lookup depend on the size of the ring, as with a modulo?',
      },
    );
  const moved = after.filter((owner) => owner === added).length;
  if (moved > KEYS.length / 20 && moved < KEYS.length / 2.5) return;
  // A key that the server should have got is the one that can reveal a stale cache.
  const fresh = t.untold(() => new Ring(t, 100, [...servers, added]));
  const key = KEYS.find((each, index) => fresh.ownersOf(each, 1)[0] !== after[index]) ?? KEYS[0]!;
  ring.fail(
    key,
    1,
    `${added} joined as the sixth server and got ${moved} of ${KEYS.length} keys. With 100 tokens each, it should get about 50.`,
    { evidence: citeMove(key), hint: `${SPREAD} Then sort them as numbers.` },
  );
}

export function expectNextToTakeOver(t: Grading): void {
  // With few tokens, many keys come after the last one. Weights come last, since they add a way to get remove() wrong.
  const tokens = t.seed % 2 === 0 ? 20 : 1;
  const servers = drawServerNames(t, 6).map((name) => ({ name, weight: t.seed > 2 ? t.random.between(1, 4) : 1 }));
  const build = (without?: string): Ring =>
    t.untold(() =>
      servers
        .filter(({ name }) => name !== without)
        .reduce((ring, { name, weight }) => ring.add(name, weight), new Ring(t, tokens)),
    );
  const keys = KEYS.slice(0, 60);
  for (const { name: gone } of servers) {
    const ring = build();
    t.note(`A new ring gets six servers, with tokens: ${tokens}.`);
    const before = keys.map((key) => ring.ownersOf(key, 3));
    ring.remove(gone);
    const after = keys.map((key) => ring.ownersOf(key, 3));
    keys.forEach((key, index) => {
      const [old, now] = [before[index]!, after[index]!];
      const left = old.filter((owner) => owner !== gone);
      if (left.every((owner, ownerIndex) => now[ownerIndex] === owner)) return;
      ring.fail(
        key,
        3,
        `After ${gone} was removed, the owners of "${key}" changed from ${list(old)} to ${list(now)}, but ${list(left)} should come first, in that order.`,
        {
          evidence: [
            citeLookup(old, 'the owners before'),
            ring.citeChange(gone),
            citeLookup(now, 'the owners afterward'),
          ],
          hint: explain(now, build().ownersOf(key, servers.length), build(gone).ownersOf(key, 3)),
        },
      );
    });
  }
}

/**
 * @param lap all servers, as they followed the key before the removal
 * @param fresh the owners on a ring that never had the removed server
 */
function explain(now: readonly string[], lap: readonly string[], fresh: readonly string[]): string {
  if (now.join() !== fresh.join())
    return 'A ring that never had that server answers differently. Does remove() leave the other tokens as they are, and sorted?';
  if (now[0] === lap.at(-1))
    return 'The key has moved to the server that came last on its walk. Does your search find the first token at or after the key, and wrap around to the first token instead of stopping at the last?';
  return 'Do you collect the replicas by walking the ring from the key, one token at a time, and return them in that order? Neither a list of servers nor another hash gives the next ones.';
}
