/** The reviews that three kinds of candidate get. Every statement in them has to be true of the runs above it. */
import assert from 'node:assert/strict';
import { toldReport } from '../course/interview/interviewee.ts';
import { linesOf } from '../harness/expected.ts';
import { standingInWords } from '../hosts/vscode/learner.ts';
import { inEditor, type Editor } from './kit/editor.ts';
import { REVIEWED, takeMock } from './kit/reviewed.ts';
import { transcripts } from './kit/transcript.ts';

async function* reviewed(editor: Editor, candidate): AsyncIterable<string> {
  yield* takeMock(editor, candidate);
  const { panels } = editor.parts;
  const { content } = panels.interview.opened[0];
  const { report, stages } = await content.state();
  yield '\n## The review';
  yield* toldReport(report);
  yield* report.tests.flatMap(({ title, assumptions }) => assumptions.map((line) => `“${title}” assumed: ${line}`));
  yield* stages.notes.map(({ stage, text }) => `They wrote under ${stage}: ${text}`);
  for (const which of report.drawings) {
    const { title, drawing, broken, notes = [] } = await content.methods.drawing(which);
    const boxes = drawing.boxes.map(({ id, label }) => (broken.includes(id) ? `${label} (broke here)` : label));
    yield `${title}: ${boxes.join(' | ')}`;
    yield* notes.map(({ name, text }) => `  ${name}: ${text}`);
  }

  for (const { title, practice } of report.tests.filter((test) => test.practice?.exercise.kind === 'design-drill')) {
    await content.methods.practice(practice.exercise);
    const { problem, scenario } = await panels.drill.opened.at(-1).content.state();
    yield `The link of “${title}” opens the drill ${scenario} · ${problem}`;
  }

  await linesOf(editor.runs('mockInterview'));
  const { scenarios, past } = await panels.mockList.opened[0].content.state();
  const { mockResult } = scenarios.find(({ title }) => title === candidate.scenario);
  for (const listed of [report.summary, past[0].detail]) assert.ok(listed.startsWith(mockResult), listed);
  await linesOf(editor.runs('openHome'));
  const { standing } = await panels.home.opened[0].content.state();
  yield* standingInWords(standing).flatMap((line, index) =>
    index === 0 || line.startsWith('System design') ? `Home says: ${line}` : [],
  );
}

transcripts('./reviews', Object.keys(REVIEWED), (name) => inEditor((editor) => reviewed(editor, REVIEWED[name])));
