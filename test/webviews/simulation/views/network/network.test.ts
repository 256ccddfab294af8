// @tag second-half
import assert from 'node:assert/strict';
import { stepToNetworkView } from '#harness/network.ts';
import { createSession } from '#harness/sessions.ts';
import { presetOf } from '#harness/simulators.ts';
import { expectNothingOverlaps } from '../../../overlaps.ts';
import { runScenarioText, simulationPanels } from '../../panel.ts';

const WIDTHS = [460, 930, 1600];
const SMALLEST_TEXT = 11;

/** The values that give each simulation this many servers. */
const SIZED = {
  raft: (nodes) => ({ nodes }),
  'multi-paxos': (nodes) => ({ nodes }),
  paxos: (acceptors) => ({ acceptors }),
  'two-phase-commit': (servers) => ({ participants: Math.min(5, servers - 1), coordinators: Math.max(1, servers - 5) }),
};

/**
 * Finds layout faults, including overlapping messages, in the page. The general check lets messages cover others, since
 * most views move them.
 */
function findFaults(smallest) {
  const boxes = [...document.querySelectorAll('.message-capsule, .network-label, .network-node')];
  const covers = (one, other) => {
    const [a, b] = [one.getBoundingClientRect(), other.getBoundingClientRect()];
    return (
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1
    );
  };
  const texts = [...document.querySelectorAll('.player *')].filter(({ childNodes }) =>
    [...childNodes].some(({ nodeType }) => nodeType === Node.TEXT_NODE),
  );
  const isCurrent = '[data-weight=current]';
  return [
    ...boxes.flatMap((one, index) =>
      boxes
        .slice(index + 1)
        .flatMap((other) => (covers(one, other) ? `“${one.textContent}” covers “${other.textContent}”` : [])),
    ),
    ...boxes.flatMap((box) =>
      box.scrollWidth > box.clientWidth + 2 ? `“${box.textContent}” is wider than its box` : [],
    ),
    ...texts.flatMap((text) =>
      parseFloat(getComputedStyle(text).fontSize) < smallest ? `“${text.textContent}” is too small` : [],
    ),
    ...(document.querySelector(`.message-wire${isCurrent}`) && !document.querySelector(`.message-capsule${isCurrent}`)
      ? ['The step’s message has no label']
      : []),
  ];
}

