import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type * as vscode from 'vscode';
import type { FoundExercise } from '../../../../src/hosts/vscode/course/catalog.ts';
import { ProgressService } from '../../../../src/hosts/vscode/course/progress-service.ts';
import { ExercisePage } from '../../../../src/hosts/vscode/exercises/exercise-page.ts';
import { createFake, createMemento } from '../fake.ts';

describe("an exercise's page", () => {
  const root = mkdtempSync(path.join(tmpdir(), 'pack-'));
  after(() => rmSync(root, { recursive: true }));

  const exercise = (name: string, readme: string | Buffer, more = {}): FoundExercise => {
    mkdirSync(path.join(root, name), { recursive: true });
    writeFileSync(path.join(root, name, 'README.md'), readme);
    const own = { packId: 'own', topicId: 'queues', exerciseId: name, title: name, folder: name, cases: [] };
    return { pack: { root }, topic: own, exercise: { ...own, ...more } } as unknown as FoundExercise;
  };

  it("closes if its instructions can't be read", async () => {
    const { vscode, panels } = createFake();
    const page = new ExercisePage(vscode, vscode.Uri.file('/extension'), new ProgressService(vscode, createMemento()));
    await assert.rejects(
      page.showInstructions(exercise('latin', Buffer.from('Z\u00e4hle.', 'latin1'))),
      /"latin\/README\.md" is not UTF-8 text\./,
    );
    assert.ok(panels[0]?.isClosed);
    await page.showInstructions(exercise('plain', 'Count.'));
    assert.match(panels[1]?.webview.html ?? '', /Count\./);
  });

  it('may be closed while its instructions are being read', async () => {
    const { vscode, panels } = createFake();
    const page = new ExercisePage(vscode, vscode.Uri.file('/extension'), new ProgressService(vscode, createMemento()));
    const shown = page.showInstructions(exercise('closed', 'Count.'));
    page.close();
    await shown;
    assert.ok(panels[0]?.isClosed);
  });

  it('shows other solutions of a solved exercise, and leads to the next step', async () => {
    const { vscode, panels, settings } = createFake();
    const page = new ExercisePage(vscode, vscode.Uri.file('/extension'), new ProgressService(vscode, createMemento()));
    const shown = async (hasAlternative: boolean, next?: vscode.Command): Promise<string[]> => {
      const more = { title: 'A <ring>', approach: 'A list would do.', hasAlternative };
      await page.showSolved(exercise('ring', '', more), next);
      return [...(panels[0]?.webview.html ?? '').matchAll(/<(?:a|h1)[^>]*>([^<]*)/g)].map(([, text = '']) => text);
    };
    const next = { command: 'distributedSystemsMastery.openLesson', title: 'Stacks', arguments: [] };
    const [title, solution] = ['A &#60;ring&#62;: solved', 'The course&#39;s solution'];
    assert.deepEqual(await shown(true, next), ['Next: Stacks', title, solution, 'Another way to do it']);
    assert.match(panels[0]?.webview.html ?? '', /<p>A list would do\.<\/p>/);
    assert.deepEqual(await shown(false), [title, solution]);
    settings.set('distributedSystemsMastery.hideSolutions', true);
    assert.deepEqual(await shown(true), [title]);
  });
});
