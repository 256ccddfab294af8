/** The replicas that the learner's client talks to. Each of them answers after its own time, or not at all. */
import type { Grading } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { Client } from './client.ts';
import { latestOf, type Version } from './versions.ts';

export interface Quorums {
  readonly n: number;
  readonly r: number;
  readonly w: number;
}

/** After this many milliseconds, a caller stops waiting. */
const TIMEOUT = 100;

export class Replicas {
  /** The milliseconds until each replica answers, or null for an unreachable replica. */
  readonly delays: (number | null)[];
  /** Replicas that do their work, and whose answers are lost. */
  readonly silent = new Set<number>();
  /** Milliseconds until a caller knows that a replica can't be reached. */
  timeouts: readonly number[] = [];
  /** What happens to the next call, whatever its replica usually does. */
  mishap = (): 'lost' | 'unanswered' | 'slow' | undefined => undefined;
  readonly quorums: Quorums;
  private readonly t: Grading;
  private readonly copies: Map<string, readonly Version[]>[];

  constructor(
    t: Grading,
    quorums: Quorums,
    delays: readonly (number | null)[] = Array.from({ length: quorums.n }, () => 10),
  ) {
    this.t = t;
    this.quorums = quorums;
    this.delays = [...delays];
    this.copies = delays.map(() => new Map<string, readonly Version[]>());
  }

  /** Creates a new client of these replicas. */
  open(name: string, quorums = this.quorums): Client {
    return new Client(this.t, this, name, quorums);
  }

  held(replica: number, key: string): readonly Version[] {
    return this.copies[replica]!.get(key) ?? [];
  }

  keep(replica: number, key: string, versions: readonly Version[]): void {
    this.copies[replica]!.set(key, latestOf([...this.held(replica, key), ...versions]));
  }

  timeoutOf(replica: number): number {
    return this.timeouts[replica] ?? TIMEOUT;
  }

  /** Does the work of a call, if the call arrives. @returns the reply, how long it takes, and whether it is a failure */
  answer(replica: number, key: string, work: () => readonly Version[] | void) {
    const { t, quorums } = this;
    t.expect.ok(
      Number.isInteger(replica) && replica >= 0 && replica < quorums.n && typeof key === 'string',
      `The client sent a request with an invalid replica or key. Replicas are numbered from 0 through ${quorums.n - 1}, and a key is a string.`,
      {
        actual: [replica, key],
        evidence: () => [cite.failure(t.events.at(-1), 'sent this request')],
        hint: 'Check the bounds of the loop over the replicas, and the types of what a hint stores.',
      },
    );
    const delay = this.delays[replica]!;
    const fail = (what: string) => {
      t.note(`Replica ${replica} ${what}.`);
      const timeout = this.timeoutOf(replica);
      return { reply: t.failAfter(timeout, 'no answer'), delay: timeout, fails: true };
    };
    const mishap = delay === null ? 'lost' : this.mishap();
    if (delay === null || mishap === 'lost') return fail('can’t be reached');
    const answer = work();
    if (this.silent.has(replica) || mishap === 'unanswered') return fail('has done it, but its response is lost');
    const time = mishap === 'slow' ? TIMEOUT - 10 : delay;
    return { reply: t.after(time, answer), delay: time, fails: false };
  }
}
