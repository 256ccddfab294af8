/** Read repair: which replicas a read has to write to, and which it has to leave alone. */
import type { Grading } from 'dsim/grading';
import type { Client } from './client.ts';
import { Replicas } from './replicas.ts';
import { expectQuorum } from './timing.ts';
import { covers, latestOf, show, version, type Version } from './versions.ts';

const at = 'QuorumStore.get';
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
    hint: 'Does get() compare the clocks in each answer with the latest versions, and send those to the replica that is behind?',
  },
  {
    answers: [[old], [latest], [latest]],
    hint: 'The old answer came first. When a newer version arrives, are the earlier answers checked again?',
  },
  {
    answers: [[latest], [latest], [old]],
    hint: 'This answer came after get() had returned. Are the remaining reads canceled or ignored? Late answers need repair, too.',
  },
  {
    answers: [[old], [old], [latest]],
    hint: 'The newer version came in a late answer. Does that update the latest versions, and recheck the replicas that answered earlier?',
  },
  {
    answers: [[latest], [], [latest]],
    hint: 'Is an empty answer skipped? A replica is stale if it lacks one of the latest versions, even if it holds nothing old.',
  },
  {
    answers: [[latest], [latest], []],
    hint: 'Is a late, empty answer skipped? That replica lacks the latest version, too.',
  },
  {
    answers: [[latest, eggs], [latest], [latest, eggs]],
    hint: 'It has only one of two concurrent versions. A replica is up to date only if it has every latest version.',
  },
  {
    answers: [[latest], [eggs], []],
    hint: 'The latest versions come from different replicas. Compare each answer with all of them together.',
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
    hint: 'The two versions have the same value. Decide by their clocks whether a replica is stale.',
  },
  {
    answers: [[], [old], [latest]],
    hint: 'Is a replica repaired only once for each read? A late answer can make it stale again.',
  },
  {
    answers: [[latest], [old], 'fails'],
    hint: 'The read of another replica failed. Does that failure prevent the repair?',
  },
  {
    answers: [[latest], [latest], 'fails', [old]],
    hint: 'The read of another replica failed before this late answer. Does that failure end the repair?',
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
    'The replicas answered in reverse order. Is the position of an answer taken for the number of its replica?',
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
  t.expect.ok(get.state === 'returned', 'All replicas answered, but their repairs failed, and get() didn’t succeed.', {
    at,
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
    'The repair of an earlier read had failed. Does the client remember it as done? Each read goes by its own answers.',
  );
}

/** Judges the writes of the only get() since `from`. */
export function expectRepaired(
  t: Grading,
  client: Client,
  from: number,
  hint = 'Whenever an answer arrives, compare all answers so far with the latest versions so far.',
): void {
  t.advance(1_000);
  const { requests, replicas } = client;
  const reads = replicas.delays.flatMap(
    (_, replica) =>
      requests.find((each) => each.kind === 'read' && each.replica === replica && each.from >= from) ?? [],
  );
  const answers = reads.filter(({ fails }) => !fails);
  const newest = latestOf(answers.flatMap(({ versions }) => versions));
  const writesTo = (replica: number) => client.writesTo(replica, 'cart').filter((each) => each.from >= from);
  const list = (versions: readonly Version[]): string => versions.map(show).join(' and ') || 'no versions';
  for (const { replica, versions } of answers) {
    const writes = writesTo(replica);
    const sent = latestOf(writes.flatMap((each) => each.versions));
    const lacking = newest.find((each) => !covers([...versions, ...sent], each));
    // Once a repair has failed, a read may give up on that replica.
    if (!lacking || writes.some(({ fails }) => fails)) continue;
    const isPartial = writes.some((write) =>
      answers.some((each) => each.until <= write.from && covers(each.versions, lacking)),
    );
    t.expect.fail(
      `Replica ${replica} answered with ${list(versions)}, and another one with ${show(lacking)}. But get() sent replica ${replica} ${writes.length > 0 ? `only ${list(sent)}` : 'no repair'}.`,
      {
        at,
        hint: isPartial
          ? 'That version had arrived when the repair was sent. Does the repair carry all the latest versions of all answers so far?'
          : hint,
      },
    );
  }
  for (const { replica, versions, until } of answers) {
    const [write] = writesTo(replica);
    if (!write || !newest.every((each) => covers(versions, each))) continue;
    t.expect.fail(
      `get() wrote to replica ${replica}, which already had the latest state: ${list(versions)}. Only stale replicas get a repair.`,
      {
        at,
        hint:
          write.from < until
            ? 'Its answer hadn’t even arrived yet. Decide for each replica by its own answer.'
            : `Check the test for a stale replica. It has to compare clocks by content${versions.length > 1 ? ', in any order of the versions' : ''}, and skip a replica that lacks nothing.`,
      },
    );
  }
}
