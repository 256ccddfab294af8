// @tag slow
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { inProject } from '#scripts/lib/project.ts';
import type { Checked, CheckInput, CheckProgress } from '#hosts/vscode/authoring/check.ts';
import { startWork } from '#hosts/threads/work-thread.ts';
import { childScript } from '../../../course/grader/support.ts';

const WORKER = new URL('../../../../src/hosts/vscode/authoring/check-worker.ts', import.meta.url);
const EXERCISE = 'topics/my-topic/exercises/durable-counter';

describe('looking for gaps on a thread', () => {
  let folder: string;
  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'gaps-'));
    cpSync(inProject('samples/pack'), folder, { recursive: true });
  });
  after(() => rmSync(folder, { recursive: true }));

  it("finds the gaps in a new exercise's tests once they don't crash", async () => {
    const tests = path.join(folder, EXERCISE, 'tests/index.ts');
    writeFileSync(tests, readFileSync(tests, 'utf8').replace('t.crash();', ''));
    const input: CheckInput = {
      folder,
      exercise: 'durable-counter',
      scripts: { grading: childScript, scenarios: '', programs: '', diagrams: '' },
      timeLimitFactor: 10,
    };
    const told: CheckProgress[] = [];
    const work = startWork<CheckProgress, Checked>({ script: WORKER, input, outOfMemory: '' }, (progress) =>
      told.push(progress),
    );
    assert.deepEqual(
      (await work.ended)?.map(({ file, line, message }) => `${file}:${line} ${message}`),
      [
        `${EXERCISE}/solution/counter.ts:15 No test catches this change: add: await this.#store.sync(); → nothing
Nor this one: add: await this.#store.sync() → this.#store.sync()`,
      ],
    );
    assert.deepEqual(told.at(-1), { done: 10, of: 10 });
  });
});
