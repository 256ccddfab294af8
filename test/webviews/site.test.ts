/** The course's site as visitors get it, from a static host and from a folder. It needs a whole build. */
import assert from 'node:assert/strict';
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { launchChromium } from '../../scripts/lib/chromium.ts';
import { buildCourseSite, serveFolder } from '../harness/site.ts';
import { SAMPLED_SIMULATORS } from '../harness/sampled-simulators.ts';

const PHONE = { viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true };

describe('the site', function () {
  this.timeout(300_000);
  let browser;
  let folder;
  let host;
  let context;
  /** Errors, breaches of the content policy, missing files, and requests for anything outside the site. */
  let problems;

  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'site-'));
    await buildCourseSite(folder);
    [browser, host] = await Promise.all([launchChromium(), serveFolder(folder)]);
  });
  beforeEach(() => void (problems = []));
  afterEach(async () => {
    await context?.close();
    assert.deepEqual(problems, []);
  });
  after(async () => {
    await browser.close();
    host.stop();
    rmSync(folder, { recursive: true });
  });

  async function open(address, options = {}) {
    context = await browser.newContext(options);
    const page = await context.newPage();
    const own = [host.address, pathToFileURL(folder).href, 'blob:'];
    page.on('pageerror', ({ message }) => problems.push(`${page.url()}: ${message}`));
    page.on('console', (line) => void (line.type() === 'error' && problems.push(`${page.url()}: ${line.text()}`)));
    page.on('request', (each) => void (own.some((start) => each.url().startsWith(start)) || problems.push(each.url())));
    await page.goto(address);
    return page;
  }

  const onDisk = (file) => pathToFileURL(path.join(folder, file)).href;
  const tap = (page, name) => page.getByRole('button', { name }).tap();
  const untilDone = (page) => page.locator('.task[data-state="done"]').waitFor({ timeout: 60_000 });

  async function tapMenu(page, node, item) {
    await page.locator('.main-picture [data-node]', { hasText: node }).first().tap();
    await page.getByRole('menuitem', { name: item }).tap();
  }

  it('opens the simulators below a path of a static host', async () => {
    const page = await open(`${host.address}index.html`);
    for (const { id, title, about } of SAMPLED_SIMULATORS) {
      await page.goto(`${host.address}play/${id}.html`);
      await page.locator('.picture-area', { hasText: /\w/ }).waitFor();
      await page.getByText('Loading…').waitFor({ state: 'detached' });
      assert.deepEqual(
        {
          title: await page.title(),
          description: await page.locator('meta[name="description"]').getAttribute('content'),
          alerts: await page.locator('.banner-error').allInnerTexts(),
        },
        { title: `${title} · Distributed Systems Mastery`, description: about, alerts: [] },
      );
    }
  });

  it('works by touch from a folder, and shows the tick in the gallery afterward', async () => {
    const page = await open(onDisk('index.html'), PHONE);
    await page.getByRole('button', { name: 'Raft', exact: true }).tap();
    await tap(page, 'Ana: Set x to 2');
    await untilDone(page);
    await page.getByRole('link', { name: 'All simulators' }).tap();
    await page
      .locator('.gallery-card', { hasText: 'Raft' })
      .getByText(/✓ 1 of \d+ experiments/)
      .waitFor();
  });

  const FIRST_EXPERIMENTS = {
    async cap(page) {
      await page.locator('.main-picture [data-gap]').nth(1).tap();
      await tap(page, 'Ana: Set price to 11');
      await page.getByText('price = 11').first().waitFor();
      await tap(page, 'Cleo: Read price');
    },
    async paxos(page) {
      await tap(page, /^Play$/);
      await page.locator('.turn-primary', { hasText: 'Ben: Propose sushi' }).tap();
    },
    async 'two-phase-commit'(page) {
      await tapMenu(page, 'Hotels', /^Crash/);
      await tap(page, /Begin transaction/);
    },
  };

  for (const [id, play] of Object.entries(FIRST_EXPERIMENTS))
    it(`gives the picture of ${id} most of a phone’s screen, and its first experiment works by touch`, async () => {
      const page = await open(onDisk(`play/${id}.html`), PHONE);
      await page.locator('.main-picture').first().waitFor();
      const { height } = await page.locator('.picture-area').boundingBox();
      assert.ok(height > PHONE.viewport.height / 2, `The picture has only ${height} pixels.`);
      await play(page);
      await untilDone(page);
    });

  it('opens an experiment by its address, in a sandboxed frame that has no storage', async () => {
    const frame = '<iframe sandbox="allow-scripts" src="play/raft/failover.html" width="1000" height="640"></iframe>';
    writeFileSync(path.join(folder, 'slide.html'), `<!DOCTYPE html><link rel="icon" href="data:,">${frame}`);
    const page = await open(`${host.address}slide.html`);
    await page.frameLocator('iframe').getByRole('heading', { name: 'Replace the leader' }).waitFor();
  });

  it('gives a page the code of its own simulations only', () => {
    const html = readFileSync(path.join(folder, 'play/raft.html'), 'utf8');
    assert.deepEqual(html.match(/assets\/simulations\/[\w-]+/g), ['assets/simulations/raft']);
    assert.ok(globSync('assets/simulations/*.js', { cwd: folder }).length > 1);
  });
});
