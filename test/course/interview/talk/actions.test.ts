import assert from 'node:assert/strict';
import { ABOUT_ACTIONS, parseAction, wordsSoFar } from '../../../../src/course/interview/talk/actions.ts';
import { tellBrief } from '../../../../src/course/interview/talk/brief.ts';
import { extractJsonObjects } from '../../../../src/course/interview/replies.ts';
import { scenarios } from './talked.ts';

describe("an interviewer's actions", () => {
  it('are all described by an example that can be read', () => {
    const actions = extractJsonObjects(ABOUT_ACTIONS)
      .filter((object) => 'do' in object)
      .map(parseAction);
    assert.deepEqual(
      actions.map((action) => action.do ?? action),
      ['test', 'race', 'load', 'rerun', 'correct', 'show', 'end'],
    );
  });

  it('never show while a reply arrives', () => {
    const reply = 'Let me run that.\n```json\n{ "do": "test", "id": "a" }\n```';
    for (let length = 16; length <= reply.length; length++)
      assert.equal(wordsSoFar(reply.slice(0, length)), 'Let me run that.');
  });
});

describe('the brief of each built-in scenario', () => {
  it('has no fix of a test, and no passing statements', async () => {
    const all = await scenarios();
    assert.ok(all.length > 40);
    for (const { question } of all) {
      const brief = tellBrief({ question, dives: [], level: 'senior', variantOf: () => 0 });
      const solutions = [
        ...(question.challenges ?? []).flatMap(({ fix }) => fix ?? []),
        ...(question.conditions.flow?.tests?.pass ?? []),
      ];
      for (const solution of solutions)
        assert.ok(!brief.includes(solution.trim()), `${question.questionId}: ${solution}`);
    }
  });
});
