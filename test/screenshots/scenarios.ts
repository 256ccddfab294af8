/** The pictures of the product, with the steps that `npm run screenshots` takes in a VS Code window before each one. */
import { copyFile } from 'node:fs/promises';
import path from 'node:path';
import type { Frame, Locator } from 'playwright-core';
import { inProject } from '#scripts/lib/project.ts';
import type { Workbench } from '#harness/workbench.ts';
import {
  choose,
  waitForPanel,
  expand,
  openFile,
  openFreePlay,
  openSimulation,
  press,
  searchForSplitBrain,
  showTopics,
  title,
  treeItem,
} from '../host/ui/learner.ts';
import { showCoach } from './coach.ts';
import { showBrokenDesign, showDrill, showMock } from './design.ts';
import { showFailingExercise, showFailingRun } from './exercise.ts';
import { showDoubleSale } from './flow.ts';
import { showSpokenRace } from './interview.ts';
import { closeSideBar } from './side-bar.ts';
import { LAPTOP, TALL } from './window.ts';

export interface ScreenshotScenario {
  /** The pictures are <name>-light.png, <name>-dark.png, <name>-hc-dark.png and <name>-hc-light.png. */
  readonly name: string;
  /** Prepares the window for the picture. */
  readonly prepare: (workbench: Workbench) => Promise<unknown>;
  /** The folders in test/fixtures/extensions that the window needs. */
  readonly extensions?: readonly string[];
}

export const screenshotScenarios: readonly ScreenshotScenario[] = [
  { name: 'topics', prepare: showCourse },
  { name: 'lesson', prepare: showLesson },
  { name: 'scene', prepare: showSceneOfLesson },
  { name: 'raft', prepare: showElection },
  { name: 'raft-logs', prepare: showLogRepair },
  { name: 'simulators', prepare: showGallery },
  { name: 'cap', prepare: showCap },
  { name: 'inside', prepare: showFailover },
  { name: 'puzzle', prepare: (workbench) => showScene(workbench, 'Lose a committed entry', 1) },
  { name: 'interview-questions', prepare: showInterviewQuestions },
  { name: 'saga', prepare: (workbench) => showScene(workbench, 'The orchestrator crashes mid-order', 3) },
  { name: 'dynamodb', prepare: (workbench) => showScene(workbench, 'Split for heat', 3) },
  { name: 'space-time', prepare: showSpaceTime },
  { name: 'search', prepare: showSearch },
  { name: 'scenario', prepare: showScenario },
  { name: 'design', prepare: showBrokenDesign },
  { name: 'flow', prepare: showDoubleSale },
  { name: 'exercise', prepare: showFailingExercise },
  { name: 'failing-run', prepare: showFailingRun },
  { name: 'questions', prepare: showQuestions },
  { name: 'drill', prepare: showDrill },
  { name: 'mock', prepare: showMock },
  { name: 'interview', prepare: showSpokenRace, extensions: ['stand-in-model'] },
  { name: 'coach', prepare: showCoach, extensions: ['stand-in-model'] },
  { name: 'walkthrough', prepare: showWalkthrough },
];

/** Waits until a simulator has paused on the moment that proves its experiment. */
async function waitForProof(frame: Frame): Promise<void> {
  await frame.getByRole('button', { name: 'Keep playing' }).waitFor();
}

/** The same three actions give a stale read and a refusal. */
async function showCap(workbench: Workbench): Promise<void> {
  await closeSideBar(workbench);
  const frame = await openFreePlay(workbench, 'CAP');
  const available = frame.getByRole('group', { name: /^AP/ });
  const consistent = frame.getByRole('group', { name: /^CP/ });
  await available.locator('[data-gap]').last().click();
  await consistent.getByText('Cut off: 1 of 3').waitFor();
  const send = async (client: string, request: string): Promise<void> => {
    await available.locator('.cluster-client', { hasText: client }).click();
    await frame.getByRole('menuitem', { name: request }).click();
  };
  await send('Ana', 'Set price to 11');
  await consistent.getByText(/sets price = 11.*OK/).waitFor();
  await frame.getByRole('button', { name: 'Pause', exact: true }).click();
  await send('Cleo', 'Read price');
  await consistent.getByText('Not available').waitFor();
  await waitForProof(frame);
}

