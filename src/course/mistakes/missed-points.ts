/** The question that brings back the points that a candidate marked as missed in a mock. No pack has it. */
import type { WrittenQuestion } from '../interview/material.ts';
import { topicOfStage } from '../interview/report/gaps.ts';
import type { MarkedRow } from '../interview/report/marks.ts';
import type { Question } from '../pack/model.ts';
import { withoutPictures } from '../pack/design-questions/solution-pictures.ts';

const TASKS = {
  api: 'Write the main endpoints, and say why they have that shape.',
  'data-model': 'Write the main tables with their keys, and say why you chose them.',
  design: 'Explain the main decisions in your design, and the reason for each.',
} as const;

/**
 * Asks again for the part of a scenario that a missed point is about.
 * @param missed all of the scenario's open points. Those on the same part share a question, and are its rubric.
 */
export function askAgainFor(point: MarkedRow, missed: readonly MarkedRow[], scenario: WrittenQuestion): Question {
  const { questionId, difficulty, prompt, interview } = scenario;
  const part = partOf(point);
  const rubric = missed.filter((each) => partOf(each) === part).map(({ strong }) => strong);
  const section = { api: interview?.api, 'data-model': interview?.dataModel, design: undefined }[part];
  return {
    // The space keeps it apart from the ids in packs.
    questionId: `${questionId}: ${part}`,
    kind: 'short-answer',
    difficulty,
    prompt: `${prompt.trim()}\n\n**${TASKS[part]}**`,
    rubric,
    solution: section ? withoutPictures(section) : rubric.join(' '),
    estimates: [],
    turns: [],
    references: [],
    mistakes: [],
    followUps: [],
  };
}

function partOf({ topic }: MarkedRow): keyof typeof TASKS {
  return (['api', 'data-model'] as const).find((stage) => topicOfStage(stage) === topic) ?? 'design';
}
