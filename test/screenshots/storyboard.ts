/**
 * The front page's recording, which follows Raft's election through a simulator, a what-if and an exercise. The coach's
 * replies are scripted and the learner's bug is planted, whereas the runs and the tests are real.
 */
import { format } from 'oxfmt';
import type { Frame, Locator } from 'playwright-core';
import { until } from '#harness/until.ts';
import { insist, type Workbench } from '#harness/workbench.ts';
import { answer, choose, closeEditors, press, waitForPanel } from '../host/ui/learner.ts';
import { openScriptedCoach } from './coach.ts';
import { openElection, readElection, waitForFailure } from './exercise.ts';
import { Recorder, type RecordedFrame } from './recorder.ts';
import { closeSideBar } from './side-bar.ts';
import { wear } from './window.ts';

/** The README shows the window 800 pixels wide, and its text has to stay readable. */
export const VIEWPORT = { width: 960, height: 680 };

/** These settings leave the room to the pages and the code, and keep the window still between two actions. */
const settings = {
  'breadcrumbs.enabled': false,
  'editor.cursorBlinking': 'solid',
  'editor.folding': false,
  'editor.lightbulb.enabled': 'off',
  'editor.matchBrackets': 'never',
  'editor.occurrencesHighlight': 'off',
  'editor.renderLineHighlight': 'none',
  'editor.renderWhitespace': 'none',
  'editor.scrollbar.horizontal': 'hidden',
  'editor.scrollbar.vertical': 'hidden',
  'editor.wordWrap': 'off',
  'workbench.activityBar.location': 'hidden',
  'workbench.reduceMotion': 'on',
};

const QUESTION = 'What if a server forgets its vote in a crash?';
/** The planted bug: a voter writes its vote, but replies without a sync. */
const UNSYNCED_VOTE = `
const { store } = this.#context;
store.set('votedFor', candidate);
store.set('term', term);

`;
/** The characters that fit beside the exercise's page. */
const CODE_WIDTH = 62;
const MAX_STEPS_OF_ELECTION = 20;

const button = (frame: Frame, name: string | RegExp): Locator =>
  frame.getByRole('button', { name, exact: true, disabled: false }).first();

export async function record(workbench: Workbench): Promise<readonly RecordedFrame[]> {
  const { page } = workbench;
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await closeSideBar(workbench);
  await wear(workbench, 'light', settings);
  await page.locator('.part.activitybar').waitFor({ state: 'hidden' });
  await closeEditors(workbench);
  const recorder = new Recorder(page);
  const simulator = await openRaft(workbench);
  await breakIt(simulator, recorder);
  await askWhatIf(workbench, simulator, recorder);
  await closeEditors(workbench);
  await writeIt(workbench, recorder);
  return recorder.frames;
}

/** The simulator's clock never runs, so every recording has the same election. */
async function openRaft(workbench: Workbench): Promise<Frame> {
  await insist('Opening Raft', async () => {
    await choose(workbench, 'Open Simulation', 'Free play');
    await answer(workbench, 'Choose a simulator', 'Raft');
  });
  const simulator = await waitForPanel(workbench, 'Raft');
  await button(simulator, /^Experiment 1/).click();
  await simulator.getByRole('menuitem', { name: /Replace the leader/ }).click();
  await simulator.getByRole('heading', { name: 'Replace the leader' }).waitFor();
  // The simulator would go on after a crash unless it's paused. Both clicks share a task, so no time passes between them.
  await button(simulator, 'Play').evaluate((toggle) => {
    toggle.click();
    toggle.click();
  });
  return simulator;
}