/** A candidate with two of the three votes that it needs. */
async function showElection(workbench: Workbench): Promise<void> {
  await closeSideBar(workbench);
  const frame = await openFreePlay(workbench, 'Raft');
  await frame.getByRole('button', { name: /^Experiment 1/ }).click();
  await frame.getByRole('menuitem', { name: /Replace the leader/ }).click();
  // The opening's write plays first.
  await frame.getByText('answered OK').first().waitFor();
  const pause = frame.getByRole('button', { name: 'Pause', exact: true });
  if (await pause.isVisible()) await pause.click();
  // Where nothing else lies ahead, a step goes to a heartbeat, so the same follower times out in every recording.
  await press(frame, 'Step forward', 1);
  await frame.locator('.network-disc[data-rank=leader]').click();
  await frame.getByRole('menuitem', { name: /^Crash/ }).click();
  const votes = frame.locator('[data-rank=contender] [data-answer=yes]');
  for (let steps = 0; steps < 12; steps++) {
    await press(frame, 'Step forward', 1);
    if ((await votes.count()) >= 2) return;
  }
  throw new Error('No candidate got a second vote.');
}

/** A new leader overwrites the entry that the old leader couldn't commit. */
async function showLogRepair(workbench: Workbench): Promise<void> {
  await closeSideBar(workbench);
  const frame = await openFreePlay(workbench, 'Raft');
  await frame.getByRole('button', { name: /^Experiment \d/ }).click();
  await frame.getByRole('menuitem', { name: /Overwrite a log entry/ }).click();
  await frame.getByRole('button', { name: 'Show me' }).click();
  await waitForProof(frame);
}

/** DynamoDB's leader crashes, and a write fails until the next leader has waited out the old lease. */
async function showFailover(workbench: Workbench): Promise<void> {
  await closeSideBar(workbench);
  const frame = await openFreePlay(workbench, 'DynamoDB');
  await frame.locator('[role=img] [data-node="0"]').first().click();
  await frame.getByRole('menuitem', { name: /^Crash/ }).click();
  await frame.getByText('No leader').first().waitFor();
  await frame.getByRole('button', { name: 'Ana: Set the stock to 20' }).click();
  await waitForProof(frame);
}

async function showInterviewQuestions(workbench: Workbench): Promise<void> {
  await workbench.page.setViewportSize(TALL);
  await showTopics(workbench);
  await workbench.command(title('Interview Questions'));
  const list = await waitForPanel(workbench, 'Interview Questions');
  await list.getByRole('button', { name: 'Read: The CAP theorem' }).click();
  await (await workbench.webview('The CAP theorem')).getByText('The short answer').waitFor();
}

/** A course in progress: what is done, what comes next, and the parts of a topic. */
async function showCourse(workbench: Workbench): Promise<void> {
  const lesson = 'CAP and PACELC';
  await showTopics(workbench);
  await choose(workbench, 'Open Lesson', 'Partial failures, networks and clocks');
  await waitForPanel(workbench, 'Partial failures, networks and clocks');
  await workbench.command(title('Mark as Done'));
  await choose(workbench, 'Open Lesson', lesson);
  await waitForPanel(workbench, lesson);
  for (const name of ['Fundamentals', lesson]) await expand(workbench, name);
  await treeItem(workbench, /^Go deeper/).waitFor();
}

/** The opening of a lesson, with its first scene at a prediction. */
async function showLesson(workbench: Workbench): Promise<void> {
  await workbench.page.setViewportSize(TALL);
  await showTopics(workbench);
  await choose(workbench, 'Open Lesson', 'CAP and PACELC');
  const lesson = await waitForPanel(workbench, 'CAP and PACELC');
  await goToPage(lesson.getByRole('figure', { name: 'A failover during a partition' }), 4);
  await lesson.getByRole('heading', { name: 'CAP and PACELC' }).scrollIntoViewIfNeeded();
}

async function showSceneOfLesson(workbench: Workbench): Promise<void> {
  await closeSideBar(workbench);
  await choose(workbench, 'Open Lesson', 'CAP and PACELC');
  const lesson = await waitForPanel(workbench, 'CAP and PACELC');
  // Until the figure has loaded, its button opens the simulator beside the lesson, with room for only one store.
  await lesson.locator('.figure .cluster-client').first().waitFor();
  await lesson.getByRole('button', { name: 'Open in the simulator' }).first().click();
  await goToPage(await waitForPanel(workbench, 'A failover during a partition'), 5);
}

