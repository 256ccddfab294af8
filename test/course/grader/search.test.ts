// @tag slow
import assert from 'node:assert/strict';
import type { SearchedWorld, SearchOptions } from '#course/grader/grading/api.ts';
import { ExpectationError } from '#course/grader/grading/failures.ts';
import { LearnerError } from '#course/grader/realm/learner-error.ts';
import { gradeInProcess } from './in-process.ts';
import { atMostOneDecided, twoProposers } from './learners/paxos-search.ts';
import { FORGETFUL, HASTY, PAXOS } from './learners/paxos.ts';
import { sandbox } from './realm-support.ts';
import { request, resultOf, sourceGrader } from './support.ts';
import { sentencesOf } from './account/support.ts';

/** Node 0 asks node 1 to store a value. Node 1 confirms that, either before or after the value is on the disk. */
const keeper = (sync: string): string => `
  export class Keeper {
    kept = 'nothing';
    constructor(private readonly ctx) {}
    onRestart() { this.kept = 'forgotten'; this.ctx.log('restarted'); }
    onCommand(value) { this.ctx.send(1, value); }
    async onMessage(from, value) {
      if (this.ctx.id === 0) { this.kept = value; return; }
      this.ctx.store.set('value', value);
      ${sync};
      this.ctx.send(from, value);
    }
    inspect() { return { kept: this.kept }; }
  }
`;
const CAREFUL = keeper('await this.ctx.store.sync()');
const CARELESS = keeper('void this.ctx.store.sync()');

const keepers: SearchOptions = {
  nodes: 2,
  process: 'Keeper',
  commands: [{ node: 0, command: 'x' }],
  bounds: { crashes: 1, crashable: [1], restarts: true },
  invariants: { kept: isKept },
  breadthFirst: { states: 10_000 },
};

function isKept({ nodes }: SearchedWorld): void {
  const { kept } = nodes[0]?.shown as { readonly kept: string };
  const actual = nodes[1]?.synced('value');
  if (kept !== 'nothing' && actual !== kept)
    throw new ExpectationError('What is said to be kept is on the disk.', {
      expected: kept,
      actual: String(actual),
      at: 'Keeper.onMessage',
    });
}

/** The failure that a search finds, and the steps to it. */
async function failureOf(learner: string, options: SearchOptions) {
  const { t } = await sandbox(learner);
  try {
    t.search(options);
  } catch (failure) {
    return { failure: failure as Error, steps: sentencesOf(t) ?? [] };
  }
  throw new Error('Nothing was found.');
}

const paxos = { ...twoProposers, invariants: { agreement: atMostOneDecided } };
const commandsOf = (...commands: string[]) => commands.map((command) => ({ node: 0, command }));

