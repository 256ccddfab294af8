/** How every simulation answers commands that can't be carried out, in a scenario and in the panel. */
import assert from 'node:assert/strict';
import { compile } from '../../src/scenario/compile/compile.ts';
import { sessionOf } from '../../src/scenario/session.ts';
import { carryOut } from '../../src/scenario/trial.ts';
import { valuesOf } from '../../src/simulations/parameters.ts';
import { simulations } from '../../src/simulations/registry.ts';
import { restoreSession } from '../harness/sessions.ts';

interface Impossible {
  /** Parameters in a scenario. */
  readonly with?: string;
  /** The actions in the first two seconds. */
  readonly after?: string;
  readonly node: string;
  readonly command: string;
  readonly answer: string;
}

const COMMITMENT = (
  coordinator: string,
  participant: string,
  beginning = `at 1s { ${coordinator} does "T1" }`,
): readonly Impossible[] => [
  {
    after: beginning,
    node: coordinator,
    command: 'T1',
    answer: 'T1 was used before, and each transaction needs its own name: choose another one, such as T2.',
  },
  {
    after: beginning,
    node: participant,
    command: 'T1',
    answer: 'T1 is over: this node knows that it committed.',
  },
  {
    after: `at 1s { ${participant} does "T1" }`,
    node: participant,
    command: 'T1',
    answer: 'T1 is over: this node knows that it aborted.',
  },
  {
    after: `${beginning} when voted happens at ${participant} { crash ${coordinator} }`,
    node: participant,
    command: 'T1',
    answer:
      "This node has voted to commit T1, so it can't abort it by itself anymore: it has to wait for the decision.",
  },
];

const DAMAGED_CLIENT: Impossible = {
  after: 'at 1s { c1 does "set x 1" } at 1500ms { crash c1 corrupt-disk c1 restart c1 }',
  node: 'c1',
  command: 'set x 2',
  answer:
    "This client can't read the number of its last command on its disk, so it no longer sends any: tell another client.",
};

const itemsOf = (count: number, verb: string, value = ''): string =>
  Array.from({ length: count }, (_, item) => `${verb} item${item}${value}`).join(', ');

