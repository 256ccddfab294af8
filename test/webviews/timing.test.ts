// @tag second-half
/** The part of the simulation panel that measures how long something takes, in a browser. */
import assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import { createSession } from '#harness/sessions.ts';
import { RAFT_TIMING } from '#simulation/measurement/exploration/raft-timing/exploration.ts';
import { PanelExploration, readExploration } from '#hosts/vscode/panels/simulation/exploration.ts';
import { lineOf, marksOf } from '#webviews/simulation/timing/curve.ts';
import { assignLooks } from '#webviews/simulation/timing/look.ts';
import { until } from '#harness/until.ts';
import { tabTo, useByKeyboard } from './keyboard.ts';
import { MEASURING_WORKER } from './simulation-model.ts';
import { simulationPanels, type View } from './simulation/panel.ts';

describe('the part Timing of the simulation panel', () => {
  const panels = simulationPanels();
  let exploration: PanelExploration;
  afterEach(() => exploration.dispose());

  async function show(view: View = {}, saved?: unknown) {
    const runs: unknown[] = [];
    const push = () => void panel.opened.pushState();
    exploration = new PanelExploration(MEASURING_WORKER, 'raft', RAFT_TIMING, push, readExploration(saved));
    const panel = await panels.show(createSession('raft'), view, { exploration, opened: runs });
    await panel.tab('Timing');
    const field = (label: string): Locator => panel.page.getByLabel(label, { exact: true });
    const plot = panel.page.getByRole('img', { name: /^Share of elections finished by a given time\./ });
    return { ...panel, runs, field, plot };
  }

  it('measures by keyboard alone, scrolls to the result, and describes it in words', async () => {
    const { page, press, button, field, plot, runs } = await show();
    await useByKeyboard(field('Setting'), 'ArrowDown');
    assert.equal(await field('Setting').locator('option:checked').textContent(), 'WAN, one of five failed');
    await press('ArrowUp');
    await useByKeyboard(page.locator('summary', { hasText: 'Settings' }));
    await tabTo(field('Number of elections'));
    await press('ControlOrMeta+a 2 0 0 0');
    await useByKeyboard(button('Measure'));
    assert.match(
      (await plot.getAttribute('aria-label')) ?? '',
      /1\. WAN, none of five failed: Elections 2,000, Shortest 36\d ms, Mean 4[23]\d ms, .*; 99th percentile, published: 832 ms\.$/,
    );
    assert.equal(await plot.locator('[fill^="var(--surface"]').count(), 5);
    const topOf = async (box: Locator) => (await box.boundingBox())!.y;
    assert.ok(Math.abs((await topOf(page.getByRole('tabpanel'))) - (await topOf(page.locator('.timing-results')))) < 1);
    await useByKeyboard(field('Logarithmic axis of time'), 'Space');
    assert.ok(await field('Logarithmic axis of time').isChecked());
    await useByKeyboard(button(/^Open the slowest election/));
    await until(() => runs[0], 'the run opens');
    await useByKeyboard(button('Remove: 1. WAN, none of five failed'));
    await page.locator('.timing-plot').waitFor({ state: 'detached' });
  });

  it('shows its measurements again after a reload', async () => {
    const before = new PanelExploration(MEASURING_WORKER, 'raft', RAFT_TIMING, () => undefined);
    before.measure({ values: { ...(await before.view()).presets[0]!.values, trials: 100 } });
    await until(() => before.saved.measurements[0], 'the measurement ends').finally(() => before.dispose());
    const { plot } = await show({}, JSON.parse(JSON.stringify(before.saved)));
    assert.match((await plot.getAttribute('aria-label')) ?? '', /time\. 1\. .*: Elections 100, Shortest /);
  });

  it('is accessible in every theme, and fits a narrow panel', async () => {
    const { page, plot, field, audit, button } = await show({ width: 320 });
    const presets = (await exploration.view()).presets.filter(({ label }) =>
      /^WAN|150–200|4 of 5 up, latency 0.2/.test(label),
    );
    for (const [done, { values }] of presets.entries()) {
      exploration.measure({ values: { ...values, trials: 1_000 } });
      await until(() => exploration.saved.measurements.length > done, 'the measurement ends');
    }
    await plot.waitFor();
    await page
      .locator('details.checked')
      .nth(presets.length - 1)
      .waitFor();
    await page.locator('summary', { hasText: 'Settings' }).click();
    await page.locator('details.checked').evaluateAll((all) => all.map((each) => each.setAttribute('open', '')));
    await field('Servers').fill('99');
    await page.getByRole('alert').waitFor();
    await audit();
    await field('Servers').fill('5');
    await field('Number of elections').fill('1000000');
    await button('Measure').click();
    await page.getByRole('progressbar', { name: 'Progress: elections' }).waitFor();
    await audit('.timing-progress');
  });
});

describe('the line of a measurement', () => {
  const curve = [100, 200, 300, 400, 800];
  const text = (points: readonly { time: number; share: number }[]) =>
    points.map(({ time, share }) => `${time}:${share}`).join(' ');

  it('goes through the times of equal shares, up to the end of the axis', () => {
    const upTo = (end: number) => text(lineOf({ curve, ended: 1 }, { from: 0, to: end }));
    assert.equal(upTo(1_000), '100:0 200:0.25 300:0.5 400:0.75 800:1 1000:1');
    assert.equal(upTo(600), '100:0 200:0.25 300:0.5 400:0.75 600:0.875');
  });

  it("doesn't reach abandoned trials, and has no marks there", () => {
    const some = { curve, ended: 0.6 };
    assert.equal(text(lineOf(some, { from: 0, to: 1_000 })), '100:0 200:0.25 300:0.5 1000:0.6');
    assert.equal(text(marksOf(some, [0.25, 0.75])), '200:0.25');
    const none = { curve: [800, 800, 800], ended: 0 };
    assert.equal(text(lineOf(none, { from: 80, to: 900 })), '80:0 900:0');
    assert.deepEqual(marksOf(none, [0, 0.5]), []);
  });
});

describe('looks of measurements', () => {
  const looks = (ids: readonly number[]) => [...assignLooks(ids.map((id) => ({ id }))).values()];

  it('are different, and stay the same while others disappear', () => {
    assert.deepEqual(looks([1, 2, 3, 4, 5, 6]), [0, 1, 2, 3, 4, 5]);
    assert.deepEqual(looks([2, 3, 4, 5, 6, 7]), [1, 2, 3, 4, 5, 0]);
    assert.deepEqual(looks([1, 7, 8]), [0, 1, 2]);
  });
});
