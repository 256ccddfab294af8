/** The part of the simulation panel that measures how long something takes, in a browser. */
import assert from 'node:assert/strict';
import type { Locator } from 'playwright-core';
import { simulationContract } from '../../src/contract/simulation.ts';
import { createSession } from '../harness/sessions.ts';
import { RAFT_TIMING } from '../../src/experiments/exploration/raft-timing/exploration.ts';
import { PanelExploration, readExploration } from '../../src/vscode/panels/exploration.ts';
import { linearAxis, logarithmicAxis } from '../../webviews/simulation/timing/axis.ts';
import { lineOf, marksOf } from '../../webviews/simulation/timing/curve.ts';
import { looksOf } from '../../webviews/simulation/timing/look.ts';
import { until } from '../harness/until.ts';
import { tabTo } from './keyboard.ts';
import type { PanelOptions } from './panel-page.ts';
import { panelOpener } from './panels.ts';
import { MEASURING_WORKER, modelOf } from './simulation-model.ts';

type View = Pick<PanelOptions<typeof simulationContract>, 'theme' | 'width' | 'height'>;

const WAN = 'WAN, none of five failed';

describe('the part Timing of the simulation panel', function () {
  const open = panelOpener();
  const explorations: PanelExploration[] = [];
  afterEach(() => explorations.splice(0).forEach((exploration) => exploration.dispose()));

  async function show(view: View = {}, saved?: unknown) {
    const opened: unknown[] = [];
    let push: () => void = () => undefined;
    const exploration = new PanelExploration(
      MEASURING_WORKER,
      'raft',
      RAFT_TIMING,
      () => push(),
      readExploration(saved),
    );
    explorations.push(exploration);
    const panel = await open({
      panel: 'simulation',
      contract: simulationContract,
      model: modelOf(createSession('raft'), { exploration, opened }),
      width: 1280,
      theme: 'dark',
      ...view,
    });
    push = () => void panel.pushState();
    const { page } = panel;
    await page.getByRole('tab', { name: 'Timing' }).click();
    const button = (name: string | RegExp): Locator => page.getByRole('button', { name, exact: true });
    const field = (label: string): Locator => page.getByLabel(label, { exact: true });
    const openFields = () => page.getByText('Settings', { exact: true }).click();
    return {
      ...panel,
      opened,
      exploration,
      button,
      field,
      openFields,
      plot: page.getByRole('img', { name: /^Share of elections finished by a given time\./ }),
    };
  }

  /** With measurements that were made before, so they show at once. */
  let measured: unknown;
  before(async () => {
    const exploration = new PanelExploration(MEASURING_WORKER, 'raft', RAFT_TIMING, () => undefined);
    const presets = exploration.view().presets.filter(({ label }) => /^WAN|150–200|4 of 5 up, latency 0.2/.test(label));
    for (const { values } of presets) {
      const before = exploration.saved.measurements.length;
      exploration.measure({ values: { ...values, trials: 1_000 } });
      await until(() => exploration.saved.measurements.length > before, 'the measurement ends');
    }
    measured = JSON.parse(JSON.stringify(exploration.saved));
  });

  it('measures a published setting, and shows the result beside the published figures', async () => {
    const { page, button, field, plot, openFields } = await show();
    await page.getByText(/^Runs many elections with the same settings/).waitFor();
    assert.equal(await field('Setting').locator('option:checked').textContent(), WAN);
    await openFields();
    await field('Number of elections').fill('2000');
    await button('Measure').click();
    await plot.waitFor();
    assert.match(
      (await plot.getAttribute('aria-label')) ?? '',
      /1\. WAN, none of five failed: Elections 2,000, Shortest 36\d ms, Mean 4[23]\d ms, .*; 99th percentile, published: 832 ms\.$/,
    );
    const table = page.getByRole('table', { name: 'Elections in a simulated WAN, all servers up' });
    assert.match(
      (await table.getByRole('row', { name: /^Median/ }).textContent()) ?? '',
      /^Median410 ms ±2 %4[01]\d ms by chance 4\d\d ms to 4\d\d ms✓ within [+−]?[\d.]+ %$/,
    );
    assert.equal(await plot.locator('.timing-published').count(), 5);
    for (const value of ['375 ms', '410 ms', '446 ms', '489 ms', '832 ms'])
      assert.equal(await plot.getByText(value, { exact: true }).count(), 1);
    const votes = page.getByRole('table', { name: 'Split votes and terms' });
    assert.match(
      (await votes.getByRole('row', { name: /^Nobody won the first term/ }).textContent()) ?? '',
      /0\.0\d+ by chance/,
    );
    assert.deepEqual(await page.locator('.timing-entry').allTextContents(), [
      '1. WAN, none of five failed',
      'Hollow: published',
    ]);
    // Otherwise it would be below a long form.
    const [part, results] = await Promise.all(
      [page.getByRole('tabpanel'), page.locator('.timing-results')].map((box) =>
        box.evaluate((element) => element.getBoundingClientRect().top),
      ),
    );
    assert.ok(Math.abs(Number(results) - Number(part)) < 1);
  });

  it('works by keyboard alone', async () => {
    const { page, button, field, plot, opened } = await show();
    const { keyboard } = page;
    await tabTo(field('Setting'));
    await keyboard.press('ArrowDown');
    assert.equal(await field('Setting').locator('option:checked').textContent(), 'WAN, one of five failed');
    await tabTo(page.locator('summary', { hasText: 'Settings' }));
    await keyboard.press('Enter');
    await tabTo(field('Number of elections'));
    await keyboard.press('ControlOrMeta+a');
    await keyboard.type('200');
    await tabTo(button('Measure'));
    await keyboard.press('Enter');
    await plot.waitFor();
    await tabTo(field('Logarithmic axis of time'));
    await keyboard.press('Space');
    assert.ok(await field('Logarithmic axis of time').isChecked());
    await tabTo(button(/^Open the slowest election/));
    await keyboard.press('Enter');
    await tabTo(button('Remove: 1. WAN, one of five failed'));
    assert.equal(opened.length, 1);
    await keyboard.press('Enter');
    await page.locator('.timing-plot').waitFor({ state: 'detached' });
  });

  it('is accessible in every theme, and fits a narrow panel', async () => {
    const { page, plot, openFields, field, expectAccessibleInThemes, expectNoSidewaysScroll, button } = await show(
      { width: 320 },
      measured,
    );
    await plot.waitFor();
    await openFields();
    for (const summary of await page.locator('details.checked > summary').all()) await summary.click();
    await expectNoSidewaysScroll();
    await field('Servers').fill('99');
    await page.getByRole('alert').waitFor();
    await expectAccessibleInThemes();
    await field('Servers').fill('5');
    await field('Number of elections').fill('1000000');
    await button('Measure').click();
    await page.getByRole('progressbar', { name: 'Progress: elections' }).waitFor();
    await expectNoSidewaysScroll();
    await expectAccessibleInThemes('.timing-progress');
  });
});

