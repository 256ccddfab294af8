import assert from 'node:assert/strict';
import { NO_CLAIMS } from '../../../../src/course/interview/deep-dives/claims.ts';
import { mistakesIn } from '../../../../src/course/interview/mistakes.ts';
import { afterMove, startProbing, viewOfProbing } from '../../../../src/course/interview/probing/probing.ts';
import { fittingScenario } from '../../../../src/course/practice/interview.ts';
import { NO_PROGRESS } from '../../../../src/course/progress/progress.ts';
import { sampleDive } from '../../pack/deep-dives/sample.ts';
import { expertMove } from '../interviewee.ts';

const dives = ['a', 'b', 'c'].map((dive) => sampleDive({ dive }));
const AGENDA = { dives, most: 2, mistakes: { dives: [] }, seed: '', claimsIn: () => NO_CLAIMS };
const stuck = ({ step }) => ({ kind: step ? 'pass' : 'next' });

function play(changes = {}, moveAt = expertMove) {
  const agenda = { ...AGENDA, ...changes };
  let probing = startProbing(agenda, '');
  for (let view = viewOfProbing(agenda, probing); view; view = viewOfProbing(agenda, probing))
    probing = afterMove(agenda, probing, moveAt(view, dives));
  return { order: probing.done.map(({ outcome }) => outcome.dive), panel: { probing } };
}

describe('the order of deep dives', () => {
  it("is the scenario's, for as many as fit", () => assert.deepEqual(play().order, ['a', 'b']));

  it("puts an earlier mistake first, and then the language model's choice", () => {
    assert.deepEqual(play({ mistakes: { dives: ['c'] }, wanted: 'b' }).order, ['c', 'b']);
  });

  it("ignores a choice that the scenario doesn't have", () =>
    assert.deepEqual(play({ wanted: 'x' }).order, ['a', 'b']));
});

describe('a safe flow that is handed in during a deep dive', () => {
  function helpAfter(verdict) {
    const probing = { ...startProbing(AGENDA, ''), flow: { help: 'none', report: { verdict } } };
    const move = expertMove(viewOfProbing(AGENDA, probing), dives);
    return afterMove(AGENDA, probing, move, { design: '', report: { verdict: 'safe' } }).flow.help;
  }

  it('counts as fixed with the most help', () => assert.equal(helpAfter('unsafe'), 'counterexample'));

  it('keeps its credit if it was safe before', () => assert.equal(helpAfter('safe'), 'none'));
});

describe('a mistake in a mock', () => {
  const bad = play({ wanted: 'c' }, stuck);

  it('stays open until its dive goes well', () => assert.deepEqual(mistakesIn([bad, play()]).dives, ['c']));

  it('decides the next scenario', () => {
    const questions = ['b', 'c'].map((dive) => ({ kind: 'design', questionId: dive, deepDives: [{ dive }] }));
    const after = (past) => fittingScenario(NO_PROGRESS, [{ questions }], [], past).question.questionId;
    assert.deepEqual([after([]), after([bad])], ['b', 'c']);
  });

  it('is brought up at the next flow', () => {
    const mistakes = mistakesIn([{ panel: { probing: { flow: { mistake: 'Sold twice.' }, done: [] } } }, play()]);
    assert.match(
      startProbing({ ...AGENDA, mistakes, task: { ask: 'How?' } }, 'a --> b').flow.lines[0].text,
      /Sold twice/,
    );
  });
});
