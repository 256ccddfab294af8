// @tag second-half
import assert from 'node:assert/strict';
import { parseBoard } from '#design/drawing/board/board.ts';
import { readDesign } from '#design/drawing/reading/read-design.ts';
import { until } from '#harness/until.ts';
import { chart } from '../../design/drawings.ts';
import { importDrawing } from '#design/drawing/import/import.ts';
import { excalidraw, SHOP as SKETCHED_SHOP } from '../../design/drawing/import/drawings.ts';
import { boardOpener } from './board.ts';

const SHOP = chart('users[1,000 users] --> api[API] --> db[(PostgreSQL)]', 'api --> cache[(Redis)]');
const CHAT = chart(
  'users[Mobile clients] -->|WebSocket| lb[Load balancer x2] --> ws[Chat servers x40] & api[Group service x6]',
  'users -->|media| cdn[CloudFront] --> s3[(S3)]',
  'ws -->|publish| pubsub[Redis Pub/Sub]',
  'ws --> messages[(Messages in Cassandra)] & presence[(Presence cache)]',
  'ws -.->|offline| kafka[[Kafka]] --> push[Push worker x8] & search[(Elasticsearch)]',
  'api --> groups[(PostgreSQL)]',
  'push --> apns[APNs / FCM]',
  '%% messages: 12 servers, sharded by chat id',
  '%% groups: 2 replicas',
);

const arrowsIn = (text) => {
  const { boxes, arrows } = readDesign(text);
  const named = (id) => boxes.filter((box) => box.id === id).map(({ label, kind }) => `${label} (${kind})`)[0];
  return arrows.map(({ from, to }) => `${named(from)} → ${named(to)}`);
};
const placeIn = (text, id) => parseBoard(text).places.find((place) => place.id === id);

