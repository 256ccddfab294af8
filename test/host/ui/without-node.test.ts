// @tag second-half
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inProject } from '#scripts/lib/project.ts';
import { openWithoutNode, type Window } from '#harness/workbench.ts';
import { KEY, startStandIn } from '../../hosts/vscode/language-model/services/stand-in.ts';
import {
  expand,
  choose,
  chooseInterview,
  connectKey,
  waitForPanel,
  openFreePlay,
  openSimulation,
  position,
  press,
  searchForSplitBrain,
  showDetails,
  title,
  treeItem,
} from './learner.ts';

const FILES = {
  'shop.mmd': `flowchart LR
  users[1,000 users] --> api[API x2] --> db[(PostgreSQL)]
`,
  'typo.dsim': 'scenario "A typo"\nsystem "./shop.mmd"\nat 1s { crash apy }\n',
  'outage.dsim':
    'scenario "An outage"\nsystem "./shop.mmd"\nuntil 1s\nat 500ms { crash api }\nfinally: api is crashed\n',
  'service.dsim': 'scenario "Mine"\nsystem "./node.ts"\nuntil 1s\n',
};

const ELSEWHERE = 'requires desktop VS Code or a codespace.';

/** A script for the page. The browser's private files take the place of the folder that a person would choose. */
function writing(files: Readonly<Record<string, string>>): string {
  return `(async () => {
    const root = await (await navigator.storage.getDirectory()).getDirectoryHandle('mine', { create: true });
    showDirectoryPicker = async () => root;
    for (const [path, text] of Object.entries(${JSON.stringify(files)})) {
      let folder = root;
      for (const name of path.split('/').slice(0, -1)) folder = await folder.getDirectoryHandle(name);
      const file = await (await folder.getFileHandle(path.split('/').at(-1), { create: true })).createWritable();
      await file.write(text);
      await file.close();
    }
  })()`;
}

