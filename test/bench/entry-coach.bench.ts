/**
 * The wait for the coach, and for a language model's connection. The model is a local stand-in that answers at once, so
 * each figure is our share of the wait. Every question is the first after a reload, when nothing has been loaded yet.
 */
import { setTimeout } from 'node:timers/promises';
import type { Frame } from 'playwright-core';
import { chromiumProblem } from '#scripts/lib/chromium.ts';
import { root } from '#scripts/lib/project.ts';
import type { Workbench } from '#harness/workbench.ts';
import { answer, closeEditors, waitForPanel } from '../host/ui/learner.ts';
import { KEY, startStandIn, type StandIn } from '../hosts/vscode/language-model/services/stand-in.ts';
import { leaderCrashes } from './lib/inputs.ts';
import { appearance, marksOf, UNDISTURBED_MS } from './lib/marks.ts';
import { tableOf } from './lib/waits.ts';
import { openTimedWindow, timeCommand } from './lib/window.ts';

/** How long a quick learner takes to type or paste a question. */
const TYPING_MS = 3_000;

const SMALL = {
  topicId: 'kinesis-inside',
  title: 'Inside Kinesis',
  question: 'Why does a shard have a limit?',
  run: { do: 'run', from: 'raft { nodes 3 }', steps: leaderCrashes(1) },
  search: { do: 'search', from: 'paxos { flaw proposers-share-ballot-numbers } searched { crashes 0 }' },
};
const LARGE = {
  topicId: 'example-interviews',
  title: 'Example design interviews',
  question: 'Is this right? Each seat is a row, and a hold is a conditional update that expires later. '.repeat(400),
  run: { do: 'run', from: 'raft { nodes 7 }', steps: leaderCrashes(10) },
  search: {
    do: 'search',
    from: 'raft { flaw votes-for-a-long-log-with-an-old-last-term } searched { maximal-term 3, maximal-length 2, commands 1, crashes 0 }',
    walk: true,
  },
};

const LESSONS = ['a short lesson', 'a long lesson'];
const QUESTIONS = ['one line', '36,000 characters'];
const RUNS = ['3 servers, 1 crash', '7 servers, 10 crashes'];

/** Each line's wait, and what it calls the small and the large input. */
const STEPS = {
  '*Ask*, after a reload': ['opening', LESSONS],
  'the first reply': ['first', QUESTIONS],
  'the next reply': ['next', QUESTIONS],
  'the first what-if': ['firstRun', RUNS],
  'the next what-if': ['nextRun', RUNS],
  '*Watch it*': ['watching', RUNS],
  'a what-if that searches': ['search', ['a flawed Paxos', 'a flawed Raft']],
};

export default async function* bench(leaveOut) {
  const problem = chromiumProblem();
  if (problem !== undefined) return leaveOut('the coach', problem);
  const standIn = await startStandIn('compatible');
  const workbench = await openTimedWindow(root, { 'chat.disableAIFeatures': false });
  try {
    const connection = await connect(workbench, standIn);
    const small = await converse(workbench, standIn, SMALL);
    const large = await converse(workbench, standIn, LARGE);
    const waits = Object.entries(STEPS).map(([name, [step, sizes]]) => [
      name,
      { [sizes[0]]: small[step], [sizes[1]]: large[step] },
    ]);
    const entries = {
      'a new key, until its models are listed': { 'two models': connection },
      ...Object.fromEntries(waits),
    };
    yield* tableOf('the coach', entries, async (milliseconds: number) => ({ elapsed: milliseconds / 1000 }));
  } finally {
    standIn.close();
    await workbench.close();
  }
}

async function connect(workbench: Workbench, standIn: StandIn): Promise<number> {
  const { page } = workbench;
  await workbench.command('Connect a Language Model');
  await answer(workbench, 'Connect a language model', 'Use my API key');
  await answer(workbench, 'Which service', standIn.host);
  await page.locator('.quick-input-widget input[type="password"]').fill(KEY);
  const begin = Date.now();
  await page.keyboard.press('Enter');
  const end = await appearance(page, /^large/m);
  await answer(workbench, 'Choose a model', 'large');
  await page.getByText('is ready to interview you').first().waitFor();
  return end - begin;
}

async function converse(workbench: Workbench, standIn: StandIn, { topicId, title, question, ...whatIfs }) {
  await closeEditors(workbench);
  await workbench.reload();
  const run = (command: string, args: unknown[], panel: string) =>
    timeCommand(workbench, { command: `distributedSystemsMastery.${command}`, args, name: command }, async () => {
      await setTimeout(UNDISTURBED_MS);
      return (await marksOf(await waitForPanel(workbench, panel))).drawn;
    });
  await run('openLesson', [{ packId: 'core', topicId }], title);
  const { begin, end } = await run('ask', [], 'Coach');
  const coach = await waitForPanel(workbench, 'Coach');
  const first = await ask(coach, standIn, question, end + TYPING_MS);
  const next = await ask(coach, standIn, question, Date.now() + TYPING_MS);
  const firstRun = await askWhatIf(coach, standIn, whatIfs.run);
  const nextRun = await askWhatIf(coach, standIn, whatIfs.run);
  const search = await askWhatIf(coach, standIn, whatIfs.search);
  return { opening: end - begin, first, next, firstRun, nextRun, search, watching: await watch(workbench, coach) };
}

function ask(coach: Frame, standIn: StandIn, question: string, at: number): Promise<number> {
  const reply = `This is reply ${standIn.chats.length}`;
  standIn.replies.push([reply]);
  return send(coach, question, at, new RegExp(reply));
}

/** The model replies with a command, gets the run's account, and shows the run. */
function askWhatIf(coach: Frame, standIn: StandIn, command: object): Promise<number> {
  const title = `What-if ${standIn.chats.length}`;
  standIn.replies.push([JSON.stringify({ ...command, title })], ['This run shows it.\n{"do": "show"}']);
  return send(coach, 'What if the leader crashes?', Date.now() + TYPING_MS, new RegExp(`The coach's run: ${title}`));
}

/** Opens the first what-if, and waits for its player's first frame. */
async function watch(workbench: Workbench, coach: Frame): Promise<number> {
  const button = coach.getByRole('button', { name: 'Watch it' }).first();
  await button.scrollIntoViewIfNeeded();
  const begin = Date.now();
  await button.click();
  await setTimeout(UNDISTURBED_MS);
  return (await marksOf(await waitForPanel(workbench, /What-if \d/))).drawn - begin;
}

/** @param at when the question is sent, on the system's clock */
async function send(coach: Frame, question: string, at: number, result: RegExp): Promise<number> {
  await coach.getByRole('textbox').fill(question);
  await setTimeout(Math.max(0, at - Date.now()));
  const begin = Date.now();
  await coach.getByRole('textbox').press('Enter');
  return (await appearance(coach, result)) - begin;
}
