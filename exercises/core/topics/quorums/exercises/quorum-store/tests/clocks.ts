/** Checks the clock of a version at the moment when a client sends it. */
import type { Grading } from 'dsim/grading';
import { cite, findLast } from '../../../../../shared-tests/patterns/evidence.ts';
import type { Client, Put } from './client.ts';
import { isSame, show, type Clock, type Version } from './versions.ts';

const REUSED = {
  pending: 'That put() was still waiting. Take the next number and record it before you wait for the replicas.',
  threw: 'That put() failed, but a replica may have its version. Is the counter rolled back, or saved only on success?',
  returned:
    'Where does the own entry come from? Count your writes in the client, and let that count win: `replaces` can be empty or out of date.',
} as const;

function highest(versions: readonly Version[], name: string): number {
  return Math.max(0, ...versions.map(({ clock }) => clock[name] ?? 0));
}

export function expectNewClock(t: Grading, { name: own, title, puts }: Client, put: Put, clock: Clock): void {
  const { key, value, replaces, previousState = 'returned' } = put;
  const earlier = puts.slice(0, puts.indexOf(put));
  const ofKey = earlier.filter((each) => each.key === key);
  const fail = (
    name: string,
    but: string,
    hint: string,
    before = cite.context(put.call?.event ?? findLast(t, 'call', 'put'), `versions to replace: ${replaces.length}`),
  ): never =>
    t.expect.fail(
      `${title}’s put() sent "${value}" with ${name in clock ? `the count ${clock[name]}` : 'no entry'} for ${name} in its version vector, but ${but}.`,
      { hint, evidence: [before, cite.failure(put.sent, `sent the count ${clock[name] ?? 0} for ${name}`)] },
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
        'Advance the count of this client before you build the vector: its first write has the count 1.',
      );
    fail(
      own,
      `an earlier put() of this key already used ${used}. Each write needs a higher count`,
      REUSED[previousState],
      cite.context(
        ofKey.findLast(({ version }) => version?.clock[own] === used)?.sent,
        `sent the count ${used} for ${own}`,
      ),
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
    return 'Does something limit the size of a vector? It needs every entry of the versions that it replaces.';
  return `Does the new vector start from every entry of ${replaces.length > 1 ? 'every' : 'the'} version in \`replaces\`?`;
}

function tooHighHint(least: number, isFromOtherKey: boolean): string {
  if (isFromOtherKey)
    return 'That count was passed to an earlier put() of another key. Does the client keep one vector for all keys? Only its own counter carries over.';
  return least > 0
    ? 'For other clients, take the maximum of the replaced counts. Are they added up, or incremented?'
    : 'Does put() use what get() has seen, or a vector that clients share? Counts of other clients come only from `replaces`.';
}

export function failForUnknownVersion(t: Grading, { requests, puts }: Client, key: string, version: Version): never {
  const put = puts.findLast((each) => each.key === key && each.value === version.value);
  const original = put?.version;
  const sent = cite.failure(t.events.at(-1), `sent "${version.value}"`);
  if (original)
    t.expect.fail(
      `The client sent ${show(original)}, and later the same write as ${show(version)}. A version never changes its vector.`,
      {
        evidence: [cite.context(put.sent, 'first sent this write'), sent],
        hint: 'Is the vector built anew for each delivery, or is it an object that later writes update? Build the version once in put(), with its own copy of the vector.',
      },
    );
  const source = requests.find(({ versions }) => versions.some((each) => isSame(each, version)));
  if (source)
    t.expect.fail(
      `The client wrote ${show(version)} under the key "${key}", but that version belongs to "${source.key}".`,
      {
        evidence: [cite.context(source.event, `this version, under "${source.key}"`), sent],
        hint: `Where does the key of this ${source.kind === 'read' ? 'repair' : 'delivery'} come from? Keep the whole key together with its versions.`,
      },
    );
  return t.expect.fail(`The client wrote ${show(version)}, which it has neither read nor been asked to put.`, {
    evidence: [sent],
    hint: 'Read repair sends the versions as they are. Does it go through put(), or merge their vectors?',
  });
}
