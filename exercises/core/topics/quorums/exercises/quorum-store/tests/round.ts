/** Three clients that share a cart, and what their reads have to find. */
import type { Call, Grading, LearnerObject } from 'dsim/grading';
import { handOff, knows, latestOf, Replicas, valuesOf, type Version } from './replicas.ts';

/** A replica answers after so many milliseconds, or nobody can reach it, or its answers are lost. */
export type Reach = number | 'none' | 'silent';

const NAMES = ['ada', 'bob', 'eve'];

export class Round {
  private readonly t: Grading;
  readonly replicas: Replicas;
  private readonly clients: readonly LearnerObject[];
  private readonly known: (readonly Version[])[] = NAMES.map(() => []);
  /** Writes that have ended: no later read may miss them. */
  private acknowledged: readonly Version[] = [];
  private puts = 0;
  private pending: { readonly call: Call; readonly end: () => void }[] = [];

  constructor(t: Grading, quorums: { readonly n: number; readonly r: number; readonly w: number }) {
    this.t = t;
    this.replicas = new Replicas(t, quorums);
    this.clients = NAMES.map((name) => this.replicas.open(name));
  }

  /** Lets everything end. Then all replicas come back, and have to agree. */
  expectAgreement(): void {
    const { t, replicas, clients } = this;
    t.advance(300);
    this.endCalls();
    replicas.delays.fill(10);
    replicas.silent.clear();
    for (const client of clients) handOff(t, client);
    const [first, ...others] = replicas.delays.map((_, replica) => replicas.held(replica, 'cart'));
    for (const other of others)
      t.expect.equal(
        valuesOf(other),
        valuesOf(first!),
        'Once all replicas can be reached and every client has called handOff(), they hold the same versions.',
        { at: 'QuorumStore.handOff' },
      );
  }

  handOff(client: number): Call {
    return this.clients[client]!.start('handOff');
  }

  change(replica: number, reach: Reach): void {
    const { delays, silent } = this.replicas;
    delays[replica] = reach === 'none' ? null : reach === 'silent' ? 10 : reach;
    if (reach === 'silent') silent.add(replica);
    else silent.delete(replica);
  }

  /** @param isBlind whether the client leaves out what it has read */
  put(client: number, isBlind = false): Call {
    const value = `write ${++this.puts}`;
    const replaced = isBlind ? [] : this.known[client]!;
    const call = this.clients[client]!.start('put', 'cart', value, ...(isBlind ? [] : [replaced]));
    const end = () => {
      const written = this.replicas.written.filter((version) => version.value === value);
      this.t.expect.ok(written.length > 0, 'put() returns only when W replicas have its version.', {
        expected: `"${value}" at the replicas`,
        actual: 'none of them has got it',
        at: 'QuorumStore.put',
      });
      const kept = replaced.find(({ clock }) => !knows(written[0]!.clock, clock));
      if (kept)
        this.t.expect.fail('A new version replaces all versions that were passed to put().', {
          expected: `a clock that knows ${JSON.stringify(kept.clock)}`,
          actual: written[0]!.clock,
          at: 'QuorumStore.put',
        });
      this.acknowledged = latestOf([...this.acknowledged, ...written]);
    };
    this.pending.push({ call, end });
    return call;
  }

  get(client: number): Call {
    const { t, acknowledged } = this;
    const call = this.clients[client]!.start<readonly Version[]>('get', 'cart');
    const end = () => {
      const versions = call.value;
      this.known[client] = versions;
      const missed = acknowledged.find(({ clock }) => !versions.some((version) => knows(version.clock, clock)));
      if (missed)
        t.expect.fail('With R + W > N, a read finds every write that had ended before it began.', {
          expected: `"${missed.value}", or what replaced it`,
          actual: valuesOf(versions),
          at: 'QuorumStore.get',
        });
      t.expect.equal(
        valuesOf(versions),
        valuesOf(latestOf(versions)),
        'A read returns each version once, and none that another one replaces.',
        { at: 'QuorumStore.get' },
      );
    };
    this.pending.push({ call, end });
    return call;
  }

  /** Calls that were rejected promise nothing. */
  endCalls(): void {
    const ended = this.pending.filter(({ call }) => call.state !== 'pending');
    this.pending = this.pending.filter(({ call }) => call.state === 'pending');
    for (const { call, end } of ended) if (call.state === 'returned') end();
  }
}
