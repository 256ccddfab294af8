// @tag second-half
/** Every experiment, done with the mouse on what its opening view draws. The test moves the time between the clicks. */
import assert from 'node:assert/strict';
import { Playground } from '#simulation/playground/playground.ts';
import { cutAt } from '#webviews/simulation/faults/partitions.ts';
import { isSameAction, readTarget } from '#webviews/simulation/views/targets.ts';
import { createSession } from '#harness/sessions.ts';
import { liveScriptOf } from '#harness/simulators.ts';
import { until } from '#harness/until.ts';
import { SAMPLED_SIMULATORS } from '#harness/sampled-simulators.ts';
import { expectNothingOverlaps } from '../overlaps.ts';
import { frames, untilAnswered } from '../panels.ts';
import { modelOf } from '../simulation-model.ts';
import { settle } from './misfits.ts';
import { simulationPanels } from './panel.ts';

const WIDE = { width: 930, height: 700 };
const HALF = { width: 460, height: 700 };

/** Makes the click that sends an action. It fails if the picture doesn't draw what has to be clicked. */
async function click(page, action, view) {
  const drawn = (selector) => page.locator(`[role=img] ${selector}`).first();
  const pick = async (selector, name) => {
    await drawn(selector).click();
    await page.getByRole('menuitem', { name, exact: true }).click();
  };
  const node = view.nodes[action.node ?? action.from];
  const ofNode = (name) => pick(`[data-node="${node.id}"]`, name);
  switch (action.kind) {
    case 'command': {
      const isWanted = ({ command }) => command === action.command;
      const dial = node.dials?.find(({ steps }) => steps.some(isWanted));
      if (dial) return page.getByRole('slider', { name: dial.title }).fill(String(dial.steps.findIndex(isWanted)));
      const { label } = node.requests.find(isWanted);
      const button = page.locator('.task').getByRole('button', { name: `${node.name}: ${label}`, exact: true });
      return (await button.count()) > 0 ? button.click() : ofNode(label);
    }
    case 'partition': {
      const gaps = await page
        .locator('[role=img] [data-gap]')
        .evaluateAll((all) => all.map((each) => each.dataset.gap));
      const gap = gaps.find((each) => isSameAction(cutAt(readTarget({ dataset: { gap: each } }), view), action));
      return gap ? drawn(`[data-gap="${gap}"]`).click() : assert.fail('No scissors make this partition.');
    }
    case 'heal':
      return drawn('[data-gap][data-on]').click();
    case 'cut':
      return ofNode(`Cut its link to ${view.nodes[action.to].name}`);
    case 'fire':
      return ofNode(node.timers.find(({ name }) => name === action.timer).offer);
    case 'drop':
      return pick(`.message-capsule[data-message="${action.message}"]`, 'Drop this message');
    default:
      return ofNode(new RegExp(`^${action.kind} ${node.name}$`, 'i'));
  }
}

