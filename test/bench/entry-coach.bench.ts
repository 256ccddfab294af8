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
import { appearance, marksOf, UNDISTURBED_MS } from './lib/marks.ts';
import { tableOf } from './lib/waits.ts';
import { openTimedWindow, timeCommand } from './lib/window.ts';

/** How long a quick learner takes to type or paste a question. */
const TYPING_MS = 3_000;

const SMALL = { topicId: 'kinesis-inside', title: 'Inside Kinesis', question: 'Why does a shard have a limit?' };
const LARGE = {
  topicId: 'example-interviews',
  title: 'Example design interviews',
  question: 'Is this right? Each seat is a row, and a hold is a conditional update that expires later. '.repeat(400),
};

const STEPS = {
  'Ask, until the coach is drawn': 'opening',
  'the first question, until its reply': 'first',
  'the next question': 'next',
};

export default async function* bench(leaveOut) {
  const problem = chromiumProblem();
  if (problem !== undefined) return leaveOut('the coach', problem);
  const standIn = await startStandIn('compatible');
  const workbench = await openTimedWindow(root, { 'chat.disableAIFeatures': false });
  try {
    const connection = await connect(workbench, standIn);
    const small = await askTwice(workbench, standIn, SMALL);
    const large = await askTwice(workbench, standIn, LARGE);
    const waits = Object.entries(STEPS).map(([name, step]) => [
      name,
      { '1,200 words, one line': small[step], '4,600 words, 36,000 characters': large[step] },
    ]);
    const entries = {
      'a key, until the models are listed': { 'two models': connection },
      ...Object.fromEntries(waits),
    };
    yield* tableOf('action', entries, async (milliseconds: number) => ({ elapsed: milliseconds / 1000 }));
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

async function askTwice(workbench: Workbench, standIn: StandIn, { topicId, title, question }) {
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
  return { opening: end - begin, first, next: await ask(coach, standIn, question, Date.now() + TYPING_MS) };
}

/** @param at when the question is sent, on the system's clock */
async function ask(coach: Frame, standIn: StandIn, question: string, at: number): Promise<number> {
  const reply = `This is reply ${standIn.chats.length}`;
  standIn.replies.push([reply]);
  await coach.getByRole('textbox').fill(question);
  await setTimeout(Math.max(0, at - Date.now()));
  const begin = Date.now();
  await coach.getByRole('textbox').press('Enter');
  return (await appearance(coach, new RegExp(reply))) - begin;
}
