/**
 * The wait for the main actions in one VS Code window, from a command until its result is on the screen. Each line is
 * the first use of its action, so it includes loading the code. `--only Design,Home` chooses actions.
 */
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { Frame } from 'playwright-core';
import { chromiumProblem } from '#scripts/lib/chromium.ts';
import { root } from '#scripts/lib/project.ts';
import { closeEditors, openFile, waitForPanel } from '../host/ui/learner.ts';
import { both, INPUTS } from './lib/inputs.ts';
import { appearance, marksOf, UNDISTURBED_MS } from './lib/marks.ts';
import { headingOf, lineOf } from './lib/tables.ts';
import { exportVeteran } from './lib/veteran.ts';
import { chosen, tableOf } from './lib/waits.ts';
import { openTimedWindow, timeCommand } from './lib/window.ts';

const topic = (topicId, more = {}) => ({ packId: 'core', topicId, ...more });

/** Without `text`, the wait ends with a panel's first frame. */
const open = (command, ...args) => ({ command, args });

const argument = (name) => ({
  ...open('practice', { questions: [`core/${name}`] }),
  text: /The argument has \d steps/,
});

const ARGUMENTS = { '3 steps': argument('raft/why-one-leader'), '6 steps': argument('saga/why-saga-ends') };

const runDesign = (file) => ({
  ...open('runDesign'),
  file,
  text: /the design (meets|misses)|it's (undecided|too close)/,
});

const ACTIONS = {
  'Home, with activation': { 'a newcomer': open('openHome') },
  'Search the Course': { 'the first search': { ...open('search'), type: 'hinted handoff', text: /Quorums/ } },
  'Open Lesson': {
    '1,200 words': open('openLesson', topic('kinesis-inside')),
    '4,600 words': open('openLesson', topic('example-interviews')),
  },
  'a simulator': {
    CAP: open('openSimulation', { freePlay: 'cap' }),
    DynamoDB: open('openSimulation', { freePlay: 'dynamodb' }),
  },
  Practice: { 'the course': open('practice') },
  'Interview Questions': { 'the list': open('interviewQuestions') },
  'an argument': ARGUMENTS,
  'Show the whole argument': Object.fromEntries(
    Object.entries(ARGUMENTS).map(([size, action]) => [size, { ...action, next: showArgument }]),
  ),
  'Mock Interview': {
    'the list': open('mockInterview'),
    'a question': open('mockInterview', topic('design-scenarios', { questionId: 'news-feed' })),
  },
  'Behavioral Round': { 'its start': open('behavioralRound') },
  'Story Bank': { 'no story': open('openStoryBank') },
  'Design Drills': {
    'the list': open('designDrills'),
    'a drill': open('designDrills', topic('design-scenarios', { questionId: 'ticket-booking', drillId: 'same-seat' })),
  },
  'Design Solutions': { 'a solution': open('designSolutions', { name: 'core/design-scenarios/news-feed' }) },
  'Coding Exercises': { 'the list': open('codingExercises') },
  'Run This Design': both('mmd', runDesign),
  'its verdict after an edit': both('mmd', (file) => ({ ...runDesign(file), next: changeLoad })),
  'What breaks first?': both('mmd', (file) => ({ ...runDesign(file), next: findBreaks })),
  "a race's picture, from its file": both('flow.mmd', (file) => ({
    ...open('runDesign'),
    file,
    tab: /^Flow/,
    text: /\bPlay\b[^]*What was assumed/,
  })),
  'Run Scenario': both('dsim', (file) => ({ ...open('runScenario'), file, text: /passes\swith/, isInWindow: true })),
};

const ROUNDS = 50;

