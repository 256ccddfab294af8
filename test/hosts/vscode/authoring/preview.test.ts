import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { linesOf } from '#harness/expected.ts';
import { COURSE, TINY } from '../../../transcripts/kit/course.ts';
import { inEditor, type Editor } from '../../../transcripts/kit/editor.ts';

const TOPIC = 'mine/topics/doubling';

/** Adds a pack in which a text has a comment, and a comment's marks in code. @returns what the steps then show */
async function showWithComment(file: string, text: string, steps: (editor: Editor) => AsyncIterable<string>) {
  const lines = await linesOf(
    inEditor(async function* (editor) {
      const { disk } = editor;
      await editor.install(COURSE);
      cpSync(TINY, disk.at('mine'), { recursive: true });
      const source = disk.read(`${TOPIC}/${file}`);
      disk.write({ [`${TOPIC}/${file}`]: source.replace(text, `${text} <!-- secret --> then \`<!-- code -->\``) });
      await linesOf(editor.runs('addPackFolder', 'mine'));
      await linesOf(editor.runs('refresh'));
      yield* steps(editor);
    }),
  );
  return lines.join('\n');
}

describe('Preview as Learners See It', () => {
  for (const [file, text, panel] of [
    ['lesson.md', 'Twice a number', 'Doubling'],
    ['questions.yaml', 'What is twice two?', 'Questions: Doubling'],
    ['exercises/double/README.md', 'Export a function', 'Double a number'],
  ])
    it(`shows ${file} in its own panel, without comments`, async () => {
      const shown = await showWithComment(file, text, (editor) =>
        editor.runsOn('preview', editor.file(`${TOPIC}/${file}`)),
      );
      assert.ok(shown.includes(`panel “${panel}”`), shown);
      assert.match(shown, /then <code>&lt;!-- code --&gt;<\/code>/);
      assert.doesNotMatch(shown, /secret/);
    });

  it('leaves a comment out of the feedback on an answer', async () => {
    const shown = await showWithComment('questions.yaml', 'Two and two are four.', async function* (editor) {
      await linesOf(editor.runsOn('preview', editor.file(`${TOPIC}/questions.yaml`)));
      yield JSON.stringify(await editor.answerTo('answer', { kind: 'choice', chosen: [0] }));
    });
    assert.match(shown, /are four\. +then <code>/);
  });
});
