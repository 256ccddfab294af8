/** The learner's client, with a record of all that it asks of the replicas. */
import type { Call, Evidence, Grading, LearnerObject, RecordedEvent } from 'dsim/grading';
import { cite, type Found } from '../../../../../shared-tests/patterns/evidence.ts';
import { expectNewClock, failForUnknownVersion } from './clocks.ts';
import type { Quorums, Replicas } from './replicas.ts';
import { findMistake, type Mistake } from './results.ts';
import { isSame, expectVersions, show, type Version } from './versions.ts';

/** A call of read() or write(). Its outcome is decided when it is made. */
export interface Request {
  readonly kind: 'read' | 'write';
  readonly replica: number;
  readonly key: string;
  /** What is written, or what the replica holds. */
  readonly versions: readonly Version[];
  readonly from: number;
  readonly until: number;
  readonly fails: boolean;
  readonly event: RecordedEvent;
}

export interface Put {
  readonly key: string;
  readonly value: string;
  readonly replaces: readonly Version[];
  /** What had become of the previous put() of this key when this one began. */
  readonly previousState: Call['state'] | undefined;
  call?: Call;
  /** The version as the client first sent it. */
  version?: Version;
  /** The first write() of that version. */
  sent?: Found;
}

/** Cites the outcome of a request, which has to have arrived. */
export function citeResponse({ kind, replica, versions, fails, event }: Request): Evidence {
  const values = versions.map(({ value }) => `"${value}"`).join(' and ') || 'no versions';
  const outcome = kind === 'read' ? `responded with ${values}` : 'acknowledged';
  return cite.context(event.end, `replica ${replica} ${fails ? 'timed out' : outcome}`);
}

const MAX_CITED = 3;
const PATIENCE = 60_000;
/** The longest that a call to a replica can take, in milliseconds. */
const ROUND_TRIP = 100;

export class Client {
  /** The client's name in sentences and on its lane. */
  readonly title: string;
  /** The latest call of handOff(). */
  lastHandOff: Call | undefined;
  readonly requests: Request[] = [];
  readonly puts: Put[] = [];
  private readonly store: LearnerObject;

  constructor(
    private readonly t: Grading,
    readonly replicas: Replicas,
    readonly name: string,
    readonly quorums: Quorums,
  ) {
    this.title = name[0]!.toUpperCase() + name.slice(1);
    const send = (kind: Request['kind'], replica: number, key: string, written: readonly Version[]) => {
      const event = t.events.at(-1)!;
      const { reply, delay, fails } = replicas.answer(replica, key, () =>
        kind === 'read' ? replicas.held(replica, key) : replicas.keep(replica, key, written),
      );
      const versions = kind === 'read' ? replicas.held(replica, key) : written;
      this.requests.push({ kind, replica, key, versions, from: t.now, until: t.now + delay, fails, event });
      return reply;
    };
    // A failure's story refers to these callbacks by their names.
    const read = (replica: number, key: string) => send('read', replica, key, []);
    const write = (replica: number, key: string, versions: unknown) => {
      const written = expectVersions(t, versions, 'write() didn’t get a list of versions.', t.events.at(-1));
      for (const version of written) this.judgeSent(key, version);
      return send('write', replica, key, written);
    };
    const service = (replica: number): string => `Replica ${replica}`;
    const writeLabel = (_: number, key: string, versions: readonly Version[]): string =>
      `write ${key}: ${versions.map(show).join(', ')}`;
    this.store = t.learner
      .create(
        'QuorumStore',
        name,
        quorums,
        t.callback(read, { service, label: (_: number, key: string) => `read ${key}` }),
        t.callback(write, { service, label: writeLabel }),
      )
      .named(this.title);
  }

  startPut(key: string, value: string, replaces?: readonly Version[]): Call {
    const previousState = this.puts.findLast((each) => each.key === key)?.call?.state;
    const put: Put = { key, value, replaces: replaces ?? [], previousState };
    this.puts.push(put);
    put.call = this.store.start('put', key, value, ...(replaces ? [replaces] : []));
    return put.call;
  }

  startGet(key: string): Call {
    return this.store.start('get', key);
  }

  startHandOff(): Call {
    this.lastHandOff = this.store.start('handOff');
    return this.lastHandOff;
  }

  put(key: string, value: string, replaces?: readonly Version[]): void {
    const call = this.startPut(key, value, replaces);
    call.wait();
    // Reading the value fails the case if the call has failed.
    void call.value;
  }

  get(key: string): readonly Version[] {
    const from = this.t.now;
    const call = this.startGet(key);
    call.wait();
    return this.resultOf(call, key, from);
  }

  /**
   * Calls handOff(), which the README says happens "now and then". Whether the call waits for replicas, or fails with
   * them, is up to the learner.
   */
  handOff(): void {
    const call = this.startHandOff();
    for (let waited = 0; call.state === 'pending' && waited < PATIENCE; waited += ROUND_TRIP)
      this.t.advance(ROUND_TRIP);
    this.t.advance(2 * ROUND_TRIP);
  }

  /** Checks what a get() has returned against the answers since it began. */
  resultOf(call: Call, key: string, from: number): readonly Version[] {
    const { t } = this;
    const actual = expectVersions(t, call.value, 'get() didn’t return a list of versions.', call.event?.end);
    const answers = this.answersTo(key, from).map(({ versions }) => versions);
    const mistake = findMistake(actual, answers, this.quorums.r, this.known(key));
    if (mistake)
      t.expect.fail(mistake.message, { actual, hint: mistake.hint, evidence: this.citeRead(call, key, from, mistake) });
    return actual;
  }

  /** Cites the responses that a get() had when it returned, and its result. Of many, it takes those with the mistake's versions. */
  citeRead(call: Call, key: string, from: number, mistake?: Mistake): Evidence[] {
    const end = call.event?.end;
    const arrived = this.answersTo(key, from).filter(({ event }) => event.end && end && event.end.index < end.index);
    const telling = arrived.filter(({ versions }) =>
      versions.some((each) => mistake?.versions.some((other) => isSame(each, other))),
    );
    return [
      ...(arrived.length > MAX_CITED && telling.length > 0 ? telling : arrived).slice(0, MAX_CITED).map(citeResponse),
      cite.failure(end, 'the result of this read'),
    ];
  }

  /** The successful reads of a key since a time, in the order of their responses. */
  private answersTo(key: string, from: number): readonly Request[] {
    return this.requests
      .filter((each) => each.kind === 'read' && each.key === key && !each.fails && each.from >= from)
      .toSorted((one, other) => one.until - other.until);
  }

  writesTo(replica: number, key: string): readonly Request[] {
    return this.requests.filter((each) => each.kind === 'write' && each.replica === replica && each.key === key);
  }

  /** All versions of a key that the client has read or sent. */
  private known(key: string): readonly Version[] {
    return this.requests.filter((each) => each.key === key).flatMap(({ versions }) => versions);
  }

  private judgeSent(key: string, version: Version): void {
    const put = this.puts.find((each) => !each.version && each.key === key && each.value === version.value);
    if (put) {
      put.sent = this.t.events.at(-1);
      expectNewClock(this.t, this, put, version.clock);
      put.version = version;
      return;
    }
    const passed = this.puts.filter((each) => each.key === key).flatMap(({ replaces }) => replaces);
    if (![...this.known(key), ...passed].some((each) => isSame(each, version)))
      failForUnknownVersion(this.t, this, key, version);
  }
}
