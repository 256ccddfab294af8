import assert from 'node:assert/strict';
import { sectionsFor } from '../../../src/course/mistakes/entries.ts';
import { beforeTheInterview } from '../../../src/course/mistakes/page.ts';

const NOTHING = {
  mistakes: [],
  explanations: new Map(),
  stories: [],
  projects: [],
  studied: [],
  principles: [],
  lessons: new Map(),
  topics: [],
  limits: [],
};
const pageOf = (material) => beforeTheInterview(sectionsFor({ ...NOTHING, ...material }), 'Today');
const linesOf = (html) =>
  html
    .slice(html.indexOf('</header>'))
    .replaceAll('</p><p>', ' | ')
    .replaceAll('<br>', ' → ')
    .replace(/<[^>]*>/g, '')
    .split('\n')
    .filter(Boolean);

const race = {
  kind: 'challenge',
  mock: 'Hotel',
  title: 'The last room',
  subject: 'Races',
  wrong: ['Sold twice.'],
  fix: 'Lock it.',
};
const topic = { title: 'Quorums', questions: [] };
const lessons = new Map([[topic, '## Summary\n- Reads and writes overlap.\n- A majority survives.']]);
const missed = (question) => ({ kind: 'question', topic, practice: { topic, question } });

describe('the page "Before the Interview"', () => {
  it('names a mock once if a mistake has no title of its own', () => {
    assert.equal(linesOf(pageOf({ mistakes: [{ ...race, title: 'Hotel' }] }))[1], 'Races | Hotel → Lock it.');
  });

  it("has each mistake's own explanation, calculation or fix under its question, and never a line of the lesson", () => {
    const scene = { title: 'Lose a write', description: 'Make a write vanish.' };
    const mistakes = [
      missed({ prompt: '| a | b |\n| - | - |\n| 1 | 2 |\n\nWhich *overlap*?', solution: '' }),
      missed({
        kind: 'choice',
        prompt: 'How many?',
        options: [{ text: '3,000', right: true }, { text: '2' }],
        solution: 'That is a majority of 5,999.',
      }),
      { kind: 'estimate', ask: 'The majority', given: '9', because: '180 ÷ 2 = 90.', topic },
      { ...race, subject: 'Failover', wrong: ['A majority was lost.'], fix: '', topic },
      { kind: 'puzzle', topic: { title: 'CAP', questions: [] }, scene },
      { kind: 'exercise', exercise: { title: 'Raft' }, failed: { title: 'One vote', description: 'Vote once.' } },
      race,
    ];
    assert.deepEqual(linesOf(pageOf({ mistakes, lessons, explanations: new Map([[scene, 'Wait for a replica.']]) })), [
      'Rules from your mistakes',
      'Races | Hotel: The last room → Lock it.',
      'Quorums | How many? → 3,000. That is a majority of 5,999.',
      'Estimates | The majority → 180 ÷ 2 = 90.',
      'CAP | Make a write vanish. → Wait for a replica.',
      'Raft | One vote → Vote once.',
      'The mistakes behind the rules',
      'Quorums | Which overlap?',
      'Quorums | How many?',
      'The majority · You said 9.',
      'The last room | A majority was lost.',
      'Lose a write · CAP',
      'Raft · One vote',
      'The last room | Sold twice.',
    ]);
  });

  it("takes the solution and the lesson's own answer from a pack without summaries and interview questions", () => {
    const mistakes = [missed({ prompt: 'Why?', solution: '| a |\n| - |\n| 1 |\n\nThey overlap.' })];
    const page = pageOf({ mistakes, lessons: new Map([[topic, '## How to say it in an interview\nAsk two.']]) });
    assert.deepEqual(linesOf(page).slice(1), [
      'Quorums | Why? → They overlap.',
      'Answers to rehearse',
      'Quorums | Ask two.',
      'The mistakes behind the rules',
      'Quorums | Why?',
    ]);
  });

  it('has the finished stories, the limits, and a missed answer before the others', () => {
    const spoken = (title) => ({ kind: 'short-answer', title, learnFirst: true, prompt: '', solution: 'So.' });
    const texts = { title: 'The outage', situation: 'S', task: 'T', action: 'A', result: 'Errors fell by half.' };
    const page = pageOf({
      mistakes: [missed(spoken('Why three?'))],
      stories: [
        { texts, principles: ['own'] },
        { texts: { title: 'A draft' }, principles: [] },
      ],
      principles: [{ id: 'own', title: 'Ownership' }],
      topics: [{ questions: [spoken('Raft or Paxos?')] }],
      limits: [{ subject: 'A shard', limit: '1 MB a second.' }],
    });
    assert.deepEqual(linesOf(page).slice(2), [
      'Your stories',
      'The outage · Ownership | Errors fell by half.',
      'Common limits',
      'A shard · 1 MB a second.',
      'Answers to rehearse',
      'Why three? | So.',
      'Raft or Paxos? | So.',
      'The mistakes behind the rules',
      'Quorums',
    ]);
  });

  it("rehearses a topic's first answer if none is to be learned first, but only after a mistake in that topic", () => {
    const spoken = { kind: 'short-answer', title: 'Why three?', prompt: '', solution: 'So.' };
    const plain = { title: 'Quorums', questions: [spoken] };
    const rehearses = (mistakes) => linesOf(pageOf({ mistakes, topics: [plain] })).includes('Why three? | So.');
    assert.deepEqual([rehearses([{ ...race, topic: plain }]), rehearses([race])], [true, false]);
  });

  it('prints the first entries of every section, and says how many are left out', () => {
    const page = pageOf({
      mistakes: [...Array.from({ length: 60 }, (_, at) => ({ ...race, subject: `Race ${at}` }))],
      limits: [{ subject: 'How big?', limit: '1 MB.' }],
    });
    const extra = page.match(/<article class="extra">/g).length;
    assert.ok(extra > 0 && extra < 60);
    assert.match(page, new RegExp(`>${extra} more on the screen<.*<article><p><strong>How big`, 's'));
  });

  it("has the round's timing, the project's brief, and the crux of each studied design", () => {
    const projects = [{ texts: { name: 'Webhooks', story: 'It sends events.', owned: 'The retries.' } }];
    const studied = [
      { kind: 'design', title: 'Design a kiosk', crux: 'Tea gets cold.' },
      { kind: 'design', title: 'Design a shop' },
    ];
    assert.deepEqual(linesOf(pageOf({ minutes: 35, projects, studied })), [
      'The design round',
      '35 minutes · after 20 minutes of behavioral questions | Requirements 4 · Estimates 3 · API 2 · Data model 2 · High-level design 8 · Deep dives 15 · Wrap-up 1',
      'Your project',
      'Webhooks · It sends events.',
      'What I owned · The retries.',
      'The designs that you studied',
      'Design a kiosk · Tea gets cold.',
    ]);
  });

  it('shows markup as text', () => {
    const markup = '<script>';
    assert.doesNotMatch(pageOf({ mistakes: [{ ...race, title: markup, subject: markup, fix: markup }] }), /<script/);
  });

  it('says what it will have', () => assert.match(linesOf(pageOf({}))[0], /^Nothing is here yet/));
});
