import assert from 'node:assert/strict';
import { readRecord } from '../../../../src/course/interview/report/gaps.ts';
import { headlineOf } from '../../../../src/course/interview/report/headline.ts';

const HELD = { kind: 'load', title: 'Noon', standing: 'held' };
const FIXED = { ...HELD, standing: 'fixed when asked' };
const BROKEN = { ...HELD, standing: 'unsolved' };
const SKIPPED = { ...HELD, standing: 'not checked', isSkipped: true };
const DIVE = { kind: 'dive', title: 'Caches', standing: 'unsolved' };

const empty = (...stages: string[]) => ({ asked: [], ended: stages.map((stage) => ({ stage, text: '' })) });
const POOR = { challenges: [FIXED, DIVE], stages: empty('estimates', 'api', 'data-model') };

describe('the headline of a mock', () => {
  for (const [headline, state] of [
    ['Your design held in both tests', { challenges: [HELD, HELD] }],
    ['After a fix, your design held in the only test', { challenges: [FIXED] }],
    [
      "Your design held in 1 test, but another didn't run",
      { challenges: [HELD, { ...HELD, standing: 'not checked' }] },
    ],
    ['Your design failed 2 of 3 tests', { challenges: [BROKEN, HELD, BROKEN] }],
    ['Your architecture has a flaw', { challenges: [{ ...BROKEN, kind: 'boxes' }] }],
    ['You skipped 1 of 2 tests', { challenges: [HELD, SKIPPED] }],
    ['Your design held in the only test, but you left both deep dives unsolved', { challenges: [HELD, DIVE, DIVE] }],
    [
      'Your design held in the only test, but 2 of your estimates were wrong',
      { challenges: [HELD], wrongEstimates: 2 },
    ],
    ['Your design held in the only test, but you wrote no API', { challenges: [HELD], stages: empty('api') }],
    ["Nothing was tested, and you didn't solve the deep dive “Caches”", { challenges: [DIVE] }],
    ['You skipped the estimates, the API and the data model', { ...POOR, conversation: {} }],
    ['You skipped the estimates, and you wrote no API or data model', POOR],
    ['Your design failed the test “Noon”, and you skipped the estimates', { ...POOR, challenges: [BROKEN, SKIPPED] }],
    ['You skipped the requirements', { stages: empty('requirements') }],
  ] as const)
    it(`is "${headline}"`, () => assert.equal(headlineOf(readRecord(state)), headline));

  it('calls no stage skipped in which the candidate asked a question or entered a number', () => {
    const ended = [...empty('requirements').ended, { stage: 'estimates', text: '', numbers: ['', '40'] }];
    assert.equal(headlineOf(readRecord({ stages: { asked: [{}], ended } })), 'Nothing was tested');
  });

  it('survives a damaged record', () => assert.equal(headlineOf(readRecord(null)), 'Nothing was tested'));
});
