// @tag slow
import assert from 'node:assert/strict';
import type { Uri } from 'vscode';
import { inProject } from '#scripts/lib/project.ts';
import { chooseAndAllowScenario, playScenario } from '#hosts/vscode/scenario/open.ts';
import { runServiceFor } from '../run-service.ts';
import { createFake, FakeUri, type Fake } from '../fake.ts';

const TEXT = 'scenario "Eager" system "./eager.ts" { nodes 2 } until 1s finally: every server is leader';
const FILE = FakeUri.file(inProject('test/fixtures/programs/eager.dsim')) as unknown as Uri;

const QUESTION = 'This scenario starts a program on your computer. Start it?';

describe('a scenario of the user’s own program', () => {
  let player: Fake & { runService: ReturnType<typeof runServiceFor> };
  beforeEach(() => {
    const fake = createFake();
    player = { ...fake, runService: runServiceFor(fake.vscode) };
  });
  afterEach(() => player.runService.dispose());

  it('runs beside its file, and its run opens again', async () => {
    player.answers.message = 'Start Program';
    const { scene, session } = await playScenario(player, TEXT, FILE);
    assert.deepEqual(scene.claims, [{ text: 'finally: every server is leader', held: true }]);
    assert.equal(session.program, inProject('test/fixtures/programs/eager.ts'));
    const opened = await player.runService.restore(session);
    const { nodes } = await opened.seek({ time: 1_000_000 });
    assert.deepEqual(
      nodes.map(({ role }) => role),
      ['leader', 'leader'],
    );
    opened.close();
  });

  it('asks before a program starts that nobody has started here, and again when the text names another', async () => {
    const { vscode, answers, shown } = player;
    await assert.rejects(playScenario(player, TEXT, FILE), vscode.CancellationError);
    answers.message = 'Start Program';
    await playScenario(player, TEXT, FILE);
    delete answers.message;
    await playScenario(player, TEXT.replace('nodes 2', 'nodes 3'), FILE);
    assert.deepEqual(shown, [QUESTION, QUESTION]);
    for (const system of ['"./other.ts"', 'maelstrom "true"', 'maelstrom "maelstrom"'])
      await assert.rejects(playScenario(player, `scenario "Try" system ${system}`, FILE), vscode.CancellationError);
  });

  it('asks again when a service gets another client program, and starts nothing without trust', async () => {
    const { vscode, answers, shown } = player;
    const play = (client: string) =>
      playScenario(player, `scenario "Try" system service "./none" client "${client}"`, FILE);
    answers.message = 'Start Program';
    await assert.rejects(play('./one'), /there is no program \.\/none/);
    delete answers.message;
    await assert.rejects(play('./one'), /there is no program \.\/none/);
    await assert.rejects(play('./other'), vscode.CancellationError);
    assert.deepEqual(shown, [QUESTION, QUESTION]);
    Object.assign(vscode.workspace, { isTrusted: false });
    answers.message = 'Start Program';
    const message = 'This runs code from the workspace. Trust this workspace first.';
    await assert.rejects(play('./one'), { message });
    await assert.rejects(playScenario(player, TEXT, FILE), { message });
  });

  it('starts without a question if a person runs its file', async () => {
    const { vscode, shown } = player;
    const document = { languageId: 'dsim', uri: FILE, getText: () => TEXT };
    Object.assign(vscode.window, { activeTextEditor: { document } });
    assert.equal(await chooseAndAllowScenario(player, undefined), FILE.toString());
    assert.equal((await playScenario(player, TEXT, FILE)).title, 'Eager');
    assert.deepEqual(shown, []);
  });
});