describe('the whiteboard', () => {
  const show = boardOpener();
  const showWithoutRuns = (text) => show(text, undefined, false);

  it('draws ten boxes by keyboard alone, typed faster than the text changes', async () => {
    const { page, desk, canvas, has } = await showWithoutRuns('');
    await canvas.focus();
    await page.keyboard.type('Users\nLB\nAPI\nRedis\nPostgreSQL\nID generator\n');
    await page.keyboard.type('api > Kafka > Analytics worker > Cassandra\nusers > CDN\n');
    await has('cdn');
    assert.deepEqual(arrowsIn(desk.text), [
      'Users (users) → LB (balancer)',
      'LB (balancer) → API (service)',
      'API (service) → Redis (cache)',
      'API (service) → PostgreSQL (database)',
      'API (service) → ID generator (service)',
      'API (service) → Kafka (log)',
      'Kafka (log) → Analytics worker (worker)',
      'Analytics worker (worker) → Cassandra (wide-column-store)',
      'Users (users) → CDN (cdn)',
    ]);
  });

  it('selects, renames, labels, sets, moves and deletes by keyboard', async () => {
    const { page, desk, canvas, has, press } = await showWithoutRuns(SHOP);
    await canvas.focus();
    await press('ArrowRight ArrowRight Enter');
    await page.keyboard.type('Link API\n');
    await has('api[Link API]');
    await press('PageDown Enter');
    await page.keyboard.type('insert link\n');
    await has('-->|insert link| db');
    await press('PageUp');
    await page.getByLabel('Servers', { exact: true }).waitFor();
    await press('Tab Tab Tab');
    await page.keyboard.type('8\n');
    await has('%% api: 8 servers');
    await press('Escape Shift+ArrowDown');
    await has(/%% at \S+ api/);
    assert.equal(placeIn(desk.text, 'api').y > placeIn(desk.text, 'users').y, true);
    await press('Delete');
    await has('api', false);
  });

  it('undoes and redoes each step, down to the text as it was written', async () => {
    const { page, desk, box, has, press } = await showWithoutRuns(SHOP);
    await box('api').click();
    await page.keyboard.type('kafka\n');
    await has('kafka');
    await press('Control+z');
    await has('kafka', false);
    assert.equal(desk.text, SHOP);
    await press('Control+Shift+z');
    await has('api --> kafka');
  });

  it('stores where a box is dragged, moves no other, and forgets it on Tidy up', async () => {
    const { desk, box, button, centerOf, drag, has } = await show(SHOP);
    const [before, users] = [await centerOf(box('cache')), await centerOf(box('users'))];
    await drag(before, { x: before.x - 150, y: before.y - 120 });
    await has(/%% at \S+ cache/);
    const after = await centerOf(box('cache'));
    assert.ok(after.x < before.x - 130 && after.y < before.y - 100);
    assert.deepEqual(await centerOf(box('users')), users);
    await button('Tidy up').click();
    await has('%% at', false);
    assert.equal(desk.text, SHOP);
  });

  it('adds from the palette, and connects by dragging from a dot', async () => {
    const { page, box, button, centerOf, drag, has } = await showWithoutRuns(SHOP);
    await box('api').click();
    await button('Add: Queue').click();
    await has('api --> queue');
    await page.keyboard.press('Escape');
    await drag(await centerOf(button('Add: Worker')), { x: 100, y: 90 });
    await has(/%% at \S+ worker/);
    await drag(await centerOf(box('queue').locator('.react-flow__handle-top')), await centerOf(box('worker')));
    await has('queue --> worker');
    await drag(await centerOf(box('worker').locator('.react-flow__handle-right')), { x: 400, y: 70 });
    await page.locator('.board-prompt input:focus').waitFor();
    await page.keyboard.type('s3\n');
    await has('worker --> s3');
  });

  it('selects with a rubber band, copies, pastes and deletes', async () => {
    const { page, desk, box, centerOf, drag, has, press } = await showWithoutRuns(`${SHOP}  %% db: 2 replicas\n`);
    const { x } = await centerOf(box('users'));
    const { y: top } = await page.locator('.react-flow__pane').boundingBox();
    await drag({ x: x + 70, y: top + 20 }, { x: 860, y: 460 });
    await page.getByText('3 selected').waitFor();
    await press('Control+c Control+v');
    await has('api2 --> db2');
    assert.match(desk.text, /%% db2: 2 replicas/);
    await press('Delete');
    await has('api2', false);
    assert.equal(readDesign(desk.text).boxes.length, 4);
  });

  it('lists what it wasn’t sure of in shapes pasted from Excalidraw, until the import is confirmed', async () => {
    const { page, canvas, has } = await show(SHOP);
    await canvas.focus();
    await page.evaluate(
      (text) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData('text/plain', text);
        document.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
      },
      excalidraw(SKETCHED_SHOP, 'excalidraw/clipboard'),
    );
    const checks = page.getByRole('region', { name: 'Check the import' });
    assert.match(await checks.getByRole('listitem').innerText(), /Compare it with the original/);
    await page.getByText('If we read your drawing correctly').waitFor();
    await checks.getByRole('button', { name: 'Confirm the import' }).click();
    await has('to check', false);
    await checks.waitFor({ state: 'detached' });
  });

  it('marks the guesses of an import, corrects each with a click, and can undo that in a later page', async () => {
    const scene = `${SKETCHED_SHOP}
      text 330,200 80x20 "Seed URLs" id=seeds
      arrow 360,195 360,60 from=seeds to=api
      rectangle 600,200 120x60 "Redis"
      rectangle 0,-200 300x100 "Requirements\\n- Customers order coffee\\n- 1,000 orders a second"
      rectangle 0,900 120x60 "Users" id=first
      rectangle 300,900 120x60 "PostgreSQL" id=second
      arrow 120,930 300,930 from=first to=second`;
    const { page, has, box } = await showWithoutRuns(importDrawing(excalidraw(scene)));
    const checks = page.getByRole('region', { name: 'Check the import' });
    assert.match(await box('redis').getAttribute('aria-label'), /To check/);
    await checks.getByRole('button', { name: 'Make it a box' }).click();
    await has(/seed\w*(?:\[.*\])? --> box/i);
    await checks.getByRole('button', { name: 'Make it a note' }).click();
    await has(/%% note \d "Redis"/);
    await checks.getByRole('button', { name: 'Version 2' }).click();
    await has(/^ {2}users --> postgresql/m);

    await page.reload();
    await page.getByRole('button', { name: 'Undo' }).click();
    await has(/^ {2}users --> postgresql/m, false);
  });

  it('lets boxes be dragged into a zone and out of it, and moves them with the zone', async () => {
    const zoned = `${SHOP}  subgraph z[Zone A]\n  end\n  %% at 0,0 users\n  %% at 180,0 api\n  %% at 360,0 db\n  %% at 360,90 cache\n  %% at 0,120 260x180 z\n`;
    const { page, desk, box, centerOf, drag, has } = await showWithoutRuns(zoned);
    const zone = page.locator('[data-frame=z]');
    const start = await centerOf(box('db'));
    await drag(start, await centerOf(zone));
    await has(/\[Zone A\]\s+db\s+end/);
    const before = placeIn(desk.text, 'db');
    const title = await centerOf(zone.locator('text'));
    await drag(title, { x: title.x - 80, y: title.y });
    await has('%% at 0,120', false);
    assert.equal(placeIn(desk.text, 'db').x - before.x, placeIn(desk.text, 'z').x);
    await drag(await centerOf(box('db')), start);
    await has(/\[Zone A\]\s+end/);
  });

  it('puts a note where the canvas is right-clicked, and shows markup as text', async () => {
    const { page, canvas, has } = await showWithoutRuns(SHOP);
    await canvas.click({ button: 'right', position: { x: 60, y: 60 } });
    await page.getByRole('menuitem', { name: 'Add a note' }).click();
    await page.locator('.board-editor:focus').waitFor();
    await page.keyboard.type('<img src=x> reads\n');
    await has('%% note 1');
    assert.equal(await page.locator('[data-note] text').textContent(), '<img src=x> reads');
  });

  it('shows four settings of a box, the rest on request, and why it refuses a value', async () => {
    const { page, box, button, ...panel } = await show(SHOP);
    await box('db').click();
    const labels = await page.getByRole('group', { name: 'Selection' }).locator('label').allTextContents();
    assert.equal(labels.length, ['Name', 'Kind'].length + 4);
    await page.getByLabel('Replicas', { exact: true }).fill('many');
    await page.keyboard.press('Enter');
    await page
      .getByRole('alert')
      .getByText(/^Replicas: Enter a whole number/)
      .waitFor();
    await button('More').click();
    await page
      .getByRole('region', { name: 'More about PostgreSQL' })
      .getByLabel(/failover/i)
      .waitFor();
    await panel.audit();
  });

  it('shows 14 boxes whole and legible, with their counts, keys and labels, also in words', async () => {
    const { page, canvas, box } = await show(CHAT);
    const area = await canvas.boundingBox();
    const isInSight = async () => {
      const rects = await Promise.all((await page.locator('[data-box]').all()).map((each) => each.boundingBox()));
      const inside = ({ x, y, width, height }) =>
        x >= area.x && y >= area.y && x + width <= area.x + area.width && y + height <= area.y + area.height;
      return rects.filter(inside).length === 14;
    };
    await until(isInSight, 'all boxes are in sight');
    const namePixels = await box('ws')
      .locator('.art-name')
      .first()
      .evaluate((text) => 13 * text.getScreenCTM().a);
    assert.ok(namePixels >= 10, `names are ${namePixels} pixels high`);
    assert.match(
      await box('messages').locator('svg.art').textContent(),
      /^Messages ?in ?Cassandra12 serversby chat id/,
    );
    assert.deepEqual(await page.locator('.art-label').allTextContents(), ['WebSocket', 'media', 'publish', 'offline']);
    assert.match(
      await box('ws').getAttribute('aria-label'),
      /Arrows to Redis Pub\/Sub \(publish\), .*Kafka \(offline, asynchronous\)/,
    );
  });

  it('exports the drawing as SVG and PNG', async () => {
    const { page, desk, button } = await showWithoutRuns(SHOP);
    const { vscode } = desk.fake;
    const saved = new Map();
    vscode.window.showSaveDialog = async ({ defaultUri }) => defaultUri;
    vscode.workspace.fs.writeFile = async ({ path }, bytes) => void saved.set(path, Buffer.from(bytes));
    for (const format of ['SVG', 'PNG']) {
      await button('Export').click();
      await page.getByRole('menuitem', { name: `Export as ${format}…` }).click();
    }
    await until(() => saved.size === 2, 'both are saved');
    assert.match(saved.get('/shop.svg').toString(), /^<svg xmlns=.*<text [^>]*font-weight="600"[^>]*>PostgreSQL</);
    assert.doesNotMatch(saved.get('/shop.svg').toString(), /var\(|class=/);
    assert.equal(saved.get('/shop.png').toString('latin1', 1, 4), 'PNG');
  });

  it('says so if it can’t be loaded, and tries again', async () => {
    const { page, canvas, button } = await showWithoutRuns(SHOP);
    await page.route('**/whiteboard.js', (route) => route.abort(), { times: 1 });
    await page.reload();
    await button('Try again').click();
    await canvas.waitFor();
  });
});
