/**
 * Every short history of one acceptor: requests that wait for each other or overlap, and crashes before, during and
 * after each sync.
 */
import type { Grading } from 'dsim/grading';
import { Transcript, type Proposal, type Request } from './transcript.ts';

/** What comes between a request and the next one: the answer, nothing, half a sync, or a crash after so many milliseconds. */
type Gap = 'answer' | 'at once' | 'midway' | 'answer and crash' | number;

/** Requests in order, each with what comes after it. */
type History = readonly (readonly [request: Request, gap: Gap])[];

const LOW: Proposal = { ballot: 9, value: 'x' };
const HIGH: Proposal = { ballot: 20, value: 'y' };
const REQUESTS: readonly Request[] = [LOW, HIGH].flatMap((proposal) => [
  { method: 'prepare', proposal },
  { method: 'accept', proposal },
]);
/** A ballot above all others, so the answer to it shows what the acceptor has accepted. */
const LAST = 90;

/** A sync takes a millisecond. If an acceptor needs two or three, a crash between them can leave its work half done. */
const CRASHES: readonly Gap[] = ['answer and crash', 0.5, 1.5, 2.5];

/** Lists all histories of `length` requests, the last of which is answered. */
function histories(length: number, gaps: readonly Gap[]): readonly History[] {
  if (length === 1) return REQUESTS.map((request) => [[request, 'answer']]);
  return histories(length - 1, gaps).flatMap((rest) =>
    REQUESTS.flatMap((request) => gaps.map((gap): History => [[request, gap], ...rest])),
  );
}

/**
 * Lists the histories of up to three requests. The simplest come first, so that a failure shows only what it needs:
 * those without overlap, and short before long.
 */
function listShortHistories(gaps: readonly Gap[]): readonly History[] {
  const all = [1, 2, 3].flatMap((length) => histories(length, gaps));
  const overlaps = (history: History): boolean => history.some(([, gap]) => gap === 'at once');
  return [...all.filter((history) => !overlaps(history)), ...all.filter(overlaps)];
}

const WITHOUT_CRASHES = listShortHistories(['answer', 'at once']);
/** When two requests begin at different times, their durations show whether each has waited for a sync of its own. */
const STAGGERED = histories(3, ['midway', 'answer and crash']).filter(([first]) => first![1] === 'midway');
const WITH_CRASHES = [...STAGGERED, ...listShortHistories(['answer', 'at once', ...CRASHES])].filter((history) =>
  history.some(([, gap]) => CRASHES.includes(gap)),
);

/** An acceptor may refuse, but what it has said yes to holds, and it reports what it has accepted. */
export function expectPromisesKept(t: Grading, histories: 'with crashes' | 'without crashes'): void {
  const all = histories === 'with crashes' ? WITH_CRASHES : WITHOUT_CRASHES;
  t.seeds(all.length, (t) => replay(t, all[(t.seed - 1) % all.length]!));
}

function replay(t: Grading, history: History): void {
  const transcript = new Transcript(t);
  let acceptor = t.learner.create('Acceptor', t.learner.store);
  for (const [request, gap] of history) {
    transcript.ask(acceptor, request);
    if (gap === 'midway') t.advance(0.5);
    if (gap === 'at once' || gap === 'midway') continue;
    if (typeof gap === 'number') t.advance(gap);
    else transcript.awaitAnswers();
    if (gap === 'answer') continue;
    transcript.crash();
    acceptor = t.learner.create('Acceptor', t.learner.store);
  }
  transcript.ask(acceptor, { method: 'prepare', proposal: { ballot: LAST, value: '' } });
  transcript.awaitAnswers();
}
