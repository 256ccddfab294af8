// @tag second-half
import assert from 'node:assert/strict';
import { createSession } from '#harness/sessions.ts';
import { sampleOf } from '#harness/sample.ts';
import { expectNothingOverlaps } from '../overlaps.ts';
import { BUSY, busySession } from './busy.ts';
import { runScenarioText, scenarioOf, simulationPanels, type Panel } from './panel.ts';

const WIDTHS = [320, 640, 1280, 2560];

async function expectRoom({ page }: Panel, what: string, widths: readonly number[] = WIDTHS): Promise<void> {
  for (const width of widths) {
    await page.setViewportSize({ width, height: 800 });
    await expectNothingOverlaps(page, `${what} at ${width} pixels`);
  }
}

/** Reads nodes and messages from the drawing. */
async function drawnIn({ page }: Panel) {
  return page.evaluate(() => ({
    nodes: [...document.querySelectorAll<HTMLElement>('.network-node')].map((node) => ({
      name: node.querySelector('.network-name strong')!.textContent,
      status: node.dataset['status'],
      caption: node.querySelector('.network-caption')?.textContent ?? '',
    })),
    messages: [...document.querySelectorAll('.targets [data-for^="[data-message"]')].map(
      ({ firstChild }) => firstChild!.textContent,
    ),
    isCut: document.querySelector('.network-divider, .network-link[data-kind=cut]') !== null,
    broken: document.querySelectorAll('.light-broken').length,
  }));
}

/** Reads nodes and messages from the tables and sentences for people who can't see the drawing. */
async function toldIn({ page }: Panel) {
  return page.getByRole('region', { name: 'The picture as text' }).evaluate((region) => {
    const [nodes = [], messages = []] = [...region.querySelectorAll('table')].map((table) =>
      [...table.tBodies[0]!.rows].map((row) => [...row.cells].map((cell) => cell.textContent ?? '')),
    );
    return { summary: region.querySelector('p')?.textContent ?? '', nodes, messages };
  });
}

async function expectSameStory(panel: Panel): Promise<void> {
  const [drawn, told] = [await drawnIn(panel), await toldIn(panel)];
  const statuses = new Map(told.nodes.map(([name, , status]) => [name, status!.split(',')[0]]));
  assert.ok(drawn.nodes.length > 2);
  for (const { name, status } of drawn.nodes) assert.equal(status, statuses.get(name), `the status of ${name}`);
  const messages = told.messages.map(([from, to, label]) => `${label}, ${from} to ${to}`);
  for (const message of drawn.messages) assert.ok(messages.includes(message), `${message} is told`);
  assert.equal(drawn.isCut, !told.summary.includes('No link is cut.'), told.summary);
  assert.equal(told.summary.match(/ in step \d+\./g)?.length ?? 0, drawn.broken, told.summary);
}

describe('the simulation panel: its picture', () => {
  const { show } = simulationPanels();

  for (const name of sampleOf(BUSY, 3)) {
    it(`has room for everything at every width, and a matching description: ${name}`, async () => {
      const panel = await show(await busySession(name));
      await expectRoom(panel, name);
      await expectSameStory(panel);
    });
  }

  it('shows beside a lesson which partitions a split has left on a node', async () => {
    const withGraph = scenarioOf('dynamodb-partitions', 'split').replace(
      /^ *(view|compare|slider|switch|show) .*/gm,
      '',
    );
    const { session, scene } = runScenarioText(withGraph);
    await session.seek({ time: 303_000_000 });
    const panel = await show(session, { width: 460, height: 700, kept: { look: { tools: false } } }, { scene });
    assert.deepEqual(
      (await drawnIn(panel)).nodes.flatMap(({ name, caption }) => (name.startsWith('storage') ? [caption] : [])),
      ['p1, p4', 'p2a, p2b', 'p3'],
    );
  });

  it('describes in words which properties hold, however many there are', async () => {
    const told = async (type: string): Promise<string> => {
      const panel = await show(createSession(type, {}));
      return /No link is cut\..*/.exec((await toldIn(panel)).summary)![0].trim();
    };
    assert.equal(await told('gossip'), 'No link is cut.');
    assert.equal(await told('hash-ring'), 'No link is cut. Holds: Owners have their copies.');
    assert.equal(await told('raft'), 'No link is cut. All 7 properties hold.');
  });

  it('has room for fifty nodes, some of which are down', async () => {
    const session = createSession('raft', { nodes: 50, clients: 3 });
    await session.seek({ time: 400_000 });
    await session.act({
      kind: 'partition',
      groups: [Array.from({ length: 30 }, (_, node) => node), Array.from({ length: 23 }, (_, node) => node + 30)],
    });
    for (const node of [3, 4, 20]) await session.act({ kind: node === 4 ? 'pause' : 'crash', node });
    const panel = await show(session);
    await expectRoom(panel, 'fifty nodes');
    await expectSameStory(panel);
  });

  it('leaves room for every part and every dialog', async () => {
    const panel = await show(await busySession('raft'));
    const { page } = panel;
    const ends = [320, 2560];
    for (const part of await page.getByRole('tab').all()) {
      await part.click();
      await expectRoom(panel, (await part.textContent()) ?? '', ends);
    }
    for (const name of ['Partition…', 'One link…', 'Export…', 'Same faults in…', 'Keyboard shortcuts and legend']) {
      await panel.button(name).click();
      await expectRoom(panel, name, ends);
      await page.keyboard.press('Escape');
    }
    await panel.button('As text').click();
    await panel.button('Both').click();
    await expectRoom(panel, 'both pictures and the text');
    for (const width of ends) {
      await page.setViewportSize({ width, height: 800 });
      await panel.clickNode('n4');
      await expectNothingOverlaps(page, `a menu at ${width} pixels`);
      await page.keyboard.press('Escape');
    }
  });
});
