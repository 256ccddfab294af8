/** Checks the clock of a version at the moment when a client sends it. */
import type { Grading } from 'dsim/grading';
import type { Client, Put } from './client.ts';
import { isSame, show, type Clock, type Version } from './versions.ts';

const at = 'QuorumStore.put';

const REUSED = {
  pending: 'That put() was still waiting. Take the next number and record it before you wait for the replicas.',
  threw: 'That put() failed, but a replica may have its version. Is the counter rolled back, or saved only on success?',
  returned:
    'Where does the own entry come from? Count your writes in the client, and let that count win: `replaces` can be empty or out of date.',
} as const;

function highest(versions: readonly Version[], name: string): number {
  return Math.max(0, ...versions.map(({ clock }) => clock[name] ?? 0));
}

export function expectNewClock(t: Grading, { name: own, puts }: Client, put: Put, clock: Clock): void {
  const { key, value, replaces, previousState = 'returned' } = put;
  const earlier = puts.slice(0, puts.indexOf(put));
  const ofKey = earlier.filter((each) => each.key === key);
  const fail = (name: string, but: string, hint: string): never =>
    t.expect.fail(
      `${own}’s put() sent "${value}" with ${name in clock ? `the count ${clock[name]}` : 'no entry'} for ${name} in its clock, but ${but}.`,
      { at, hint },
    );

  const used = highest(
    ofKey.flatMap(({ version }) => version ?? []),
    own,
  );
  if (!((clock[own] ?? 0) > used)) {
    if (used === 0)
      fail(
        own,
        'a version knows its own write',
        'Advance the count of this client before you build the clock: its first write has the count 1.',
      );
    fail(
      own,
      `an earlier put() of this key already used ${used}. Each write needs a higher count`,
      REUSED[previousState],
    );
  }

  const names = new Set([clock, ...replaces.map((each) => each.clock)].flatMap((each) => Object.keys(each)));
  names.delete(own);
  // A client knows its own writes, so it may carry over what those knew.
  const allowed = [put, ...ofKey].flatMap((each) => each.replaces);
  for (const name of names) {
    const [count, least] = [clock[name] ?? 0, highest(replaces, name)];
    if (!(count >= least))
      fail(name, `a version that it has to replace has ${least}`, tooLowHint(replaces, clock, count));
    if (count <= highest(allowed, name)) continue;
    const isFromOtherKey = earlier.some((each) => highest(each.replaces, name) === count);
    fail(
      name,
      `the versions in \`replaces\` know only ${least} of ${name}’s writes. So it would overwrite a concurrent write`,
      tooHighHint(least, isFromOtherKey),
    );
  }
}

function tooLowHint(replaces: readonly Version[], clock: Clock, count: number): string {
  if (count > 0)
    return 'When several replaced versions mention a client, take the maximum of their counts, not the first or the last.';
  if (Object.keys(clock).length > 3)
    return 'Does something limit the size of a clock? It needs every entry of the versions that it replaces.';
  return `Does the new clock start from every entry of ${replaces.length > 1 ? 'every' : 'the'} version in \`replaces\`?`;
}

function tooHighHint(least: number, isFromOtherKey: boolean): string {
  if (isFromOtherKey)
    return 'That count was passed to an earlier put() of another key. Does the client keep one clock for all keys? Only its own counter carries over.';
  return least > 0
    ? 'For other clients, take the maximum of the replaced counts. Are they added up, or incremented?'
    : 'Does put() use what get() has seen, or a clock that clients share? Counts of other clients come only from `replaces`.';
}

export function failForUnknownVersion(t: Grading, { requests, puts }: Client, key: string, version: Version): never {
  const original = puts.findLast((each) => each.key === key && each.value === version.value)?.version;
  if (original)
    t.expect.fail(
      `The client sent ${show(original)}, and later the same write as ${show(version)}. A version never changes its clock.`,
      {
        at,
        hint: 'Is the clock built anew for each delivery, or is it an object that later writes update? Build the version once in put(), with its own copy of the clock.',
      },
    );
  const source = requests.find(({ versions }) => versions.some((each) => isSame(each, version)));
  if (source)
    t.expect.fail(
      `The client wrote ${show(version)} under the key "${key}", but that version belongs to "${source.key}".`,
      {
        hint: `Where does the key of this ${source.kind === 'read' ? 'repair' : 'delivery'} come from? Keep the whole key together with its versions.`,
      },
    );
  return t.expect.fail(`The client wrote ${show(version)}, which it has neither read nor been asked to put.`, {
    hint: 'Read repair sends the versions as they are. Does it go through put(), or merge their clocks?',
  });
}