async function showScene(workbench: Workbench, scene: string, page: number): Promise<Frame> {
  await closeSideBar(workbench);
  const frame = await openSimulation(workbench, scene);
  await goToPage(frame, page);
  return frame;
}

/** Continues to a page of the scene's story, past its questions; the first is 1. */
async function goToPage(frame: Frame | Locator, page: number): Promise<void> {
  for (let shown = 2; shown <= page; shown++) {
    const skip = frame.getByRole('button', { name: 'Skip the question' });
    await ((await skip.isVisible()) ? skip : frame.getByRole('button', { name: 'Next', exact: true })).click();
    await frame.getByText(new RegExp(`^(?:${shown} of \\d+|You’ve seen this scene\\.)$`)).waitFor();
    await frame.getByRole('button', { name: 'Skip', exact: true }).waitFor({ state: 'detached' });
  }
}

async function showGallery(workbench: Workbench): Promise<void> {
  await workbench.page.setViewportSize(LAPTOP);
  await closeSideBar(workbench);
  await workbench.command(title('Simulators'));
  await (await waitForPanel(workbench, 'Simulators')).locator('.gallery-card:nth-child(8) .motif').first().waitFor();
}

/** A close look at an election, and what could have caused it. */
async function showSpaceTime(workbench: Workbench): Promise<void> {
  await closeSideBar(workbench);
  const frame = await openSimulation(workbench, 'Leader election from a cold start');
  await goToPage(frame, 3);
  await frame.getByRole('button', { name: 'Details', exact: true }).click();
  await frame.getByRole('button', { name: 'Space-time', exact: true }).click();
  const diagram = frame.getByLabel(/^Space-time diagram, \d+ events/);
  for (const [key, times] of [
    ['ArrowRight', 2],
    ['+', 7],
    ['ArrowRight', 6],
  ] as const)
    for (let count = 0; count < times; count++) await diagram.press(key);
  await frame
    .getByText(/past: \d+ events/)
    .first()
    .waitFor();
}

/** A search that has found two leaders in one term, beside the run. */
async function showSearch(workbench: Workbench): Promise<void> {
  await closeSideBar(workbench);
  const frame = await openFreePlay(workbench, 'Raft');
  await searchForSplitBrain(frame);
  await frame.getByRole('button', { name: 'Open the run' }).click();
  const found = await waitForPanel(workbench, 'Found: Two leaders were elected in one term after 8 steps');
  await found.getByRole('region', { name: 'Violation', exact: true }).waitFor();
  await frame.getByRole('heading', { name: /were elected in one term after/ }).scrollIntoViewIfNeeded();
}

/** A scenario after a run, with the result beside each claim. */
async function showScenario(workbench: Workbench): Promise<void> {
  const { page } = workbench;
  await copyFile(
    inProject('samples/workspace/scenarios/old-leader.dsim'),
    path.join(folderOf(workbench), 'old-leader.dsim'),
  );
  await closeSideBar(workbench);
  await openFile(workbench, 'old-leader.dsim');
  await page.locator('.codelens-decoration a', { hasText: 'Run' }).first().click();
  await page.locator('.view-line', { hasText: 'passes with 50 seeds' }).first().waitFor();
}

/** A wrong answer, with its explanation. */
async function showQuestions(workbench: Workbench): Promise<void> {
  await closeSideBar(workbench);
  await choose(workbench, 'Open Questions', 'CAP and PACELC');
  const frame = await waitForPanel(workbench, 'Questions: CAP and PACELC');
  await frame.getByLabel(/^None\. The store is CP/).check();
  await frame.getByRole('button', { name: 'Check answer', exact: true }).click();
  await frame.getByText('It gives up availability only where it has to.').waitFor();
  await frame.getByRole('heading', { name: 'CAP and PACELC' }).scrollIntoViewIfNeeded();
}

async function showWalkthrough(workbench: Workbench): Promise<void> {
  await showTopics(workbench);
  await workbench.command(title('Get Started'));
  await workbench.page.locator('.gettingStartedContainer .step-title').first().waitFor();
}

function folderOf({ workspace }: Workbench): string {
  if (workspace === undefined) throw new Error('The window has no folder.');
  return workspace;
}
