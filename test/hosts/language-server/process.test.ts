// @tag slow
import assert from 'node:assert/strict';
import { readdir } from 'node:fs/promises';
import { URI } from 'langium';
import type { Hover } from 'vscode-languageserver';
import { inProject } from '#scripts/lib/project.ts';
import { loadOwnSimulations } from '#course/pack/loading/load-pack.ts';
import { nodeFiles } from '#course/pack/files/node-files.ts';
import { OWN_SIMULATIONS, type OwnSimulationsParams } from '#simulation/catalog/own-simulations.ts';
import { SHOWN_BY_PROGRAMS, type ShownByPrograms } from '#simulation/catalog/user-systems/program/shown.ts';
import { until } from '#harness/until.ts';
import { Disk } from '../../transcripts/kit/disk.ts';
import { longScenario, ServerProcess } from './process.ts';

describe('the language server in a process of its own', () => {
  const server = new ServerProcess();
  const uri = 'untitled:long';
  const text = longScenario(5_500);
  const line = text.split('\n').findIndex((each, index) => index > 3_000 && each.startsWith('finally'));

  before(async () => server.initialize());
  after(async () => server.stop());

  it('checks a scenario of 5,500 lines', async () => {
    server.open(uri, text);
    await server.nextDiagnostics();
    assert.deepEqual(server.diagnostics.get(uri), []);
  });

  it('completes it at every keystroke, and checks it when the writer pauses', async () => {
    const { told } = server;
    const word = 'finally: some server is leadr';
    server.insert(uri, { line, character: 0 }, '\n');
    // Users keep typing without waiting for a list.
    const lists = await Promise.all(
      [...word].map((letter, index) => {
        server.insert(uri, { line, character: index }, letter);
        return server.complete(uri, { line, character: index + 1 });
      }),
    );
    assert.ok(lists[word.indexOf(' is l') + 4]!.items.some(({ label }) => label === 'leader'));
    await until(() => (server.diagnostics.get(uri) ?? []).length > 0, 'the mistake is found');
    assert.ok(server.told - told <= 3, 'it was checked while it was written');
    assert.deepEqual(
      server.diagnostics.get(uri)?.map(({ message, range }) => [message, range.start.line]),
      [['No node is ever "leadr". Did you mean "leader"?', line]],
    );
  });

  it('forgets it when it is closed', async () => {
    const told = server.nextDiagnostics();
    server.close(uri);
    await told;
    assert.deepEqual(server.diagnostics.get(uri), []);
  });

  it('knows the boxes of a design, and follows its file', async () => {
    const disk = new Disk();
    try {
      disk.write({ 'shop.mmd': 'flowchart LR\n  users[Users] --> api[API] --> db[(Postgres)]' });
      const mine = URI.file(disk.at('shop.dsim')).toString();
      const said = () => server.diagnostics.get(mine)?.map(({ message }) => message);
      const offered = async (line: number, character: number) =>
        (await server.complete(mine, { line, character })).items.map(({ label }) => label);
      server.open(mine, 'scenario "Shop"\nsystem "./shop.mmd"\nat 1s { crash redis }');
      await until(() => said()?.length === 1, 'it is checked');
      assert.deepEqual(await offered(1, 10), ['shop.mmd']);
      assert.ok((await offered(2, 14)).includes('db'));

      disk.write({ 'shop.mmd': 'flowchart LR\n  users[Users] --> api[API] --> redis[(Redis)]' });
      const changes = [{ uri: URI.file(disk.at('shop.mmd')).toString(), type: 2 }];
      server.notify('workspace/didChangeWatchedFiles', { changes });
      await until(() => said()?.length === 0, 'it is checked again');
      assert.ok((await offered(2, 14)).includes('redis'));
      server.close(mine);
    } finally {
      disk.remove();
    }
  });

  it('knows the words of a program that has run, and the programs next to a scenario', async () => {
    const mine = URI.file(inProject('test/fixtures/programs/mine.dsim')).toString();
    const lines = [
      'scenario "Mine"',
      'system "./eagr.ts"',
      'never: some node has trem > 5',
      'when role leader has log > 3 { }',
    ];
    const said = () => server.diagnostics.get(mine)?.map(({ message, severity }) => [severity, message]);
    const missing = [1, 'There is no "./eagr.ts" beside this scenario. Did you mean "./eager.ts"?'];
    server.open(mine, lines.join('\n'));
    await until(() => said()?.length === 1, 'it is checked');
    assert.deepEqual(said(), [missing]);
    const paths = await server.complete(mine, { line: 1, character: 10 });
    assert.deepEqual(
      paths.items.map(({ label }) => label),
      (await readdir(inProject('test/fixtures/programs'))).toSorted(),
    );

    server.insert(mine, { line: 1, character: 13 }, 'e');
    const shown: ShownByPrograms = {
      [URI.file(inProject('test/fixtures/programs/eager.ts')).fsPath]: [
        { kind: 'field', name: 'log', holds: ['list'] },
        { kind: 'field', name: 'term', holds: ['number'] },
        { kind: 'role', name: 'leader', holds: [] },
      ],
    };
    server.notify(SHOWN_BY_PROGRAMS, shown);
    const misspelled = [2, 'No node has shown a field "trem". They show log and term. Did you mean term?'];
    await until(() => said()?.[0]?.[0] === 2, 'the field is doubted');
    assert.deepEqual(said(), [misspelled]);
    const fields = await server.complete(mine, { line: 2, character: 21 });
    assert.deepEqual(
      fields.items.filter(({ kind }) => kind === 5).map(({ label, detail }) => [label, detail]),
      [
        ['log', 'number'],
        ['term', 'number'],
      ],
    );
    const hover = (await server.request('textDocument/hover', {
      textDocument: { uri: mine },
      position: { line: 3, character: 22 },
    })) as Hover;
    assert.deepEqual(hover.contents, {
      kind: 'markdown',
      value: '**log** — number\n\nA list. A scenario gets the number of its entries.',
    });
  });

  it("knows a pack's simulations once the editor reports the pack", async () => {
    const { simulations } = await loadOwnSimulations(nodeFiles(inProject('samples/pack')), {});
    const inPack = URI.file(inProject('samples/pack/new.dsim')).toString();
    const said = () => server.diagnostics.get(inPack)?.map(({ message }) => message);
    server.open(inPack, 'scenario "New"\nsystem my-simulation {}\nnever: some node is infomred');
    await until(() => said()?.length === 1, 'it is checked');
    const all = simulations.map((own) => ({ ...own, root: inProject('samples/pack') }));
    server.notify(OWN_SIMULATIONS, { all } satisfies OwnSimulationsParams);
    await until(() => JSON.stringify(said()).includes('infomred'), 'the system is known');
    assert.deepEqual(said(), ['No node is ever "infomred". Did you mean "informed"?']);
    const labels = async (line: number, character: number) =>
      (await server.complete(inPack, { line, character })).items.map(({ label }) => label);
    assert.equal((await labels(1, 7))[0], 'my-simulation');
    assert.deepEqual((await labels(1, 22)).slice(0, 3), ['nodes', 'fanout', 'round']);
    assert.ok((await labels(2, 20)).includes('informed'));
  });
});
