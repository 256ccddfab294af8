// @tag second-half
/** Tests that learners can operate the simulators through their pictures. */
import assert from 'node:assert/strict';
import { Playground } from '#simulation/playground/playground.ts';
import { liveScriptOf } from '#harness/simulators.ts';
import { createSession } from '#harness/sessions.ts';
import { eventually, frames } from '../panels.ts';
import { modelOf } from '../simulation-model.ts';
import { simulationPanels } from './panel.ts';

describe('a simulator’s picture', () => {
  const { showModel } = simulationPanels();

  async function open(id: string, { reducedMotion = false, speed = 10, look = {}, ...changes } = {}) {
    const script = { ...liveScriptOf(id), ...changes };
    const session = createSession(script.presets[0].system.type);
    const playground = await Playground.open(session, script, async () => {});
    const view = { width: 930, height: 700, reducedMotion, kept: { look: { ...look, tools: false, speed } } };
    const panel = await showModel(modelOf(session, { playground }), view);
    const { page } = panel;
    const pick = async (target: string, item: string | RegExp) => {
      await page.locator(`[role=img] ${target}`).first().click();
      await page.getByRole('menuitem', { name: item }).click();
    };
    const pane = (name: string | RegExp) => page.getByRole('group', { name });
    const untilDone = (title: string) =>
      page.locator('.task[data-state=done]').getByRole('heading', { name: title }).waitFor();
    return { ...panel, pick, pane, untilDone };
  }

  it('gives a stale read under AP and a refusal under CP for the same five clicks', async () => {
    const { page, pick, pane, audit } = await open('cap');
    await page.locator('[data-gap]').nth(1).click();
    await pick('[data-node="3"]', 'Set price to 11');
    await pane(/^CP/).locator('.cluster-request[data-tone=good]', { hasText: 'price = 11' }).waitFor();
    await pick('[data-node="5"]', 'Read price');
    await pane(/^AP/).getByText('Not consistent').waitFor();
    await pane(/^CP/).getByText('Not available').waitFor();
    await page
      .locator('.sentence')
      .getByText(/^ [AC]P: /)
      .waitFor();
    await audit();
  });

  for (const reducedMotion of [false, true])
    it(`takes a cut, a request and an undo by keyboard, with${reducedMotion ? '' : 'out'} reduced motion`, async () => {
      const { pane, press, untilText, page } = await open('cap', { reducedMotion });
      await pane(/^AP/).getByRole('button', { name: 'Virginia', exact: true }).focus();
      // Three servers and three clients come before the gaps.
      await press(`${'ArrowRight '.repeat(6)}Enter`);
      await pane(/^AP/).getByRole('button', { name: 'Heal the network between Virginia and Oregon' }).waitFor();
      await pane(/^AP/).getByRole('button', { name: 'Ana', exact: true }).press('Enter');
      await press('Enter');
      await pane(/^CP/).getByText('1 error response').waitFor();
      assert.equal(await page.locator(':focus').innerText(), 'Ana');
      await press('u u');
      await untilText('No link is cut.');
    });

  it('shows an experiment by keyboard, marks its result, and keeps that beside a replay', async () => {
    const { page, button, sees, pane, press, untilDone, audit } = await open('kafka');
    await button('Show me').press('Enter');
    await sees('Broker 1 › Crash Broker 1');
    await sees('Watched.');
    await page.locator('[data-marked]', { hasText: 'Producer' }).waitFor();
    await button('Try it yourself').and(page.locator(':focus')).waitFor();
    await button(/^Experiment 1 of/).press('Enter');
    assert.equal(await page.getByRole('menuitem').first().innerText(), '1. Lose an acknowledged record');
    await press('ArrowDown Enter');
    await button(/^Experiment 2 of/)
      .and(page.locator(':focus'))
      .waitFor();
    await sees('Switch acks to all');
    await button('all').click();
    await pane(/^acks: 1/)
      .getByText('An acknowledged record was lost')
      .waitFor();
    await pane(/^acks: all/).waitFor();
    await untilDone('Survive the same crash');
    await audit();
  });

  it('starts over for a chosen experiment, and waits where its click has to come', async () => {
    const { page, pick, button, sees, untilDone } = await open('two-phase-commit');
    await pick('[data-node="2"]', 'Crash Hotels');
    await button(/^Experiment \d of/).click();
    await page.getByRole('menuitem', { name: 'Block the participants' }).click();
    await button('Coordinator: Begin transaction T2').click();
    await sees('Paused for your click.');
    await pick('[data-node="0"]', 'Crash Coordinator');
    await untilDone('Block the participants');
  });

  const blueIn = ({ page }) =>
    page.locator('.turn-primary, vscode-button[appearance=primary], [data-awaited][data-actionable]').allInnerTexts();
  const expectBlue = (panel, expected: RegExp) =>
    eventually(async () => assert.match((await blueIn(panel)).join(' | '), expected));

  it('waits at the opening, and then marks only the task’s next action', async () => {
    const panel = await open('paxos', { speed: 2, opening: 0 });
    await expectBlue(panel, /^Play$/);
    await frames(panel.page, 10);
    assert.equal(await panel.time(), 0.002);
    await panel.button('Play').click();
    await expectBlue(panel, /^Ben: Propose sushi$/);
    await panel.button('Ben: Propose sushi').click();
    await expectBlue(panel, /^Next experiment$/);
  });

  it('points at the node to click at a breakpoint, and keeps the run for the experiment that builds on it', async () => {
    const panel = await open('two-phase-commit', { look: { experiment: 'block' } });
    await panel.page.locator('.task .turn-primary').click();
    await panel.sees('Paused for your click.');
    await expectBlue(panel, /^Coordinator[^|]*$/);
    await panel.pick('[data-node="0"]', 'Crash Coordinator');
    await panel.button('Next experiment').click();
    await panel.pick('[data-awaited]', 'Restart Coordinator');
    await panel.untilDone('Unblock them');
  });

  it('pauses on the proof at the highest speed, goes on after an action, and leads back', async () => {
    const panel = await open('event-sourcing', { speed: 100, look: { experiment: 'rebuild' } });
    const { page, button, time } = panel;
    await panel.pick('[data-awaited]', /^Rebuild/);
    await button('Keep playing').waitFor();
    await panel.untilNow(/switches to table v2/);
    const proved = await time();
    for (const name of ['Keep playing', 'Ana: Deposit $30']) {
      await button(name).click();
      await panel.until(async () => (await time()) > proved + 1, `the run goes on after “${name}”`);
      await button('Show result').press('Enter');
      await button('Keep playing').and(page.locator(':focus')).waitFor();
      assert.equal(await time(), proved);
    }
  });

  it('folds its header in half a window, where the menu has the rest', async () => {
    const { page, button } = await open('raft');
    await page.setViewportSize({ width: 460, height: 700 });
    await button('More').click();
    await page.getByRole('menuitem', { name: 'View: sequence' }).waitFor();
    assert.deepEqual(await page.locator('.task button').allInnerTexts(), ['Ana: Set x to 2', 'Show me']);
    // The picture is laid out for the new width a few frames later.
    const hidden = () => page.locator('.picture-area').evaluate((area) => area.scrollHeight - area.clientHeight);
    await eventually(async () => assert.equal(await hidden(), 0, 'The whole picture is in view.'));
  });

  it('says that it waits when the learner’s own request reaches the breakpoint', async () => {
    const { button, sees, untilDone } = await open('dynamodb-transactions');
    await button(/^Ana: Book/).click();
    await sees('Paused for your click.');
    await button(/^Ben: Book/).click();
    await untilDone('Cause a transaction conflict');
  });

  it('shows the settings that its experiment doesn’t use only on request', async () => {
    const { page, button, audit } = await open('raft', { look: { isPaused: true } });
    const loss = page.getByRole('slider', { name: 'Message loss' });
    await button('Settings').waitFor();
    assert.equal(await loss.count(), 0);
    await button('Settings').press('Enter');
    await loss.waitFor();
    await audit();
    await button('Settings').press('Enter');
    await loss.waitFor({ state: 'detached' });
  });

  it('tells only milestones while it plays, and goes back to one that is clicked on the timeline', async () => {
    const { page, pick, button, now, untilNow, untilDone, untilStatus } = await open('raft');
    const told = await now.locator('.sentence-title').evaluateHandle((title) => {
      const titles = new Set([title.textContent]);
      new MutationObserver(() => titles.add(title.textContent)).observe(title, { subtree: true, characterData: true });
      return titles;
    });
    await pick('[data-node="0"]', 'Crash n1');
    await untilDone('Replace the leader');
    await untilNow(/n[2-5] becomes leader/);
    assert.deepEqual(
      (await told.evaluate((titles) => [...titles])).filter((title) => /heartbeat|receives/.test(title)),
      [],
    );
    await button('Pause').click();
    await page.getByRole('slider', { name: 'Moment of the run' }).fill('0');
    await page.locator('.milestone', { hasText: 'n1' }).first().click();
    await untilNow(/^n1 /);
    await untilStatus('n1', 'up');
    await button('Play').waitFor();
  });

  it('stays paused when its page comes back', async () => {
    const first = await open('raft');
    for (const name of ['Play', 'Pause']) await first.button(name).click();
    await first.until(() => first.opened.kept().look?.isPaused, 'the pause is kept');
    const { page, button } = await open('raft', first.opened.kept());
    await frames(page, 10);
    assert.ok(await button('Play').isVisible());
  });

  it('holds a message that has the focus, and drops it', async () => {
    const { page, pick, press, button, time } = await open('two-phase-commit', { speed: 0.1 });
    await pick('[data-node="0"]', 'Begin transaction T2');
    await button(/Coordinator to Hotels$/).focus();
    await frames(page, 3);
    const held = await time();
    await frames(page, 30);
    assert.equal(await time(), held);
    await press('Enter Enter');
    await page.locator('[data-story=lost]').first().waitFor({ state: 'attached' });
  });

  it('explains a box of an architecture by keyboard, accessibly', async () => {
    const { page, button, audit } = await open('dynamodb', { look: { isPaused: true } });
    await button(/^Storage A1/).waitFor();
    await audit();
    await button(/^Storage A1/).press('Enter');
    await page.getByRole('menuitem', { name: /^What/ }).press('Enter');
    await page.getByRole('heading', { name: 'Published' }).waitFor();
    await audit();
  });

  it('turns a dial while the traffic runs, and offers no faults that are beside the subject', async () => {
    const { page, press, sees } = await open('dynamodb', { opening: 0, look: { settings: true } });
    await page.getByRole('slider', { name: 'Load' }).focus();
    await press('ArrowLeft');
    await sees('1,000 req/s');
    await page.locator('[role=img] [data-node="0"]').click();
    assert.deepEqual(
      (await page.getByRole('menuitem').allInnerTexts()).filter((item) => /Crash|Cut|Pause/.test(item)),
      [],
    );
  });
});
