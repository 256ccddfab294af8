// @tag slow
import assert from 'node:assert/strict';
import type { RunRecord } from '#engine/sim/recorded-process.ts';
import type { Schedule } from '#engine/sim/schedule.ts';
import type { Grader } from '#course/grader/verdict.ts';
import { learnerSimulation } from '#simulation/sessions/learner/definition.ts';
import { parseRecord } from '#simulation/sessions/learner/record.ts';
import { openSession, type Session } from '#simulation/sessions/session.ts';
import { request, sourceGrader } from '../../../course/grader/support.ts';

/** Each node counts what it hears, and forgets it in a crash. */
const LEARNER = `
  import { sleep, type Context } from 'dsim';
  export class Counter {
    heard = 0;
    constructor(private context: Context<unknown>) {}
    inspect() { return { role: this.heard > 3 ? 'done' : 'counting', heard: this.heard, kept: this.context.store.get('kept') ?? 0 }; }
    async onStart() { await sleep(5); this.onTimer(); }
    onRestart() { this.onTimer(); }
    onTimer() { this.context.peers.forEach((peer) => this.context.send(peer, { kind: 'tick', turn: this.heard })); this.context.setTimer(10, 'again'); }
    async onMessage() { this.heard += 1; this.context.store.set('kept', this.heard); await this.context.store.sync(); }
  }
`;
import { describeSequence } from '#webviews/simulation/views/sequence/text.ts';

const CASES = `'counts': (t) => {
  t.seeds(3, (t) => t.simulate({
    nodes: 2, process: 'Counter', until: 100,
    faults: [{ at: 3, kind: 'pause', node: 0 }, { at: 4, kind: 'resume', node: 0 }, { at: 32, kind: 'crash', node: 1 }, { at: 33, kind: 'restart', node: 1 }],
    check: (run) => { const seen = run.inspect(1); t.expect.ok(t.seed < 2 || run.now < 34 || !seen || seen.heard > 1, 'Node 1 forgets, at ' + run.now); },
  }));
}`;