describe('a search of learner code', () => {
  it('finds nothing wrong with a correct Paxos, and reports what it has searched', async () => {
    const { t } = await sandbox(PAXOS);
    const { isComplete, choices, summary } = t.search({ ...paxos, walk: { choices: 3_000 } });
    assert.deepEqual([isComplete, choices], [false, 3_000]);
    assert.match(summary, /^\d+ random walks of 3,000 choices together were searched: nothing was found\.$/);
  });

  it('finds two decided values if an acceptor answers before its promise is on the disk', async () => {
    const bounds = { ...paxos.bounds, timers: 0 };
    const { failure, steps } = await failureOf(FORGETFUL, { ...paxos, bounds, walk: { choices: 200_000 } });
    assert.ok(failure instanceof ExpectationError);
    assert.equal(failure.message, 'At most one value is decided.');
    assert.ok(steps.length <= 30, steps.join('\n'));
    assert.match(steps.join('\n'), /^Node \d crashes and loses "promised", which was not synced\.$/m);
  });

  it('finds the effect of counting one acknowledgement as enough', async () => {
    const { failure } = await failureOf(HASTY, { ...paxos, walk: { choices: 100_000 } });
    assert.equal(failure.message, 'At most one value is decided.');
  });

  it('reports the shortest path, step by step', async () => {
    const { failure, steps } = await failureOf(CARELESS, keepers);
    assert.ok(failure instanceof ExpectationError);
    assert.deepEqual(
      [failure.message, failure.expected, failure.actual, failure.at],
      ['What is said to be kept is on the disk.', 'x', 'undefined', 'Keeper.onMessage'],
    );
    assert.deepEqual(steps, [
      'Node 0 is given the command "x" and sends \'x\' to node 1.',
      "Node 1 gets 'x' from node 0 and sends 'x' to node 0.",
      "Node 0 gets 'x' from node 1.",
    ]);
  });

  it('shortens a random walk as much, and is the same each time', async () => {
    const { breadthFirst: _, ...options } = keepers;
    const walked = async () => (await failureOf(CARELESS, { ...options, walk: { choices: 1_000 } })).steps;
    const { steps } = await failureOf(CARELESS, keepers);
    assert.deepEqual([await walked(), await walked()], [steps, steps]);
  });

  it('tries everything if that is little: a write is lost in each crash before its sync has finished', async () => {
    const seen = new Set<string>();
    const { t } = await sandbox(CAREFUL);
    const see = ({ nodes: [, one] }: SearchedWorld) =>
      void seen.add(
        [one?.isUp ? 'up' : 'down', one?.stored('value') ?? '-', one?.synced('value') ?? '-'].map(String).join(' '),
      );
    const report = t.search({ ...keepers, invariants: { kept: isKept, see } });
    assert.match(report.summary, /^All \d+ states within the bounds were searched: nothing was found\.$/);
    assert.equal(report.isComplete, true);
    assert.deepEqual([...seen].sort(), ['down - -', 'down x x', 'up - -', 'up x -', 'up x x']);
  });

  it('reports how far it got when its budget is used up', async () => {
    const { t } = await sandbox(CAREFUL);
    assert.match(
      t.search({ ...keepers, breadthFirst: { states: 1_000, depth: 3 } }).summary,
      /^Every run of fewer than 3 steps was searched, \d+ states in all: nothing was found\.$/,
    );
  });

  it('checks worlds in which nothing is left to do', async () => {
    const { t } = await sandbox(CAREFUL);
    const isTold = ({ nodes, messages }: SearchedWorld): void => {
      assert.deepEqual(messages, []);
      if ((nodes[0]?.shown as { readonly kept: string }).kept === 'nothing')
        throw new ExpectationError('Node 0 is told in the end.');
    };
    t.search({ ...keepers, bounds: {}, atRest: { isTold } });
    const { failure, steps } = await failureOf(CAREFUL, { ...keepers, atRest: { isTold } });
    assert.equal(failure.message, 'Node 0 is told in the end.');
    assert.match(steps.join('\n'), /Node 1 crashes/);
  });

  it('prints only the output of the reported run', async () => {
    const { t, printed } = await sandbox(CAREFUL);
    t.search(keepers);
    assert.deepEqual(printed, []);
    const remembers = ({ nodes: [, one] }: SearchedWorld) =>
      t.expect.ok((one?.shown as { kept?: string } | undefined)?.kept !== 'forgotten', 'It does not restart.');
    assert.throws(() => t.search({ ...keepers, invariants: { remembers } }), /It does not restart/);
    assert.deepEqual(printed, [['restarted']]);
  });

  it("fails with the code's exception, its place, and the path to it", async () => {
    const { failure, steps } = await failureOf(
      `export class Picky {
        seen = [];
        constructor(private readonly ctx) {}
        onCommand(value) { this.ctx.send(1, value); }
        async onMessage(_, value) {
          this.seen.push(value);
          await null;
          if (this.seen[0] === 'b') throw new TypeError('b came first');
        }
      }`,
      { nodes: 2, process: 'Picky', commands: commandsOf('a', 'b') },
    );
    assert.ok(failure instanceof LearnerError);
    assert.equal(failure.message, 'TypeError: b came first');
    assert.deepEqual(steps, [
      'Node 0 is given the command "b" and sends \'b\' to node 1.',
      "Node 1 gets 'b' from node 0 and throws.",
    ]);
    assert.equal(failure.frames.map(({ file, line }) => `${file}:${line}`).join(), 'index.ts:8');
  });

  it("fails with a process's exception at its start or inspection", async () => {
    const bad = async (body: string): Promise<string> => {
      const code = `export class Bad { constructor() {} onMessage() {} ${body} }`;
      const { failure, steps } = await failureOf(code, { nodes: 2, process: 'Bad', commands: commandsOf('x') });
      return [failure.message, ...steps].join('\n');
    };
    assert.equal(await bad("onStart() { throw new Error('no start'); }"), 'Error: no start');
    assert.match(
      await bad("n = 0; onCommand() { this.n++; } inspect() { if (this.n) throw new Error('no look'); }"),
      /^Error: no look\n[^]*command "x" and throws\.$/,
    );
    assert.match(
      await bad("onCommand() { setTimeout(() => { throw new Error('late'); }, 5); }"),
      /late[^]*\nA sleep or a timeout of node 0 is over and throws\.$/,
    );
  });

  it('repeats code that uses randomness and time, and code that waits forever', async () => {
    const { t } = await sandbox(`
      export class Odd {
        log = [];
        constructor(private readonly ctx) {}
        async onStart() { this.log.push(Math.random(), Date.now(), this.ctx.random(), this.ctx.now()); }
        async onCommand(value) { this.ctx.send(1, [value, Math.random(), performance.now()]); await new Promise(() => undefined); }
        async onMessage(from, value) { this.log.push(value); await Promise.race([new Promise((done) => setTimeout(done, Math.random() * 10)), this.ctx.store.sync()]); this.ctx.store.set('log', this.log); }
      }
    `);
    const report = t.search({
      nodes: 2,
      process: ['Odd', 'Odd'],
      commands: commandsOf('a', 'b'),
      bounds: { crashes: 1, restarts: true },
      breadthFirst: { states: 2_000, depth: 9 },
    });
    assert.equal(report.isComplete, false);
  });

  it("notices code with state that a restart doesn't reach", async () => {
    const leaky = (work: string) => `export class Leaky {
      constructor(private readonly ctx) { Object.defineProperty(Object.prototype, 'lives', { value: (Object.prototype.lives ?? 0) + 1, configurable: true }); }
      onMessage() {}
      onCommand(value) { ${work} }
    }`;
    const options = { nodes: 1, process: 'Leaky', commands: commandsOf('a', 'b', 'c'), walk: { choices: 500 } };
    for (const work of [
      'this.ctx.store.set(value, Object.prototype.lives);',
      "if (Object.prototype.lives === 2) throw new Error('second');",
    ]) {
      const { failure } = await failureOf(leaky(work), options);
      assert.match(
        failure.message,
        /reacts differently to the same input: its code keeps state that a restart doesn.t reset, such as/,
      );
    }
  });

  it("isn't fooled by patched prototypes", async () => {
    const { failure, steps } = await failureOf(
      `for (const prototype of [Array, Map, Set, Promise, String, Function].map((one) => one.prototype)) {
        for (const name of Object.getOwnPropertyNames(prototype)) if (name !== 'constructor' && typeof Object.getOwnPropertyDescriptor(prototype, name).value === 'function') prototype[name] = () => 'patched';
      }
      JSON.parse = JSON.stringify = () => 'patched';
      ${CARELESS}`,
      keepers,
    );
    assert.equal(failure.message, 'What is said to be kept is on the disk.');
    assert.equal(steps.at(-1), "Node 0 gets 'x' from node 1.");
  });

  it("passes on a test's own errors, and reports invalid options", async () => {
    const { t } = await sandbox(CAREFUL);
    const broken = () => assert.fail(new RangeError('the test'));
    assert.throws(() => t.search({ ...keepers, invariants: { broken } }), RangeError);
    const refused: readonly (readonly [Partial<SearchOptions>, RegExp])[] = [
      [{ nodes: 1.5 }, /non-negative integer for nodes, not 1.5/],
      [{ nodes: 0 }, /at least one node/],
      [{ bounds: { crashes: -1 } }, /for crashes, not -1/],
      [{ walk: { choices: 10, faults: 2 } }, /from 0 to 1, not 2/],
      [{ process: ['Keeper'] }, /lists 1 class, but the learner's code runs on 2 nodes/],
      [{ commands: [{ node: 2, command: 'x' }] }, /node 2; there are nodes 0 to 1/],
    ];
    for (const [options, message] of refused) assert.throws(() => t.search({ ...keepers, ...options }), message);
  });

  describe('within a grading run', () => {
    const grader = sourceGrader({ reuse: true });
    after(() => grader.dispose());

    const cases = `'keeps': (t) => t.search({
      nodes: 2, process: 'Keeper', commands: [{ node: 0, command: 'x' }], bounds: { crashes: 1, crashable: [1], restarts: true },
      invariants: { kept: ({ nodes }) => t.expect.ok(nodes[0].shown.kept === 'nothing' || nodes[1].synced('value') === 'x', 'What is said to be kept is on the disk.') },
    })`;

    it('has a run to look at, which fails at its end', async () => {
      const { events } = await gradeInProcess(request(CARELESS, cases, { record: { schedule: null } }));
      const runs = events.flatMap((event) => (event.kind === 'recorded' ? [event.run] : []));
      assert.deepEqual(
        runs.map(({ steps, failure }) => [steps, failure?.step, failure?.message, failure?.evidence?.at(-1)?.text]),
        [[7, 6, 'What is said to be kept is on the disk.', 'Node 0 sets kept to x.']],
      );
    });

    it('stops at the limit if the code never ends', async () => {
      const endless = CAREFUL.replace("this.ctx.store.set('value', value);", 'for (;;);');
      const verdict = await grader.grade(request(endless, cases, { limits: { seconds: 1, memory: 128 } }));
      assert.deepEqual([verdict.outcome.kind, resultOf(verdict, 'keeps').state], ['timed-out', 'errored']);
    });
  });
});
