// @tag slow
import assert from 'node:assert/strict';
import { ProgressService } from '#hosts/vscode/course/progress-service.ts';
import { simulationPanel } from '#hosts/vscode/panels/simulation/kind.ts';
import type { SimulationSubject } from '#hosts/vscode/panels/simulation/subject.ts';
import { registerPacks, registerPacksAround } from '#programs/own-code/packs.ts';
import { inProject } from '#scripts/lib/project.ts';
import { runServiceFor } from '../../run-service.ts';
import { createFake, createMemento } from '../../fake.ts';
import { signal } from '../kinds.ts';

const PACK = { root: inProject('samples/pack') };
const REF = { packId: 'tiny', topicId: 'leaders', itemId: 'watch' };
const WATCH = 'scenario "Watch"\nsystem raft { nodes 3 }\nuntil 1s\nat 400ms { say "Crash it." }\n';
const simulation = { simulationId: 'watch', file: 'watch.dsim', title: 'Watch' };

const VOTE = 'scenario "A vote"\nsystem raft { nodes 3 }\nuntil 1s\n';
const FILE = { scenarioFile: 'file:///vote.dsim' };

describe("a scene's panel", () => {
  const closing: { dispose(): void }[] = [];
  afterEach(() => closing.splice(0).forEach((each) => each.dispose()));

  /** Returns a function that opens the simulation's panel, optionally from an earlier panel's saved state. */
  function opening(scene = WATCH, isTrusted = true, read = () => '') {
    const { vscode, files } = createFake();
    files.set(`${PACK.root}/watch.dsim`, scene);
    const openTextDocument = async () => {
      const text = read();
      return { getText: () => text };
    };
    Object.assign(vscode.workspace, { isTrusted, openTextDocument });
    const runService = runServiceFor(vscode);
    const course = { catalog: async () => ({ simulation: () => ({ pack: PACK, simulation }) }) };
    const progress = new ProgressService(vscode, createMemento());
    const next = { title: async () => 'What follows' };
    const kind = simulationPanel({ vscode, runService, linkBase: 'vscode://x', course, progress, next });
    closing.push(runService);
    return async (subject: SimulationSubject, earlier?: { restoreData(): unknown }) => {
      const panel = await kind.open(subject, earlier?.restoreData(), {});
      closing.unshift(panel);
      return panel;
    };
  }

  it('reopens where it was left', async () => {
    const open = opening();
    const first = await open(REF);
    await first.methods.seek({ time: 700_000 }, signal);
    assert.equal((await (await open(REF, first)).state()).cursor.time, 700_000);
  });

  it('starts over if its scenario has changed since it was closed, and comes back if that was deleted', async () => {
    let text = VOTE;
    const open = opening(WATCH, true, () => text || assert.fail('no such file'));
    const first = await open(FILE);
    await open(FILE, first);
    text = VOTE.replace('nodes 3', 'nodes 5');
    await assert.rejects(open(FILE, first), /has changed since/);
    text = '';
    await open(FILE, first);
    await assert.rejects(open(FILE), /no such file/);
  });

  describe('that comes with a pack', () => {
    const own = 'scenario "Watch"\nsystem my-simulation { nodes 4, round 100ms }\nuntil 5s\n';
    before(() => registerPacksAround([inProject('samples/pack/pack.json')]));
    after(() => registerPacks([]));

    it("runs the pack's program, and reopens where it was left", async () => {
      const open = opening(own);
      const first = await open(REF);
      const { nodes, properties } = await first.methods.seek({ time: 5_000_000 }, signal);
      const roles = nodes.map(({ name, role }) => `${name} ${role}`);
      assert.deepEqual(roles, ['n0 informed', 'n1 informed', 'n2 informed', 'n3 informed']);
      const held = properties.map(({ title, violation }) => violation ?? title);
      assert.deepEqual(held, ['Everybody learns it', 'The code throws no error']);
      assert.equal((await (await open(REF, first)).state()).nodes[3]!.role, 'informed');
    });

    it("explains why it is missing if the workspace isn't trusted", async () => {
      await assert.rejects(
        opening(own, false)(REF),
        /^UserError: This simulation runs code that comes with its pack, and this workspace isn't trusted\./,
      );
    });
  });
});
