// @tag slow
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { SceneRun } from '#engine/scene/scene-run.ts';
import type { Claim, MessagePattern, Statement, Strand } from '#engine/scene/scene.ts';
import { Run } from '#engine/sim/run.ts';
import { SECOND } from '#engine/sim/time.ts';
import type { Envelope } from '#engine/sim/trace.ts';
import { stageFor } from '#simulation/catalog/stage.ts';
import { examples } from '#harness/expected.ts';
import * as s from './scenes.ts';
import { traceHash } from '../sim/trace-text.ts';
import { runAndDescribe } from './told.ts';

const failures = ({ failures: found }: SceneRun<unknown>) => found.map(({ kind, what, why }) => [kind, what, why]);

const leads = s.some(s.servers, s.is('leader'));
const ANY: MessagePattern = { type: null, from: null, to: null, which: 'first', sentBy: null };
const every = (interval: number): Strand['begin'] => ({ kind: 'every', interval, from: 0, until: null });
const network = (value: number, more = {}) =>
  s.act({ kind: 'network', quality: { latency: { kind: 'constant', value }, loss: 0, duplication: 0, ...more } });

describe('a scene', () => {
  examples(new URL('./scene-run.txt', import.meta.url), runAndDescribe);

  it('lists the names that it knows if it is given another', () => {
    assert.deepEqual(failures(s.play({ until: s.ms(20), strands: [s.at(10, s.crash(s.named('n9')))] })), [
      ['statement', '', 'Nobody is called "n9" here; there are n1, n2, n3, n4, n5, c1.'],
    ]);
  });

  it('names nodes in what it says and asks', () => {
    const asked = '{C} or {F}?';
    const statements: Statement[] = [
      { kind: 'name', name: 'C', nodes: s.union(s.named('n1'), s.named('c1')) },
      { kind: 'name', name: 'F', nodes: s.role('leader') },
      s.say('{C}, {F}, {D}, {}'),
      { kind: 'ask', question: asked, answers: [{ text: asked, isRight: true }], explanation: asked },
    ];
    const { remarks } = s.play({ until: SECOND, strands: [s.at(100, ...statements)] });
    const filled = 'n1, c1 or no node?';
    assert.deepEqual(
      remarks.map(({ step: _, time: __, ...remark }) => remark),
      [
        { kind: 'say', text: 'n1, c1, no node, {D}, {}' },
        { kind: 'ask', question: filled, answers: [{ text: filled, isRight: true }], explanation: filled },
      ],
    );
  });

  it('delays messages by a given time, even if a link keeps them in order', () => {
    const messages = { ...ANY, type: 'AppendEntries', from: s.named('L'), which: 'all' } as const;
    const delaying = s.when(
      leads,
      'L',
      s.act({ kind: 'copy', messages }),
      s.act({ kind: 'delay', messages, by: s.ms(40) }),
    );
    for (const ordered of [false, true]) {
      const { run, failures: found } = s.play({
        until: SECOND,
        strands: [s.at(1, network(s.ms(10), { ordered })), delaying],
      });
      assert.deepEqual(found, []);
      const events = [...run.trace];
      const delays = events.filter(({ kind }) => kind === 'delay');
      assert.equal(new Set(delays.map(({ cause }) => cause)).size, 8);
      assert.equal(delays.length, 8);
      for (const { cause, payload } of delays) {
        const due = (events[cause!]!.payload as Envelope).arrivesAt + s.ms(40);
        assert.equal((payload as Envelope).arrivesAt, due);
        assert.equal(events.find((each) => each.kind === 'deliver' && each.cause === cause)?.time, due);
      }
    }
  });

  it('fails if a property of the system is violated, unless that is its purpose', () => {
    // n2 votes for n1, forgets it in a crash, and votes for n3 in the same term.
    const deliver = (type: string, from: string, to: string) =>
      s.act({ kind: 'deliver', messages: { ...ANY, type, from: s.named(from), to: s.named(to) } });
    const stands = (candidate: string) => [
      s.act({ kind: 'fire', nodes: s.named(candidate), timer: 'election' }),
      deliver('RequestVote', candidate, 'n2'),
      deliver('RequestVoteReply', 'n2', candidate),
    ];
    const forgets = [s.crash(s.named('n2')), s.restart(s.named('n2'))];
    const strands = [s.at(10, network(60 * SECOND), ...stands('n1'), ...forgets, ...stands('n3'))];
    const votesTwice = (flaw: number, claims: readonly Claim[]) =>
      failures(s.play({ parameters: { nodes: 3, flaw }, until: s.ms(20), strands, claims }));
    const expected = [s.claim('two leaders', { kind: 'violated', property: 'election-safety' })];
    assert.deepEqual(votesTwice(2, []), [
      ['property', 'election-safety', 'n3 became leader of term 1, but n1 already led that term.'],
    ]);
    assert.deepEqual(votesTwice(2, expected), []);
    assert.deepEqual(votesTwice(0, expected), [['claim', 'two leaders', 'It is not violated.']]);
  });

  it("doesn't run forever", () => {
    const again = s.whenever(s.event('crash'), null, s.restart(s.named('n1')), s.crash(s.named('n1')));
    const copy = s.act({ kind: 'copy', messages: { ...ANY, which: 'all' } });
    const endless: Record<string, Strand[]> = {
      rounds: [s.at(100, { kind: 'repeat', times: 1_000_000_000, body: [] })],
      'statements at one time': [{ begin: every(0), then: [] }],
      'steps that bring each other about': [again, { begin: every(1), then: [] }],
      'messages that are doubled again and again': [s.at(300, { kind: 'repeat', times: 60, body: [copy] })],
    };
    const error = /^EndlessScene: It has not come to its end after 1 million steps/;
    for (const [what, strands] of Object.entries(endless))
      assert.throws(() => s.play({ until: 20 * SECOND, strands }), error, what);
  });

  it('names its broken claims', () => {
    const claims = [
      s.claim('one', { kind: 'finally', condition: s.some(s.servers, s.is('up')) }),
      s.claim('same', { kind: 'finally', condition: s.some(s.servers, s.is('crashed')) }),
      s.claim('same', { kind: 'violated', property: 'election-safety' }),
    ];
    const broken = s.play({ until: SECOND, claims }).failures.map((failure) => failure.claim);
    assert.deepEqual(broken, [1, 2]);
  });

  it('exports a schedule that repeats the same run by itself', async () => {
    const targets = [s.named('n1'), s.named('n2'), s.role('leader'), s.role('follower'), s.pick(2, s.servers)];
    const target = fc.constantFrom(...targets);
    const statement = fc.oneof(
      target.map(s.crash),
      target.map(s.restart),
      target.map((of) => s.act({ kind: 'pause', nodes: of })),
      target.map((of) => s.act({ kind: 'resume', nodes: of })),
      target.map((of) => s.act({ kind: 'partition', groups: [of, s.except(s.nodes, of)] })),
      fc.constant(s.act({ kind: 'heal' })),
      fc.constant(s.act({ kind: 'command', nodes: s.named('c1'), command: 'add x 1' })),
      fc.constant(s.act({ kind: 'deliver', messages: ANY })),
      fc.integer({ min: 0, max: 300 }).map(s.wait),
    );
    const begin = fc.oneof(
      fc.integer({ min: 0, max: 1_500 }).map((time): Strand['begin'] => ({ kind: 'at', time: s.ms(time) })),
      fc.integer({ min: 50, max: 500 }).map((interval) => every(s.ms(interval))),
      fc
        .constantFrom(leads, s.event('election'), s.event('crash'), s.some(s.servers, s.is('crashed')))
        .chain((condition) =>
          fc.boolean().map((again): Strand['begin'] => ({ kind: 'when', condition, as: 'X', again })),
        ),
    );
    const someStrands = fc.array(fc.record({ begin, then: fc.array(statement, { maxLength: 4 }) }), { maxLength: 4 });
    const hostile = { level: 'hostile', from: s.ms(100), until: s.ms(1_800) } as const;
    const repeats = fc.property(
      someStrands,
      fc.integer({ min: 0, max: 50 }),
      fc.boolean(),
      (strands, seed, hasFaults) => {
        const made = {
          until: 2 * SECOND,
          parameters: { thinkTime: s.ms(40) },
          strands,
          faults: hasFaults ? hostile : null,
        };
        const { run } = s.play(made, seed);
        const again = new Run({ system: stageFor(s.scene(made), seed).system, seed, schedule: run.schedule });
        again.advanceTo(run.steps);
        assert.equal(traceHash(again.trace), traceHash(run.trace));
      },
    );
    await fc.assert(repeats, { numRuns: 60, seed: 20_261_124 });
  });
});
