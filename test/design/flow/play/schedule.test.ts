// @tag slow
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { withSteps } from '#design/drawing/reading/flow-blocks.ts';
import { NO_EFFECT } from '#design/flow/effect-text.ts';
import { playSchedule } from '#design/flow/play/schedule.ts';
import { DRAWING } from '../flows.ts';

const GIVEN = 'table t (id primary key, n)\ninsert into t values (1, 0)\nadd x2:\nfinally: t.n = 2';
const STEPS = 'add:\n  begin\n  select n from t where id = 1\n  update t set n = :n + 1 where id = 1\n  commit';

/** Plays these moves. Each move is the name of a thread that steps, or "name: label". */
function after(...wanted) {
  const choices = [];
  const play = () =>
    playSchedule(
      withSteps(DRAWING, STEPS),
      { ...NO_EFFECT, given: GIVEN, faults: ['race', 'crash with retry', 'timeout'] },
      choices,
    );
  for (const [name, label = 'Step'] of wanted.map((each) => each.split(': '))) {
    const { moves, threads } = play();
    choices.push(moves.findIndex((move) => threads[move.thread].name === name && move.label === label));
  }
  return play();
}

const currentIn = ({ lines }) => lines.flatMap(({ text, isCurrent }) => (isCurrent ? text.trim().split(' ')[0] : []));

describe('a run that a person schedules', () => {
  it('lets either request go first, and marks the lines that its next step runs', () =>
    assert.deepEqual(after('Ben').threads.map(currentIn), [['add:'], ['begin', 'select']]));

  it('shows who locks a row, who waits for it, and what is uncommitted', () => {
    const { shared, threads } = after('Ana', 'Ana', 'Ana', 'Ben', 'Ben', 'Ben');
    assert.deepEqual(
      shared[0].rows.map(({ values, note }) => `${values.join()}: ${note}`),
      ['1,0: locked by Ana, Ben waits', "1,1: Ana's write, not committed"],
    );
    assert.equal(threads[1].status, 'Waits for a lock');
  });

  it('gives a retry a new column only while the first attempt is still running', () => {
    const names = (fault) => after('Ana', 'Ana', `Ana: ${fault}`).threads.map(({ name }) => name);
    assert.deepEqual(names('Crash and retry'), ['Ana (try 2)', 'Ben']);
    assert.deepEqual(names('Time out'), ['Ana', 'Ben', 'Ana (try 2)']);
  });
});

describe("the course's levels", () => {
  const flowQuestions = globSync(`${import.meta.dirname}/../../../../exercises/core/topics/*/questions.yaml`)
    .map((file) => readFileSync(file, 'utf8'))
    .flatMap((text) => (text.includes('broken:') ? parse(text).questions : []));
  for (const { id, drawing, broken, effect } of flowQuestions.filter((each) => each.broken))
    it(`${id} breaks by the referee's moves, and marks the damage`, () => {
      const play = (choices) => playSchedule(withSteps(drawing, broken), { ...NO_EFFECT, ...effect }, choices);
      const end = play(play([]).solution);
      assert.equal(end.broken.verdict, 'unsafe');
      assert.ok([...end.threads, ...end.shared].some(({ isDamaged }) => isDamaged));
    });
});
