import assert from 'node:assert/strict';
import { createSession, restoreSession } from '../../harness/sessions.ts';
import { PanelSearch } from '../../../src/vscode/panels/search.ts';
import { SEARCH_WORKER } from '../simulation-model.ts';
import { simulationPanels, type Panel, type View } from './panel.ts';

describe('the simulation panel: searching for a violation', () => {
  const { show } = simulationPanels();

  const FORGETS_VOTE = { flaw: 2 };

  /** With the tab open. */
  async function showSearch(values: Readonly<Record<string, number>>, view: View = {}) {
    const opened: unknown[] = [];
    let push: () => void = () => undefined;
    const search = new PanelSearch(SEARCH_WORKER, () => push());
    searches.push(search);
    const panel = await show(createSession('raft', values), view, { search, opened });
    push = () => void panel.opened.pushState();
    await panel.page.getByRole('tab', { name: 'Search' }).click();
    return { panel, opened };
  }
  const searches: PanelSearch[] = [];
  afterEach(() => searches.splice(0).forEach((search) => search.dispose()));

  /** A few thousand states. If votes are forgotten, some of them have two leaders. */
  async function setSmallBounds(panel: Panel): Promise<void> {
    for (const [label, value] of [
      ['Commands', 0],
      ['Terms', 1],
      ['Entries in a log', 1],
      ['Crashes', 1],
    ] as const)
      await panel.page.getByLabel(label, { exact: true }).fill(String(value));
  }

  it('finds one, explains how it was found, and opens its run', async () => {
    const { panel, opened } = await showSearch(FORGETS_VOTE);
    await setSmallBounds(panel);
    await panel.button('Search for a violation').click();
    await panel.page.getByRole('heading', { name: /“Election Safety” is violated after \d+ steps/ }).waitFor();
    await panel.page.getByText('No shorter run within these bounds violates a property.').first().waitFor();
    await panel.button('Open the run').click();
    await panel.until(async () => opened.length === 1, 'a run is opened');
    const view = await restoreSession(opened[0]).snapshot();
    assert.equal(
      view.properties
        .filter(({ violation }) => violation !== null)
        .map(({ id }) => id)
        .join(),
      'election-safety',
    );
    await panel.opened.expectAccessible();
  });

  it('moves the focus to its report when the form disappears, and scrolls there', async () => {
    const { panel } = await showSearch({}, { height: 500 });
    const report = panel.page.locator('.search-report');
    const hasFocus = () =>
      report.evaluate((element) => element === document.activeElement && element.getBoundingClientRect().top >= 0);
    await panel.page.getByLabel('Terms', { exact: true }).fill('4');
    await panel.button('Search for a violation').click();
    await panel.until(hasFocus, 'the report has the focus');
    await panel.button('Stop the search').click();
    await panel.until(hasFocus, 'it has it again');
  });

  it('is accessible in every theme, and fits a narrow panel', async () => {
    const { panel } = await showSearch(FORGETS_VOTE, { width: 320 });
    await panel.opened.expectAccessibleInThemes();
    await panel.opened.expectNoSidewaysScroll();
  });
});
