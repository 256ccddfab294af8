/** Checks that the same servers give the same ring, whatever happened before. */
import type { Grading } from 'dsim/grading';
import { citeLookup, KEYS, list, Ring } from './ring.ts';

const SERVERS = ['cache-1', 'cache-2', 'cache-3'];

/**
 * Numbers of servers whose first positions collide. For the TypeScript and Java hash, one pair does that with any suffix.
 * The Python and Go hashes need a pair for each usual one: # : - space _ / | @ NUL or nothing before a 0, #1 and :1.
 * Their last nine pairs are for labels that begin with the number: a 0, and then one of those separators except NUL.
 */
const COLLISIONS = {
  fnv: '39031/155230',
  blake2b:
    '190635/194113 46945/111822 969/3377 29043/87635 18000/59775 37803/84013 11316/45825 45356/63609 90510/159149 72656/120438 1622/65400 9956/62116 9403/86890 39094/47001 19635/59282 48722/96098 70366/100317 58825/85607 37697/39464 38377/106440 13448/27944',
  sha256:
    '25813/70511 18046/55923 20031/70284 61361/99534 82421/90925 49995/98011 43501/77224 46833/49473 38059/91562 103036/110820 176758/191281 24989/59940 74981/103132 23258/83002 71591/111267 36747/80431 37013/66447 36963/54843 46530/67394 1088/60431 29159/34164',
};

/** Builds a Thue-Morse word and its complement. In FNV-1a, these two collide whatever stands before and after them. */
function buildCollidingNames(): readonly string[] {
  let [one, other] = ['b', 'd'];
  while (one.length < 256) [one, other] = [one + other, other + one];
  return [one, other];
}

/** Each history adds one thing to those before it, which is why its hint can name that. */
const HISTORIES: readonly (readonly [play: (ring: Ring) => Ring, hint: string])[] = [
  [
    (ring) => ring,
    'Only the order of joining differs. Do positions depend on a counter or the ring’s size, or is the ring not fully sorted after add()?',
  ],
  [
    (ring) => ring.remove('cache-2'),
    'Does remove() take out exactly that server’s tokens, and leave the others sorted?',
  ],
  [
    (ring) => ring.add('cache-2'),
    'cache-2 was added twice. Does the second add() give it more tokens, or count it again?',
  ],
  [
    (ring) => ring.add('cache-2').remove('cache-2'),
    'cache-2 was added twice and removed once. Does the second add() duplicate its tokens? It has to change nothing.',
  ],
  [
    (ring) => ring.remove('cache-2').remove('cache-2').remove('cache-0'),
    'remove() was called for a server that wasn’t on the ring. Does that delete something else, or lower a count?',
  ],
  [
    (ring) => ring.remove('cache-2').add('cache-2'),
    'cache-2 left and joined again. Does remove() forget the server entirely, so that add() treats it as new?',
  ],
  [
    (ring) => ring.remove('cache-2').add('cache-2', 3),
    'cache-2 left and came back with another weight. Do you still remember its old weight or tokens?',
  ],
  [
    (ring) => ring.add('cache-11').add('cache-12'),
    'One name is a prefix of another. Without a separator, "cache-1" + 10 and "cache-11" + 0 take the same position. Do the names then decide who comes first?',
  ],
  [
    (ring) => ring.add('cache-11').add('cache-1-b').remove('cache-1'),
    'The removed name, cache-1, is a prefix of others. Does remove() pick tokens by the exact name of their server?',
  ],
];

