import assert from 'node:assert/strict';
import { readRecord } from '../../../../src/course/interview/report/gaps.ts';
import { headlineOf } from '../../../../src/course/interview/report/headline.ts';

const HELD = { kind: 'load', title: 'Noon', standing: 'held' };
const FIXED = { ...HELD, standing: 'fixed when asked' };
const BROKEN = { ...HELD, standing: 'unsolved', fact: 'MySQL was full. Requests waited. Half failed.' };
const SKIPPED = { ...HELD, standing: 'not checked', isSkipped: true };
const DIVE = { kind: 'dive', title: 'Caches', standing: 'unsolved' };
const approaches = [
  { name: 'Push', isChosen: true },
  { name: 'Wait', unfit: 'Too late.', isChosen: false },
  { name: 'Poll', unfit: 'Too slow.', isChosen: true },
];
const WEAK = { ...DIVE, standing: 'fixed when asked', dive: { comparison: approaches } };
const JOB = { id: 'keep', does: 'keeps the files', standing: 'drawn', box: 'MySQL', remedy: '', followUp: 'Why?' };
const FLAW = { id: 'gap', headline: 'Nothing keeps the files.', details: 'They are lost.', followUp: '', remedy: '' };

const empty = (...stages: string[]) => ({ asked: [], ended: stages.map((stage) => ({ stage, text: '' })) });
const told = (state): string =>
  Object.values(headlineOf(readRecord(state)))
    .filter(Boolean)
    .join(' | ');

/** Each fact with what it adds to a record, the worst first. */
const FACTS = [
  ['MySQL was full | That was in “Noon”. Requests waited.', { challenges: [BROKEN] }],
  ['Nothing keeps the files | They are lost.', { flaws: [FLAW] }],
  ['No box | That was in “Noon”.', { challenges: [{ ...BROKEN, fact: 'No box.', isGap: true }] }],
  ['You skipped the estimates', { stages: empty('estimates', 'api') }],
  ['You skipped the test “Noon”', { challenges: [SKIPPED] }],
  ['You left the deep dive “Caches” unsolved', { challenges: [DIVE] }],
  ['You chose a weak approach: “Poll” | Too slow.', { challenges: [WEAK] }],
  ['You missed a point: “Pages by key”', { compared: [{ id: 'a', mark: 'missed', strong: 'Pages by key.' }] }],
  [
    'You chose MySQL as the box that keeps the files, which is unusual | It may work, so be ready to defend it. Why?',
    { jobs: [{ ...JOB, standing: 'unusual' }] },
  ],
  ["You didn't say which box keeps the files", { jobs: [{ ...JOB, standing: 'open' }] }],
  ['Two of your estimates were wrong', { wrongEstimates: 2 }],
  ['You asked only 1 of the 6 key questions', { fewQuestions: { asked: 1, of: 6 } }],
  [
    'No flaw found in one job and one load test | Your drawing passed “Noon”, and nothing else ran on it.',
    { challenges: [HELD], jobs: [JOB] },
  ],
] as const;

describe('the headline of a mock', () => {
  for (const [index, [headline]] of FACTS.entries())
    it(`is "${headline}" if nothing is worse`, () => {
      const parts = FACTS.slice(index).map(([, part]) => part);
      const all = (name: string) => parts.toReversed().flatMap((part) => part[name] ?? []);
      const walked = { jobs: all('jobs'), flaws: all('flaws') };
      assert.equal(told({ ...Object.assign({}, ...parts), challenges: all('challenges'), walked }), headline);
    });

  for (const [headline, state] of [
    [
      'MySQL was full. Requests waited | That was in “Noon”. Half failed.',
      { challenges: [{ ...BROKEN, kind: 'incident' }] },
    ],
    [
      'Most servers are idle | That was in “Noon”.',
      { challenges: [{ ...BROKEN, sizing: { verdict: 'oversized', fact: 'Most servers are idle.' } }] },
    ],
    ['MySQL was full | That was in “Noon”. Requests waited.', { challenges: [{ ...BROKEN, kind: 'boxes' }] }],
    ['You skipped 2 of 3 tests', { challenges: [HELD, SKIPPED, SKIPPED] }],
    ['You left both deep dives unsolved', { challenges: [HELD, DIVE, DIVE] }],
    ['You left all 3 deep dives unsolved', { challenges: [DIVE, DIVE, DIVE] }],
    [
      'You skipped the estimates, the API and the data model',
      { stages: empty('estimates', 'api', 'data-model'), conversation: {} },
    ],
    ['You skipped the requirements', { stages: empty('requirements') }],
    ['One of your estimates was wrong', { wrongEstimates: 1 }],
    ['You asked none of the 6 key questions', { fewQuestions: { asked: 0, of: 6 } }],
    ['No flaw found in two jobs | Nothing ran on your drawing.', { walked: { jobs: [JOB, JOB], flaws: [] } }],
    [
      "After one fix, no flaw is left in one race, but “Noon” didn't run | Your drawing passed “Seat”, and nothing else ran on it.",
      {
        challenges: [
          { ...FIXED, kind: 'race', title: 'Seat' },
          { ...HELD, standing: 'not checked' },
        ],
      },
    ],
    ['Nothing was tested', { challenges: [{ ...HELD, kind: 'boxes', standing: 'not checked' }] }],
    ['Nothing was tested', { compared: [{ id: 'a', mark: 'differs', strong: '' }] }],
  ] as const)
    it(`is "${headline}" for ${Object.keys(state).join()}`, () => assert.equal(told(state), headline));

  it('calls no stage skipped in which the candidate asked a question or entered a number', () => {
    const ended = [...empty('requirements').ended, { stage: 'estimates', text: '', numbers: ['', '40'] }];
    assert.equal(told({ stages: { asked: [{}], ended } }), 'Nothing was tested');
  });

  it('survives a damaged record', () => assert.equal(told(null), 'Nothing was tested'));
});
