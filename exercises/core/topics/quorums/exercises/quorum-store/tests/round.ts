/** Three clients that share a cart, and what their reads have to find. */
import type { Call, Grading } from 'dsim/grading';
import { addNote, cite } from '../../../../../shared-tests/patterns/evidence.ts';
import type { Client } from './client.ts';
import { expectDelivered } from './delivery.ts';
import { Replicas } from './replicas.ts';
import { citeOutcomes } from './timing.ts';
import { covers, latestOf, valuesOf, type Version } from './versions.ts';

/** A replica answers after this many milliseconds, is unreachable (`none`), or loses its answers (`silent`). */
export type Reach = number | 'none' | 'silent';

const NAMES = ['ada', 'bob', 'eve'];

export class Round {
  private readonly t: Grading;
  readonly replicas: Replicas;
  private readonly clients: readonly Client[];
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
    for (const client of clients) client.handOff();
    const actual = replicas.delays.map((_, replica) => valuesOf(replicas.held(replica, 'cart')));
    if (new Set(actual.map((values) => values.join())).size === 1) return;
    const hint =
      'What removed or overwrote the hint for this write? It may only go when this replica acknowledges this version.';
    for (const client of clients) expectDelivered(t, client, hint);
    t.expect.fail(
      'All replicas can be reached and every client has called handOff(), but they hold different versions.',
      {
        actual,
        hint,
        evidence: [cite.failure(addNote(t, 'Every client has called handOff().'), 'the replicas still differ')],
      },
    );
  }

  handOff(client: number): Call {
    return this.clients[client]!.startHandOff();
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
    const writer = this.clients[client]!;
    const call = writer.startPut('cart', value, isBlind ? undefined : this.known[client]);
    const put = writer.puts.at(-1)!;
    const end = () => {
      const { version } = put;
      const { delays, quorums } = this.replicas;
      const holders = delays.filter(
        (_, replica) => version && covers(this.replicas.held(replica, 'cart'), version),
      ).length;
      this.t.expect.ok(
        holders >= quorums.w,
        `put() returned when ${holders} of the replicas had its version, but W = ${quorums.w}.`,
        {
          evidence: () => [
            ...citeOutcomes(
              writer.requests.filter(
                ({ kind, versions }) => kind === 'write' && versions.some((each) => each.value === value),
              ),
              call,
            ),
            cite.failure(call.event?.end, `${holders} of ${quorums.n} replicas had it`),
          ],
          hint: 'What else was counted? Only an acknowledgment of this very write counts, once for each replica.',
        },
      );
      this.acknowledged = latestOf([...this.acknowledged, version!]);
    };
    this.pending.push({ call, end });
    return call;
  }

  get(client: number): Call {
    const { t, acknowledged } = this;
    const [reader, from] = [this.clients[client]!, t.now];
    const call = reader.startGet('cart');
    const end = () => {
      const versions = reader.resultOf(call, 'cart', from);
      this.known[client] = versions;
      const missed = acknowledged.find((version) => !covers(versions, version));
      if (missed)
        t.expect.fail(
          `${reader.title}’s get() missed "${missed.value}", although that write was acknowledged before the read began and R + W > N.`,
          {
            evidence: [
              cite.context(
                this.clients.flatMap(({ puts }) => puts).find(({ version }) => version === missed)?.call?.event?.end,
                'acknowledged this write',
              ),
              ...reader.citeRead(call, 'cart', from),
            ],
            expected: `"${missed.value}", or what replaced it`,
            actual: valuesOf(versions),
          },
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
