// @tag slow
/** Whole mock interviews: the challenges, and the review without a language model and with four kinds. */
import assert from 'node:assert/strict';
import type { InterviewState } from '#shared/contract/interview/interview.ts';
import { toldReport } from '../course/interview/interviewee.ts';
import { STAND_INS } from '../course/interview/stand-ins.ts';
import { CANDIDATES, Interviews, type Candidate } from './kit/candidates.ts';
import { inEditor, type Editor } from './kit/editor.ts';
import { transcripts } from './kit/transcript.ts';

async function* played(editor: Editor, candidate: Candidate): AsyncIterable<string> {
  const interviews = await Interviews.in(editor);
  yield* interviews.take(candidate);
  const checked = reportIn(await interviews.state());
  yield* ['', ...toldReport(checked), ''];
  const ticked = reportIn(await interviews.tickEverything());
  assert.deepEqual(withoutMarks(ticked), withoutMarks(checked), 'Ticking points has changed the result.');

  for (const [kind, standIn] of Object.entries(candidate.points ? STAND_INS : {})) {
    const reply = (prompt: string) => JSON.stringify({ ...standIn(prompt, candidate.points), summary: 'So.' });
    const { tests, rating } = reportIn(await interviews.review(reply));
    assert.deepEqual(tests, checked.tests, 'A language model has overruled a check.');
    yield `With a model (${kind}): ${rating ?? 'no rating'}`;
  }
}

/** The rows show the ticks, and the other points are those of the question that was ticked last. */
function withoutMarks(report) {
  return { ...report, comparisons: report.comparisons.map(({ part, own }) => [part, own]), otherPoints: [] };
}

function reportIn({ report, reader }: InterviewState) {
  assert.equal(reader?.problem, null);
  return report ?? assert.fail('There is no review.');
}

const byName = new Map(CANDIDATES.map((candidate) => [candidate.name.replaceAll(' ', '-'), candidate]));

transcripts('./verdicts', [...byName.keys()], (name) => inEditor((editor) => played(editor, byName.get(name)!)));
