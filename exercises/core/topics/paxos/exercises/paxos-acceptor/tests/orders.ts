/**
 * Every short history of one acceptor: requests that wait for each other or overlap, and crashes before, during and
 * after each sync.
 */
import type { Call, Grading, LearnerObject } from 'dsim/grading';

export interface Proposal {
  readonly ballot: number;
  readonly value: string;
}

export type Answer = { readonly isPromised: boolean; readonly accepted?: Proposal | null };

interface Request {
  readonly method: 'prepare' | 'accept';
  readonly proposal: Proposal;
}

/** What comes between a request and the next one: the answer, nothing, or a crash after so many milliseconds. */
type Gap = 'answer' | 'at once' | 'answer and crash' | number;

/** Requests in order, each with what comes after it. */
type History = readonly (readonly [request: Request, gap: Gap])[];

const LOW: Proposal = { ballot: 9, value: 'x' };
const HIGH: Proposal = { ballot: 20, value: 'y' };
const REQUESTS: readonly Request[] = [LOW, HIGH].flatMap((proposal) => [
  { method: 'prepare', proposal },
  { method: 'accept', proposal },
]);
/** Higher than all others: its answer shows what the acceptor has accepted. */
const LAST = 90;

/** A sync takes a millisecond. Who needs two or three has something between them that a crash can leave half done. */
const CRASHES: readonly Gap[] = ['answer and crash', 0.5, 1.5, 2.5];

/** All histories of so many requests, the last of which is answered. */
function histories(length: number, gaps: readonly Gap[]): readonly History[] {
  if (length === 1) return REQUESTS.map((request) => [[request, 'answer']]);
  return histories(length - 1, gaps).flatMap((rest) =>
    REQUESTS.flatMap((request) => gaps.map((gap): History => [[request, gap], ...rest])),
  );
}

/** The simplest first, so that a failure shows only what it needs: those without overlap, and short before long. */
function upToThree(gaps: readonly Gap[]): readonly History[] {
  const all = [1, 2, 3].flatMap((length) => histories(length, gaps));
  const overlaps = (history: History): boolean => history.some(([, gap]) => gap === 'at once');
  return [...all.filter((history) => !overlaps(history)), ...all.filter(overlaps)];
}

const WITHOUT_CRASHES = upToThree(['answer', 'at once']);
const WITH_CRASHES = upToThree(['answer', 'at once', ...CRASHES]).filter((history) =>
  history.some(([, gap]) => CRASHES.includes(gap)),
);

/** An acceptor may refuse, but what it has said yes to holds, and it reports what it has accepted. */
export function expectPromisesKept(t: Grading, histories: 'with crashes' | 'without crashes'): void {
  const all = histories === 'with crashes' ? WITH_CRASHES : WITHOUT_CRASHES;
  t.seeds(all.length, (t) => replay(t, all[t.seed - 1]!));
}

/** A request, and what it was told. */
interface Asked extends Request {
  readonly call: Call;
  /** The granted request with the highest ballot when it began. */
  readonly promised: Asked | undefined;
  /** How many crashes came before it. */
  readonly crashes: number;
  /** The requests that were still waiting when it began. */
  readonly during: readonly Asked[];
  /** How many proposals it had accepted by then. */
  readonly accepted: number;
}

function nameOf({ method, proposal }: Request): string {
  return `${method}() for ballot ${proposal.ballot}`;
}

function replay(t: Grading, history: History): void {
  const transcript = new Transcript(t);
  let acceptor = t.learner.create('Acceptor', t.learner.store);
  for (const [request, gap] of history) {
    transcript.ask(acceptor, request);
    if (gap === 'at once') continue;
    if (typeof gap === 'number') t.advance(gap);
    else transcript.awaitAnswers();
    if (gap === 'answer') continue;
    transcript.crash();
    acceptor = t.learner.create('Acceptor', t.learner.store);
  }
  transcript.ask(acceptor, { method: 'prepare', proposal: { ballot: LAST, value: '' } });
  transcript.awaitAnswers();
}

/** What an acceptor was asked and has answered. */
export class Transcript {
  private readonly t: Grading;
  private readonly asked: Asked[] = [];
  private open: Asked[] = [];
  private readonly accepted: Asked[] = [];
  /** The ballot of each promise, and that of the proposal that it has reported. */
  private readonly reports: (readonly [ballot: number, reported: number])[] = [];
  private promised: Asked | undefined;
  private crashes = 0;

  constructor(t: Grading) {
    this.t = t;
  }

  ask(acceptor: LearnerObject, { method, proposal }: Request): Call {
    this.look();
    const call = acceptor.start(method, method === 'prepare' ? proposal.ballot : proposal);
    const { promised, crashes } = this;
    const asked = { method, proposal, call, promised, crashes, during: [...this.open], accepted: this.accepted.length };
    this.asked.push(asked);
    this.open.push(asked);
    return call;
  }

  /** Nobody waits any longer for what has not been answered. */
  crash(): void {
    this.look();
    this.open = [];
    this.crashes++;
    this.t.crash();
  }

