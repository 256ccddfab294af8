import assert from 'node:assert/strict';
import { decide, type Flaw, type Performance } from '../../../src/course/interview/decision.ts';
import { digestOf } from '../digest.ts';

/** Twenty points, of which the first is essential, and these many from the first on are met. */
const pointsWith = (met: number, first = 0): Performance['points'] =>
  Array.from({ length: 20 }, (_, place) => ({
    text: `Point ${place + 1}`,
    isEssential: place === 0,
    verdict: place >= first && place < first + met ? 'met' : 'missed',
  }));

const gradeOf = (changes: Partial<Performance>) =>
  decide({ level: 'senior', points: pointsWith(20), flaws: undefined, wrongNumbers: 0, ...changes }).grade;

const flaws = (...kinds: Flaw['kind'][]) => ({ flaws: kinds.map((kind) => ({ kind, reason: kind })) });

describe('the decision after an interview', () => {
  it('follows the points that the level needs', () => {
    assert.deepEqual(
      [0, 10, 11, 12, 13].map((met) => gradeOf({ points: pointsWith(met) })),
      ['no-hire', 'no-hire', 'borderline', 'borderline', 'hire'],
    );
    assert.equal(gradeOf({ level: 'mid', points: pointsWith(10) }), 'hire');
    assert.equal(gradeOf({ level: 'principal', points: pointsWith(15) }), 'borderline');
  });

  it("is no offer without an essential point, or against the model's opinion", () => {
    assert.equal(gradeOf({ points: pointsWith(19, 1) }), 'borderline');
    assert.deepEqual(
      (['hire', 'no-hire', 'flattery'] as const).map((opinion) => gradeOf({ opinion })),
      ['hire', 'borderline', 'borderline'],
    );
  });

  it('is limited by what the design did and by wrong numbers, even with every point', () => {
    const designs = [flaws(), flaws('untried'), flaws('outage', 'anomaly'), flaws('overload'), flaws('damage')];
    assert.deepEqual(designs.map(gradeOf), ['hire', 'borderline', 'no-hire', 'no-hire', 'no-hire']);
    assert.equal(gradeOf(flaws('loss', 'outage')), 'strong-no-hire');
    assert.deepEqual([gradeOf({ wrongNumbers: 1 }), gradeOf({ wrongNumbers: 2 })], ['hire', 'borderline']);
  });

  it('gives a design that passes some credit, but no offer', () => {
    assert.deepEqual(
      [7, 8, 12].map((met) => gradeOf({ ...flaws(), points: pointsWith(met) })),
      ['no-hire', 'borderline', 'borderline'],
    );
    assert.equal(gradeOf({ ...flaws(), points: pointsWith(0), opinion: 'flattery' }), 'borderline');
  });

  it('has the same counts and reasons as before, at each level and for each score', () => {
    const decisions = (['mid', 'senior', 'principal'] as const).flatMap((level) =>
      Array.from({ length: 63 }, (_, seed) => {
        const [points, opinion] = [
          pointsWith(seed % 21, seed % 2),
          ([undefined, 'no-hire', 'flattery'] as const)[seed % 5],
        ];
        return decide({
          level,
          points,
          opinion,
          wrongNumbers: seed % 8 ? 0 : 3,
          ...(seed % 4 > 2 ? flaws('outage') : flaws()),
        });
      }),
    );
    assert.equal(digestOf(decisions), 'ddf050011ce5fd79');
  });
});
