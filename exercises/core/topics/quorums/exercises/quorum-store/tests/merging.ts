/** Two replicas answer a read differently. Each example adds one difficulty to those before it. */
import type { Grading } from 'dsim/grading';
import { Replicas } from './replicas.ts';
import { findMistake } from './results.ts';
import { version, expectVersions, type Version } from './versions.ts';

type Answer = readonly Version[];
type Example = readonly [one: Answer, other: Answer, hint: string];

const milk = version('milk', { ada: 1 });
const eggs = version('eggs', { bob: 1 });
const tea = version('tea', { ada: 2 });
const both = version('milk and eggs', { ada: 1, bob: 1 });

const MISSING =
  'One vector lacks a client that the other has. Does the comparison go through all entries of the vector to be replaced, and read a missing entry as 0?';
const CONCURRENT =
  'Each vector is ahead for one client, so both versions stay. Does get() pick one winner, by a total or a single entry? Replacing takes at least the same count for every client.';

export const ONE_VERSION: readonly Example[] = [
  [[milk], [], 'Does the result come from all R responses? Any of them may be the only one with the write.'],
];

export const SEVERAL_VERSIONS: readonly Example[] = [
  [
    [milk],
    [milk],
    'Both replicas hold this version. What happens when two vectors are equal? Compare them by content, and keep exactly one copy.',
  ],
  [
    [milk],
    [tea],
    'A newer version has to evict an older one that is already kept, and keep out one that comes later. Check both directions.',
  ],
  [
    [both],
    [version('tea', { ada: 2, bob: 1 })],
    'The vectors are equal for bob. To replace a version, each count has to be at least as high, not strictly higher.',
  ],
  [[version('tea', { ada: 2, bob: 1 })], [version('jam', { ada: 1, bob: 2 })], CONCURRENT],
  [[version('tea', { ada: 5, bob: 1 })], [version('jam', { ada: 1, bob: 2 })], CONCURRENT],
  [[milk], [both], MISSING],
  [[milk], [eggs], MISSING],
  [[tea], [both], MISSING],
  [[milk, eggs], [], 'One replica responded with two versions. Does get() look at all of them?'],
  [
    [milk, eggs],
    [both],
    'One version replaces two here. Does the loop stop after the first removal, or skip an element?',
  ],
  [[milk, eggs], [tea], 'A concurrent version is among the responses, too. Is each version compared with all others?'],
  [[eggs, milk], [tea], 'A concurrent version is among the responses, too. Is each version compared with all others?'],
  [
    [milk],
    [version('milk', { bob: 1 })],
    'These versions have the same value. Does get() identify versions by value? Only the vector tells them apart.',
  ],
  [
    [both],
    [version(both.value, { bob: 1, ada: 1 })],
    'The copies list their entries in a different order. Compare vectors entry by entry, not as text.',
  ],
  [[milk], [version('', { ada: 2 })], 'Is an empty string taken for no version? It is a value like any other.'],
  [[version('milk', { ada: 9 })], [version('tea', { ada: 10 })], 'Are counts compared as numbers, or as text?'],
  [
    [version('milk', { ada: 209 })],
    [version('milk', { ada: 209 })],
    'Small counts work. Are counts compared by value, or by identity?',
  ],
];

export function expectMerged(t: Grading, examples: readonly Example[]): void {
  t.seeds(examples.length, (t) => {
    const [one, other, hint] = examples[(t.seed - 1) % examples.length]!;
    const first = read(t, [one, other]);
    const readReversed = () => {
      t.advance(200);
      t.note('The test starts over, with the two responses in the opposite order.');
      return read(t, [other, one]);
    };
    const second = first ? t.untold(readReversed) : readReversed();
    const mistake = first ?? second;
    if (!mistake) return;
    const order = first && second ? '' : ' With the two responses in the opposite order, the result is right.';
    t.expect.fail(mistake.message + order, { hint, evidence: mistake.evidence });
  });
}

function read(t: Grading, answers: readonly Answer[]) {
  const replicas = new Replicas(t, { n: 3, r: 2, w: 2 }, [10, 20, 50]);
  for (const [replica, versions] of answers.entries()) replicas.keep(replica, 'cart', versions);
  const [client, from] = [replicas.open('eve'), t.now];
  const call = client.startGet('cart');
  call.wait();
  const result = expectVersions(t, call.value, 'get() didn’t return a list of versions.', call.event?.end);
  const mistake = findMistake(result, answers, 2);
  return mistake && { ...mistake, evidence: client.citeRead(call, 'cart', from, mistake) };
}
