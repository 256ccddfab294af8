/** The course's site as visitors get it, from a static host and from a folder. It needs a whole build. */
import assert from 'node:assert/strict';
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { findTooNew } from '#scripts/compatibility/check.ts';
import { OLDEST_FOR_PAGES } from '#scripts/compatibility/oldest.ts';
import { launchChromium } from '#scripts/lib/chromium.ts';
import { buildCourseSite, serveFolder } from '#harness/site.ts';
import { SAMPLED_SIMULATORS } from '#harness/sampled-simulators.ts';
import { eventually } from './panels.ts';

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
/** A phone upright and in landscape, a laptop at 200% zoom, and a frame on a slide. */
const SMALL_WINDOWS = [
  PHONE.viewport,
  { width: 750, height: 342 },
  { width: 683, height: 340 },
  { width: 800, height: 500 },
];

/** Runs in the page. @returns the texts of the elements that are hidden, or partly out of view */
async function findCutOff(elements) {
  const entries = await new Promise((resolve) => {
    const observer = new IntersectionObserver(resolve);
    for (const element of elements) observer.observe(element);
  });
  return entries
    .filter(
      ({ target, intersectionRatio }) => intersectionRatio < 0.98 || getComputedStyle(target).visibility !== 'visible',
    )
    .map(({ target }) => target.textContent);
}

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
  /** Playwright scrolls the page when it retries a target that still moves, which would push other parts out of view. */
  const IN_VIEW = { scroll: 'none' };
  const tapInView = (page, name) => page.getByRole('button', { name }).tap(IN_VIEW);
  const untilDone = (page) => page.locator('.task[data-state="done"]').waitFor();

  async function tapMenu(page, node, item) {
    await page.locator('.main-picture [data-node]', { hasText: node }).first().tap(IN_VIEW);
    await page.getByRole('menuitem', { name: item }).tap(IN_VIEW);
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
    await page.getByRole('link', { name: 'Raft', exact: true }).tap();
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
      await page.locator('.main-picture [data-gap]').nth(1).tap(IN_VIEW);
      await tapInView(page, 'Ana: Set price to 11');
      await page.getByText('price = 11').first().waitFor();
      await tapInView(page, 'Cleo: Read price');
    },
    async paxos(page) {
      await page.locator('.turn-primary', { hasText: 'Ben: Propose sushi' }).tap(IN_VIEW);
    },
    async 'two-phase-commit'(page) {
      await tapMenu(page, 'Hotels', /^Crash/);
      await tapInView(page, /Begin transaction/);
    },
  };

  for (const [id, play] of Object.entries(FIRST_EXPERIMENTS))
    it(`gives the picture of ${id} most of a phone’s screen, and keeps its first experiment’s result in view`, async () => {
      const page = await open(onDisk(`play/${id}.html`), PHONE);
      await page.locator('.main-picture').first().waitFor();
      const { height } = await page.locator('.picture-area').boundingBox();
      assert.ok(height > PHONE.viewport.height / 2, `The picture has only ${height} pixels.`);
      await play(page);
      await untilDone(page);
      const parts = page.locator(
        '.main-picture [data-node], .cluster-damage, .guarantees, .sentence-title, .transport',
      );
      for (const size of SMALL_WINDOWS) {
        await page.setViewportSize(size);
        await eventually(async () => assert.deepEqual([size, await parts.evaluateAll(findCutOff)], [size, []]));
      }
    });

  it('draws CAP’s scissors large enough for a finger, and keeps its two sides level after the cut', async () => {
    const page = await open(onDisk('play/cap.html'), PHONE);
    const scissors = page.locator('.main-picture [data-gap]').nth(1);
    await scissors.waitFor();
    assert.ok((await scissors.boundingBox()).width >= 24);
    await scissors.tap();
    await page.getByText('Cut off: 1 of 3').first().waitFor();
    const tops = await page
      .locator('.cluster-server')
      .evaluateAll((servers) => servers.map((server) => Math.round(server.getBoundingClientRect().top)));
    assert.deepEqual(tops, Array(6).fill(tops[0]));
  });

  it('opens a menu at the finger in a scaled picture, and the details in view', async () => {
    const page = await open(onDisk('play/dynamodb.html'), PHONE);
    const node = page.locator('.main-picture [data-awaited]');
    await node.tap();
    const [card, menu] = [await node.boundingBox(), await page.getByRole('menu').boundingBox()];
    assert.ok(Math.abs(card.x + card.width / 2 - menu.x) < 2, JSON.stringify({ card, menu }));
    await tap(page, 'Details');
    await eventually(async () => assert.deepEqual(await page.locator('.actions').evaluateAll(findCutOff), []));
  });

  for (const { place, at, expected } of [
    { place: 'on a host', at: (file) => host.address + file, expected: 'play/raft/failover.html' },
    { place: 'in a folder', at: onDisk, expected: 'play/raft.html#failover' },
  ])
    it(`keeps the address and the title on the experiment, ${place}`, async () => {
      const page = await open(at('play/raft.html'));
      await page.locator('.experiment-progress').click();
      await page.getByRole('menuitem', { name: 'Replace the leader' }).click();
      await page.waitForURL(({ href }) => href.endsWith(expected));
      assert.equal(await page.title(), 'Raft: Replace the leader · Distributed Systems Mastery');
      assert.equal(await page.getByText('All simulators').evaluate(({ href }) => href), at('index.html'));
      await page.reload();
      await page.getByRole('heading', { name: 'Replace the leader' }).waitFor();
    });

  it('pauses a frame while it is out of view', async () => {
    const frame = '<iframe src="play/raft.html" width="800" height="500" style="margin-bottom: 300vh"></iframe>';
    writeFileSync(path.join(folder, 'notes.html'), `<!DOCTYPE html><link rel="icon" href="data:,">${frame}`);
    const page = await open(`${host.address}notes.html`);
    const button = (name) => page.frameLocator('iframe').getByRole('button', { name, exact: true });
    await button('Play').click();
    await button('Pause').waitFor();
    await page.evaluate('scrollTo(0, 1000)');
    await button('Play').waitFor();
    await page.evaluate('scrollTo(0, 0)');
    await button('Pause').waitFor();
  });

  for (const runtime of Object.keys(OLDEST_FOR_PAGES))
    it(`uses no API that the oldest ${runtime} lacks`, () => {
      const scripts = globSync('assets/{,simulations/}*.js', { cwd: folder }).map((file) => path.join(folder, file));
      assert.deepEqual(findTooNew(runtime, scripts), []);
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