const IMPOSSIBLE: Readonly<Record<string, readonly Impossible[]>> = {
  raft: [
    DAMAGED_CLIENT,
    {
      node: 'c1',
      command: 'set x 99999999999999999999',
      answer: 'A value has at most 15 digits, and "99999999999999999999" has more.',
    },
    { node: 'c1', command: 'remove n9', answer: 'There is no server n9: the servers are n1 to n5.' },
  ],
  paxos: [
    {
      after: 'at 1s { p1 does "x" }',
      node: 'p1',
      command: 'y',
      answer: 'p1 was told to propose x and sticks to it. Tell another proposer, or go back to an earlier moment.',
    },
  ],
  'multi-paxos': [
    {
      node: 'c1',
      command: 'set x y',
      answer: 'A command is "set KEY NUMBER", "add KEY NUMBER" or "get KEY"; "y" is not a whole number.',
    },
    DAMAGED_CLIENT,
  ],
  'two-phase-commit': [
    ...COMMITMENT('c', 'p1'),
    {
      after: 'at 1s { pause c } at 1500ms { c does "T1" }',
      node: 'c',
      command: 'T1',
      answer: 'T1 was used before, and each transaction needs its own name: choose another one, such as T2.',
    },
  ],
  'three-phase-commit': COMMITMENT('c', 'p1').slice(0, 3),
  'paxos-commit': [
    ...COMMITMENT('s1', 'r1').slice(0, 3),
    {
      node: 's1',
      command: 'T2 p1',
      answer: `A command is a new transaction's name, and its participants where not all have a part in it, such as "T1 r1 r2"; "p1" is none of the participants, which are r1 to r3.`,
    },
  ],
  'commit-over-groups': COMMITMENT('a1', 'a1').slice(0, 1),
  lease: [
    {
      node: 'c1',
      command: 'rest',
      answer:
        'Clients know one command, "work": acquire the lock, read the number in the store, and write the next one.',
    },
  ],
  'replicated-store': [
    {
      node: 'c1',
      command: 'write x 99999999999999999999',
      answer: 'A value has at most 15 digits, and "99999999999999999999" has more.',
    },
    {
      with: 'store quorum, regions 5, copies 3',
      node: 's1',
      command: 'R 4 W 1',
      answer: 'There are 3 copies of each key, so reads and writes can wait for 3 replicas at most.',
    },
  ],
  'consistency-ladder': [
    {
      node: 'c1',
      command: 'write x 1 for 2000000 ms',
      answer: 'A duration in ms is at most 1,000,000, not 2,000,000.',
    },
  ],
  saga: [
    {
      node: 'c1',
      command: 'sell',
      answer: 'Customers know "buy", "buy expired-card" and "buy unknown-address", not "sell".',
    },
  ],
  dynamodb: [{ node: 'app1', command: 'load 30000000', answer: 'A load is at most 10,000,000, not 30,000,000.' }],
  lambda: [
    { node: 'app1', command: 'load 3000000', answer: 'A load is at most 1,000,000, not 3,000,000.' },
    { node: 'app1', command: 'send 3000000', answer: 'The number of requests is at most 1,000,000, not 3,000,000.' },
    {
      with: 'source asynchronously, tenants 100',
      node: 'shared-queues',
      command: 'flood 3000000',
      answer: 'A flood is at most 1,000,000, not 3,000,000.',
    },
    {
      node: 'lambda',
      command: 'reserve 901',
      answer:
        'At most 900 can be reserved here: the quota is 1000, and 100 of that has to stay for functions without a reservation.',
    },
  ],
  kinesis: [
    { with: 'shards 2', node: 'stream', command: 'split 99', answer: 'There is no shard 99. Open shards: 1, 2.' },
    {
      with: 'shards 1',
      after: 'at 1s { stream does "split 1" }',
      node: 'stream',
      command: 'split 1',
      answer: 'Shard 1 is closed: it was split into shards 2 and 3.',
    },
    {
      with: 'shards 3',
      after: 'at 1s { stream does "merge 1 2" }',
      node: 'stream',
      command: 'merge 2 3',
      answer: 'Shard 2 is closed: it was merged into shard 4.',
    },
    {
      with: 'shards 3',
      node: 'stream',
      command: 'merge 3 1',
      answer: "Shards 3 and 1 aren't neighbors: only shards with adjacent hash keys can be merged.",
    },
    {
      with: 'shards 3',
      node: 'stream',
      command: 'merge 2 2',
      answer: "Shard 2 can't be merged with itself: name two shards.",
    },
    {
      with: 'capacity on-demand',
      node: 'stream',
      command: 'split all',
      answer:
        'This stream is in on-demand mode, in which Kinesis splits shards by itself: only a provisioned stream can be split or merged by hand.',
    },
    {
      with: 'shards 3',
      node: 'stream',
      command: 'update-shard-count 7',
      answer: 'One call can at most double or halve the number of shards: from 3, it goes to 2 to 6.',
    },
    {
      with: 'shards 3',
      node: 'stream',
      command: 'update-shard-count 3',
      answer: 'There are 3 open shards already.',
    },
    {
      with: 'front-ends 3',
      node: 'front-end',
      command: 'remove 3',
      answer: 'There are 3 servers, and at least one has to stay.',
    },
    {
      with: 'front-ends 3',
      node: 'front-end',
      command: 'restart',
      answer: 'All servers have complete maps, so there is nothing to restart.',
    },
    {
      with: 'front-ends 3',
      node: 'front-end',
      command: 'add 998',
      answer: 'There is room for 1,000 servers, and there are 3 already.',
    },
    { node: 'producer', command: 'load 3000000', answer: 'A load is at most 1,000,000, not 3,000,000.' },
  ],
  'calls-under-load': [
    { node: 'callers', command: 'load 3000', answer: 'This number is at most 1,000, not 3,000.' },
    { node: 'service', command: 'workers 3000', answer: 'This number is at most 1,000, not 3,000.' },
  ],
  balancing: [
    {
      with: 'address-lifetime 5s',
      node: 'dns',
      command: 'remove s7',
      answer: 'There is no server "s7"; there are s1, s2, s3, s4, s5, s6.',
    },
    { node: 's1', command: 'workers 3000', answer: 'This number is at most 1,000, not 3,000.' },
  ],
  caching: [
    {
      node: 'c1',
      command: 'read x',
      answer: '"read x" names no key. Keys are called k1, k2 and so on, as in "read k1".',
    },
    { with: 'keys 1', node: 'c1', command: 'read k2', answer: 'The only key is k1.' },
    { node: 'c1', command: 'write k101', answer: 'The last key is k100.' },
    { node: 'database', command: 'workers 3000', answer: 'This number is at most 1,000, not 3,000.' },
  ],
  migration: [
    {
      node: 'customers',
      command: 'change it',
      answer: 'Write "change k1", or "change k1 at app1" to choose the server, not "change it".',
    },
    { node: 'customers', command: 'change k13', answer: 'The last row is k12.' },
    { node: 'customers', command: 'read k1 at app9', answer: 'The application servers are app1, app2, app3.' },
  ],
  'storage-engines': [
    {
      node: 'app',
      command: 'read x',
      answer: '"read x" names no row. Rows are called k1, k2 and so on, as in "read k1".',
    },
    { node: 'app', command: 'read k9000', answer: 'The last row is k8000.' },
    { node: 'app', command: 'writes 3000', answer: 'A load is at most 2,000, not 3,000.' },
    { node: 'lsm', command: 'disk 3000', answer: 'This number is at most 1,000, not 3,000.' },
  ],
  'stream-processing': [{ node: 'job', command: 'lateness 3000', answer: 'This number is at most 1,000, not 3,000.' }],
  isolation: [
    {
      with: 'example your-own',
      node: 'c1',
      command: 'read balance',
      answer: 'c1 has no transaction. Start with "begin".',
    },
    {
      with: 'example your-own',
      after: 'at 1s { c1 does "begin" }',
      node: 'c1',
      command: 'write balance = balance - 10',
      answer: 'c1 hasn’t read balance in this transaction yet.',
    },
    {
      with: 'example your-own',
      after: 'at 1s { c1 does "begin" }',
      node: 'c1',
      command: 'begin',
      answer: 'c1 is in a transaction already. Commit it or roll it back first.',
    },
    {
      with: 'example your-own',
      after: 'at 1s { c1 does "begin" }',
      node: 'c1',
      command: 'need = 0',
      answer: 'c1 hasn’t read anything in this transaction yet.',
    },
  ],
  messaging: [
    {
      node: 'producer',
      command: 'order AB',
      answer: 'The producer knows "order A", for any customer from A to Z, and "order A malformed", not "order AB".',
    },
  ],
  'hash-ring': [
    { node: 'admin', command: 'add n1', answer: 'n1 is in the ring already.' },
    {
      after: 'at 1s { admin does "remove n2" }',
      node: 'admin',
      command: 'remove n2',
      answer: "n2 isn't in the ring.",
    },
  ],
  'event-sourcing': [
    {
      with: 'delay 5s',
      after: 'at 1s { c1 does "deposit A 50" } at 1900ms { view does "rebuild" }',
      node: 'view',
      command: 'rebuild',
      answer: 'Table 2 is being filled already: wait until it has taken over from table 1.',
    },
    { node: 'c1', command: 'deposit A 3000000', answer: 'An amount is at most 1,000,000, not 3,000,000.' },
  ],
  'sharded-sql': [
    { node: 'c1', command: 'Buy  13', answer: 'There is no customer 13: the customers are 1 to 12.' },
    { node: 'admin', command: 'move shard d', answer: 'There is no shard D: the shards are A to C.' },
    {
      after: 'at 1900ms { admin does "move A" }',
      node: 'admin',
      command: 'move B',
      answer: 'Shard A is still moving: wait until the map has switched.',
    },
  ],
  gossip: [
    {
      after: 'at 1s { n1 does "rumor" }',
      node: 'n1',
      command: 'rumor',
      answer: "This node knows the rumor already: tell one that doesn't.",
    },
  ],
  s3: [
    {
      node: 'app1',
      command: 'upload video 3000000GiB in 16MiB',
      answer: 'A size in GiB is at most 1,000,000, not 3,000,000.',
    },
  ],
  'regional-outage': [
    {
      node: 'dns',
      command: 'restore endpoint',
      answer: 'There is nothing to restore: the endpoint has the addresses of plan 1, the newest one.',
    },
    { node: 'ec2', command: 'throttle off', answer: 'State checks are not throttled.' },
    { node: 'balancer', command: 'failover on', answer: 'Automatic failover is on already.' },
  ],
  'dynamodb-transactions': [
    {
      node: 'app1',
      command: `batch ${itemsOf(26, 'put', ' 1')}`,
      answer: 'BatchWriteItem takes at most 25 items, not 26: send several requests.',
    },
    {
      node: 'app1',
      command: `batch ${itemsOf(101, 'get')}`,
      answer: 'BatchGetItem takes at most 100 items, not 101: send several requests.',
    },
    {
      node: 'app1',
      command: `transact ${itemsOf(101, 'put', ' 1')}`,
      answer: 'TransactWriteItems takes at most 100 items, not 101: send several requests.',
    },
    {
      node: 'app1',
      command: 'batch put a 1, put b 2 if nothing',
      answer: 'BatchWriteItem knows no conditions: send single writes, or a transaction.',
    },
  ],
};

