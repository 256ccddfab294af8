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
});

const today = {
  title: 'Today',
  detail: 'About 10 minutes left',
  rows: [
    row('Review', 'What is due', 'done'),
    row('Quorums', 'Read the lesson', 'next', 'Your biggest gap.'),
    row('Quorums', 'Miss a quorum'),
  ],
  gap: [],
  next: 'open Quorums',
  more: null,
  skips: [link('Skip')],
};

const modules = [
  { title: text('Basics'), done: 1, of: 2, count: '1 of 2 planned tasks', note: [text('Revisit '), link('Clocks')] },
  { title: text('Later'), done: 0, of: 3, count: '0 of 3 planned tasks', note: [] },
];
const standing = { pace: '', rows: modules, folded: { title: 'Practice', rows: [] } };

export const UNDER_WAY = {
  welcome: null,
  title: 'Day 2 of 12',
  about: 'Senior · February 10',
  menu: [link('Change the date'), link('Story bank')],
  today,
  daysAhead: [{ label: 'Tomorrow', rows: [{ ...row('Rest', 'An early night'), minutes: 0, action: null }] }],
  dropped: [],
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
        today: { ...today, gap: [text('Your biggest gap is Caching. '), link('Practice now')] },
        dropped: [row('Sagas', 'Read the lesson')],
        standing: {
          pace: 'About a day behind, without 1 lesson',
          rows: [
            {
              title: link('System design'),
              done: 3,
              of: 4,
              count: '3 of 4 mocks',
              isUngraded: true,
              note: [link('Last review')],
            },
          ],
          folded: { title: 'Modules', rows: modules },
        },
      },
    ],
    'click Practice now; click System design; click Last review; enter Modules',
    'audit',
    'click See what no longer fits; click Course targets; click 1 more left out; click Lesson Z; audit',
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
          skips: [],
        },
      },
    ],
    'click Keep going',
  ],
};