describe('a learner’s failing run in the panel', () => {
  let grader: Grader;
  let records: RunRecord[];
  const order = { ...request(LEARNER, CASES), seed: 2 };

  const record = async (schedule: Schedule | null): Promise<RunRecord[]> => {
    const runs: RunRecord[] = [];
    await grader.grade(
      { ...order, record: { schedule } },
      { onEvent: (event) => void (event.kind === 'recorded' && runs.push(event.run)) },
    );
    return runs;
  };
  const open = (run: RunRecord): Session =>
    openSession(
      learnerSimulation(
        { exercise: 'Counter', title: 'It counts', description: 'Nothing is forgotten.' },
        run,
        async (schedule) => (await record(schedule))[0]!,
      ),
    );

  before(async () => {
    grader = sourceGrader();
    records = await record(null);
  });
  after(() => grader.dispose());

  it('is recorded with the failing seed, and again without unnecessary faults', () => {
    assert.deepEqual(
      records.map(({ seed, schedule }) => [seed, schedule.map(({ action }) => action.kind)]),
      [
        [2, ['pause', 'resume', 'crash', 'restart']],
        [2, ['crash', 'restart']],
      ],
    );
  });

  it('is a sequence diagram with the crash and the failure in it', async () => {
    const { main } = await open(records[1]).seek({ step: records[1].failure.step });
    assert.match(describeSequence(main).join('\n'), /node 1 \[✗ crashes\].*The test fails here/s);
  });

  it('still knows its clients and external nodes when it is read back', () => {
    const { clients, external } = parseRecord({ ...records[0], clients: [1], external: [0] });
    assert.deepEqual([clients, external], [[1], [0]]);
  });

  it('has the same last changes as the verdict, and blames no line if the test notes nothing', async () => {
    const { cases } = await grader.grade(order);
    const evidence = records.at(-1)!.failure!.evidence!;
    assert.ok(evidence.some(({ text }) => text === 'Node 1 crashes.'));
    assert.deepEqual(
      evidence.map(({ text, place }) => [text, place]),
      cases[0]!
        .account!.events.filter(({ kind, isShown }) => isShown && kind !== 'gap')
        .map(({ sentence }) => [sentence, undefined]),
    );
  });

  it('shows the state of each node, forward and backward, up to the violation and after it', async () => {
    const [, run] = records as [RunRecord, RunRecord];
    const { step, message } = run.failure!;
    const session = open(run);
    const there = await session.seek({ step });
    assert.deepEqual(
      there.violations.map(({ step, title }) => [step, title]),
      [[step, 'It counts']],
    );
    assert.equal(there.properties[0]!.violation?.message, message);
    assert.match(message, /^Node 1 forgets, at 34/);
    const before = await session.seek({ step: step - 1 });
    assert.equal(before.properties[0]!.violation, null);
    const end = await session.seek({ step: run.steps + 10 });
    assert.equal(end.head.step, run.steps, 'as many steps as were recorded');
    assert.equal(end.nodes[0]!.role, 'done');
    const again = await session.seek({ step });
    assert.deepEqual(again.nodes, there.nodes);
    assert.deepEqual(
      again.nodes[1]!.fields.map(({ label }) => label),
      ['heard', 'kept'],
    );
    assert.ok(again.messages.every(({ type, label }) => type === 'tick' && /^tick, turn \d+$/.test(label)));
  });

  it('can be run by itself, as under a debugger', async () => {
    const [whole, small] = records as [RunRecord, RunRecord];
    const failureUnder = async ({ schedule }: RunRecord) =>
      (await grader.grade({ ...order, replay: { simulation: 1, schedule } })).cases[0];
    for (const run of [whole, small]) {
      const result = await failureUnder(run);
      assert.deepEqual(
        [result?.state, result?.seed, result?.message, result?.hasRun],
        ['failed', 2, run.failure!.message, true],
      );
    }
    assert.equal(
      (await failureUnder({ ...small, schedule: [] }))?.state,
      'passed',
      'nothing fails where nothing befalls the nodes',
    );
  });

  it('fails at the last of the moments that a test notes after the run', async () => {
    const { at, runs } = { at: [5, 15], runs: [] as RunRecord[] };
    const notes = at.map((time) => `t.note('At ${time} ms.', { node: 0, at: ${time}, value: 'turn ${time}' });`);
    const after = `'fails': (t) => {
      t.simulate({ nodes: 2, process: 'Counter', until: 100 });
      ${notes.join('\n')}
      t.expect.fail('A node has no turns.');
    }`;
    await grader.grade(
      { ...request(LEARNER, after), record: { schedule: null } },
      { onEvent: (event) => void (event.kind === 'recorded' && runs.push(event.run)) },
    );
    const [run] = runs as [RunRecord];
    const session = open(run);
    const { cursor, properties } = await session.seek({ step: run.failure!.step });
    assert.deepEqual([cursor.time, properties[0]!.violation?.message], [15_000, 'A node has no turns.']);
    assert.deepEqual(
      run.failure!.evidence?.map(({ node, text, value }) => [node, text, value]),
      at.map((time) => [0, `At ${time} ms.`, `turn ${time}`]),
    );
  });

  it('runs the learner’s code again after another action on the nodes', async () => {
    const [, run] = records as [RunRecord, RunRecord];
    const session = open(run);
    await session.seek({ step: run.steps });
    await session.seek({ time: 20_000 });
    const other = await session.act({ kind: 'crash', node: 0 });
    assert.deepEqual([other.branches.length, other.nodes[0]!.status], [2, 'crashed']);
    const later = await session.seek({ time: 90_000 });
    assert.equal(later.nodes[1]!.fields[0]!.value, '0', 'nobody is left who could tell it anything after its crash');
    const { learner } = await session.shared();
    assert.ok(learner?.run.schedule.some(({ action }) => action.kind === 'crash' && action.node === 0));
    const first = await session.selectBranch(0);
    assert.notEqual(first.nodes[1]!.fields[0]!.value, '0');
  });
});
