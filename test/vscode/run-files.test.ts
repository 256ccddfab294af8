import assert from 'node:assert/strict';
import type * as vscode from 'vscode';
import { createSession } from '../harness/sessions.ts';
import type { StoredRun } from '../../src/sessions/stored-run.ts';
import { offerRunFile, replayFile, savePicture, showExport } from '../../src/vscode/panels/run-files.ts';
import { createFake, FakeUri, type Fake } from './fake.ts';

const uri = (path: string): vscode.Uri => FakeUri.file(path) as unknown as vscode.Uri;

async function runFile(change: (run: StoredRun) => void = () => undefined): Promise<string> {
  const session = createSession('raft', { thinkTime: 40_000 });
  await session.seek({ step: 1_200 });
  const { text } = await session.exportRun({ format: 'run', from: 1, to: 1 });
  const run = JSON.parse(text) as StoredRun;
  change(run);
  return JSON.stringify(run);
}

function fakeWith(text: string): Fake {
  const fake = createFake();
  fake.files.set('/run.json', text);
  return fake;
}

describe('opening a stored run', () => {
  it('asks if the run has changed, and opens it only if the user wants that', async () => {
    const fake = fakeWith(await runFile((run) => run.fingerprints[0]?.hashes.fill('0'.repeat(16))));
    await assert.rejects(
      replayFile(fake.vscode, uri('/run.json')),
      (error) => error instanceof fake.vscode.CancellationError,
    );
    assert.match(
      fake.shown[0] ?? '',
      /^"run\.json" can't be repeated as it was\. “first run” is not the run that was stored\./,
    );
    fake.answers.message = 'Open It Anyway';
    assert.equal((await (await replayFile(fake.vscode, uri('/run.json'))).snapshot()).cursor.step, 1_200);
  });

  it('is cancelled by the user', async () => {
    const fake = fakeWith(await runFile());
    Object.assign(fake.vscode.window, {
      withProgress: (_: unknown, task: (progress: unknown, token: unknown) => Promise<unknown>) =>
        task({}, { isCancellationRequested: true }),
    });
    await assert.rejects(
      replayFile(fake.vscode, uri('/run.json')),
      (error) => error instanceof fake.vscode.CancellationError,
    );
    assert.deepEqual(fake.shown, []);
  });
});

describe('showing an export', () => {
  const exported = { text: 'text', language: 'markdown', fileName: 'raft.md', remark: null } as const;

  it('saves files for programs, and long ones, under a suitable name', async () => {
    const fake = createFake();
    fake.answers.save = '/saved.json';
    await showExport(fake.vscode, { ...exported, language: 'json', fileName: 'raft.dsim-run.json' });
    await showExport(fake.vscode, { ...exported, text: 'x'.repeat(6_000_000) });
    await new Promise((resolve) => setImmediate(resolve));
    assert.deepEqual(fake.offered, ['raft.dsim-run.json', 'raft.md']);
    assert.equal(fake.files.get('/saved.json')?.length, 6_000_000);
    assert.deepEqual(fake.documents, []);
    assert.equal(fake.shown[0], 'The run is saved in "saved.json".');
  });

  it('offers a run file if a link would be too long', async () => {
    const fake = createFake();
    fake.answers.save = '/saved.json';
    const make = async () => ({ ...exported, language: 'json', fileName: 'raft.dsim-run.json' }) as const;
    offerRunFile(fake.vscode, make);
    await new Promise((resolve) => setImmediate(resolve));
    assert.deepEqual(
      [fake.shown, fake.offered],
      [['This run is too long for a link. Share it as a file instead.'], []],
    );
    fake.answers.message = 'Save Run File';
    offerRunFile(fake.vscode, make);
    await new Promise((resolve) => setImmediate(resolve));
    assert.equal(fake.files.get('/saved.json'), 'text');
  });

  it("doesn't wait for the dialog, writes nothing if it is dismissed, and reports failures", async () => {
    const fake = createFake();
    await showExport(fake.vscode, { ...exported, language: 'json' });
    await new Promise((resolve) => setImmediate(resolve));
    assert.equal(fake.files.size, 0);
    fake.answers.save = '/saved.json';
    Object.assign(fake.vscode.workspace.fs, { writeFile: async () => assert.fail('The disk is full.') });
    await showExport(fake.vscode, { ...exported, language: 'json' });
    await new Promise((resolve) => setImmediate(resolve));
    assert.deepEqual(fake.shown, ['The disk is full.']);
  });
});

describe('saving a picture', () => {
  const settled = () => new Promise((resolve) => setImmediate(resolve));

  it('writes the text of an SVG, and the bytes of a PNG, under a suitable name', async () => {
    const fake = createFake();
    const written: Uint8Array[] = [];
    Object.assign(fake.vscode.workspace.fs, {
      writeFile: async (_: unknown, bytes: Uint8Array) => void written.push(bytes),
    });
    fake.answers.save = '/saved';
    savePicture(fake.vscode, { format: 'svg', data: '<svg>ü</svg>' }, 'raft-space-time');
    savePicture(fake.vscode, { format: 'png', data: 'iVBORw==' }, 'raft-space-time');
    await settled();
    const [svg, png] = written;
    assert.equal(new TextDecoder().decode(svg), '<svg>ü</svg>');
    assert.deepEqual([...(png ?? [])], [0x89, 0x50, 0x4e, 0x47]);
    assert.deepEqual(fake.offered, ['raft-space-time.svg', 'raft-space-time.png']);
    assert.equal(fake.shown[0], 'The picture is saved in "saved".');
  });

  it('writes nothing if the dialog is dismissed, and reports failures', async () => {
    const fake = createFake();
    savePicture(fake.vscode, { format: 'svg', data: '<svg/>' }, 'raft');
    await settled();
    assert.deepEqual([fake.files.size, fake.shown.length], [0, 0]);
    fake.answers.save = '/saved';
    Object.assign(fake.vscode.workspace.fs, { writeFile: async () => assert.fail('The disk is full.') });
    savePicture(fake.vscode, { format: 'svg', data: '<svg/>' }, 'raft');
    await settled();
    assert.deepEqual(fake.shown, ['The disk is full.']);
  });
});
