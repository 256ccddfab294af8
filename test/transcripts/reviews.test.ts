// @tag slow
/**
 * The reviews that three kinds of candidate get, and the headlines of good and bad designs. Every statement in a review
 * has to be true of the runs above it.
 */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { inProject } from '#scripts/lib/project.ts';
import { listFindings, playHonestly } from '../course/interview/honest-candidate.ts';
import { headlineIn, toldReport, toldTakeaways } from '../course/interview/interviewee.ts';
import { corePack } from '../course/pack/loaded.ts';
import { withPlan } from '#course/progress/students.ts';
import { linesOf } from '#harness/expected.ts';
import { gapInWords, progressInWords } from '../hosts/vscode/learner.ts';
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
    const { title, drawing, marks, notes = [] } = await content.methods.drawing(which);
    yield `${title}: ${drawing.boxes.map(({ label }) => label).join(' | ')}`;
    yield* marks.map(({ number, box, caller }) => `  Takeaway ${number} is at ${caller ? `${caller} → ` : ''}${box}`);
    yield* notes.map(({ name, text }) => `  ${name}: ${text}`);
  }

  for (const { harm, practice } of report.takeaways.filter((each) => each.practice?.exercise.kind === 'design-drill')) {
    await content.methods.practice(practice.exercise);
    const { problem, scenario } = await panels.drill.opened.at(-1).content.state();
    yield `The link of “${harm}” opens the drill ${scenario} · ${problem}`;
  }

  await linesOf(editor.runs('mockInterview'));
  const { scenarios, past } = await panels.mockList.opened[0].content.state();
  const { mockResult } = scenarios.find(({ title }) => title === candidate.scenario);
  for (const listed of [headlineIn(report), past[0].detail]) assert.ok(listed.startsWith(mockResult), listed);
  await editor.parts.progress.update(withPlan);
  await linesOf(editor.runs('openHome'));
  const home = await panels.home.opened[0].content.state();
  const gap = home.today.gap ? [gapInWords(home.today.gap)] : [];
  const rounds = progressInWords(home).filter((line) => line.startsWith('System design'));
  yield* [...gap, ...rounds].map((line) => `Home says: ${line}`);
}

const DESIGNS = Map.groupBy<Record<string, string>, string>(
  parse(readFileSync(inProject('test/fixtures/interview/designs.yaml'), 'utf8')),
  ({ scenario }) => scenario,
);

/** No good design is faulted. A bad one has its flaw named, or at least on a row, and never gets a good one's headline. */
async function* headlines(scenario: string): AsyncIterable<string> {
  const summaries = { good: [], bad: [] };
  for (const candidate of DESIGNS.get(scenario)) {
    const { name, flaw, isOnlyCompared } = candidate;
    const played = await playHonestly(await corePack(), candidate);
    const rows = played.report.comparisons.flatMap((each) => each.rows).filter(({ own }) => own);
    const { flaws, doubts } = listFindings(played);
    const told = isOnlyCompared ? rows.map(({ own }) => own) : [...flaws, ...doubts];
    if (flaw) assert.match(told.join(' '), new RegExp(flaw, 'i'), name);
    else assert.deepEqual(flaws, [], name);
    if (!isOnlyCompared) summaries[flaw ? 'bad' : 'good'].push(headlineIn(played.report));
    yield `## ${name}`;
    yield* toldTakeaways(played.report);
    yield* rows.map(({ own, strong }) => `Compared: ${own} ${strong}`);
  }
  for (const summary of summaries.bad) assert.ok(!summaries.good.includes(summary), summary);
}

transcripts('./reviews', [...Object.keys(REVIEWED), ...DESIGNS.keys()], (name) =>
  name in REVIEWED ? inEditor((editor) => reviewed(editor, REVIEWED[name])) : headlines(name),
);