export function clientsAgree(t: Grading): void {
  t.seeds(1, expectSameInEachProcess);
  for (const [play, hint] of HISTORIES)
    t.seeds(1, (t) => expectLikeNew(t, play(new Ring(t, 20, SERVERS).suspect(hint)), KEYS.slice(0, 40), [20]));
  for (const pair of Object.values(COLLISIONS).flatMap((pairs) => pairs.split(' ')))
    t.seeds(1, (t) =>
      expectTieBroken(
        t,
        pair.split('/').map((number) => `server-${number}`),
      ),
    );
  t.seeds(1, (t) => expectTieBroken(t, buildCollidingNames()));
  t.steps({
    runs: 250,
    steps: 20,
    setting: (random) => KEYS[random.integer(KEYS.length)]!,
    step: (random): News => ({
      kind: random.pick(['joins', 'joins', 'leaves', 'asks']),
      // The numbers run from 1 to 14, so that one name can be a prefix of another.
      server: `cache-${random.between(1, 14)}`,
      ...random.optional({ weight: random.pick([1, 3]) }),
    }),
    run: hear,
  });
}

/** A membership change, which a client may hear twice, or a lookup of as many owners as `weight` says. */
interface News {
  readonly kind: 'joins' | 'leaves' | 'asks';
  readonly server: string;
  readonly weight?: number;
}

function hear(t: Grading, news: readonly News[], key: string): void {
  const ring = new Ring(t, 20);
  for (const { kind, server, weight } of news) {
    if (kind === 'asks') ring.ownersOf(key, weight ?? 1);
    else if (kind === 'leaves') ring.remove(server);
    else {
      const present = ring.servers.get(server) ?? weight ?? 1;
      if (present === 1 && weight === undefined) ring.add(server);
      else ring.add(server, present);
    }
  }
  expectLikeNew(t, ring, [key], [20, 3, 1]);
}

/** Another client has just started, and hears of the current servers in the opposite order. */
function expectLikeNew(t: Grading, ring: Ring, keys: readonly string[], counts: readonly number[]): void {
  const other = new Ring(t, ring.tokens, [], 'New ring');
  for (const [server, weight] of [...ring.servers].reverse()) other.add(server, weight);
  for (const key of keys)
    for (const count of counts) {
      const [actual, expected] = [ring.ownersOf(key, count), other.ownersOf(key, count)];
      if (actual.join() !== expected.join())
        ring.fail(
          key,
          count,
          `Two rings with the same servers disagree about the owners of "${key}". The second one is new, and got the servers in the opposite order.`,
          {
            expected: list(expected),
            actual: list(actual),
            evidence: [citeLookup(actual, 'the first ring'), citeLookup(expected, 'the new ring')],
          },
        );
    }
}

/** Random numbers differ between processes, and in some languages the built-in hash of a text does, too. */
function expectSameInEachProcess(t: Grading): void {
  const lookUp = (): (readonly string[])[] => {
    const ring = new Ring(t, 20, SERVERS);
    return KEYS.slice(0, 10).map((key) => ring.ownersOf(key, 1));
  };
  const before = lookUp();
  t.crash();
  for (const [key, owners] of lookUp().entries())
    t.expect.equal(
      owners,
      before[key],
      `A client restarted and added the same three servers in the same order, but "${KEYS[key]}" has another primary now.`,
      {
        evidence: [citeLookup(before[key]!, 'before the restart'), citeLookup(owners, 'after the restart')],
        hint: 'Do you use the starter’s hash function for both keys and servers? A built-in hash or a random number can differ in each process.',
      },
    );
}

function expectTieBroken(t: Grading, servers: readonly string[]): void {
  const collide = 'These two names were chosen so that their positions collide.';
  const ring = new Ring(t, 1, servers);
  ring
    .suspect(`${collide} Does one server displace the other there? Keep both, ordered by name.`)
    .ownersOf('user:1', 2);
  ring.suspect(`${collide} Do you break the tie by name, or does the order of joining decide?`);
  expectLikeNew(t, ring, ['user:1'], [2]);
  for (const gone of servers)
    new Ring(t, 1, servers)
      .suspect(`${collide} Does remove() pick entries by position alone, without checking their server?`)
      .remove(gone)
      .ownersOf('user:1', 2);
}
