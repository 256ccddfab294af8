/** Home, from the first visit to a finished day. */
import { homeContract } from '../../../src/shared/contract/course/home.ts';
import type { Script } from './visit.ts';

const link = (label: string, detail = '') => ({ label, detail, action: `open ${label}` });
const text = (label: string) => ({ label, detail: '', action: null });
const row = (subject: string, label: string, state = 'open', reason = '') => ({
  subject,
  reason,
  label,
  minutes: 5,
  state,
  action: `open ${label}`,
  changes: state === 'next' ? [link('Skip')] : [],
});

const today = {
  title: 'Today',
  detail: 'About 10 minutes left',
  rows: [
    row('Review', 'What is due', 'done'),
    row('Quorums', 'Read the lesson', 'next', 'You missed it before.'),
    row('Quorums', 'Miss a quorum'),
  ],
  gap: null,
  next: 'open Quorums',
  more: null,
};

const modules = [
  {
    title: text('Basics'),
    rows: [row('Clocks', 'Watch a tick', 'done'), row('Order', 'Sort the events')],
    note: [text('Revisit '), link('Clocks')],
  },
  { title: text('Later'), rows: [row('Sagas', 'Get a refund')], note: [] },
];
const standing = { tallies: modules, folded: { title: 'Practice', tallies: [] } };

export const setup = {
  values: { company: '', rounds: ['design'], level: 'senior', date: '', minutes: 60 },
  companies: [{ name: 'Amazon', rounds: ['design', 'behavioral'], isAlwaysBehavioral: true }],
  today: '2026-01-29',
  cancel: 'cancel',
};

export const UNDER_WAY = {
  welcome: null,
  title: 'Day 2 of 12',
  about: 'Senior · February 10',
  menu: [link('Change the date'), link('Story bank')],
  today,
  daysAhead: [
    { label: 'Tomorrow', theme: 'Rest', rows: [{ ...row('Rest', 'An early night'), minutes: 0, action: null }] },
  ],
  isBehind: false,
  dropped: [],
  skipped: [],
  leftOut: [...'RSTUVWXYZ'].map((name) => row(`Topic ${name}`, `Lesson ${name}`)),
  standing,
  shortcuts: [link('Find the Race', 'Make a flow safe')],
  solved: [link('Lamport clocks', 'Exercise')],
  targets: [
    { ...link('Solve most', '1 of 1'), isMet: true },
    { ...link('Pass all', '0 of 2'), isMet: false },
  ],
};

export const home: Script<typeof homeContract> = {
  panel: 'home',
  contract: homeContract,
  state: { ...UNDER_WAY, welcome: { learn: 'learn', prepare: 'prepare', level: null } },
  steps: [
    'click Learn from the start; enter Prepare for an interview; click Find the Race',
    ['then the course has begun', { welcome: null }],
    'click Continue; click Skip; click Miss a quorum; click Clocks',
    'click More; click Story bank',
    [
      'then the learner has a date, is behind, and has a new gap',
      {
        today: { ...today, gap: { text: 'Your biggest gap is Caching.', extras: [link('Practice now')] } },
        isBehind: true,
        dropped: [{ ...row('Sagas', 'Read the lesson'), changes: [link('Put back')] }],
        skipped: [{ ...row('CAP', 'Cut the network', 'skipped'), changes: [link('Undo')] }],
        standing: {
          tallies: [
            {
              title: link('Mock interviews'),
              rows: [row('Mock', 'Design a cart', 'done')],
              note: [link('Last review')],
            },
            { title: text('Behavioral'), rows: [], note: [link('Hire')] },
          ],
          folded: { title: 'Modules', tallies: modules },
        },
      },
    ],
    'click Practice now; click Last review; click Mock interviews: 1 of 1; click Design a cart; enter Modules',
    'audit',
    'click one less important task; click Put back; click Undo',
    'click Course targets; click 1 more left out; click Lesson Z; audit',
    'click Back to today; click Whole plan',
    'click Back to today',
    [
      'then the day is done',
      {
        today: {
          ...today,
          title: "You're done for today",
          detail: '',
          rows: [],
          next: null,
          more: 'tomorrow',
        },
      },
    ],
    'click Keep going',
    ['then the learner sets their plan up', { setup }],
    'click Amazon; click Project deep dive; fill Interview date = 2026-02-19; click 90 minutes; audit',
    'click Make my plan; click Cancel',
  ],
};
