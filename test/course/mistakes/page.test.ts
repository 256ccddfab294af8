import assert from 'node:assert/strict';
import { sectionsFor } from '../../../src/course/mistakes/entries.ts';
import { beforeTheInterview } from '../../../src/course/mistakes/page.ts';

const NOTHING = { mistakes: [], explanations: new Map(), stories: [], principles: [], lessons: [] };
const pageOf = (material) => beforeTheInterview(sectionsFor({ ...NOTHING, ...material }), 'Today');
const linesOf = (html) =>
  html
    .slice(html.indexOf('</header>'))
    .replaceAll('</p><p>', ' | ')
    .replace(/<[^>]*>/g, '')
    .split('\n')
    .filter(Boolean);

const race = { kind: 'challenge', mock: 'Hotel', title: 'The last room', wrong: ['Sold twice.'], fix: 'Lock it.' };
const missed = (question) => ({ kind: 'question', practice: { topic: { title: 'Quorums' }, question } });

describe('the page "Before the Interview"', () => {
  it('has each mistake with its fix, the most frequent forgotten question first, and the finished stories', () => {
    const scene = { title: 'Lose a write' };
    const texts = { title: 'The outage', situation: 'S', task: 'T', action: 'A', result: 'Errors fell by half.' };
    const page = pageOf({
      mistakes: [
        missed({
          kind: 'choice',
          prompt: 'Which *overlap*?',
          solution: '',
          options: [{ text: '1, 1' }, { text: '2, 2', right: true }],
        }),
        missed({ kind: 'number', prompt: 'How many?', answer: 3000, unit: 'nodes', solution: 'A majority.\n\nMore.' }),
        { kind: 'unasked', mock: 'Hotel', question: 'How fresh?', times: 1 },
        { kind: 'unasked', question: 'How big?', times: 3 },
        { kind: 'estimate', mock: 'Hotel', ask: 'Bookings', given: '9 /s', because: '90 /s.' },
        { kind: 'puzzle', topic: { title: 'CAP' }, scene },
        { kind: 'exercise', exercise: { title: 'Raft' }, failed: { title: 'One vote', description: 'Vote once.' } },
        race,
      ],
      explanations: new Map([[scene, 'Wait for a replica.']]),
      stories: [
        { texts, principles: ['own'] },
        { texts: { title: 'A draft' }, principles: [] },
      ],
      principles: [{ id: 'own', title: 'Ownership' }],
      lessons: [{ title: 'Queues', markdown: '## Summary\nBound it.\n## How to say it in an interview\nShed load.' }],
    });
    assert.deepEqual(linesOf(page), [
      'Mistakes in your mocks',
      'The last room · Hotel | Sold twice. | → Lock it.',
      'Numbers that you missed',
      'Quorums | How many? | → 3,000 nodes. A majority.',
      'Bookings · Hotel | You said 9 /s. | → 90 /s.',
      'Questions to remember to ask',
      'How big? · You didn&#39;t find this out in 3 mocks',
      'How fresh? · Hotel',
      'Mistakes in the course',
      'Quorums | Which overlap? | → 2, 2',
      'Lose a write · CAP | → Wait for a replica.',
      'Raft | Your code fails “One vote”. | → Vote once.',
      'Your stories',
      'The outage · Ownership | Errors fell by half.',
      'How to say it',
      'Queues | Shed load.',
    ]);
  });

  it('prints the first entries of every section, and says how many are left out', () => {
    const page = pageOf({ mistakes: [...Array(60).fill(race), { kind: 'unasked', question: 'How big?', times: 1 }] });
    const extra = page.match(/<article class="extra">/g).length;
    assert.ok(extra > 0 && extra < 60);
    assert.match(page, new RegExp(`>${extra} more on the screen<.*<article><p><strong>How big`, 's'));
  });

  it('shows markup as text', () => {
    const markup = '<script>';
    assert.doesNotMatch(
      pageOf({ mistakes: [{ ...race, mock: markup, title: markup, wrong: [markup], fix: markup }] }),
      /<script/,
    );
  });

  it('says what it will have', () => assert.match(linesOf(pageOf({}))[0], /^Nothing is here yet/));
});
