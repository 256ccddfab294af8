/** A learner's way through an exercise: starting it, reading failures and hints, and solving it. */
import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import {
  answering,
  DOUBLE,
  eventually,
  exists,
  EXTENSION_ID,
  extensionParts,
  gradeFolder,
  plain,
  read,
  run,
  statesOf,
  testItem,
  treeText,
  type,
  workspaceFolder,
} from './support.ts';

const inCopy = (exercise: string, ...file: string[]): vscode.Uri =>
  vscode.Uri.joinPath(workspaceFolder(), 'exercises', exercise, ...file);

describe('an exercise from start to green', () => {
  const LAMPORT = { packId: 'core', topicId: 'time-and-order', itemId: 'lamport-clocks' };
  const inCourse = (file: string): vscode.Uri =>
    vscode.Uri.joinPath(
      vscode.extensions.getExtension(EXTENSION_ID)!.extensionUri,
      'exercises/core/topics/time-and-order/exercises/lamport-clocks',
      file,
    );
  const copy = (...file: string[]) => inCopy('lamport-clocks', ...file);
  const grade = async () => gradeFolder(await extensionParts(), copy());
  const statusInTree = async () => {
    const tree = await treeText(await extensionParts());
    return tree.includes('[pass-filled] Lamport clocks') ? 'done' : /Lamport clocks \| (in progress)/.exec(tree)?.[1];
  };

  it('is copied into the workspace with its instructions and types, and is in progress', async () => {
    await run('startExercise', LAMPORT);
    assert.equal(await read(copy('index.ts')), await read(inCourse('starter/index.ts')));
    assert.match(await read(copy('README.md')), /Lamport/);
    assert.match(await read(copy('dsim.d.ts')), /declare module 'dsim'/);
    assert.equal(await statusInTree(), 'in progress');
  });

  it('fails its first step with its starter code', async () => {
    assert.deepEqual(Object.values(statesOf(await grade())), ['failed', 'failed', ...Array(4).fill('skipped')]);
    assert.equal(await statusInTree(), 'in progress');
  });

  const page = async () => (await extensionParts()).panels.exercise.opened[0]?.content.state();

  const hintsOf = async (caseId: string): Promise<string[]> =>
    JSON.parse(await read(inCourse('exercise.json'))).cases.find(({ id }: { id: string }) => id === caseId).hints;

  it('gives the hint of its first failure, on its page', async () => {
    await run('showHint', await testItem(await extensionParts(), copy()));
    assert.deepEqual((await page())?.hints, await hintsOf('local-events'));
  });

  it("gives a chosen test's hints one after the other, up to the last", async () => {
    const item = (await testItem(await extensionParts(), copy())).children.get('restart');
    const [first, second] = await hintsOf('restart');
    for (const shown of [[first], [first, second], [first, second]]) {
      await run('showHint', item);
      assert.deepEqual((await page())?.hints, shown);
    }
  });

  it('passes with a solution, is done, and opens the page with the next steps', async () => {
    await type(copy('index.ts'), await read(inCourse('solution/index.ts')));
    assert.deepEqual(new Set(Object.values(statesOf(await grade()))), new Set(['passed']));
    assert.equal(await statusInTree(), 'done');
    await eventually(
      async () => (await page())?.news === 'Solved. All tests pass.',
      'the page with the next steps opens',
    );
  });
});

describe('an exercise that is started again is never overwritten', () => {
  const MINE = '// My own work.\n';
  const startAgain = (choice: string | undefined) =>
    answering(
      'showQuickPick',
      (items: readonly { choice: string }[]) => items.find((item) => item.choice === choice),
      () => run('startExercise', DOUBLE),
    );
  const stateOfCopy = async () => ({
    code: await read(inCopy('double', 'index.ts')),
    hasReadme: await exists(inCopy('double', 'README.md')),
  });

  before(async () => {
    await run('startExercise', DOUBLE);
    await (await type(inCopy('double', 'index.ts'), MINE)).save();
    await vscode.workspace.fs.delete(inCopy('double', 'README.md'));
  });

  it('if the learner dismisses the question', async () => {
    const questions = await startAgain(undefined);
    assert.equal(questions.length, 1);
    assert.deepEqual(await stateOfCopy(), { code: MINE, hasReadme: false });
  });

  it('if the learner opens the existing copy', async () => {
    await startAgain('open');
    assert.deepEqual(await stateOfCopy(), { code: MINE, hasReadme: false });
  });

  it('if the learner starts a second copy beside it', async () => {
    await startAgain('beside');
    assert.deepEqual(await stateOfCopy(), { code: MINE, hasReadme: false });
    assert.match(await read(inCopy('double-2', 'index.ts')), /Twice the number/);
  });

  it('if the learner asks for the missing files', async () => {
    await startAgain('complete');
    assert.deepEqual(await stateOfCopy(), { code: MINE, hasReadme: true });
  });
});

describe('a failure in the Testing view', () => {
  const entry = () => inCopy('double', 'index.ts');
  async function grade(...lines: string[]) {
    await type(entry(), `${lines.join('\n')}\n`);
    return gradeFolder(await extensionParts(), inCopy('double'));
  }
  /** Returns the file and line of a test message. Lines count from 1, as in the editor. */
  const placeOf = ({ location }: vscode.TestMessage) => ({
    file: location?.uri.fsPath,
    line: location && location.range.start.line + 1,
  });
  const stackOf = ({ stackTrace = [] }: vscode.TestMessage) =>
    stackTrace.map(({ label, position }) => ({ label, line: position && position.line + 1 }));

  before(async () => {
    if (!(await exists(entry()))) await run('startExercise', DOUBLE);
  });

  it('has a diff of the expected and the actual value, and no place, because no line is at fault', async () => {
    const graded = await grade('// Adds two.', 'export function double(value: number) {', '  return value + 2;', '}');
    assert.deepEqual(statesOf(graded), { positive: 'passed', negative: 'failed' });
    const message = graded.results.get('negative')!.message!;
    assert.deepEqual(
      { text: message.message, expected: message.expectedOutput, actual: message.actualOutput },
      { text: 'Minus three is doubled.', expected: '-6', actual: '-1' },
    );
    assert.equal(message.location, undefined);
    assert.deepEqual(stackOf(message), [{ label: '1. double(-3) returns -1.', line: undefined }]);
  });

  it("has the stack of an exception, at the learner's line that threw it", async () => {
    const { results } = await grade(
      'export function double() {',
      '  return helper();',
      '}',
      'function helper() {',
      "  throw new RangeError('not yet');",
      '}',
    );
    const message = results.get('positive')!.message!;
    assert.match(plain(message.message), /not yet/);
    assert.deepEqual(placeOf(message), { file: entry().fsPath, line: 5 });
    assert.deepEqual(stackOf(message).slice(0, 2), [
      { label: 'helper', line: 5 },
      { label: 'double', line: 2 },
    ]);
  });
});
