// @tag slow
import assert from 'node:assert/strict';
import type { Scene } from '#engine/scene/scene.ts';
import { SECOND } from '#engine/sim/time.ts';
import { compile, compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { ScenarioError } from '#simulation/scenario/problem.ts';
import { registerSimulations } from '#simulation/catalog/own-simulations.ts';
import * as s from '../../engine/scene/scenes.ts';
import { carryOut } from '#simulation/scenario/trial.ts';

const inRaft = (text: string): Scene => compileOrThrow(`scenario "a test"\nsystem raft\nuntil 5s\n${text}`);

describe('a scenario', () => {
  afterEach(() => registerSimulations([]));

  it('prefers a simulation of a pack that is called "design"', () => {
    const words = { parameters: [], roles: {}, fields: {}, messages: {}, prints: {}, claims: [] };
    const description = { title: 'Design', nodes: { minimum: 1, maximum: 5, initial: 2 }, ...words };
    registerSimulations([{ type: 'own/design', root: '/own', program: 'node.ts', description }]);
    assert.equal(compileOrThrow('scenario "a" system design').system.type, 'own/design');
  });

  it('is the scene that its text describes', () => {
    const L = s.named('L');
    const F = s.named('F');
    assert.deepEqual(
      inRaft(`
        group west = n1, n2
        when some server is leader as L {
          let F = one follower except L
          partition L, F from the rest
          c1 does "set x 2"
        }
        whenever some servers are crashed { say "down" }
        at 5s { heal  crash one server  wait 250ms  repeat 2 times { restart west } }
        every 500ms from 1s until 4s { crash west while writing }
        always "one leader": at most 1 server is leader
        finally: every server has commit-index >= 1
      `),
      s.scene({
        groups: [{ name: 'west', nodes: s.union(s.named('n1'), s.named('n2')) }],
        strands: [
          s.when(
            s.some(s.servers, s.is('leader')),
            'L',
            { kind: 'name', name: 'F', nodes: s.pick(1, s.except(s.role('follower'), L)) },
            s.act({ kind: 'partition', groups: [s.union(L, F), s.except(s.nodes, s.union(L, F))] }),
            s.act({ kind: 'command', nodes: s.named('c1'), command: 'set x 2' }),
          ),
          s.whenever(s.some(s.servers, s.is('crashed')), null, s.say('down')),
          s.at(5_000, s.act({ kind: 'heal' }), s.crash(s.pick(1, s.servers)), s.wait(250), {
            kind: 'repeat',
            times: 2,
            body: [s.restart(s.named('west'))],
          }),
          {
            begin: { kind: 'every', interval: s.ms(500), from: SECOND, until: 4 * SECOND },
            then: [s.act({ kind: 'crash', nodes: s.named('west'), torn: true })],
          },
        ],
        claims: [
          s.claim('one leader', { kind: 'always', condition: s.atMost(1, s.servers, s.is('leader')) }),
          s.claim('finally: every server has commit-index >= 1', {
            kind: 'finally',
            condition: s.every(s.servers, s.has('commit-index', '>=', 1)),
          }),
        ],
      }),
    );
  });

  it('describes nodes in all ways, which brackets distinguish', () => {
    const conditionOf = (text: string) =>
      (inRaft(`always: ${text}`).claims[0]!.claim as { readonly condition: unknown }).condition;
    const [one, other, third] = [s.event('leader'), s.event('crash'), s.event('election')];
    const [all, any] = [(...of: unknown[]) => ({ kind: 'all', of }), (...of: unknown[]) => ({ kind: 'any', of })];
    const leading = s.every(s.named('n1'), { kind: 'any', of: [s.is('leader'), s.is('candidate')] });
    const most = s.except(s.servers, s.union(s.named('n1'), s.named('n2')));
    const negated = all(any(one, other), { kind: 'not', of: third });
    for (const [text, condition] of [
      ['leader happens or crash happens and election happens', any(one, all(other, third))],
      ['(leader happens or crash happens) and not election happens', negated],
      ['n1 is leader or is candidate and crash happens', all(leading, other)],
      ['every server except n1, n2 is not leader', s.every(most, { kind: 'not', of: s.is('leader') })],
    ] as const)
      assert.deepEqual(conditionOf(text), condition, text);
    assert.deepEqual(conditionOf('no followers are up'), {
      kind: 'nodes',
      quantity: { kind: 'exactly', count: 0 },
      of: s.role('follower'),
      are: s.is('up'),
    });
    assert.deepEqual(
      conditionOf('number of servers that are leader with term > 2 = 1'),
      conditionOf('(number of servers that are leader with term > 2) = 1'),
    );
    assert.deepEqual(conditionOf('sent messages at n1 < 9'), {
      kind: 'compare',
      left: { kind: 'messages', what: 'sent', type: null, unit: 'messages', at: s.named('n1') },
      by: '<',
      right: { kind: 'literal', value: 9 },
    });
  });

  it('takes omitted settings from the system', () => {
    const { until, seeds, system } = compileOrThrow(
      'scenario "a" system raft { nodes 5, loss 0%, pre-vote on, latency-max 0.25s }',
    );
    assert.equal(until, 60 * SECOND);
    assert.deepEqual(seeds, { first: 1, last: 1 });
    assert.deepEqual(system, { type: 'raft', parameters: { preVote: 1, latencyMax: 250_000 } });
  });

  it('has comments, and line breaks anywhere', () => {
    const text = '// first\nscenario\n"a" // "not this"\nsystem\n\traft\r\nat 1s{heal}//';
    assert.deepEqual(compileOrThrow(text), compileOrThrow('scenario "a" system raft at 1s { heal }'));
  });

  it('contains a schedule of exact moments', () => {
    const { schedule } = inRaft(`
      group pair = n4, n3
      schedule {
        at 1s crash n2, n1
        at 1.5s after event 53 deliver message 17
        at 1.5s after event 54 partition pair from n1 from the rest
        at 2s cut n1 to n2, n3
      }
    `);
    assert.deepEqual(schedule, [
      { at: SECOND, action: { kind: 'crash', node: 1 } },
      { at: SECOND, action: { kind: 'crash', node: 0 } },
      { at: 1_500_000, after: 53, action: { kind: 'deliver', message: 17 } },
      { at: 1_500_000, after: 54, action: { kind: 'partition', groups: [[3, 2], [0], [1, 4, 5]] } },
      { at: 2 * SECOND, action: { kind: 'cut', from: 0, to: 1 } },
      { at: 2 * SECOND, action: { kind: 'cut', from: 0, to: 2 } },
    ]);
  });

  it("fails if it can't continue, and ends", () => {
    const why = (text: string) => carryOut(inRaft(text), 1).failures.map((failure) => failure.why);
    assert.deepEqual(why('always: term of leader > 0'), ['It is false.']);
    assert.deepEqual(why('finally: term of follower > 0'), [
      'One node\'s value is asked for, and 4 are meant by "nodes that are follower".',
    ]);
    const [endless] = why(
      'at 1s { crash n1 } whenever n1 is crashed { restart n1 crash n2 } whenever n2 is crashed { restart n2 crash n1 }',
    );
    assert.match(endless ?? '', /^It can't continue: .* without an end/);
  });

  it('calculates, repeats actions for each node, and names nodes in commands', () => {
    const failures = (text: string) =>
      carryOut(inRaft(text), 1).failures.map(({ why, seen }) => `${why} ${seen ?? ''}`.trim());
    for (const text of [
      'finally: lost messages / sent messages = 0% and 2 + 3 * 4 = 14 and (2 + 3) * 4 = 20',
      'finally: 1s / 2 = 500ms and 3s / 1s = 3',
      'at 1s { for each server as S { pause S wait 10ms resume S } } finally: occurrences of pause = 5 and time of last pause = 1.04s',
      'finally: for each server as S: term of S = 0 or term of S > 0',
      'at 2s { let F = one follower c1 does "remove {F}" } finally: number of servers that have configuration = "{n1, n2, n3, n4, n5}" < 5',
    ])
      assert.deepEqual(failures(text), [], text);
    const divided = (comparison: string) => failures(`finally: sent messages / lost messages ${comparison}`);
    assert.deepEqual(divided('> 0'), [divided('< 1')[0]], 'nothing compares with what is divided by 0');
    assert.match(compile('scenario "a" system raft at 1s { c1 does "remove {G}" }').problems[0]?.message ?? '', /G/);
  });

  it('reports the observed values if a claim is broken', () => {
    const seen = (text: string) => carryOut(inRaft(text), 1).failures.map((failure) => failure.seen);
    assert.deepEqual(seen('finally: term of n1 + 1 = 0 and number of servers = 4'), [
      'Seen: term of n1 is 1; the number of all servers is 5.',
    ]);
    assert.deepEqual(seen('finally: every server has term = 7'), [
      'Seen: term is 1 on n1, 1 on n2, 1 on n3, 1 on n4, 1 on n5.',
    ]);
    assert.deepEqual(seen('at 1s { crash n2, n3 } finally: no server is crashed'), ['Seen: true of n2, n3.']);
    assert.deepEqual(seen('at 1s { crash n2 } finally: n2 is up'), [undefined]);
    const each = seen('finally: for each server as S: S is follower or sent messages at S = 0');
    assert.equal(each.length, 1, 'only of those that break it');
    assert.equal(each[0]?.match(/n\d: /g)?.length, 1, 'only of those that break it');
  });

  it("names progress like any other property, and reports if it isn't checked", () => {
    const claimed = (parameters: string, rest: string) =>
      carryOut(
        compileOrThrow(`scenario "a test"\nsystem lease { ${parameters} }\n${rest}\nexpect violation of work-is-done`),
        1,
      ).failures.map(({ why }) => why);
    const [faults, stopped] = ['pieces 1, faults calm, faults-until 2s', 'at 2100ms { crash lock }\nuntil 60s'];
    assert.deepEqual(claimed(faults, stopped), []);
    assert.deepEqual(claimed(faults, 'until 3s'), ['It is not violated.']);
    assert.deepEqual(claimed('pieces 1', stopped), [
      'It is not checked in this run. Progress is only checked after random faults, which the parameter "faults" turns on.',
    ]);
  });

  it('throws all of its mistakes, for callers that handle none', () => {
    assert.throws(
      () => compileOrThrow('scenario "a"\nsystem raft\nat 1s { crash n9 }'),
      (error) =>
        error instanceof ScenarioError && error.message.startsWith('3:15: There is no node, group or role "n9" here.'),
    );
    assert.equal(compile('').scene, null);
  });
});
