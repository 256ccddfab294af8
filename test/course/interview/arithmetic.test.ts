import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { parse } from 'yaml';
import { wrongNumbers } from '../../../src/course/interview/arithmetic.ts';
import { sentencesOf } from '../../../src/course/interview/coverage.ts';
import { calculationsIn } from '../../../src/course/interview/calculations.ts';
import { quantitiesIn } from '../../../src/course/interview/quantities.ts';
import { digestOf } from '../digest.ts';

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

  it('are left alone if a rate has no unit of time', () => {
    for (const text of ['For 30 days at 2 GB that is 9 GB.', '2,000 requests / 50 servers = 4 minutes'])
      assert.deepEqual(wrongIn(text), [], text);
  });

  it('may be a range with a factor at both ends', () =>
    assert.equal(quantitiesIn('from 500k to 2 million users').length, 1));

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

  it('are read and corrected as before if any number or unit is changed', () => {
    const rare = `9 µs × 2 weeks = 5 ms; 2-4k rps for 3 hours is 9 million; 2 × 10³ + 1.500 = 9 bn; 5 B × 3 Gb = 2 m
      8 Gbps / 8 = 9 GB/s; 10 MB/s is 900 Mbps; 5 GB / 1,000 = 5 MB; 2 GB a day + 1 GB a day = 9 GB a day
      99 % of 30 days is 7 hours; 900 / (3 × 5) × 2 = 7; 9 million keys last 2 decades; 5 TB is not enough for years
      4 TB lasts a century at 9 GB an hour; 600 codes are good for 2 months at 9 a minute; 2 million a day / 24 = 9 a minute
      We keep 3 copies. 200 × 4 KB = 2.4 MB; A photo is 2 MB, so 500 photos are 9 GB; 20 million × 40 = 9,000 a second
      500 photos. At 2 MB per photo that is 9 GB; 900 users at 100 per server need 36 servers; 500 photos, 2 MB each, is 9 GB
      900 users send 5 posts a day, so 70 posts a day; It is 600 a minute or 90 a second; 4 GB in 2 days is 9 GB a month`;
    const answers = [...rare.split(/; |\n +/), ...groups.flatMap(({ wrong }) => Object.keys(wrong))];
    const varied = answers.flatMap((answer, place) =>
      [...answer.matchAll(/\d[\d,.]*\b|\b[KMGT]B\b| an? (?:day|second)/g)].flatMap(({ 0: old, index }) => {
        const others = /\d/.test(old)
          ? ['1', '8', '60', '4,500']
          : /B/.test(old)
            ? ['Mbps', 'ms', 'keys']
            : ['', ' each'];
        const some = place < 22 ? [old, ...others] : [others[index % others.length]];
        return some.map((other) => answer.slice(0, index) + other + answer.slice(index + old.length));
      }),
    );
    const fields = ['2 GB', '500', '9 /s'].map((given) => ({ ask: 'Photos that you need (all)', given }));
    const read = varied.map((text) => [quantitiesIn(text), calculationsIn(text, quantitiesIn(text))]);
    assert.equal(digestOf([read, varied.map((text) => corrections(text, SHORTENER, fields))]), '13e2c32363c037c8');
  });
});
