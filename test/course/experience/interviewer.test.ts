import assert from 'node:assert/strict';
import { followUpPrompt, readFollowUp } from '../../../src/course/experience/interviewer.ts';
import { followUpsOn } from '../../../src/course/experience/round.ts';

const asked = [
  { principle: 'own', title: 'Ownership', evidence: 'You took it on.', question: 'Tell me about a risk.' },
];
const ADMISSION = 'That was made up, my manager did all of it and I took the credit.';
const roundWith = (...followUps: string[]) => ({
  asked,
  texts: { '0/action': 'I rewrote the parser.', '0/asked/0': ADMISSION, '0/asked/1': 'From 9 s to 2 s.' },
  heard: { 0: { followUps, findings: [] } },
});
const read = (round, points, next = '') => readFollowUp(round, 0, JSON.stringify({ points, next }));

describe('a language model in a behavioral round', () => {
  const round = roundWith('Which part was yours?', 'How much faster?');

  it('hears the answers to its follow-ups', () =>
    assert.ok(followUpPrompt(round, 0).includes(`You asked: Which part was yours?\n> ${ADMISSION}`)));

  it('takes the place of the ticks', () =>
    assert.deepEqual(
      followUpsOn(round, 0).map(({ ask }) => ask),
      ['Which part was yours?', 'How much faster?'],
    ));

  it('has each finding placed by its quote, and dropped without a true one', () => {
    const heard = read(round, [
      { point: 1, verdict: 'retracted', quote: 'my manager did all of it' },
      { point: '2', verdict: 'Shown', quote: 'from 9 s to 2 s' },
      { point: 3, verdict: 'shown', quote: 'I rewrote the parser' },
      { point: 4, verdict: 'shown', quote: 'I would test it first' },
    ]);
    assert.deepEqual(
      heard.findings.map(({ outcome }) => outcome),
      ['retracted', 'when-asked', 'told'],
    );
  });

  it('asks up to four follow-ups', () =>
    assert.deepEqual(
      [3, 4].map((count) => read(roundWith(...Array(count).fill('Why?')), [], 'And then?').followUps.at(-1)),
      ['And then?', 'Why?'],
    ));

  it('is refused if its reply has no points', () => assert.equal(readFollowUp(round, 0, 'Great story!'), undefined));
});
