/** What a question's page shows after an import, and after an earlier version is restored or deleted. */
import assert from 'node:assert/strict';
import { isInterviewQuestion } from '#course/pack/interview-questions.ts';
import { idOf, questionKey } from '#course/progress/progress.ts';
import { commandId } from '#hosts/vscode/commands.ts';
import { listVersions } from '#hosts/vscode/storage/earlier-versions.ts';
import { openWindow } from './whole-window.ts';

describe("a question's earlier version", () => {
  let window;
  beforeEach(async () => void (window = await openWindow()));
  afterEach(() => window.close());

  /** Compares the first version, and presses a button of the comparison's editor, which passes its right side. */
  async function choose(command: string, confirmation?: string): Promise<void> {
    const { vscode, commands } = window.editor.window.fake;
    const [told, sides] = [[], []];
    vscode.window.showQuickPick = async ([first]) => first;
    vscode.window.showWarningMessage = async (...args) => (args.includes(confirmation) ? confirmation : undefined);
    vscode.window.showErrorMessage = vscode.window.showInformationMessage = async (message) => void told.push(message);
    commands.set('vscode.diff', (...args) => void sides.push(...args));
    await window.run('showEarlierVersions');
    await vscode.commands.executeCommand(commandId(command), sides[1]);
    assert.match(told.join(), /^(?:Restored|Deleted) /u);
  }

  /** Imports an export with the answer OLD, and then one with NEW. */
  async function displace(isWanted, answerWith) {
    const { editor, run, ask } = window;
    const { topic } = editor.parts.course.current.topics.find((each) => each.topic.questions.some(isWanted));
    const question = topic.questions.find(isWanted);
    const id = question.questionId;
    const ref = { packId: topic.packId, topicId: topic.topicId };
    await run('openQuestions', { ...ref, itemId: id });
    for (const text of ['OLD', 'NEW']) {
      await ask('questions', 'retry');
      await ask('questions', 'keepDraft', { id, design: '', ...answerWith(text) });
      await ask('questions', 'answer', { kind: 'text', ...answerWith(text) });
      await ask('questions', 'keepReply', { id, followUp: 0, reply: `${text} reply` });
      await editor.parts.panels.closeAll();
      await run('exportProgress', undefined, `${text}.json`);
      await run('openQuestions', { ...ref, itemId: id });
    }
    await run('resetProgress', undefined, 'Save and Reset', 'reset.json');
    for (const file of ['OLD.json', 'NEW.json']) await run('importProgress', undefined, file);
    return { key: idOf(questionKey(topic, question)) };
  }

  for (const [how, again] of Object.entries({
    'with the same words': { kind: 'text', text: 'OLD' },
    'with other words': { kind: 'text', text: 'NEW' },
    aloud: { kind: 'spoken', seconds: 40 },
  }))
    it(`is kept with its replies when the question is answered again ${how}`, async () => {
      const { editor, run, ask } = window;
      const isWanted = (question) => isInterviewQuestion(question) && question.followUps.length > 0;
      const { topic } = editor.parts.course.current.topics.find((each) => each.topic.questions.some(isWanted));
      const id = topic.questions.find(isWanted).questionId;
      await run('openQuestions', { packId: topic.packId, topicId: topic.topicId, itemId: id });
      await ask('questions', 'answer', { kind: 'text', text: 'OLD' });
      await ask('questions', 'keepReply', { id, followUp: 0, reply: 'OLD reply' });
      await ask('questions', 'retry');
      await ask('questions', 'answer', again);
      await choose('restoreEarlierVersion');
      const { answer, replies } = await window.panel('questions').state();
      assert.deepEqual([answer.text, replies[0].text], ['OLD', 'OLD reply']);
    });

  it('is restored with its replies, and its question opens', async () => {
    await displace(
      (question) => isInterviewQuestion(question) && question.followUps.length > 0,
      (text) => ({ text }),
    );
    assert.equal(window.editor.disk.read('NEW.json').split('"NEW"').length - 1, 1);
    assert.equal(listVersions(window.storage).length, 1);
    await choose('restoreEarlierVersion');
    const { answer, replies, questions, current } = await window.panel('questions').state();
    assert.deepEqual([answer.text, replies[0].text, questions[current].written], ['OLD', 'OLD reply', 'OLD']);
    assert.deepEqual(
      listVersions(window.storage).map(({ value }) => value),
      ['NEW'],
    );
  });

  it("is restored with its drawing, in place of a draft, and leaves other questions' drafts alone", async () => {
    const designOf = (text: string): string => `flowchart LR\n  users --> api[${text}]`;
    const { key } = await displace(
      ({ kind }) => kind === 'design',
      (text) => ({ text, design: designOf(text) }),
    );
    const { drafts } = window.storage;
    for (const each of [key, `${key}-other`]) await drafts.update(`answer ${each}`, { text: 'Half', design: '' });
    await choose('restoreEarlierVersion');
    const { questions, current } = await window.panel('questions').state();
    assert.deepEqual([questions[current].written, questions[current].design], ['OLD', designOf('OLD')]);
    assert.deepEqual([listVersions(window.storage).length, drafts.get(`answer ${key}-other`).text], [2, 'Half']);
  });

  it('is deleted after a confirmation, and its file does not bring it back', async () => {
    const { key } = await displace(isInterviewQuestion, (text) => ({ text }));
    await choose('deleteEarlierVersion', 'Delete');
    await window.run('importProgress', undefined, 'OLD.json');
    assert.deepEqual([listVersions(window.storage), window.storage.answers.get(key)], [[], 'NEW']);
  });
});