  awaitAnswers(): void {
    for (let waited = 0; this.open.length > 0 && waited < 100; waited++) {
      this.look();
      if (this.open.length > 0) this.t.advance(0.5);
    }
    const [first] = this.open;
    if (first) this.t.expect.fail(`${first.method}() has to return.`, { at: `Acceptor.${first.method}` });
  }

  /** Judges what has been answered since the last look. */
  look(): void {
    const answered = this.open.filter(({ call }) => call.state !== 'pending');
    this.open = this.open.filter(({ call }) => call.state === 'pending');
    for (const asked of answered) this.judge(asked);
  }

  private judge(asked: Asked): void {
    const { t } = this;
    const { method, proposal, call, promised } = asked;
    const { ballot } = proposal;
    const at = `Acceptor.${method}`;
    const value = call.value;
    const isGranted = method === 'accept' ? value === true : (value as Answer).isPromised;
    if (!isGranted) {
      // The paper lets an acceptor ignore a second prepare request of the same ballot.
      const isForbidden = this.asked.some(
        (other) =>
          other !== asked &&
          (other.proposal.ballot > ballot || (method === 'prepare' && other.proposal.ballot === ballot)),
      );
      t.expect.ok(isForbidden, `Nobody has asked for a higher ballot, so nothing forbids ballot ${ballot}.`, {
        expected: method === 'accept' ? true : 'a promise',
        actual: value,
        at,
      });
      return;
    }
    if (promised && promised.proposal.ballot > ballot)
      t.expect.fail(
        this.explainLoss(promised, 'promise') ??
          `A yes from ${nameOf(promised)} is a promise to refuse every lower ballot.`,
        { expected: `no to ballot ${ballot}`, actual: 'yes', at: this.blame(promised, at) },
      );
    if (ballot > (this.promised?.proposal.ballot ?? 0)) this.promised = asked;
    if (method === 'accept') this.judgeAcceptance(asked);
    else this.judgeReport(asked, (value as Answer).accepted ?? null);
  }

  /** A request that began before a promise may be answered after it. Then the promise has to report it. */
  private judgeAcceptance(asked: Asked): void {
    const { ballot } = asked.proposal;
    const [promised] = this.reports.find(([higher, reported]) => higher > ballot && reported < ballot) ?? [];
    if (promised !== undefined)
      this.t.expect.fail(
        `${this.explainOverlap(asked) ?? ''} The promise to ballot ${promised} didn’t report ballot ${ballot}, so it forbids that ballot.`.trim(),
        {
          expected: false,
          actual: true,
          at: 'Acceptor.accept',
        },
      );
    this.accepted.push(asked);
  }

  private judgeReport({ proposal: { ballot }, accepted }: Asked, reported: Proposal | null): void {
    const { t } = this;
    const at = 'Acceptor.prepare';
    const isProposed = this.asked.some(
      ({ method, proposal, call }) =>
        method === 'accept' &&
        proposal.ballot === reported?.ballot &&
        proposal.value === reported.value &&
        (call.state !== 'returned' || call.value === true),
    );
    t.expect.ok(
      reported === null || isProposed,
      'An acceptor reports a proposal as it was, ballot and value together.',
      {
        expected: 'a proposal that it was asked to accept, and hasn’t refused',
        actual: reported,
        at,
      },
    );
    this.reports.push([ballot, reported?.ballot ?? 0]);
    const missing = this.accepted.find(
      ({ proposal }, place) =>
        (proposal.ballot < ballot || place < accepted) && proposal.ballot > (reported?.ballot ?? 0),
    );
    if (!missing) return;
    t.expect.fail(
      this.explainLoss(missing, 'proposal') ??
        `A promise reports what was accepted. Otherwise the proposer of ballot ${ballot} thinks that it is free to choose.`,
      { expected: missing.proposal, actual: reported, at: this.blame(missing, at) },
    );
  }

  /** The method to mark: after a crash, the one that had to save its answer. */
  private blame(granted: Asked, answering: string): string {
    return granted.crashes < this.crashes ? `Acceptor.${granted.method}` : answering;
  }

  /** The crash or the overlap after which a granted request is forgotten, if there was one. */
  private explainLoss(granted: Asked, lost: 'promise' | 'proposal'): string | undefined {
    if (granted.crashes === this.crashes) {
      const overlap = this.explainOverlap(granted);
      return overlap && `${overlap} Here, the ${lost} of ballot ${granted.proposal.ballot} is lost.`;
    }
    const unfinished = granted.during.find(({ call }) => call.state !== 'returned');
    return unfinished
      ? `${nameOf(granted)} said yes while an earlier ${unfinished.method}() was still waiting, and a crash lost the ${lost}. Every yes has to wait for sync(), even if the request changes nothing.`
      : `${nameOf(granted)} said yes, but its ${lost} is gone after a crash. Store and sync the ${lost} before ${granted.method}() returns, and load it after a restart.`;
  }

  private explainOverlap(asked: Asked): string | undefined {
    const other = asked.during.at(-1) ?? this.asked.find(({ during }) => during.includes(asked));
    return (
      other &&
      `${nameOf(asked)} overlapped with ${nameOf(other)}, and one worked with stale state. Check and update the state before you wait for sync(), or handle one request at a time.`
    );
  }
}
