/** What the page shows of a drawing beside an answer. */
import type { Edit } from '../../../shared/contract/design.ts';
import { counts, standingOf } from '../../../shared/contract/judgment.ts';
import type { QuestionsState } from '../../../shared/contract/questions.ts';
import type { Entry } from '../../../course/interview/entry.ts';
import { judgeDrawing } from '../../../course/interview/judged.ts';
import { conditionsOf } from '../../../course/pack/design-questions.ts';
import type { Question } from '../../../course/pack/model.ts';
import { viewOfDrawing } from '../../../design/drawing/board/view.ts';
import { formatOf } from '../../../design/drawing/import/formats.ts';
import { importDrawing } from '../../../design/drawing/import/import.ts';
import { readDesign } from '../../../design/drawing/reading/read-design.ts';
import { viewOfFlow } from '../../../design/flow/flow-view.ts';
import { applyEdit } from './edits.ts';

/** Settings that a question's conditions decide, and not the candidate. */
const LOAD = ['rate', 'keys', 'hotKey'];
/** It has no load and no goals, because the question sets them. */
const FIRST_SKETCH = 'flowchart LR\n  users[Users] --> api[API]\n  api --> db[(Database)]\n';

/**
 * Outside an interview nobody confirms how we read a drawing, so only what it states can count against it. The rest
 * becomes questions.
 */
export function judgedAsDrawn(entry: Entry): { entry: Entry; findings: NonNullable<QuestionsState['findings']> } {
  const { findings = [], questions = [], text } = judgeDrawing(entry.design, entry.conditions).judgment ?? {};
  // If it can't run, we may not have understood its boxes.
  const problems = findings.filter((finding) => standingOf(finding, 'proposed') === 'flaw' && text !== undefined);
  const doubts = findings.filter((finding) => counts(finding) && !problems.includes(finding));
  return {
    entry: { ...entry, sized: text },
    findings: {
      problems: problems.map(({ statement, remedy }) => `${statement} ${remedy}`),
      questions: [
        ...doubts.map(({ followUp }) => followUp),
        ...questions.flatMap((each) => (each.answer ? [] : each.text)),
      ],
    },
  };
}

/** @throws UserError with a message for people if the edit is impossible */
export function drawn(written: string, edit: Edit | null, question: Question) {
  const before = formatOf(written) ? importDrawing(written) : written;
  const text = edit ? applyEdit(before, edit, FIRST_SKETCH) : before;
  const view = viewOfDrawing(text);
  const isGiven = (name: string): boolean => LOAD.includes(name) && conditionsOf(question) !== undefined;
  const boxes = view.boxes.map((box) => ({ ...box, numbers: box.numbers.filter(({ name }) => !isGiven(name)) }));
  const effect = question.kind === 'flow' ? question.effect : conditionsOf(question)?.flow;
  const reading = effect && readDesign(text);
  return { ...view, text, boxes, ...(reading?.isDesign && { flow: viewOfFlow(text, reading, effect) }) };
}
