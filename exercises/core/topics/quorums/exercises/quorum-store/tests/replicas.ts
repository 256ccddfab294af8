/** The replicas that the learner's client talks to. Each of them answers after its own time, or not at all. */
import type { Grading, LearnerObject } from 'dsim/grading';

export type Clock = Readonly<Record<string, number>>;

export interface Version {
  readonly value: string;
  readonly clock: Clock;
}

export interface Quorums {
  readonly n: number;
  readonly r: number;
  readonly w: number;
}

/** After so many milliseconds a caller stops waiting. */
const TIMEOUT = 100;
const PATIENCE = 60_000;

export class Replicas {
  /** Milliseconds until each replica answers; null for one that nobody can reach. */
  readonly delays: (number | null)[];
  /** Replicas that do their work, and whose answers are lost. */
  readonly silent = new Set<number>();
  /** Milliseconds until a caller knows that a replica can't be reached. */
  timeouts: readonly number[] = [];
  /** What happens to the next call, whatever its replica usually does. */
  mishap = (): 'lost' | 'unanswered' | 'slow' | undefined => undefined;
  /** Which replicas have been written to, in order. */
  writes: number[] = [];
  /** All versions that were ever sent to a replica. */
  readonly written: Version[] = [];
  /** The same, by their keys, and each of them once. */
  private readonly sent = new Map<string, readonly Version[]>();
  private readonly t: Grading;
  private readonly quorums: Quorums;
  private readonly copies: Map<string, readonly Version[]>[];

  constructor(
    t: Grading,
    quorums: Quorums,
    delays: readonly (number | null)[] = Array.from({ length: quorums.n }, () => 10),
  ) {
    this.t = t;
    this.quorums = quorums;
    this.delays = [...delays];
    this.copies = delays.map(() => new Map());
  }

  /** A client of its own. */
  open(name: string): LearnerObject {
    const { t } = this;
    // Stories of failures call them by these names.
    const read = (replica: number, key: string) => this.answer(replica, key, () => this.held(replica, key));
    const write = (replica: number, key: string, versions: readonly Version[]) =>
      this.answer(replica, key, () => {
        this.writes.push(replica);
        this.written.push(...versions);
        this.keep(replica, key, versions);
        for (const version of versions) this.expectOwnClock(key, version);
      });
    return t.learner.create('QuorumStore', name, this.quorums, t.callback(read), t.callback(write));
  }

  held(replica: number, key: string): readonly Version[] {
    return this.copies[replica]!.get(key) ?? [];
  }

  keep(replica: number, key: string, versions: readonly Version[]): void {
    this.t.expect.ok(Array.isArray(versions), 'write() takes a list of versions.', { actual: versions });
    for (const version of versions)
      this.t.expect.shape<Version>(version, { value: 'string', clock: 'object' }, 'A version has a value and a clock.');
    this.copies[replica]!.set(key, latestOf([...this.held(replica, key), ...versions]));
  }

  /** Otherwise, nobody can tell which one replaces the other. */
  private expectOwnClock(key: string, version: Version): void {
    const before = this.sent.get(key) ?? [];
    const twin = before.find(({ clock }) => knows(clock, version.clock) && knows(version.clock, clock));
    if (!twin) this.sent.set(key, [...before, version]);
    else if (twin.value !== version.value) {
      const cause = before.some(({ value }) => value === version.value)
        ? `"${version.value}" was sent with another clock before. A version keeps its clock, so give it a copy that later writes can't change.`
        : 'Each put() counts as a write, even if it fails: a replica may have it all the same.';
      this.t.expect.fail(
        `"${twin.value}" and "${version.value}" have the same clock, so nobody can tell which one is newer. ${cause}`,
        { expected: 'a clock of its own for each version', actual: version.clock, at: 'QuorumStore.put' },
      );
    }
  }

  private answer(replica: number, key: string, work: () => readonly Version[] | void) {
    const { t, quorums } = this;
    t.expect.ok(
      Number.isInteger(replica) && replica >= 0 && replica < quorums.n && typeof key === 'string',
      `A call names a replica from 0 to ${quorums.n - 1} and a key.`,
      { actual: [replica, key] },
    );
    const delay = this.delays[replica]!;
    const fail = (what: string) => {
      t.note(`Replica ${replica} ${what}.`);
      return t.failAfter(this.timeouts[replica] ?? TIMEOUT, 'no answer');
    };
    const mishap = delay === null ? 'lost' : this.mishap();
    if (delay === null || mishap === 'lost') return fail('can’t be reached');
    const answer = work();
    if (this.silent.has(replica) || mishap === 'unanswered') return fail('has done it, but its answer is lost');
    return t.after(mishap === 'slow' ? TIMEOUT - 10 : delay, answer);
  }
}

/** What the README calls "now and then". Whether the call waits for replicas, or fails with them, is up to the learner. */
export function handOff(t: Grading, client: LearnerObject): void {
  const call = client.start('handOff');
  for (let waited = 0; call.state === 'pending' && waited < PATIENCE; waited += TIMEOUT) t.advance(TIMEOUT);
  t.advance(2 * TIMEOUT);
}

/** Each version once, without those that another one replaces. */
export function latestOf(versions: readonly Version[]): readonly Version[] {
  const distinct = versions.filter((version, place) => versions.findIndex((other) => isSame(other, version)) === place);
  return distinct.filter(
    (version) => !distinct.some((other) => other !== version && knows(other.clock, version.clock)),
  );
}

export function knows(one: Clock, other: Clock): boolean {
  return Object.entries(other).every(([client, writes]) => (one[client] ?? 0) >= writes);
}

/** Two versions with one clock and different values are a mistake, and must not hide it by passing for one. */
function isSame(one: Version, other: Version): boolean {
  return one.value === other.value && knows(one.clock, other.clock) && knows(other.clock, one.clock);
}

export function valuesOf(versions: readonly Version[]): readonly string[] {
  return versions.map(({ value }) => value).sort();
}
