/** Examples for the end of a call. Each adds one difficulty to those before it. */
import type { Grading } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { Replicas } from './replicas.ts';
import { citeOutcomes, expectQuorum, start, type Method } from './timing.ts';
import { version } from './versions.ts';

const MAJORITIES = { n: 3, r: 2, w: 2 };

function quorumsFor(method: Method, n: number, needed: number, other: number) {
  return method === 'get' ? { n, r: needed, w: other } : { n, r: other, w: needed };
}

export function expectEndsAtQuorum(t: Grading, method: Method): void {
  const open = (t: Grading, needed: number, other: number, delays: readonly number[]) => {
    const replicas = new Replicas(t, quorumsFor(method, delays.length, needed, other), delays);
    for (const replica of delays.keys()) replicas.keep(replica, 'cart', [version('milk', { bob: 1 })]);
    return replicas.open('ada');
  };
  // With seven replicas, one answer too many, a majority, the other quorum and all replicas are different numbers.
  t.seeds(1, (t) => expectQuorum(t, open(t, 2, 6, [11, 23, 37, 41, 53, 67, 79]), method));
  for (const needed of [1, 2, 3]) t.seeds(1, (t) => expectQuorum(t, open(t, needed, 4 - needed, [11, 23, 50]), method));
  for (const needed of [1, 2, 3])
    t.seeds(1, (t) =>
      expectQuorum(t, open(t, needed, 3, [50, 11, 23]), method, {
        hint: 'Replica 0 is the slowest here. Are the responses counted in the order of the replicas, instead of as they arrive?',
      }),
    );
  t.seeds(1, (t) =>
    expectQuorum(t, open(t, 2, 2, [10, 10, 10]), method, {
      hint: 'All responses arrive at the same moment here. Can the count skip past the quorum, or miss a response?',
    }),
  );
  t.seeds(1, (t) => {
    const ada = open(t, 1, 3, [11, 23, 50]);
    const bob = ada.replicas.open('bob', quorumsFor(method, 3, 3, 1));
    const hint =
      'Two clients have different quorums here. Does each object use the R and W that its own constructor got?';
    for (const client of [ada, bob]) {
      expectQuorum(t, client, method, { hint });
      t.advance(200);
    }
  });
  t.seeds(1, (t) => {
    const client = open(t, 2, 2, [11, 23, 50]);
    start(client, method, 'list');
    t.advance(5);
    client.replicas.delays.splice(0, 3, 2, 70, 80);
    const call = start(client, method, 'cart');
    t.advance(69);
    const details = {
      evidence: () => [
        ...citeOutcomes(
          client.requests.filter(({ key }) => key === 'cart'),
          call,
        ),
        cite.failure(call.event?.end ?? call.event, call.event?.end ? 'ended here' : 'never ended'),
      ],
      hint: 'Do overlapping calls share their responses or a counter? Each needs its own.',
    };
    t.expect.ok(
      call.state === 'pending',
      `While another ${method}() was running, ${method}() ended before two replicas had responded to it.`,
      details,
    );
    t.advance(500);
    t.expect.ok(
      call.state === 'returned',
      `A ${method}() that overlapped with another one didn’t succeed, although all replicas respond.`,
      details,
    );
  });
}

export function expectAnyAnswerCounts(t: Grading): void {
  const [milk, eggs] = [version('milk', { ada: 1 }), version('eggs', { bob: 1 })];
  const examples = [
    [[], [], 'The replicas have no version of this key. An empty response counts toward R like any other.'],
    [
      [milk, eggs],
      [milk, eggs],
      'Each replica holds two versions. Count the replicas that have responded, not the versions.',
    ],
    [[], [milk], 'The responses differ here. Any R responses are enough, whether they agree or not.'],
  ] as const;
  t.seeds(examples.length, (t) => {
    const [first, others, hint] = examples[(t.seed - 1) % examples.length]!;
    const replicas = new Replicas(t, MAJORITIES, [11, 23, 50]);
    [first, others, others].forEach((versions, replica) => replicas.keep(replica, 'cart', versions));
    expectQuorum(t, replicas.open('eve'), 'get', { hint });
  });
}

/** A client that keeps track of failing replicas still has to ask all of them, because they may be back. */
export function expectAllAskedAfterOutage(t: Grading, method: Method): void {
  const replicas = new Replicas(t, MAJORITIES, [10, null, null]);
  const client = replicas.open('ada');
  t.untold(() => {
    for (let call = 1; call <= 10; call++) {
      start(client, method, `list ${call}`);
      t.advance(110);
    }
  });
  t.note(`Replicas 1 and 2 have timed out in 10 calls of ${method}(), and are now back.`);
  replicas.delays.splice(0, 3, 11, 23, 50);
  expectQuorum(t, client, method, {
    hint: 'Two replicas had timed out in earlier calls. Does the client skip a replica that it believes to be down? Every operation goes to all N replicas.',
  });
}

/** What becomes of the calls to the replicas, 20 ms apart. */
const OUTCOMES = [
  { needed: 2, outcomes: ['fails', 'answers', 'answers'] },
  { needed: 2, outcomes: ['fails', 'fails', 'answers'] },
  { needed: 2, outcomes: ['answers', 'fails', 'fails'] },
  { needed: 2, outcomes: ['fails', 'fails', 'fails', 'answers', 'answers'] },
  { needed: 4, outcomes: ['fails', 'fails', 'fails', 'fails', 'answers'] },
] as const;

export function expectFailsWithoutQuorum(t: Grading, method: Method): void {
  t.seeds(OUTCOMES.length, (t) => {
    const { needed, outcomes } = OUTCOMES[(t.seed - 1) % OUTCOMES.length]!;
    const n = outcomes.length;
    const times = outcomes.map((_, replica) => 20 * (replica + 1));
    const delays = times.map((time, replica) => (outcomes[replica] === 'fails' ? null : time));
    const replicas = new Replicas(t, quorumsFor(method, n, needed, n - needed + 1), delays);
    replicas.timeouts = times;
    expectQuorum(t, replicas.open('ada'), method, { slack: 19 });
  });
}
