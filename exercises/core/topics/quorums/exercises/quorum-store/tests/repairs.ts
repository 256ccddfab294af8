/** Read repair: which replicas a read has to write to, and which it has to leave alone. */
import type { Grading } from 'dsim/grading';
import { addNote, cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { citeResponse, type Client } from './client.ts';
import { Replicas } from './replicas.ts';
import { expectQuorum } from './timing.ts';
import { covers, latestOf, show, version, type Version } from './versions.ts';

const old = version('milk', { ada: 1 });
const latest = version('tea', { ada: 2 });
const eggs = version('eggs', { bob: 1 });

interface Example {
  /** What the replicas answer, in this order. The first two answers end the read. */
  readonly answers: readonly (readonly Version[] | 'fails')[];
  /** Why a replica might get no repair. */
  readonly hint?: string;
}

/** Each example adds one difficulty to those before it. */
const EXAMPLES: readonly Example[] = [
  {
    answers: [[latest], [old], [latest]],
    hint: 'Does get() compare the vectors in each response with the latest versions, and send those to the replica that is behind?',
  },
  {
    answers: [[old], [latest], [latest]],
    hint: 'The old response came first. When a newer version arrives, are the earlier responses checked again?',
  },
  {
    answers: [[latest], [latest], [old]],
    hint: 'This response came after get() had returned. Are the remaining reads canceled or ignored? Late responses need repair, too.',
  },
  {
    answers: [[old], [old], [latest]],
    hint: 'The newer version came in a late response. Does that update the latest versions, and recheck the replicas that responded earlier?',
  },
  {
    answers: [[latest], [], [latest]],
    hint: 'Is an empty response skipped? A replica is stale if it lacks one of the latest versions, even if it holds nothing old.',
  },
  {
    answers: [[latest], [latest], []],
    hint: 'Is a late, empty response skipped? That replica lacks the latest version, too.',
  },
  {
    answers: [[latest, eggs], [latest], [latest, eggs]],
    hint: 'It has only one of two concurrent versions. A replica is up to date only if it has every latest version.',
  },
  {
    answers: [[latest], [eggs], []],
    hint: 'The latest versions come from different replicas. Compare each response with all of them together.',
  },
  {
    answers: [
      [latest, eggs],
      [eggs, latest],
      [latest, eggs],
    ],
  },
  {
    answers: [[latest], [version(latest.value, old.clock)], [latest]],
    hint: 'The two versions have the same value. Decide by their vectors whether a replica is stale.',
  },
  {
    answers: [[], [old], [latest]],
    hint: 'Is a replica repaired only once for each read? A late response can make it stale again.',
  },
  {
    answers: [[latest], [old], 'fails'],
    hint: 'The read of another replica failed. Does that failure prevent the repair?',
  },
  {
    answers: [[latest], [latest], 'fails', [old]],
    hint: 'The read of another replica failed before this late response. Does that failure end the repair?',
  },
  { answers: [[], [], []] },
];

export function expectRepairExamples(t: Grading): void {
  t.seeds(EXAMPLES.length, (t) => {
    const { answers, hint } = EXAMPLES[(t.seed - 1) % EXAMPLES.length]!;
    const times = [11, 23, 60, 80];
    const replicas = new Replicas(
      t,
      { n: answers.length, r: 2, w: answers.length - 1 },
      answers.map((answer, replica) => (answer === 'fails' ? null : times[replica]!)),
    );
    replicas.timeouts = times;
    for (const [replica, answer] of answers.entries()) if (answer !== 'fails') replicas.keep(replica, 'cart', answer);
    const client = replicas.open('eve');
    expectQuorum(t, client, 'get');
    expectRepaired(t, client, 0, hint);
  });
  t.seeds(1, repairsByReplica);
  t.seeds(1, survivesFailedRepairs);
  t.seeds(1, repairsEachKey);
}

/** A client may count its writes for each key, so the versions of two keys can have equal vectors. */
function repairsEachKey(t: Grading): void {
  const replicas = new Replicas(t, { n: 3, r: 2, w: 2 }, [11, 23, 60]);
  const keys = ['cart', 'list'];
  for (const key of keys) [old, latest, latest].forEach((held, replica) => replicas.keep(replica, key, [held]));
  const client = replicas.open('eve');
  for (const key of keys) client.startGet(key);
  for (const key of keys)
    expectRepaired(
      t,
      client,
      0,
      'Reads of two keys overlapped, and the same replica was stale for both. Does the repair of one key count for the other?',
      key,
    );
}

function repairsByReplica(t: Grading): void {
  const replicas = new Replicas(t, { n: 3, r: 2, w: 2 }, [60, 23, 11]);
  [latest, latest, old].forEach((held, replica) => replicas.keep(replica, 'cart', [held]));
  const client = replicas.open('eve');
  client.get('cart');
  expectRepaired(
    t,
    client,
    0,
    'The replicas responded in reverse order. Is the position of a response taken for the number of its replica?',
  );
}

function survivesFailedRepairs(t: Grading): void {
  const replicas = new Replicas(t, { n: 3, r: 2, w: 2 });
  replicas.keep(0, 'cart', [old]);
  replicas.keep(1, 'cart', [eggs]);
  const client = replicas.open('eve');
  const get = client.startGet('cart');
  t.advance(9);
  // The replicas answer, and can't be reached when the repairs come.
  replicas.delays.fill(null);
  t.advance(1_000);
  t.expect.ok(get.state === 'returned', 'All replicas responded, but their repairs failed, and get() didn’t succeed.', {
    evidence: () => [
      ...client.requests
        .filter(({ fails }) => fails)
        .slice(0, 2)
        .map(citeResponse),
      cite.failure(get.event?.end ?? get.event, 'didn’t succeed'),
    ],
    hint: 'The outcome of a repair must not affect the read.',
  });
  expectRepaired(t, client, 0, 'The repair of another replica failed. Does that error end the remaining repairs?');
  replicas.delays.fill(10);
  const from = t.now;
  client.get('cart');
  expectRepaired(
    t,
    client,
    from,
    'The repair of an earlier read had failed. Does the client remember it as done? Each read goes by its own responses.',
  );
}

/** Judges the writes of the only get() since `from`. */
export function expectRepaired(
  t: Grading,
  client: Client,
  from: number,
  hint = 'Whenever a response arrives, compare all responses so far with the latest versions so far.',
  key = 'cart',
): void {
  t.advance(1_000);
  const { requests, replicas } = client;
  const reads = replicas.delays.flatMap(
    (_, replica) =>
      requests.find(
        (each) => each.kind === 'read' && each.key === key && each.replica === replica && each.from >= from,
      ) ?? [],
  );
  const answers = reads.filter(({ fails }) => !fails);
  const newest = latestOf(answers.flatMap(({ versions }) => versions));
  const writesTo = (replica: number) => client.writesTo(replica, key).filter((each) => each.from >= from);
  const list = (versions: readonly Version[]): string => versions.map(show).join(' and ') || 'no versions';
  for (const answer of answers) {
    const { replica, versions } = answer;
    const writes = writesTo(replica);
    const sent = latestOf(writes.flatMap((each) => each.versions));
    const lacking = newest.find((each) => !covers([...versions, ...sent], each));
    // Once a repair has failed, a read may give up on that replica.
    if (!lacking || writes.some(({ fails }) => fails)) continue;
    const isPartial = writes.some((write) =>
      answers.some((each) => each.until <= write.from && covers(each.versions, lacking)),
    );
    t.expect.fail(
      `Replica ${replica} responded with ${list(versions)} and another one with ${show(lacking)}, but get() sent replica ${replica} ${writes.length > 0 ? `only ${list(sent)}` : `no repair of "${key}"`}.`,
      {
        evidence: [
          citeResponse(answer),
          citeResponse(answers.find((each) => covers(each.versions, lacking))!),
          ...writes.slice(-1).map(({ event }) => cite.context(event, 'sent this repair')),
          cite.failure(addNote(t, `Replica ${replica} still lacks "${lacking.value}".`), 'still stale'),
        ],
        hint: isPartial
          ? 'That version had arrived when the repair was sent. Does the repair carry all the latest versions of all responses so far?'
          : hint,
      },
    );
  }
  for (const answer of answers) {
    const { replica, versions, until } = answer;
    const [write] = writesTo(replica);
    if (!write || !newest.every((each) => covers(versions, each))) continue;
    t.expect.fail(
      `get() wrote to replica ${replica}, which already had the latest state: ${list(versions)}. Only stale replicas get a repair.`,
      {
        evidence: [citeResponse(answer), cite.failure(write.event, 'sent this repair')],
        hint:
          write.from < until
            ? 'Its response hadn’t even arrived yet. Decide for each replica by its own response.'
            : `Check the test for a stale replica. It has to compare vectors by content${versions.length > 1 ? ', in any order of the versions' : ''}, and skip a replica that lacks nothing.`,
      },
    );
  }
}
