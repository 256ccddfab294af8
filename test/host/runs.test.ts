/** Opening a run in a panel: from a scenario's code lens, and from an exported file. */
import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { answering, eventually, extensionParts, panelTitles, run, type, workspaceFolder, write } from './support.ts';

const { signal } = new AbortController();
const inWorkspace = (name: string): vscode.Uri => vscode.Uri.joinPath(workspaceFolder(), name);

/** The simulation panel with this title, once VS Code shows its tab. */
async function simulationPanel(title: string) {
  const { panels } = await extensionParts();
  await eventually(() => panelTitles().includes(title), `the panel "${title}" is open`);
  return panels.simulation.opened.find(({ content }) => content.title === title)!;
}

type Panel = Awaited<ReturnType<typeof simulationPanel>>['content'];

async function closeAll(): Promise<void> {
  await vscode.commands.executeCommand('workbench.action.closeAllEditors');
  await eventually(() => panelTitles().length === 0, 'all panels are closed');
}

describe("a scenario's code lens", () => {
  after(closeAll);

  const file = inWorkspace('leader.dsim');
  const scenario = (title: string, nodes: number) =>
    `scenario "${title}"\nsystem raft { nodes ${nodes} }\nuntil 2s\nfinally: some server is leader\n`;
  const countServers = async (panel: Panel) =>
    (await panel.state()).nodes.filter(({ kind }) => kind === 'server').length;

  it('opens its run in a panel', async () => {
    await write(file, scenario('Three servers elect a leader', 3));
    await vscode.window.showTextDocument(file);
    const { command, range } = await eventually(async () => {
      const lenses = await vscode.commands.executeCommand<vscode.CodeLens[]>('vscode.executeCodeLensProvider', file);
      return lenses.find((lens) => lens.command?.title === 'Open in panel');
    }, 'the lens is there');
    assert.equal(range.start.line, 0);
    await vscode.commands.executeCommand(command!.command, ...command!.arguments!);
    const { subject, content } = await simulationPanel('Three servers elect a leader');
    assert.deepEqual(subject, { scenarioFile: file.toString() });
    assert.equal(await countServers(content), 3);
  });

  it('opens a panel that follows the file when it is saved', async () => {
    await (await type(file, scenario('Five servers elect a leader', 5))).save();
    const { content } = await simulationPanel('Five servers elect a leader');
    assert.equal(await countServers(content), 5);
  });
});

describe('a run that is exported from its panel', () => {
  let panel: Panel;
  beforeEach(async () => {
    await run('openSimulation', { packId: 'tiny', topicId: 'doubling', itemId: 'watch' });
    panel = (await simulationPanel('Three servers')).content;
    await panel.methods.seek({ step: 300 }, signal);
  });
  afterEach(closeAll);

  it('opens again from its file, at the same step and with the same state', async () => {
    const file = inWorkspace('election.dsim-run.json');
    const exported = await panel.state();
    // The file is written in the background, and a message announces it.
    let announce!: (message: string) => void;
    const announced = new Promise<string>((resolve) => (announce = resolve));
    await answering('showInformationMessage', announce, () =>
      answering(
        'showSaveDialog',
        () => file,
        async () => {
          await panel.methods.exportRun({ format: 'run', from: 1, to: 300 }, signal);
          assert.equal(await announced, 'The run is saved in "election.dsim-run.json".');
        },
      ),
    );
    await closeAll();

    await run('openRun', file);
    const reopened = await (await simulationPanel('Run: election.dsim-run.json')).content.state();
    assert.equal(reopened.cursor.step, 300);
    assert.deepEqual(reopened.nodes, exported.nodes);
  });

  it('opens as a sequence diagram in a new Markdown editor', async () => {
    await panel.methods.exportRun({ format: 'mermaid', from: 1, to: 40 }, signal);
    const { document } = await eventually(
      () => vscode.window.activeTextEditor?.document.isUntitled && vscode.window.activeTextEditor,
      'the diagram is open',
    );
    assert.equal(document.languageId, 'markdown');
    assert.match(document.getText(), /sequenceDiagram/);
    await vscode.commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
  });
});
