/** Home, from the first visit to a finished day. */
import { homeContract } from '../../../src/shared/contract/home.ts';
import type { Script } from './visit.ts';

const link = (label: string, detail = '') => ({ label, detail, action: `open ${label}` });
const text = (label: string) => ({ label, detail: '', action: null });
const row = (verb: string, label: string, state = 'open') => ({
  verb,
  label,
  minutes: 5,
  state,
  action: `open ${label}`,
});
const interviews = [...'1234567'].map((day) => ({ ...link(`Design ${day}`, '2 of 3'), date: `Jan ${day}` }));

const today = {
  title: 'Today: Quorums',
  detail: '10 of 15 minutes left',
  motif: 'quorums',
  rows: [row('Review', 'What is due', 'done'), row('Learn', 'Quorums', 'next'), row('Break', 'Miss a quorum')],
  next: 'open Quorums',
  more: null,
  skips: [link('Skip')],
};

const modules = {
  title: 'The topics of your plan',
  rows: [
    { title: text('Basics'), done: 1, of: 2, count: '1 of 2 topics', note: [text('Revisit '), link('Clocks')] },
    { title: text('Later'), done: 0, of: 3, count: '0 of 3 topics', note: [] },
  ],
};
const standing = {
  pace: "You're on schedule.",
  dropped: [],
  gap: '',
  evidence: 'No open gap.',
  practice: null,
  groups: [modules],
};

export const UNDER_WAY = {
  welcome: null,
  title: 'Day 2 of 12',
  about: 'Senior · February 10',
  menu: [link('Change the date'), link('Story bank')],
  today,
  daysAhead: [{ label: 'Tomorrow', rows: [{ ...row('Rest', 'An early night'), minutes: 0, action: null }] }],
  dropped: [],
  leftOut: [...'RSTUVWXYZ'].map((name) => row('Learn', `Topic ${name}`)),
  standing,
  shortcuts: [link('Find the Race', 'Make a flow safe')],
  solved: [link('Lamport clocks', 'Exercise')],
  targets: [
    { ...link('Solve most', '1 of 1'), isMet: true },
    { ...link('Pass all', '0 of 2'), isMet: false },
  ],
  mistakes: [],
  interviews: [],
};

export const home: Script<typeof homeContract> = {
  panel: 'home',
  contract: homeContract,
  state: { ...UNDER_WAY, welcome: { learn: 'learn', prepare: 'prepare', level: null } },
  steps: [
    'click Learn from the start; enter Prepare for an interview; click Find the Race',
    ['then the course has begun', { welcome: null }],
    'click Continue; click Skip; click Miss a quorum; click Clocks; click Course targets',
    'click More; click Story bank',
    [
      'then there are mocks',
      {
        interviews,
        dropped: [row('Learn', 'Sagas')],
        mistakes: [link('Before the Interview', 'to print')],
        standing: {
          ...standing,
          pace: "You're about a day behind.",
          dropped: [text('The plan has dropped '), link('the lesson “Sagas”'), text('.')],
          gap: 'Your biggest gap: Caching.',
          evidence: 'You missed the drill “Stale cache”.',
          practice: link('Practice Caching'),
          groups: [
            {
              title: "The interview's rounds",
              rows: [
                { title: link('System design'), done: 3, of: 4, count: '3 of 4 mocks', note: [text('Last: held.')] },
              ],
            },
            modules,
          ],
        },
      },
    ],
    'click 2 earlier; click Design 7; click System design; click Practice Caching',
    'audit',
    'click Whole plan; click 1 more left out; click Topic Z; audit',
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
