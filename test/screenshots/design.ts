/** The steps of the front pages' pictures: draw a design, watch it break, and get a verdict. */
import { divesIn } from '../../src/course/interview/stages/timetable.ts';
import { LEVELS, type Dive } from '../../src/course/pack/deep-dives/dive.ts';
import { coreDives } from '../course/interview/interviewee.ts';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Frame } from 'playwright-core';
import type { Workbench } from '../harness/workbench.ts';
import { choose, drawn, openFile } from '../host/ui/learner.ts';
import { closeSideBar } from './side-bar.ts';

/** Each box after the one that calls it. */
export const SHOP = [
  ['Load balancer', 'API x12'],
  ['API x12', 'Orders queue'],
  ['Orders queue', 'Workers x7'],
  ['API x12', 'PostgreSQL'],
  ['API x12', 'Redis'],
] as const;

const boxOf = (frame: Frame, name: string) =>
  frame.locator('.react-flow__node', { hasText: new RegExp(name.replace(' ', '\\s*')) });
const buttonOf = (frame: Frame, name: string) => frame.getByRole('button', { name, exact: true });

/** A whiteboard with only the users and a load balancer on it. */
export async function openShop(workbench: Workbench): Promise<Frame> {
  const start = 'flowchart LR\n  users[Shoppers] --> lb[Load balancer]\n  %% users: 20,000 requests/s\n';
  await writeFile(path.join(workbench.workspace!, 'shop.mmd'), start);
  await closeSideBar(workbench);
  await openFile(workbench, 'shop.mmd');
  await workbench.page.getByText('Run This Design').click();
  return drawn(workbench, 'Design: shop.mmd');
}

export async function addBox(frame: Frame, caller: string, name: string): Promise<void> {
  await boxOf(frame, caller).click();
  const field = frame.getByPlaceholder(`${caller} →`);
  await field.fill(name);
  await field.press('Enter');
  await boxOf(frame, name).waitFor();
}

export async function tidyUp(frame: Frame): Promise<void> {
  await buttonOf(frame, 'Tidy up').click();
  await frame.getByText('the design meets both goals').waitFor();
}

export async function openMenuOfCache(frame: Frame): Promise<void> {
  await boxOf(frame, 'Redis').click({ button: 'right' });
  await frame.getByRole('menuitem', { name: 'Crash it' }).waitFor();
}

/** Stops when the API has run out of threads. */
export async function crashCache(frame: Frame): Promise<void> {
  await frame.getByRole('menuitem', { name: 'Crash it' }).click();
  await frame.getByRole('list', { name: 'Chain of causes' }).getByRole('button').nth(1).click();
}

export async function showBrokenDesign(workbench: Workbench): Promise<void> {
  const frame = await openShop(workbench);
  for (const [caller, name] of SHOP) await addBox(frame, caller, name);
  await tidyUp(frame);
  await openMenuOfCache(frame);
  await crashCache(frame);
}

const SHORTENER = `flowchart LR
  users[Users] --> cdn[CDN] --> api["Link service<br/>in both regions"]
  api -- "GET /{code}" --> cache[(Redis)]
  api --> db[("DynamoDB global table<br/>random code, conditional write")]`;

/** The review of a mock interview that went well. */
export async function showVerdict(workbench: Workbench): Promise<void> {
  await closeSideBar(workbench);
  await choose(workbench, 'Mock Interview', 'Design a URL shortener');
  const frame = await drawn(workbench, 'Mock interview: design');
  const press = (name: string) => buttonOf(frame, name).click();
  const write = (name: string, text: string) => frame.getByRole('textbox', { name, exact: true }).fill(text);
  const estimate = async (...numbers: string[]) => {
    for (const [place, number] of numbers.entries()) await frame.locator('.estimates input').nth(place).fill(number);
  };

  await press('Start');
  for (const question of [
    'How many links a day? Do they expire?',
    'What is the latency target? Where are the users?',
  ]) {
    await frame.getByPlaceholder('Ask a clarifying question').fill(question);
    await press('Ask');
    await frame.getByText(question.split('? ')[1]!).waitFor();
  }
  await write('Sum up the requirements', 'Create and redirect, with 100 reads for each write. Links never change.');
  await press('Next: Estimates');
  await estimate('40', '10k', '20', '200');
  await press('Next: API');
  await write('Your endpoints, one on each line', 'POST /links {url} -> 201 {code}\nGET /{code} -> 302');
  await press('Next: Data model');
  await write('Your tables, with their keys', 'links(code PK, url, owner_id, created_at)');
  await press('Next: High-level design');
  await write(
    'Explain your drawing',
    'The CDN caches each redirect. A miss reaches the service in the same region, which reads its replica of the table. A new code is seven random characters, written only if absent.',
  );
  await press('Mermaid text');
  await write('Your design as a Mermaid flowchart', SHORTENER);
  await press('Hand in the design');

  for (const step of [1, 2]) {
    await frame.getByRole('heading', { name: `Walkthrough, ${step} of 2` }).waitFor();
    await frame.getByRole('button', { name: 'Confirm', disabled: false }).click();
  }
  await press('Continue');
  await write('Your answer', 'The CDN takes most of it, and the table is partitioned by code.');
  await estimate('100k', '6000');
  await press('Answer');
  await write('Statements', 'shorten:\n  insert into link values (uuid(), :url)');
  await frame.locator('.probing-reply [type=submit]').first().click();
  await frame.getByText('That holds.').waitFor();
  await press('Continue');
  await answerDives(frame, await coreDives('url-shortener'));
  await write('Sum up', 'We accept rough click counts from the logs of the CDN. Creation is rate-limited by account.');
  await press('Finish and get the review');
  await frame.getByRole('heading', { name: 'Your review' }).waitFor();
}

/** Takes the first approach that fits in each dive, and answers its follow-ups right. */
async function answerDives(frame: Awaited<ReturnType<typeof drawn>>, dives: readonly Dive[]): Promise<void> {
  const press = (name: string) => buttonOf(frame, name).click();
  const answer = async (text: string): Promise<void> => {
    await frame.locator('.probing-reply').getByRole('textbox').fill(text);
    await press('Answer');
  };
  for (let left = divesIn(); left > 0; left--) {
    await frame.locator('.probing-reply textarea').waitFor();
    const title = await frame.locator('.probing h2').innerText();
    const { says, probes } = dives.find((dive) => dive.title === title)!.approaches.find(({ unfit }) => !unfit)!;
    await answer('I would start with the simplest approach that fits.');
    await press(says);
    for (const probe of probes.filter(({ kind }) => kind === 'number' || kind === 'choice').slice(0, LEVELS)) {
      await frame.getByText(probe.ask).waitFor();
      if (probe.kind === 'number') await answer(probe.value.toFixed(2));
      if (probe.kind === 'choice') await press(probe.options.find(({ pushback }) => !pushback)!.text);
    }
  }
  await press('Continue');
}