/** The objections to a command at 2 s. @param first the scenario up to then */
function answersInScenario(first: string, node: string, command: string): readonly string[] {
  const { scene, problems } = compile(`scenario "a test" ${first} at 2s { '${node}' does "${command}" }`);
  return scene ? carryOut(scene, 1).failures.map(({ why }) => why) : problems.map(({ message }) => message);
}

async function answersInPanel(first: string, node: string, command: string): Promise<readonly string[]> {
  const { scene, problems } = compile(`scenario "a test" ${first}`);
  assert.ok(scene, problems.map(({ message }) => message).join());
  const run = carryOut(scene, 1);
  const session = restoreSession(sessionOf(scene, 1, run));
  await session.seek({ time: 2_000_000 });
  const id = run.run.at(0).nodes.findIndex(({ name }) => name === node);
  return session.act({ kind: 'command', node: id, command }).then(
    () => [],
    (error: Error) => [error.message],
  );
}

describe('an impossible command', () => {
  // These follow from the definition, so a simulation needs no entry above to be tested.
  for (const definition of simulations.values()) {
    const { type, parameters, build, commandForm } = definition;
    const system = build(valuesOf(parameters, {}));
    const takers = system.nodes.flatMap(({ name }, node) => {
      const suggestion = commandForm(node, system, [])?.suggestion;
      return suggestion === undefined ? [] : [{ name, suggestion }];
    });
    const { name, suggestion } = takers[0] ?? {};
    if (name === undefined) continue;

    it(`gets the same answer from ${type} in a scenario and in the panel, be it nonsense or a repetition`, async () => {
      const first = `system ${type} undisturbed until 2500ms at 1999ms { '${name}' does "${suggestion}" }`;
      for (const command of ['frobnicate 99 times', suggestion!]) {
        const inScenario = answersInScenario(first, name, command);
        assert.deepEqual(await answersInPanel(first, name, command), inScenario);
        for (const answer of inScenario) assert.match(answer, /^(?!.*(undefined|NaN|Cannot read)).+[.?]$/);
      }
    });
  }

  for (const [type, all] of Object.entries(IMPOSSIBLE)) {
    for (const { with: parameters = '', after = '', node, command, answer } of all) {
      it(`is refused by ${type} with the reason: ${node} does "${command}"`, async () => {
        const first = `system ${type} { ${parameters} } until 2500ms ${after}`;
        assert.deepEqual(answersInScenario(first, node, command), [answer]);
        assert.deepEqual(await answersInPanel(first, node, command), [answer]);
      });
    }
  }
});
