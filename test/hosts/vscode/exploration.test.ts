// @tag slow
/** The exploration in a simulation panel: measuring, keeping, opening a trial, and coming back. */
import assert from 'node:assert/strict';
import { inProject } from '#scripts/lib/project.ts';
import type { SimulationSubject } from '#hosts/vscode/panels/simulation/subject.ts';
import { createSession, restoreSession } from '#harness/sessions.ts';
import { simulationPanel } from '#hosts/vscode/panels/simulation/kind.ts';
import { runServiceFor } from './run-service.ts';
import { createFake } from './fake.ts';
import { nextChange, signal } from './panels/kinds.ts';

const measuringScript = inProject('src/hosts/vscode/exploration/worker.ts');
const IDLE = { tab: 'Timing', revision: 0, running: null, failure: null };

describe('the exploration of a simulation panel', () => {
  const contents: { dispose(): void }[] = [];
  afterEach(() => contents.splice(0).forEach((content) => content.dispose()));

  /** The panel of a run that was found, which has nothing to do with the course or with progress. */
  async function show(type = 'raft', saved?: unknown) {
    const { vscode } = createFake();
    const opened: SimulationSubject[] = [];
    const open = async (subject: SimulationSubject) => opened.push(subject);
    const services = { vscode, measuringScript, linkBase: 'vscode://a.b', runService: runServiceFor(vscode), open };
    const found = { headline: 'A run.', details: [], session: createSession(type).save() };
    const content = await simulationPanel(services).open({ found }, saved, {});
    contents.push(content);
    const job = async () => (await content.state()).exploration ?? assert.fail('There is no exploration.');
    const measure = (values: Record<string, number>) => content.methods.measure({ values }, signal);
    const view = () => content.methods.exploration(null, signal);
    const ids = async () => (await view()).measurements.map(({ id }) => id);
    const ended = async (): Promise<void> => {
      while ((await job()).running !== null) await nextChange(content);
    };
    const measured = async (values: Record<string, number>): Promise<void> => {
      assert.deepEqual(await measure(values), { complaints: [] });
      await ended();
    };
    return { content, opened, job, measure, view, ids, ended, measured };
  }

  it('measures, and announces results by a new revision', async () => {
    const panel = await show();
    assert.deepEqual(await panel.job(), IDLE);
    assert.equal(panel.content.isUnderWay?.(), false);
    await panel.measure({ trials: 100 });
    assert.deepEqual((await panel.job()).running, { done: 0, total: 100 });
    await panel.ended();
    assert.deepEqual(await panel.job(), { ...IDLE, revision: 1 });
    assert.ok(panel.content.isUnderWay?.(), 'it would be lost if the panel were opened afresh');
    const labels = (await panel.view()).measurements.map(({ label }) => label);
    assert.deepEqual(labels, ['1. WAN, none of five failed']);
  });

  it('keeps the latest six measurements until they are dropped, and restores them', async () => {
    const panel = await show();
    for (let seed = 0; seed < 7; seed++) await panel.measured({ failed: 1, trials: 20, seed });
    const saved: unknown = JSON.parse(JSON.stringify(panel.content.restoreData()));
    assert.ok(JSON.stringify(saved).length < 25_000, 'it is little to be kept');
    const again = await show('raft', saved);
    const view = await again.view();
    assert.deepEqual(view, await panel.view());
    assert.deepEqual(await again.ids(), [2, 3, 4, 5, 6, 7]);
    assert.deepEqual(view.parameters.map(({ value }) => value).slice(-2), [20, 6]);
    await again.content.methods.dropMeasurement({ id: 4 }, signal);
    await again.measured({ trials: 10 });
    assert.deepEqual(await again.ids(), [2, 3, 5, 6, 7, 8]);
  });

  it('is empty after a restart if another version stored its data', async () => {
    const panel = await show();
    const saved = panel.content.restoreData() as object;
    for (const exploration of [undefined, { measurements: [{ id: 1 }] }, 'nothing']) {
      const again = await show('raft', { ...saved, exploration });
      assert.deepEqual((await again.view()).measurements, []);
    }
  });

  it('drops a measurement when it is stopped, and starts over when another one is requested', async () => {
    const panel = await show();
    await panel.measure({ trials: 1_000_000 });
    assert.deepEqual((await panel.content.methods.stopMeasuring(null, signal)).exploration, IDLE);
    await panel.measure({ trials: 1_000_000 });
    await panel.measured({ trials: 10 });
    assert.equal((await panel.view()).measurements.length, 1);
  });

  it('reports contradictory values, and refuses values that are out of range', async () => {
    const panel = await show();
    assert.match((await panel.measure({ failed: 4 })).complaints[0]?.message ?? '', /^Nobody can win/);
    assert.equal((await panel.job()).running, null);
    await assert.rejects(panel.measure({ failed: 100 }), /Servers down is between 0 and 24, not 100\./);
  });

  it('opens the slowest trial as a run in a panel of its own', async () => {
    const panel = await show();
    await panel.measured({ trials: 30 });
    await panel.content.methods.openTrial({ id: 1, which: 'slowest' }, signal);
    const [subject] = panel.opened;
    assert.ok(subject !== undefined && 'found' in subject);
    assert.match(subject.found.headline, /^The slowest of 30 elections takes \d+ ms\.$/);
    assert.equal((await restoreSession(subject.found.session).snapshot()).nodes.length, 5);
    await assert.rejects(
      panel.content.methods.openTrial({ id: 9, which: 'median' }, signal),
      /There is no measurement 9 anymore\./,
    );
  });

  it('is missing in a simulation that has nothing to measure', async () => {
    const panel = await show('paxos');
    assert.equal((await panel.content.state()).exploration, null);
    await assert.rejects(panel.view(), /has nothing to measure/);
  });
});