describe('the axis of time', () => {
  it('begins and ends at round times, and includes all', () => {
    const { ticks, end, unit, place, format } = linearAxis(364_000, 1_014_000);
    assert.deepEqual([ticks, end, unit], [[200_000, 400_000, 600_000, 800_000, 1_000_000, 1_200_000], 1_200_000, 'ms']);
    assert.deepEqual([place(200_000), place(700_000), place(1_200_000), format(1_200_000)], [0, 0.5, 1, '1200']);
    assert.deepEqual(linearAxis(1_000_000, 20_000_000).unit, 's');
  });

  it('has equal distances for equal factors if it is logarithmic', () => {
    const { ticks, place, format } = logarithmicAxis(13_300, 122_000);
    assert.deepEqual(ticks.map(format), ['10', '20', '50', '100', '200']);
    assert.ok(Math.abs(place(20_000) - place(10_000) - (place(100_000) - place(50_000))) < 1e-12);
    assert.deepEqual([place(10_000), place(200_000)], [0, 1]);
    assert.deepEqual(logarithmicAxis(100, 20_000_000).ticks, [100, 1_000, 10_000, 100_000, 1_000_000, 10_000_000]);
  });

  for (const [name, axis] of [
    ['linear', linearAxis],
    ['logarithmic', logarithmicAxis],
  ] as const) {
    it(`has a length even if all times are the same: ${name}`, () => {
      for (const time of [0, 1, 1_000, 20_000_000]) {
        const { ticks, end, place, format } = axis(time, time);
        assert.ok(
          ticks.length >= 2 &&
            new Set(ticks.map(format)).size === ticks.length &&
            end >= time &&
            place(time) >= 0 &&
            place(time) <= 1,
          `${time}: ${ticks.join()}`,
        );
      }
    });
  }
});

describe('the line of a measurement', () => {
  const curve = [100, 200, 300, 400, 800];

  it('goes through the times of equal shares, and continues after the last one', () => {
    assert.deepEqual(
      lineOf({ curve, ended: 1 }, { begin: 0, end: 1_000 }).map(({ time, share }) => [time, share]),
      [
        [100, 0],
        [200, 0.25],
        [300, 0.5],
        [400, 0.75],
        [800, 1],
        [1_000, 1],
      ],
    );
  });

  it('is cut off at the end of the axis', () => {
    assert.deepEqual(lineOf({ curve, ended: 1 }, { begin: 0, end: 600 }).slice(-2), [
      { time: 400, share: 0.75 },
      { time: 600, share: 0.875 },
    ]);
  });

  it("doesn't reach abandoned trials, and has no marks there", () => {
    const some = { curve, ended: 0.6 };
    assert.deepEqual(lineOf(some, { begin: 0, end: 1_000 }).slice(-2), [
      { time: 300, share: 0.5 },
      { time: 1_000, share: 0.6 },
    ]);
    assert.deepEqual(marksOf(some, [0.25, 0.75]), [{ time: 200, share: 0.25 }]);
    const none = { curve: [800, 800, 800], ended: 0 };
    assert.deepEqual(lineOf(none, { begin: 80, end: 900 }), [
      { time: 80, share: 0 },
      { time: 900, share: 0 },
    ]);
    assert.deepEqual(marksOf(none, [0, 0.5]), []);
  });
});

describe('looks of measurements', () => {
  const looks = (ids: readonly number[]) => [...looksOf(ids.map((id) => ({ id }))).values()].map(({ place }) => place);

  it('are different, and stay the same while others disappear', () => {
    assert.deepEqual(looks([1, 2, 3, 4, 5, 6]), [0, 1, 2, 3, 4, 5]);
    assert.deepEqual(looks([2, 3, 4, 5, 6, 7]), [1, 2, 3, 4, 5, 0]);
    assert.deepEqual(looks([1, 7, 8]), [0, 1, 2]);
  });
});
