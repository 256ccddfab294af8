import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { parse } from 'yaml';
import { wrongNumbers } from '../../../src/course/interview/arithmetic.ts';
import { sentencesOf } from '../../../src/course/interview/coverage.ts';

const SHORTENER = '100 million new addresses a month, and 100 redirects for each of them.';

function corrections(answer: string, scenario: string, fields?: Parameters<typeof wrongNumbers>[2]): string[] {
  const sentences = sentencesOf(answer).map(({ text }) => text);
  return wrongNumbers(sentences, scenario, fields);
}

const wrongIn = (answer: string, ...fields: Parameters<typeof wrongNumbers>[2] & object) =>
  corrections(answer, SHORTENER, fields);

describe('the numbers in an answer', () => {
  it('agree with those in the fields', () => {
    const ask = 'New addresses a second on average';
    const text = 'That is 40 new addresses a second.';
    assert.deepEqual(wrongIn(text, { ask, given: '4,000 /s' }), [
      '“New addresses a second on average”: you entered 4,000 /s, and wrote “40 new addresses a second”.',
    ]);
    assert.deepEqual(wrongIn(text, { ask, given: '39 /s' }, { ask, given: null }), []);
    for (const other of ['At the peak, 400 new addresses a second.', 'We allow 5 new addresses a day per user.'])
      assert.deepEqual(wrongIn(other, { ask, given: '39 /s' }), [], other);
  });

  for (const topic of ['design-scenarios', 'migrations']) {
    it(`are right in our own solutions: ${topic}`, () => {
      const Text = v.object({ prompt: v.string(), solution: v.string() });
      const { questions } = v.parse(
        v.object({ questions: v.array(v.object({ ...Text.entries, turns: v.optional(v.array(Text), []) })) }),
        parse(readFileSync(`exercises/core/topics/${topic}/questions.yaml`, 'utf8')),
      );
      assert.ok(questions.length > 0);
      for (const { prompt, solution, turns } of questions)
        for (const text of [solution, ...turns.map((turn) => turn.solution)])
          assert.deepEqual(corrections(text, prompt), []);
    });
  }
});

describe('estimates as candidates write them', () => {
  const groups = v.parse(
    v.array(v.object({ scenario: v.string(), right: v.array(v.string()), wrong: v.record(v.string(), v.string()) })),
    parse(readFileSync('test/course/interview/estimates.yaml', 'utf8')),
  );

  it('are never corrected if they are right', () => {
    assert.deepEqual(
      groups.flatMap(({ scenario, right }) => right.flatMap((answer) => corrections(answer, scenario))),
      [],
    );
  });

  it('get the right result, or none, and at least 8 of 10 wrong ones are found', () => {
    const checked = groups.flatMap(({ scenario, wrong }) =>
      Object.entries(wrong).map(([answer, result]) => ({ answer, result, told: corrections(answer, scenario) })),
    );
    assert.deepEqual(
      checked.filter(({ result, told }) => told.some((one) => !one.endsWith(`it's ${result}.`))),
      [],
    );
    const missed = checked.filter(({ told }) => told.length === 0).map(({ answer }) => answer);
    assert.ok(missed.length <= checked.length * 0.2, missed.join('\n'));
  });
});
