/** When a call has to end: with the answer that completes its quorum, or the failure that makes one impossible. */
import type { Call, Evidence, Grading } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { citeResponse, type Client, type Request } from './client.ts';
import type { Quorums } from './replicas.ts';

export type Method = 'get' | 'put';

interface Options {
  /** How many milliseconds late the call may end, for code that polls. */
  readonly slack?: number;
  /** The hint for an example in which only one thing can be at fault. */
  readonly hint?: string;
}

/** The state of a call when it ended, or when the test stopped waiting. */
interface Ending {
  readonly state: Call['state'];
  readonly answers: number;
  readonly failures: number;
}

const PATIENCE = 500;
const WORDS = {
  get: { kind: 'read', quorum: 'R', other: 'W' },
  put: { kind: 'write', quorum: 'W', other: 'R' },
} as const;
const VERBS = { returned: 'returned', threw: 'failed', pending: 'was still waiting' } as const;

export function start(client: Client, method: Method, key: string): Call {
  return method === 'get' ? client.startGet(key) : client.startPut(key, 'soap');
}

/** Makes a call for the key "cart", and waits for its end. */
export function expectQuorum(t: Grading, client: Client, method: Method, { slack = 10, hint }: Options = {}): Call {
  const {
    quorums,
    replicas: { delays },
  } = client;
  const { n } = quorums;
  const { kind, quorum } = WORDS[method];

  const needed = method === 'get' ? quorums.r : quorums.w;
  const timesOf = (fails: boolean): number[] =>
    delays
      .flatMap((delay, replica) => ((delay === null) === fails ? [delay ?? client.replicas.timeoutOf(replica)] : []))
      .sort((one, other) => one - other);
  const [answers, failures] = [timesOf(false), timesOf(true)];
  const isEnough = answers.length >= needed;
  const due = isEnough ? answers[needed - 1]! : failures[n - needed]!;

  const from = t.now;
  const call = start(client, method, 'cart');
  while (call.state === 'pending' && t.now - from < PATIENCE) t.advance(1);
  const took = t.now - from;
  const requests = client.requests.filter((each) => each.key === 'cart' && each.from >= from);
  // An exception before the first request has nothing to do with quorums, and speaks for itself.
  if (call.state === 'threw' && requests.length === 0 && hint === undefined) void call.value;

  const firstOutcome = from + Math.min(...answers, ...failures);
  const asked = new Set(
    requests.filter((each) => each.kind === kind && each.from < firstOutcome).map(({ replica }) => replica),
  );
  if (asked.size < n)
    t.expect.fail(
      `${method}() began by calling ${kind}() for ${asked.size} of ${n} replicas. It has to ask all of them at once.`,
      {
        expected: `replicas 0 through ${n - 1}`,
        actual: [...asked],
        evidence: [
          cite.context(
            requests.findLast((each) => each.kind === kind && each.from < firstOutcome)?.event,
            `sent request ${asked.size} of ${n}`,
          ),
          cite.failure(call.event, `asked ${asked.size} of ${n} replicas at once`),
        ],
        hint:
          hint ??
          `Start the calls to all N replicas before you wait for any of them. ${quorum} only says how many responses to wait for.`,
      },
    );
  if (call.state === (isEnough ? 'returned' : 'threw') && took >= due && took <= due + slack) return call;

  const count = (times: readonly number[]): number => times.filter((time) => time <= took).length;
  const ending: Ending = { state: call.state, answers: count(answers), failures: count(failures) };
  const endsWithRepair = method === 'get' && requests.some((each) => each.kind === 'write' && each.until === t.now);
  const rule = isEnough ? 'return as soon as it has its quorum' : 'fail as soon as a quorum is impossible';
  return t.expect.fail(
    `With N = ${n} and ${quorum} = ${needed}, ${method}() ${VERBS[call.state]} after ${took} ms, when ${ending.answers} of the replicas had responded and ${ending.failures} had failed. It has to ${rule}, after ${due} ms.`,
    {
      ...(call.error && { actual: `${call.error.name}: ${call.error.message}` }),
      evidence: [
        ...citeOutcomes(
          requests.filter((each) => each.kind === kind),
          call,
          isEnough ? needed : n - needed + 1,
          !isEnough,
        ),
        ...requests
          .filter((each) => each.kind !== kind && each.until === t.now)
          .slice(-1)
          .map(citeResponse),
        cite.failure(call.event?.end ?? call.event, `${VERBS[call.state]} after ${took} ms`),
      ],
      hint: endsWithRepair
        ? 'It ended at the same moment as a write that it had sent. Does get() wait for read repair, or count its outcome? Repairs run in the background.'
        : (hint ?? diagnose(method, quorums, ending, isEnough)),
    },
  );
}

/**
 * Cites the last two outcomes that arrived before a call ended, and the one that should have ended it.
 * @param decisive the number of the response, or with `fails` of the timeout, that decides the call
 */
export function citeOutcomes(requests: readonly Request[], call: Call, decisive = 0, fails = false): Evidence[] {
  const end = call.event?.end?.index ?? Infinity;
  const arrived = requests
    .filter(({ event }) => event.end && event.end.index < end)
    .sort((one, other) => one.until - other.until);
  const deciding = arrived.filter((each) => each.fails === fails)[decisive - 1];
  return [
    ...arrived.slice(-2).map(citeResponse),
    cite.context(deciding?.event.end, fails ? 'made a quorum impossible' : 'completed the quorum'),
  ];
}

function diagnose(
  method: Method,
  { n, r, w }: Quorums,
  { state, answers, failures }: Ending,
  isEnough: boolean,
): string {
  const { quorum, other } = WORDS[method];
  const [needed, otherNeeded] = method === 'get' ? [r, w] : [w, r];
  const threshold = `A call tolerates N − ${quorum} = ${n - needed} failures, and fails with the next one.`;
  if (state === 'threw' && failures === 0) return 'No replica had failed. Where does the error come from?';
  if (state === 'threw' && failures <= n - needed)
    return `It gave up while a quorum was still possible. Check the failure threshold. ${threshold}`;
  if (state === 'returned' && answers < needed && failures > 0)
    return answers + failures === needed
      ? `Does a failed call count toward ${quorum}? Only responses do.`
      : 'It returned without a quorum. When too many replicas have failed, does the error reach the caller?';
  if (!isEnough)
    return `It kept waiting when a quorum was no longer possible. Is the failure threshold checked at each failure? ${threshold}`;
  if (failures > 0) return 'Does a failure keep the responses after it from being counted?';
  if (state === 'pending') return `What ends the wait once ${quorum} replicas have responded?`;
  if (answers === needed) return 'It had its quorum, and returned later. What else does it wait for?';
  if (answers === n) return `It waited for all replicas. Count the responses as they come, and return at ${quorum}.`;
  if (answers === otherNeeded)
    return `${other} is ${otherNeeded} here. Does ${method}() use ${other} instead of ${quorum}?`;
  if (answers === Math.floor(n / 2) + 1)
    return `That is a majority. Does ${method}() use the ${quorum} that the constructor got?`;
  if (answers === 1) return `Does it return with the first response, or one response too early? Count up to ${quorum}.`;
  return `Check where the count of responses starts, and how it is compared with ${quorum}.`;
}
