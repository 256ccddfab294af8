import assert from 'node:assert/strict';
import { feedbackOnStage, observedIn } from '../../../../src/course/interview/stages/feedback.ts';
import { KEEP, ONCE, PLAIN, SHOP } from '../../../simulation/designs/judge/shop.ts';

const FACTS = [true, true, true, true, false].map((essential) => ({ essential }));
const QUESTION = {
  kind: 'design',
  solution: '',
  rubric: [],
  turns: [],
  estimates: [{ id: 'peak', ask: 'Peak', unit: '', times: [10, 10], over: [], within: [0.5, 2] }],
  interview: { facts: FACTS, requirements: '', estimation: '', api: '', dataModel: '' },
  conditions: { ...SHOP, responsibilities: [KEEP, ONCE] },
};

/** @param work by stage */
function stagesWith(work, more) {
  return { question: QUESTION, format: { mode: 'drill' }, unasked: [], workOf: (stage) => work[stage], ...more };
}

function feedbackOn(stage, work, more) {
  const { observations } = feedbackOnStage(stage, stagesWith({ [stage]: work }, more));
  return observations.map(({ outcome, text }) => `${outcome}: ${text}`).join('\n');
}

describe('the feedback on a stage', () => {
  for (const [asked, outcome] of ['missed', 'partly', 'met'].entries())
    it(`is "${outcome}" for ${asked} of 4 essential questions, and one that isn't`, () => {
      const feedback = feedbackOn('requirements', {}, { unasked: FACTS.slice(asked, 4) });
      assert.equal(feedback, `${outcome}: You asked ${asked} of the 4 questions whose answers change the design.`);
    });

  const drawn = (lines) => ({ design: `flowchart LR\n${lines}` });
  const KEYED = PLAIN.replace('API', 'API: idempotency key');
  const ENDPOINTS = { order: 'POST /orders', browse: 'GET /deleted' };

  for (const [title, stage, work, expected] of [
    ['credits a right estimate', 'estimates', { numbers: ['100'] }, /^met: Peak: 100$/],
    ['quotes a wrong one', 'estimates', { numbers: ['9000'] }, /^missed: Peak: you said 9,?000/],
    ['misses an empty one', 'estimates', {}, /^missed: Peak: you left it empty/],
    ['finds wrong arithmetic beside it', 'estimates', { numbers: ['100'], text: '200 * 30 = 60' }, /\nmissed: .*6,000/],
    ['misses an empty API', 'api', {}, /^missed: You wrote no API\.$/],
    [
      'lists only endpoints that the API still has',
      'api',
      { text: 'POST /orders', endpoints: ENDPOINTS },
      /^unchecked: You named POST \/orders for “order”\. We didn't check the API itself\.$/,
    ],
    ["says nothing about an API that it can't match", 'api', { text: 'POST /other' }, /^$/],
    ['misses an empty data model', 'data-model', {}, /^missed: You wrote no data model\.$/],
    [
      'lists the tables that have a key',
      'data-model',
      { text: 'orders(id PK, total)\nlogs(line, level)' },
      /^unchecked: We read your keys as orders by id, and didn't check the rest\.$/,
    ],
    ['gives a complete drawing no tick', 'design', drawn(KEYED), /^unchecked: .*$/],
    [
      'half credits an open one, with its question',
      'design',
      drawn(PLAIN),
      /^partly: An interviewer would ask: Which box stops a second charge\?$/,
    ],
    [
      'misses a flaw, and leaves out remarks',
      'design',
      drawn(`${KEYED}\napi --> r[(Redis cache, single instance)]\n%% db: 0 replicas`),
      /^missed: PostgreSQL is a single point .* Add a replica.*$/,
    ],
    ["doesn't count a text that it can't read as a miss", 'design', { design: 'Banana' }, /^partly: .*$/],
  ])
    it(title, () => assert.match(feedbackOn(stage, work), expected));

  it('leaves the drawing of a whole round to the walkthrough', () => {
    assert.equal(feedbackOn('design', drawn(PLAIN), { format: { mode: 'guided' } }), '');
  });

  it('half credits a hot key, and shows it in our design until the candidate has drawn one', () => {
    const keys = [
      { name: 'id', words: [], hottest: 0.001 },
      { name: 'day', words: [], hottest: 1 },
    ];
    const partitioning = { responsibility: 'keep', operations: ['order'], keys, chosen: 'day' };
    const question = { ...QUESTION, ...drawn(PLAIN.replace('PostgreSQL', 'DynamoDB')) };
    const hot = { question, applyTo: () => ({ ...SHOP, load: 200_000, partitioning }) };
    const work = { text: 'orders(day PK, total)' };
    assert.match(
      feedbackOn('data-model', work, hot),
      /^partly: We read your keys as orders by day, and didn't check the rest\.\nmissed: In our solution's design/,
    );
    assert.equal(observedIn(stagesWith({ 'data-model': work, design: {} }, hot)).at(-1).outcome, 'partly');
  });

  it('goes into the review, except for the estimates, which that has already', () => {
    assert.deepEqual(
      observedIn(stagesWith({})).map(({ area }) => area),
      ['requirements', 'api-and-data', 'api-and-data'],
    );
  });
});