async function breakIt(simulator: Frame, recorder: Recorder): Promise<void> {
  const leader = simulator.locator('.network-disc[data-rank=leader]');
  const votes = simulator.locator('[data-rank=contender] [data-answer=yes]');
  await recorder.caption("1. Break it: crash Raft's leader");
  await recorder.hold(1_000);
  await recorder.click(leader);
  await recorder.click(simulator.getByRole('menuitem', { name: /^Crash/ }));
  await leader.waitFor({ state: 'detached' });
  await recorder.hold(1_000);
  // Only a step that changes the count gets a frame, because each frame of the whole picture adds 20 KB.
  for (let steps = 0; !(await leader.isVisible()); steps++) {
    if (steps === MAX_STEPS_OF_ELECTION) throw new Error('Raft elected no new leader.');
    const before = await votes.count();
    await press(simulator, 'Step forward', 1);
    const count = await votes.count();
    if (count === before) continue;
    if (count === 2) await recorder.cover('Learn a protocol in VS Code: break it, ask what if, write it', 2_500);
    await recorder.caption('1. Break it: the other servers elect a new leader');
    await recorder.hold(1_400);
  }
}

async function askWhatIf(workbench: Workbench, simulator: Frame, recorder: Recorder): Promise<void> {
  const coach = await openScriptedCoach(workbench, simulator);
  await recorder.caption("2. Ask what if: the coach's words are scripted here");
  await recorder.hold(600);
  await recorder.type(coach.getByRole('textbox', { name: 'Your question' }), QUESTION);
  await recorder.click(button(coach, 'Send'));
  await button(coach, /^Watch it/).waitFor();
  await recorder.hold(3_000);
  await recorder.click(button(coach, /^Watch it/));
  const run = await waitForPanel(workbench, /^What if: /);
  await recorder.caption('2. Ask what if: the run is real, and ends with two leaders');
  for (const [caption, milliseconds] of [
    ['n2 wins term 1', 1_600],
    ['n1 crashes, and', 1_600],
    ['n1 restarts and', 3_000],
  ] as const) {
    await button(run, 'Next').click();
    await run.getByText(caption).filter({ visible: true }).first().waitFor();
    await button(run, 'Skip').waitFor({ state: 'detached' });
    await recorder.hold(milliseconds);
  }
}

async function writeIt(workbench: Workbench, recorder: Recorder): Promise<void> {
  const { page } = workbench;
  const code = await writeFaultyElection();
  const exercise = await openElection(workbench, code);
  const editor = page.locator('.editor-instance .monaco-editor');
  await until(async () => (await editor.boundingBox())!.width > 0.6 * VIEWPORT.width, 'the code has the wider column');
  await editor.click();
  await workbench.command('Go to Line/Column...');
  const line = code.split('\n').findIndex((text) => text.includes("store.set('votedFor', candidate)")) + 1;
  await page.locator('.quick-input-widget input[type="text"]').fill(`:${line}`);
  await page.locator('.view-line', { hasText: "store.set('votedFor', candidate)" }).waitFor();
  await page.keyboard.press('Enter');
  await page.locator('.quick-input-widget').waitFor({ state: 'hidden' });
  await recorder.caption('3. Write it: test your own Raft under crashes');
  await recorder.hold(1_600);
  await recorder.click(button(exercise, 'Run Tests'));
  await waitForFailure(exercise);
  // A mark's words are generated content, so only the decoration's class can be found.
  await page.locator('.view-line [class*="TextEditorDecorationType"]').first().waitFor({ state: 'attached' });
  // The page is too narrow to show the task and the failure's picture at once. Its buttons stick to the top.
  await exercise.locator('.exercise-failure').evaluate((failure) => {
    failure.style.scrollMarginTop = '42px';
    failure.scrollIntoView();
  });
  await recorder.caption('3. Write it: a test catches the bug that we planted, and marks its line');
  await recorder.hold(5_500);
}

/** The solution with the planted bug. It loses its comments, which would describe the correct code. */
async function writeFaultyElection(): Promise<string> {
  const faulty = (await readElection('solution/index.ts'))
    .replaceAll(/^ *(?:\/\*\*[^]*?\*\/|\/\/.*)\n/gm, '')
    .replace(/(?<=async #answer\([^]*)await this\.#save\(\);/, UNSYNCED_VOTE);
  return (await format('index.ts', faulty, { printWidth: CODE_WIDTH, singleQuote: true })).code;
}
