import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { Words } from '../../../../src/course/interview/quotes.ts';
import { formOfRace } from '../../../../src/course/interview/talk/race-form.ts';
import { readTranslation } from '../../../../src/course/interview/talk/translation.ts';
import { NO_EFFECT } from '../../../../src/design/flow/effect-text.ts';
import { examineTask } from '../../../../src/design/flow/examine.ts';
import { withFlowEdit } from '../../../../src/design/flow/flow-edit.ts';

const recorded = parse(readFileSync('test/fixtures/interview/translations.yaml', 'utf8'));

const read = ({ task, drawing, words }, reply: string) =>
  readTranslation(formOfRace({ ...NO_EFFECT, ...task }, drawing), reply, new Words([words]));

describe("a real model's translation", () => {
  for (const example of recorded)
    it(`of ${example.name} runs, and ${example.breaks ? 'keeps the bug' : 'holds'}`, () => {
      const { task, drawing, replies, breaks } = example;
      const translations = replies.map((reply) => read(example, reply));
      assert.deepEqual(
        translations.map(({ problems }) => problems.length > 0),
        replies.map((reply) => reply !== replies.at(-1)),
      );
      const design = withFlowEdit(drawing, { action: 'flow', code: translations.at(-1).proposal.code });
      const { verdict, summary } = examineTask(design, { ...NO_EFFECT, ...task });
      assert.equal(verdict === 'unsafe' ? summary : verdict, breaks ?? 'safe');
    });
});

describe('the same translation from a sloppier model', () => {
  const [example] = recorded;
  const tidy = JSON.stringify(JSON.parse(example.replies[0]));
  const statements = (reply: string) => {
    const { proposal, problems } = read(example, reply);
    return [proposal?.lines.map(({ text }) => text.trim()), problems];
  };

  for (const [fault, reply] of Object.entries({
    'prose and a fence': `Sure! Here it is:\n\`\`\`json\n${tidy}\n\`\`\`\nNote the {race} in it.`,
    'capital letters': tidy.replaceAll('"code"', '"Code"').replace('"lines"', '"Lines"'),
    'nulls for nothing': tidy
      .replace('"question":""', '"question":null')
      .replace('"reserve:"', '"reserve:","quote":null'),
    'semicolons and deeper indentation': tidy.replaceAll(/"code":"( {2}[^"]*)"/gu, '"code":"  $1;"'),
    'no end': tidy.slice(0, tidy.lastIndexOf(']')),
  }))
    it(`is whole despite ${fault}`, () => assert.deepEqual(statements(reply), statements(tidy)));
});
