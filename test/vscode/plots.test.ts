import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import type * as vscode from 'vscode';
import type { PlotsState, PlottedRun } from '../../src/contract/plots.ts';
import type { PanelContent } from '../../src/vscode/panels/content.ts';
import type { PlotsContract } from '../../src/contract/plots.ts';
import { plotsPanel } from '../../src/vscode/panels/plots.ts';
import type { PlayedScenario } from '../../src/vscode/panels/simulation.ts';
import { until } from '../harness/until.ts';
import { runServiceFor } from './run-service.ts';
import { createFake, FakeUri, type Fake } from './fake.ts';

const TEXT =
  'scenario "A" system raft seeds 1..3 until 1s\nsweep nodes 3, 5\nplot "Leader": time of first leader\nfinally: some server is leader';
const FILE = 'file:///a/elections.dsim';

class Plotting {
  readonly fake: Fake = createFake();
  text = TEXT;
  content!: PanelContent<PlotsContract>;
  readonly opened: PlayedScenario[] = [];

  async open(saved?: unknown): Promise<this> {
    const document = { uri: FakeUri.parse(FILE), languageId: 'dsim', getText: () => this.text };
    Object.assign(this.fake.vscode.workspace, { openTextDocument: async () => document, textDocuments: [document] });
    const kind = plotsPanel({
      vscode: this.fake.vscode,
      runService: runServiceFor(this.fake.vscode),
      choose: async () => undefined,
      openRun: async (run) => void this.opened.push(run),
    });
    this.content = await kind.open({ scenario: FILE }, saved, {} as vscode.Webview);
    return this;
  }

  do(method: 'run' | 'stop' | 'saveSvg'): Promise<PlotsState | null> {
    return this.content.methods[method]({}, new AbortController().signal);
  }

  openRun(run: PlottedRun): Promise<null> {
    return this.content.methods.openRun(run, new AbortController().signal);
  }

  /** The state once nothing is under way anymore. */
  async ended(): Promise<PlotsState> {
    return until(async () => {
      const state = await this.content.state();
      return state.progress === null && state;
    }, 'it ends');
  }
}

describe('the plots of a scenario', () => {
  it('are restored from stored results, without a run', async () => {
    const first = await new Plotting().open();
    const { report } = await first.ended();
    const saved: unknown = JSON.parse(JSON.stringify(first.content.restoreData()));
    const plotting = new Plotting();
    plotting.text = 'no scenario at all';
    await plotting.open(saved);
    const state = await plotting.content.state();
    assert.deepEqual([state.progress, state.report, state.hasChanged], [null, report, true]);
    await assert.rejects(plotting.do('run'), /This scenario can't run/);
    plotting.text = TEXT.replace('1..3', '1..4');
    await plotting.content.askedAgain?.();
    assert.equal((await plotting.ended()).report?.runs, 8);
  });

  it('are computed again if the window was reloaded before there were any', async () => {
    const plotting = await new Plotting().open(null);
    assert.equal((await plotting.ended()).report?.runs, 6);
    await plotting.content.askedAgain?.();
    assert.equal((await plotting.content.state()).progress, null);
    await assert.rejects(new Plotting().open({ text: TEXT }));
  });

  it('cover the finished runs if they are stopped', async () => {
    const plotting = new Plotting();
    plotting.text = TEXT.replace('1..3', '1..100000');
    await plotting.open();
    const state = await plotting.do('stop');
    assert.equal(state?.progress, null);
    assert.equal(state?.expected, 200_000);
    assert.ok(state?.report && state.report.runs < 200_000);
  });

  it("lead to each of their runs, with the scenario's text at that time", async () => {
    const plotting = await new Plotting().open();
    await assert.rejects(plotting.openRun({ point: 'nodes 3', seed: 1 }), /There is no run yet/);
    const { trials } = await plotting.ended();
    assert.deepEqual(trials, { points: ['nodes 3', 'nodes 5'], seeds: { first: 1, last: 3 } });
    plotting.text = 'no scenario at all';
    await plotting.openRun({ point: 'nodes 3', seed: 2 });
    const [{ title, session } = assert.fail('no run is open')] = plotting.opened;
    assert.deepEqual([title, session.values['nodes'], session.values['seed']], ['A with nodes 3 and seed 2', 3, 2]);
    await assert.rejects(plotting.openRun({ point: 'nodes 4', seed: 2 }), /The scenario has no point "nodes 4"/);
    await assert.rejects(plotting.openRun({ point: 'nodes 3', seed: 4 }), /The seeds of the scenario are 1 to 3/);
  });

  it('also lead to runs if nothing varies', async () => {
    const plotting = new Plotting();
    plotting.text = TEXT.replace('sweep nodes 3, 5', '');
    await plotting.open();
    assert.deepEqual((await plotting.ended()).trials?.points, ['']);
    await plotting.openRun({ point: '', seed: 3 });
    assert.equal(plotting.opened[0]?.title, 'A with seed 3');
  });

  it('are saved as a self-contained picture', async () => {
    const plotting = await new Plotting().open();
    await assert.rejects(plotting.do('saveSvg'), /There is no plot yet/);
    await plotting.ended();
    plotting.fake.answers.save = '/b/mine.svg';
    await plotting.do('saveSvg');
    while (plotting.fake.shown.length === 0) await setImmediate();
    assert.deepEqual(
      [plotting.fake.offered, plotting.fake.shown],
      [['elections.svg'], ['The picture is saved in "mine.svg".']],
    );
    assert.match(plotting.fake.files.get('/b/mine.svg') ?? '', /^<svg .*[\s\S]*<style>/);
  });

  it('are refused if there is nothing to plot', async () => {
    const plotting = new Plotting();
    plotting.text = 'scenario "A" system raft';
    await assert.rejects(plotting.open(), /"A" has nothing to plot/);
  });
});