describe('the extension in a browser, without Node', () => {
  let window: Window;

  before(async () => {
    window = await openWithoutNode({ 'distributedSystemsMastery.exerciseLanguage': 'python' });
  });
  after(() => window.close());

  const closeEditors = () => window.command('View: Close All Editors');
  const notification = (text: string) => window.page.locator('.notifications-toasts').getByText(text).waitFor();
  const showing = (text: string) => window.page.locator('.editor-instance .view-line', { hasText: text });
  const open = async (name: string): Promise<void> => {
    await closeEditors();
    await window.command('File: Focus on Files Explorer');
    await treeItem(window, name).click();
  };

  it('shows the course, and a lesson with its figure and its diagram', async () => {
    await window.command('Focus on Topics View');
    await treeItem(window, /^Home/).click();
    await (await waitForPanel(window, 'Home')).getByRole('button', { name: 'Learn from the start' }).click();
    const lesson = await waitForPanel(window, 'Partial failures, networks and clocks');
    await lesson.locator('img[src^="data:image/svg"]').first().waitFor();
    const figure = lesson.locator('.figure').first();
    await figure.locator('.story-forward').click();
    await figure.getByText(/^2 of \d+$/).waitFor();
  });

  it('plays a scene, and searches for a violation on a thread', async () => {
    const scene = await openSimulation(window, 'Two requests, no answer');
    await showDetails(scene);
    await press(scene, 'Step forward', 2);
    assert.match(await position(scene).innerText(), /step 11 of 52/);
    await searchForSplitBrain(await openFreePlay(window, 'Raft'));
  });

  it('keeps progress when the page is loaded again', async () => {
    await window.reload();
    await window.command('Focus on Topics View');
    for (const name of ['Fundamentals', 'Partial failures']) await expand(window, name);
    await treeItem(window, /^Lesson, in progress, next step/).waitFor();
  });

  it('offers to open a local folder, starts the exercise there in TypeScript, and runs a design', async () => {
    const { page } = window;
    await page.evaluate(writing(FILES));
    await choose(window, 'Start Exercise from Starter Code', 'Lamport clocks');
    await page.locator('.notifications-toasts').getByRole('button', { name: 'Open Folder…' }).click();
    await notification(`Python ${ELSEWHERE} Here, the exercise starts in TypeScript.`);
    await page.locator('.monaco-editor', { hasText: 'LamportClock' }).waitFor();
    await open('shop.mmd');
    await page.getByText('Run This Design').click();
    const design = await waitForPanel(window, 'Design: shop.mmd');
    await design.getByText('At 100 req/s, the design meets both goals.').waitFor();
    await design.getByRole('tab', { name: 'Flow' }).click();
    await design.getByRole('button', { name: 'One buyer per seat', exact: true }).click();
    await design
      .getByRole('textbox', { name: 'Statements' })
      .fill('select holder from seat\nif holder is not null return 409\nupdate seat set holder = :user');
    await design.getByText('Unsafe. Ana and Ben both hold seat 1.').waitFor();
  });

  it('checks a scenario against its design, and runs it', async () => {
    const { page } = window;
    await open('typo.dsim');
    await window.command('Problems: Focus on Problems View');
    await page
      .locator('.part.panel')
      .getByText('There is no node, group or role "apy" here. Did you mean "api"?')
      .waitFor();
    await open('outage.dsim');
    await window.command(title('Run Scenario'));
    await page.getByRole('status', { name: /^An outage: / }).waitFor();
    await page.getByText('Open in panel').click();
    await waitForPanel(window, 'An outage');
  });

  it('opens the exercise again', async () => {
    await closeEditors();
    await choose(window, 'Open Exercise', 'Lamport clocks');
    await window.page.locator('.monaco-editor', { hasText: 'LamportClock' }).waitFor();
  });

  it('grades it, and opens the failing run', async () => {
    const { page } = window;
    await window.command(title("Run the Exercise's Tests"));
    await page.getByRole('status', { name: 'Lamport clocks: 0 of 2 tests pass.' }).waitFor();
    await window.command(title('Open the Failing Run'));
    await (
      await waitForPanel(window, 'Lamport clocks')
    )
      .locator('[aria-current]', { hasText: '1.1 Local events advance' })
      .waitFor();
  });

  it('grades what was just typed into the editor', async () => {
    const { page } = window;
    const solution = inProject('exercises/core/topics/time-and-order/exercises/lamport-clocks/solution/index.ts');
    await closeEditors();
    await page.evaluate(
      writing({ 'exercises/lamport-clocks/index.ts': `Not code.\n${readFileSync(solution, 'utf8')}` }),
    );
    await choose(window, 'Open Exercise', 'Lamport clocks');
    await showing('Not code.').click();
    await page.keyboard.press('Home');
    await page.keyboard.type('// ');
    await window.command(title("Run the Exercise's Tests"));
    await window.webview('Lamport clocks').then((solved) => solved.getByText('Compare your code').waitFor());
  });

  it('says where programs and packs work', async () => {
    await window.command(title('New Course Pack'));
    await notification(`Working with your own packs ${ELSEWHERE}`);
    await open('service.dsim');
    await window.page.getByText('Open in panel').click();
    await notification(`Running your own program or service ${ELSEWHERE}`);
  });

  it('connects a model with a key, whose libraries are a file of their own', async () => {
    const standIn = await startStandIn('compatible');
    try {
      standIn.replies.push(['Ready'], ['Where would you like to start?']);
      await chooseInterview(window, 'URL shortener', 'tinyurl');
      const interview = await waitForPanel(window, /^Mock interview: /u);
      await connectKey(window, interview, standIn.host, KEY, 'large');
      await interview.getByRole('button', { name: 'Start the interview' }).click();
      await interview.getByText('Where would you like to start?').waitFor();
      assert.doesNotMatch(readFileSync(inProject('dist/web/extension.js'), 'utf8'), /AI_APICallError/u);
    } finally {
      standIn.close();
    }
  });
});
