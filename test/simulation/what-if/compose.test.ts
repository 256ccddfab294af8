import assert from 'node:assert/strict';
import { MILLISECOND, SECOND } from '#engine/sim/time.ts';
import { compileUntrusted, composeScene, scenarioOfSystem } from '#simulation/what-if/compose.ts';

const CHECK = 'wait until n1 is up within 1ms';
const screenAt = (time: number, stepsTaken: number) => ({
  text: 'scenario "So far" system raft seeds 4..9',
  time,
  stepsTaken,
});
const compose = (steps: string, from = 'raft') => composeScene('A crash', from, steps, 'From here.');
const kindsIn = ({ strands }) => strands[0].then.map(({ kind }) => kind);

describe("a what-if's scene", () => {
  it('begins a new run at 1 ms, with its title and its opening', () => {
    const scene = compose(CHECK);
    const [{ begin, then }] = scene.strands;
    assert.deepEqual([scene.title, begin.time, kindsIn(scene)], ['A crash', MILLISECOND, ['say', 'await']]);
    assert.equal(then[0].text, 'From here.');
  });

  it('continues a run with its first seed, after the steps that were taken at that instant', () => {
    const [between, first, third] = [0, 1, 3].map((steps) => compose(CHECK, screenAt(SECOND, steps)));
    assert.deepEqual([between.seeds, between.strands[0].begin.time], [{ first: 4, last: 4 }, SECOND]);
    assert.deepEqual([between, first].map(kindsIn), [
      ['say', 'await'],
      ['repeat', 'say', 'await'],
    ]);
    assert.equal(third.strands[0].then[0].times, 3);
  });

  it('takes a system with or without the word "system"', () =>
    assert.deepEqual(
      ['raft', ' system  raft\n'].map(scenarioOfSystem),
      Array(2).fill('scenario "What if"\nsystem raft\n'),
    ));

  for (const [steps, micros] of Object.entries({
    'crash n1': 0,
    'wait 2s  wait 3s': 5 * SECOND,
    'wait until n2 is up within 2s': 2 * SECOND + 1,
    'wait until n2 is up': 10 * SECOND + 1,
    'repeat 3 times { wait 2s }': 6 * SECOND,
    'for each all servers as S { wait 2s }': 200 * SECOND,
  }))
    it(`has time for "${steps}"`, () =>
      assert.equal(compose(`${CHECK} ${steps}`).until - compose(CHECK).until, micros));

  it('ends just after its last wait, and within 30 days', () => {
    assert.equal(compose(CHECK).until, 2 * MILLISECOND + 2);
    const endless = compose(`${CHECK} repeat 100 times { wait 600min }`);
    assert.equal(endless.until, MILLISECOND + 30 * 86_400 * SECOND + 1);
  });

  for (const block of ['at 1s { crash n1 }', 'always "Up.": n1 is up', 'sweep nodes 3, 5'])
    it(`has no "${block}"`, () =>
      assert.throws(() => compose(CHECK, `raft\n${block}`), { message: /^Write only statements/u }));

  it('asks the learner nothing', () =>
    assert.throws(() => compose(`${CHECK} ask "Who leads?" { right "n1" wrong "n2" because "It does." }`), {
      message: /^The steps can't have "ask"/u,
    }));

  it('needs a "wait until" of its own, which may be in a loop', () => {
    assert.throws(() => compose('wait 1s', screenAt(SECOND, 2)), { message: /^The steps check nothing/u });
    assert.deepEqual(kindsIn(compose(`repeat 2 times { ${CHECK} }`)), ['say', 'repeat']);
  });
});

describe('a scenario that a model has written', () => {
  const problemsOf = (steps: string): string[] => {
    try {
      compileUntrusted(`scenario "A" system raft at 1s {\n${steps}\n}`);
    } catch ({ message }) {
      return message.split('\n');
    }
    return [];
  };

  it('has each mistake quoted to the end of its line, but at most 60 characters', () => {
    assert.match(problemsOf('crash n9  \ncrash n1')[0], /^At `n9`: .*n9/u);
    assert.equal(/`(.*?)`/u.exec(problemsOf(`crash n9 say "${'x'.repeat(80)}"`)[0])[1].length, 60);
  });

  it('has its first ten mistakes told', () => {
    const problems = problemsOf(Array.from({ length: 11 }, (_, index) => `crash x${index}`).join('\n'));
    assert.deepEqual([problems.length, problems[0].slice(0, 7)], [10, 'At `x0`']);
  });

  it('names no program and no file', () => {
    assert.throws(() => compileUntrusted(scenarioOfSystem('"./server.js"')), /only a person may start one/u);
    assert.throws(() => compileUntrusted(scenarioOfSystem('"./shop.mmd"')), /can't name a file/u);
  });
});
