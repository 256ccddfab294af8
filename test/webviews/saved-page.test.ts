// @tag second-half
/** Pages as people get them: a file that a browser opens, without the editor or a network. It needs a whole build. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { launchChromium } from '#scripts/lib/chromium.ts';
import { inProject } from '#scripts/lib/project.ts';
import { scenarioWorker } from '#scripts/lib/scenario-worker.ts';
import { writePage } from '#hosts/cli/page.ts';
import { storedProgramRun } from '#programs/maelstrom/stored.ts';
import { WORKLOADS } from '#programs/maelstrom/workloads/workloads.ts';
import type { SceneView } from '#shared/contract/simulation/simulation.ts';
import { buildDesignPage } from '#simulation/html-export/design-page.ts';
import { renderPageHtml } from '#simulation/html-export/html.ts';
import { collectModules } from '#simulation/html-export/modules.ts';
import type { PageHeading, PageContent } from '#simulation/html-export/page.ts';
import { buildPanelPage } from '#simulation/html-export/panel-page.ts';
import { createPool } from '#simulation/workers/worker-pool.ts';
import { createSession, replayRun } from '#simulation/sessions/opening.ts';
import type { Session } from '#simulation/sessions/session.ts';
import { simulations } from '#simulation/catalog/registry.ts';
import { programFor, State } from '../programs/maelstrom/programs.ts';
import { play } from '../programs/maelstrom/virtual.ts';
import { runScenarioText, scenarioOf } from './simulation/panel.ts';
import { expectSteadyPicture } from './simulation/steady.ts';

const HOSTILE: PageHeading = {
  title: '</title><script>alert(1)</script> $& “Raft”',
  words: '<img src=x> & more\n</p>two',
};

function pageOf(session: Session, scene: SceneView | null = null): Promise<PageContent> {
  const notebook = { answers: {}, predictions: {}, bookmarks: [] };
  return buildPanelPage(session, { title: 'A run', scene }, notebook);
}

describe('a saved page', () => {
  let browser: Browser;
  let folder: string;
  /** Errors, breaches of the content policy, and requests for anything but the file. */
  let problems: string[];

  before(async () => {
    browser = await launchChromium();
    folder = mkdtempSync(path.join(tmpdir(), 'saved-page-'));
  });
  beforeEach(() => void (problems = []));
  afterEach(() => assert.deepEqual(problems, []));
  after(async () => {
    await browser.close();
    rmSync(folder, { recursive: true });
  });

  async function open(content: PageContent, options: BrowserContextOptions = {}, file = 'run.html'): Promise<Page> {
    writeFileSync(path.join(folder, 'run.html'), await renderPageHtml(HOSTILE, content, inProject('dist')));
    const page = await browser.newPage({ offline: true, ...options });
    page.on('pageerror', ({ message }) => problems.push(message));
    page.on('console', (line) => void (line.type() === 'error' && problems.push(line.text())));
    page.on('request', (request) => void (/^(file|blob):/.test(request.url()) || problems.push(request.url())));
    await page.goto(pathToFileURL(path.join(folder, file)).href);
    return page;
  }

  async function raft(): Promise<Session> {
    const session = await createSession('raft');
    await session.seek({ time: 1_000_000 });
    await session.seek({ step: 40 });
    return session;
  }

  it('opens at its moment with its words as text, and steps, rewinds and branches by keyboard', async () => {
    const page = await open(await pageOf(await raft()));
    await page.getByText('step 40 of').waitFor();
    assert.deepEqual(
      [await page.title(), await page.locator('.page-head').innerText()],
      [HOSTILE.title, `${HOSTILE.title}\n\n${HOSTILE.words}`],
    );
    const play = (await page.getByRole('button', { name: 'Play', exact: true }).boundingBox())!;
    assert.ok(play.y + play.height <= page.viewportSize()!.height, 'Play is in sight below the heading.');
    await page.getByRole('button', { name: 'Details' }).click();
    for (const [key, step] of [
      ['ArrowRight', 41],
      ['ArrowLeft', 40],
      ['ArrowLeft', 39],
    ] as const) {
      await page.keyboard.press(key);
      await page.getByText(`step ${step} of`).waitFor();
    }
    await page.getByRole('button', { name: 'Send' }).or(page.locator('.command vscode-button')).first().click();
    await page.getByRole('button', { name: /^Branch: / }).waitFor();
    await page.getByRole('tab', { name: 'Events' }).waitFor();
    assert.deepEqual(await page.getByRole('tab').allInnerTexts(), [
      'Events',
      'Node',
      'Messages',
      'Branches',
      'Properties',
      'Parameters',
    ]);
    assert.equal(await page.getByRole('button', { name: /Export|Save|Compare/ }).count(), 0);
  });

  it('fits a phone, follows the dark theme, and prints light and without controls', async () => {
    const page = await open(await pageOf(await raft()), { viewport: { width: 360, height: 740 }, colorScheme: 'dark' });
    await page.getByText('step 40 of').waitFor();
    const look = async () => [
      await page.evaluate(() => getComputedStyle(document.body).backgroundColor),
      ...(await Promise.all(
        ['.network-graph', '.sentence', '.transport'].map((part) => page.locator(part).first().isVisible()),
      )),
    ];
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
    assert.deepEqual(await look(), ['rgb(31, 31, 31)', true, true, true]);
    await page.emulateMedia({ media: 'print' });
    assert.deepEqual(await look(), ['rgb(255, 255, 255)', true, true, false]);
  });

  it('keeps the picture of a scene in its place on a phone', async () => {
    const { session, scene } = runScenarioText(scenarioOf('challenges', 'from-the-future'));
    const page = await open(await pageOf(session, scene), { viewport: { width: 360, height: 740 } });
    // The page's own heading comes first.
    await page.locator('.player').evaluate((player) => player.scrollIntoView({ block: 'end' }));
    await expectSteadyPicture(page);
  });

  it('plays back what a program did, also in a sandboxed frame', async () => {
    const outcome = await play('g-set', () => programFor('g-set', new State()), { rate: 10 });
    const { session } = await replayRun(await storedProgramRun('./set', WORKLOADS['g-set'], outcome));
    await session.seek({ step: 12 });
    writeFileSync(
      path.join(folder, 'slide.html'),
      '<iframe sandbox="allow-scripts" src="run.html" width="960" height="600"></iframe>',
    );
    const frame = (await open(await pageOf(session), {}, 'slide.html')).frameLocator('iframe');
    await frame.getByText('step 12 of').waitFor();
    await frame.getByRole('slider').press('End');
    await frame.getByText(outcome.judgment.message).first().waitFor();
  });

  it('has a design’s drawing, and its table, whose rows open as runs', async () => {
    const pool = createPool({ script: scenarioWorker(), scenes: [], size: 1 });
    const text =
      'flowchart LR\n  users[Users] --> api["API <i>&</i>"] --> db[(PostgreSQL)]\n  %% users: 250 requests a second';
    const content = (await buildDesignPage(text, pool, () => undefined).finally(() => pool.stop()))!;
    const page = await open(content);
    await page
      .getByRole('application', { name: 'Whiteboard' })
      .getByRole('group', { name: /^PostgreSQL/ })
      .waitFor();
    const { breaks } = content.design!;
    assert.deepEqual(
      await page.locator('.page-breaks li').allInnerTexts(),
      breaks.map(({ headline, details, check }) => `${headline} → ${details}${check ? ` ${check}` : ''}`),
    );
    assert.match(
      await page.locator('.page-notes').innerText(),
      /Exact runs confirm how each overload and delay begins/,
    );
    for (const row of [1, 2]) {
      await page.locator('.page-breaks a').nth(row).click();
      await page.getByText(`step ${content.runs[breaks[row]!.run!]!.session.cursor.step} of`).waitFor();
    }
  });

  it('comes from a run file on the command line, and opens at the time that is asked for', async () => {
    const { text } = await (await raft()).exportRun({ format: 'run', from: 1, to: 1 });
    const written = new Map<string, string>();
    const context = {
      built: inProject('dist'),
      readFile: () => text,
      writeFile: written.set.bind(written),
      print: String,
    };
    await writePage(['My run.dsim-run.json', '--at', '750ms'], context);
    const page = await browser.newPage();
    await page.setContent(written.get('My run.html')!);
    await page
      .getByRole('button', { name: /0\.750 s/ })
      .or(page.getByText('0.750 s'))
      .first()
      .waitFor();
    assert.equal(await page.title(), 'My run');
  });

  it('can load every simulation without the others, and without Node', async () => {
    for (const type of simulations.keys()) {
      const modules = await collectModules(inProject('dist'), new Set([type]));
      const code = Object.values(modules).join('\n');
      const entries = [...code.matchAll(/"\.\/[\w-]+\/([\w-]+)\/definition\.ts":\s*\(\)\s*=>\s*import\("([^"]+)"/g)];
      const included = entries.flatMap(([, name, file]) => (file! in modules && name !== 'design' ? [name] : []));
      assert.deepEqual(
        included.filter((name) => name === type),
        type === 'design' ? [] : [type],
      );
      assert.ok(included.length < 5, included.join());
      assert.deepEqual(code.match(/["']node:(?!module)[\w/]+["']/g), null);
    }
  });

  it('is refused if it would be too large', async () => {
    const words = Array.from({ length: 400_000 }, (_, word) => word).join(' ');
    await assert.rejects(
      renderPageHtml({ title: 'Long', words }, { runs: [] }, inProject('dist')),
      /the limit is 2 MB/,
    );
  });
});
