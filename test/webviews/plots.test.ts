import assert from 'node:assert/strict';
import { plotsContract, type PlotsState } from '../../src/contract/plots.ts';
import { themeNames, type ThemeName } from './panel-page.ts';
import { panelOpener } from './panels.ts';
import { sweepReport } from './reports.ts';

const DONE: PlotsState = {
  title: 'How long an election takes',
  progress: null,
  report: sweepReport,
  expected: 6,
  trials: {
    points: ['election-timeout-max 150ms', 'election-timeout-max 200ms', 'election-timeout-max 300ms'],
    seeds: { first: 1, last: 2 },
  },
  hasChanged: false,
  complaint: null,
};
const BEGUN: PlotsState = { ...DONE, report: null, trials: null, expected: 0, progress: { done: 0, total: 0 } };

describe('the plots panel', () => {
  const open = panelOpener();

  async function show(state: PlotsState, view: { theme?: ThemeName; width?: number } = {}) {
    const host = { shown: state };
    const model = { state: async () => host.shown, restoreData: () => null, methods: {} as never };
    return Object.assign(await open({ panel: 'plots', contract: plotsContract, model, ...view }), { host });
  }

  it('draws in the colors of the theme', async () => {
    const { page, setTheme } = await show(DONE, { theme: 'light' });
    const colors = () =>
      page
        .locator('.plot-picture svg')
        .first()
        .evaluate((svg) => {
          const line = svg.querySelector('path[stroke^="var("]');
          return [
            getComputedStyle(svg).color,
            getComputedStyle(svg).fill,
            line === null ? '' : getComputedStyle(line).stroke,
            getComputedStyle(document.body).color,
          ];
        });
    const [light, lightFill, lightLine, lightText] = await colors();
    assert.deepEqual([light, lightFill], [lightText, lightText]);
    await setTheme('dark');
    const [dark, , darkLine, darkText] = await colors();
    assert.equal(dark, darkText);
    assert.notEqual(dark, light);
    assert.ok(darkLine?.startsWith('rgb') && lightLine?.startsWith('rgb'));
  });

  for (const theme of themeNames) {
    it(`is accessible, and fits a narrow panel: ${theme}`, async () => {
      const { page, expectAccessible, expectNoSidewaysScroll, host, pushState } = await show(
        { ...DONE, hasChanged: true },
        { theme, width: 320 },
      );
      await page.getByRole('figure').first().waitFor();
      await expectNoSidewaysScroll();
      await page.locator('.plot-picture[tabindex="0"]').first().waitFor();
      await expectAccessible();
      host.shown = { ...BEGUN, progress: { done: 2, total: 6 } };
      await pushState();
      await page.getByText('2 of 6 runs').waitFor();
      await expectAccessible();
    });
  }
});
