import assert from 'node:assert/strict';
import type * as vscode from 'vscode';
import { ProgressService } from '../../../src/vscode/course/progress-service.ts';
import { simulationPanel, type SimulationPanelServices } from '../../../src/vscode/panels/simulation.ts';
import { registerPacks, registerPacksAround } from '../../../src/programs/packs.ts';
import { inProject } from '../../../scripts/lib/project.ts';
import { runServiceFor } from '../run-service.ts';
import { createFake, createMemento } from '../fake.ts';

const REF = { packId: 'tiny', topicId: 'leaders', itemId: 'watch' };
const simulation = {
  kind: 'guided',
  simulationId: 'watch',
  type: 'raft',
  parameters: {},
  title: 'Watch',
  steps: [{ title: 'Somebody leads', instruction: 'Crash it.', time: 400_000 }],
};

describe('a guided simulation', () => {
  const webview = {} as vscode.Webview;

  const closing: (() => void)[] = [];
  after(() => closing.forEach((close) => close()));

  function kind(shown: object = simulation, isTrusted = true, getText = () => '') {
    const { vscode } = createFake();
    Object.assign(vscode.workspace, {
      isTrusted,
      openTextDocument: async () => {
        const text = getText();
        return { getText: () => text };
      },
    });
    const runService = runServiceFor(vscode);
    closing.push(() => runService.dispose());
    const services = {
      vscode,
      runService,
      searchScript: '',
      linkBase: 'vscode://x',
      course: { catalog: async () => ({ simulation: () => ({ pack: {}, simulation: shown }) }) },
      progress: new ProgressService(vscode, createMemento()),
      next: { title: async () => 'What follows' },
    };
    return simulationPanel(services as unknown as SimulationPanelServices);
  }

  it('opens at the moment of its first step, and later where it was left', async () => {
    const panel = kind();
    const first = await panel.open(REF, undefined, webview);
    assert.equal((await first.state()).cursor.time, 400_000);
    await first.methods.seek({ time: 700_000 }, new AbortController().signal);
    const again = await panel.open(REF, first.restoreData(), webview);
    assert.equal((await again.state()).cursor.time, 700_000);
    for (const { dispose } of [first, again]) dispose();
  });

  it('starts over if its scenario has changed since it was closed', async () => {
    let text = 'scenario "A vote"\nsystem raft { nodes 3 }\nuntil 1s\n';
    const panel = kind(simulation, true, () => text);
    const subject = { scenarioFile: 'file:///vote.dsim' };
    const first = await panel.open(subject, undefined, webview);
    (await panel.open(subject, first.restoreData(), webview)).dispose();
    text = text.replace('nodes 3', 'nodes 5');
    await assert.rejects(async () => panel.open(subject, first.restoreData(), webview), /has changed since/);
    first.dispose();
  });

  it('comes back although its scenario was deleted', async () => {
    let isThere = true;
    const panel = kind(simulation, true, () => {
      if (!isThere) throw new Error('no such file');
      return 'scenario "A vote"\nsystem raft { nodes 3 }\nuntil 1s\n';
    });
    const subject = { scenarioFile: 'file:///vote.dsim' };
    const first = await panel.open(subject, undefined, webview);
    isThere = false;
    (await panel.open(subject, first.restoreData(), webview)).dispose();
    await assert.rejects(async () => panel.open(subject, undefined, webview), /no such file/);
    first.dispose();
  });

  describe('that comes with a pack', () => {
    const own = { ...simulation, type: 'my-pack/my-simulation', parameters: { nodes: 4, round: 100_000 } };
    before(() => registerPacksAround([inProject('samples/pack/pack.json')]));
    after(() => registerPacks([]));

    it("runs the pack's program, and reopens where it was left", async () => {
      const panel = kind(own);
      const opened = await panel.open(REF, undefined, webview);
      const { nodes, properties } = await opened.methods.seek({ time: 5_000_000 }, new AbortController().signal);
      assert.deepEqual(
        nodes.map(({ name, role }) => `${name} ${role}`),
        ['n0 informed', 'n1 informed', 'n2 informed', 'n3 informed'],
      );
      assert.deepEqual(
        properties.map(({ title, violation }) => [title, violation]),
        [
          ['Everybody learns it', null],
          ['The code throws no error', null],
        ],
      );
      const again = await panel.open(REF, opened.restoreData(), webview);
      assert.equal((await again.state()).nodes[3]!.role, 'informed');
      for (const { dispose } of [opened, again]) dispose();
    });

    it("explains why it is missing if the workspace isn't trusted", async () => {
      await assert.rejects(
        async () => kind(own, false).open(REF, undefined, webview),
        /^Error: This simulation runs code that comes with its pack, and this workspace isn't trusted\./,
      );
    });
  });
});