/** The pages that read the learner's past rounds and stories. They come last, because those have to be imported. */
const AFTER_ROUNDS = {
  Home: open('openHome'),
  'Mock Interview, the list': open('mockInterview'),
  'a debrief, from that list': { ...open('mockInterview'), next: openDebrief },
  'Mock Interview, a question': open('mockInterview', topic('design-scenarios', { questionId: 'chat' })),
  'Behavioral Round': open('behavioralRound'),
  [`Story Bank, with ${ROUNDS} stories`]: open('openStoryBank'),
  Practice: open('practice'),
  'Before the Interview': { ...open('beforeTheInterview'), text: /Your gaps/ },
};

export default async function* bench(leaveOut, only) {
  const problem = chromiumProblem();
  if (problem !== undefined) return leaveOut('the actions in the editor', problem);
  const workbench = await openTimedWindow(root);
  try {
    // The browser's first webview also installs VS Code's service worker, which happens once for each user.
    await timeCommand(workbench, { command: 'bareWebview.open', args: ['Bare'], name: 'bare' }, () =>
      firstFrame(workbench),
    );
    yield* tableOf('action', ACTIONS, (action) => measure(workbench, action), only);
    await importRounds(workbench);
    yield headingOf('action', 'seconds');
    for (const [name, action] of chosen(AFTER_ROUNDS, only))
      yield lineOf(name, (await measure(workbench, action)).elapsed.toFixed(1));
  } finally {
    await workbench.close();
  }
}

async function importRounds(workbench): Promise<void> {
  const { page, workspace } = workbench;
  await writeFile(path.join(workspace, 'progress.json'), await exportVeteran(ROUNDS));
  await workbench.command('Import Progress');
  await page.locator('.quick-input-list').getByText('progress.json').click();
  await page.getByText('was added to yours').first().waitFor();
  // In a new extension host, no round has been parsed yet.
  await closeEditors(workbench);
  await workbench.reload();
}

async function measure(workbench, { command, args, file, text, type, tab, next, isInWindow }) {
  const { page } = workbench;
  await closeEditors(workbench);
  if (file) {
    await writeFile(path.join(workbench.workspace, file), INPUTS[file]);
    await openFile(workbench, file);
  }
  const order = { command: `distributedSystemsMastery.${command}`, args, name: `${command} ${file ?? args.length}` };
  const { begin, end } = await timeCommand(workbench, order, async () => {
    if (type) await page.locator('.quick-input-widget input[placeholder*="earch"]').fill(type);
    if (!text) return firstFrame(workbench);
    const where = type || isInWindow ? page : await workbench.webview(/./);
    const [time] = await Promise.all([appearance(where, text), tab && where.getByRole('tab', { name: tab }).click()]);
    return time;
  });
  if (!next) return { elapsed: (end - begin) / 1000 };
  const frame = await workbench.webview(/./);
  const later = Date.now();
  return { elapsed: ((await next(frame, workbench, file)) - later) / 1000 };
}

async function firstFrame(workbench): Promise<number> {
  await setTimeout(UNDISTURBED_MS);
  return (await marksOf(await workbench.webview(/./))).drawn;
}

/** Changes the file on disk, so the wait includes the time that VS Code takes to notice. */
async function changeLoad(frame: Frame, { workspace }, file: string): Promise<number> {
  await writeFile(path.join(workspace, file), INPUTS[file].replace(/\d000 requests/, '1000 requests'));
  return appearance(frame, /At \d*1,000 req\/s, (the design|it's)/);
}

async function findBreaks(frame: Frame): Promise<number> {
  await frame.getByRole('button', { name: 'What breaks first?' }).click();
  return appearance(frame, /The results are below/);
}

async function showArgument(frame: Frame): Promise<number> {
  await frame.getByRole('button', { name: 'Show the whole argument' }).click();
  return appearance(frame, /You made 0 of \d steps alone/);
}

async function openDebrief(list: Frame, workbench): Promise<number> {
  await list.getByLabel('Past interviews').getByRole('button').first().click();
  const debrief = await waitForPanel(workbench, /^Mock interview: /u);
  await debrief.getByText('What cost you most').waitFor();
  return (await marksOf(debrief)).drawn;
}