describe('a simulator’s opening view', () => {
  const { showModel } = simulationPanels();

  async function opening(simulator, { isPaused = true, ...view } = {}) {
    const script = liveScriptOf(simulator);
    const session = createSession(script.presets[0].system.type);
    const model = modelOf(session, { playground: await Playground.open(session, script, async () => {}) });
    return showModel(model, { ...WIDE, ...view, kept: { look: { tools: false, isPaused } } });
  }

  it('keeps the text of a worker that is cut off inside its card, in half a window', async () => {
    const { page, choose } = await opening('kinesis', HALF);
    await choose('Worker 1', 'Cut Worker 1 off from all');
    const card = page.locator('.board-card', { hasText: 'can’t read' });
    const outer = await card.boundingBox();
    const inner = await card.locator('.board-head').boundingBox();
    assert.ok(inner.height <= outer.height, `A text of ${inner.height} pixels is in a card of ${outer.height}.`);
  });

  it('plays its opening request, and takes a click meanwhile at the opening', async () => {
    const { page, button, time, until: waitUntil } = await opening('lambda', { isPaused: false });
    await waitUntil(async () => (await time()) < 1, 'the first call is played');
    await button('Shop: Invoke the function').click();
    await page.locator('.board').getByText('waits for order 2').waitFor();
    assert.ok((await time()) >= 1);
  });

  it('stays at the opening with reduced motion', async () => {
    const { page, button, time } = await opening('lambda', { isPaused: false, reducedMotion: true });
    await untilAnswered(page);
    await button('Play').waitFor();
    assert.equal(await time(), 1);
  });

  it('opens another preset at the experiment that was chosen, and not at its first', async () => {
    const { page } = await opening('kinesis');
    await page.getByRole('button', { name: 'Experiment 1 of' }).click();
    await page.getByRole('menuitem', { name: 'Lose a zone' }).click();
    await page.locator('.task').getByText('Lose a zone').waitFor();
  });

  it('highlights the button that the hint asks for, although another one’s command begins the same', async () => {
    const { page } = await opening('saga');
    assert.equal(
      (await page.locator('.task-buttons .turn-primary').innerText()).trim(),
      'Ana: Order to an unknown address',
    );
  });

  it('draws only the parts of a service that its experiment is about, and rings the one to crash', async () => {
    const { page } = await opening('dynamodb');
    assert.match(await page.locator('[data-awaited]').innerText(), /^Storage A1/);
    assert.doesNotMatch(await page.locator('.board').innerText(), /Autoadmin/);
    await page.getByRole('button', { name: 'Show steps' }).click();
    await page.locator('.board').getByText('Autoadmin').waitFor();
  });

  for (const { id: simulator, title } of SAMPLED_SIMULATORS)
    it(`${title}: takes the clicks of each experiment, and shows its result without overlaps`, async () => {
      const script = liveScriptOf(simulator);
      const session = createSession(script.presets[0].system.type);
      const playground = await Playground.open(session, script, async () => {});
      const model = modelOf(session, { playground });
      const look = { tools: false, settings: true, isPaused: true, speed: 0, hasPaired: true };
      let page;
      let opened;
      const open = async (chosen = {}) => {
        await opened?.close();
        ({ page, opened } = await showModel(model, { ...WIDE, kept: { look: { ...look, ...chosen } } }));
      };
      const show = async (time) => {
        // The answer to a click starts the playback, which would go back to a breakpoint.
        await untilAnswered(page);
        await page.getByRole('button', { name: 'Pause', exact: true }).evaluateAll(([button]) => button?.click());
        await untilAnswered(page);
        await session.moveTo(time);
        const view = await model.state();
        await opened.pushState();
        await page.locator('.scrubber-text', { hasText: `step ${view.cursor.step} of` }).waitFor({ state: 'attached' });
        await frames(page, 2);
        return view;
      };
      const expectReadable = async (when) => {
        for (const size of [HALF, WIDE]) {
          await page.setViewportSize(size);
          await page.evaluate(settle);
          await expectNothingOverlaps(page, `${when}, at ${size.width} pixels`);
        }
      };
      await open();
      await expectReadable('The opening');
      for (const { id } of script.presets.flatMap(({ experiments = [] }) =>
        experiments.filter((each) => each.solution),
      )) {
        const { clicks, to } = await model.methods.demonstrate({ id });
        // A service's sketch draws only the parts that the chosen experiment is about.
        if ((await model.state()).main?.sketch) await open({ experiment: id });
        for (const { at, action } of clicks) {
          const view = await show(at);
          // One click cuts both directions.
          if (view.cuts.some(({ from, to }) => from === action.from && to === action.to)) continue;
          const { length } = playground.save().acted;
          await click(page, action, view).catch((error) => assert.fail(`"${id}", ${action.kind}: ${error.message}`));
          await until(() => playground.save().acted.length > length, `"${id}" gets its ${action.kind}`);
        }
        const { experiments } = (await show(to)).play.simulator;
        assert.ok(
          experiments.find((each) => each.id === id).finding,
          `The clicks don’t lead to the result of "${id}".`,
        );
        await expectReadable(`The result of "${id}"`);
        const more = page.getByRole('button', { name: 'Show all parts' });
        if ((await more.count()) === 0) continue;
        const nodes = page.locator('[role=img] [data-node]');
        const before = await nodes.count();
        await more.press('Enter');
        await expectReadable(`All parts in "${id}"`);
        assert.ok((await nodes.count()) > before, `“Show all parts” adds nothing in "${id}".`);
      }
    });
});