describe('the network view', () => {
  const { show } = simulationPanels();

  for (const [type, valuesFor] of Object.entries(SIZED))
    for (const servers of type === 'raft' ? [3, 5, 7] : [3, 7])
      it(`keeps ${type} with ${servers} servers readable in narrow and wide panels, whole and partitioned`, async () => {
        const session = createSession(type, valuesFor(servers));
        const { nodes } = await session.seek({ time: 700_000 });
        const { id: node, requests } = nodes.find((each) => each.requests?.length);
        await session.act({ kind: 'command', node, command: requests[0].command });
        const { page, opened } = await show(session, { reducedMotion: true, kept: { look: { tools: false } } });
        const expectReadable = async (when) => {
          await opened.pushState();
          for (const width of WIDTHS) {
            await page.setViewportSize({ width, height: width > 1000 ? 1000 : 700 });
            await expectNothingOverlaps(page, `${when}, at ${width} px`);
            assert.deepEqual(await page.evaluate(findFaults, SMALLEST_TEXT), [], `${when}, at ${width} px`);
          }
        };
        for (let steps = 0; steps < 2; steps++) await session.seek({ skip: 'forward', limit: 60_000_000 });
        await expectReadable('with a request under way');
        const ids = nodes.map(({ id }) => id);
        // A notice below the picture can take some of its height, so only the horizontal places have to stay.
        const listPlaces = () =>
          page.locator('.network-node').evaluateAll((all) => all.map(({ style }) => parseFloat(style.translate)));
        const places = await listPlaces();
        await session.act({ kind: 'partition', groups: [ids.slice(0, 2), ids.slice(2)] });
        for (let steps = 0; steps < 12; steps++) await session.seek({ skip: 'forward', limit: 60_000_000 });
        await expectReadable('after a partition');
        assert.deepEqual(await listPlaces(), places, 'The partition has moved a node.');
      });

  /** Each function leads a session to the step with its tallest close-up. */
  const CLOSE_UPS = {
    async 'a log repair'() {
      const { session } = runScenarioText(presetOf('raft/diverged'));
      await session.moveTo(2_600_000);
      await session.act({ kind: 'restart', node: 0 });
      await stepToNetworkView(session, /replaces its log/);
      return session;
    },
    async 'an adopted value'() {
      const { session } = runScenarioText(presetOf('paxos/reports'));
      await session.moveTo(900_000);
      await session.act({ kind: 'command', node: 2, command: 'tacos' });
      await stepToNetworkView(session, /must adopt/);
      return session;
    },
    async 'blocked participants'() {
      const session = createSession('two-phase-commit');
      await session.seek({ time: 1000 });
      await session.act({ kind: 'command', node: 0, command: 'T1' });
      await stepToNetworkView(session, /gets a yes/);
      await session.act({ kind: 'crash', node: 0 });
      await stepToNetworkView(session, /in doubt/);
      return session;
    },
    async 'an overtaken ballot'() {
      const session = createSession('paxos', { learners: 0, wishes: 0, latencyMin: 60_000, latencyMax: 60_000 });
      await session.act({ kind: 'command', node: 0, command: 'pizza' });
      await stepToNetworkView(session, /promises ballot 1/);
      await session.act({ kind: 'command', node: 1, command: 'sushi' });
      await stepToNetworkView(session, /refuses ballot 1/);
      return session;
    },
    async 'a new leader of five Multi-Paxos servers'() {
      const session = createSession('multi-paxos', { nodes: 5 });
      await session.seek({ time: 700_000 });
      await session.act({ kind: 'command', node: 5, command: 'set x 1' });
      await stepToNetworkView(session, /chosen in slot 1/);
      await session.act({ kind: 'crash', node: 0 });
      await stepToNetworkView(session, /leads in ballot/);
      return session;
    },
  };

  it('keeps a write’s numbered arrows and their key, in a phone’s width and in a wide panel', async () => {
    const session = createSession('raft', { nodes: 3 });
    await session.seek({ time: 700_000 });
    await session.act({ kind: 'command', node: 3, command: 'set x 1' });
    await session.seek({ time: 3_000_000 });
    const { story } = (await session.snapshot()).main;
    const numbers = story.steps.flatMap(({ arrows }, index) => arrows.map(() => String(index + 1)));
    const { page } = await show(session, { reducedMotion: true, kept: { look: { tools: false, isPaused: true } } });
    for (const width of [390, 1280]) {
      await page.setViewportSize({ width, height: 700 });
      await page.locator('.story-key').getByText('without waiting for the rest').locator('visible=true').waitFor();
      await expectNothingOverlaps(page, `at ${width} px`);
      const drawn = await page.locator('.network-graph > .step-number').allTextContents();
      assert.deepEqual(drawn.toSorted(), numbers, `at ${width} px`);
    }
  });

  it('reveals a close-up line by line with Step, and then goes on with the run', async () => {
    const session = await CLOSE_UPS['a log repair']();
    await session.seek({ skip: 'back', limit: (await session.snapshot()).cursor.time });
    const { page } = await show(session, { width: 930, height: 700, kept: { look: { tools: false, isPaused: true } } });
    for (const [sentence, lines] of [
      [/finds a match/, 1],
      [/deletes the rest/, 2],
      [/appends the leader’s/, 3],
      [/log matches/, 0],
    ]) {
      await page.getByRole('button', { name: 'Step forward' }).click();
      await page.locator('.sentence-title', { hasText: sentence }).waitFor();
      assert.equal(await page.locator('.network-close-up .network-check:visible').count(), lines, String(sentence));
    }
  });

  it('shows the table again once the clock has left the step of a close-up', async () => {
    const session = await CLOSE_UPS['a log repair']();
    await session.moveTo((await session.snapshot()).cursor.time + 1000);
    const { page } = await show(session, { width: 930, height: 700, kept: { look: { tools: false, isPaused: true } } });
    await page.locator('.network-side > .network-table').waitFor();
    assert.equal(await page.locator('.network-close-up').count(), 1, 'the step has a close-up');
    assert.equal(await page.locator('.network-close-up').isVisible(), false);
  });

  for (const [subject, reach] of Object.entries(CLOSE_UPS))
    it(`draws ${subject} in place of the table, unless the panel is too small for that`, async () => {
      const { page } = await show(await reach(), {
        reducedMotion: true,
        kept: { look: { tools: false, isPaused: true } },
      });
      for (const [width, height, isCloseUp] of [
        [460, 700, false],
        [930, 450, false],
        [930, 645, true],
        [1600, 1000, true],
      ]) {
        const when = `at ${width} by ${height}`;
        await page.setViewportSize({ width, height });
        await page.locator('.network-close-up').waitFor({ state: isCloseUp ? 'visible' : 'hidden' });
        assert.equal(await page.locator('.network-side > .network-table').isVisible(), !isCloseUp, `the table ${when}`);
        await expectNothingOverlaps(page, when);
        const excess = await page.locator('.network-side').evaluate((side) => side.scrollHeight - side.clientHeight);
        assert.ok(excess <= 1, `${excess} px stick out ${when}`);
      }
    });
});
