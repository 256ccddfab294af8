/** What interviewers probe for in a story. Code can't tell whether a story makes a point, so the candidate ticks it. */
export const POINTS = [
  { id: 'own-part', title: 'Your own part in the action', ask: 'What did you do yourself, and what did others do?' },
  {
    id: 'numbers',
    title: 'Numbers in the result',
    ask: 'How did you measure it? What was the number before, and after?',
  },
  { id: 'setback', title: 'What went wrong', ask: 'What went wrong along the way, and what was your part in it?' },
  { id: 'change', title: 'What you would change', ask: 'If you started over today, what would you do differently?' },
] as const;

const DEEPER = 'Which of your decisions was the hardest, and which alternative did you reject?';

export interface StoryFollowUp {
  /** The id of the field with its answer. */
  readonly field: string;
  readonly ask: string;
}

export function followUpOnPoint(question: number, point: number): StoryFollowUp {
  return { field: `${question}/follow-up/${point}`, ask: POINTS[point]!.ask };
}

/**
 * The points of a story, with the candidate's ticks.
 * @param question the story's place in its round. A story of the bank stands alone.
 */
export function listPoints(marks: readonly string[], question = 0): { id: string; text: string; isMarked: boolean }[] {
  return POINTS.map(({ id, title }) => ({
    id: `${question}/${id}`,
    text: title,
    isMarked: marks.includes(`${question}/${id}`),
  }));
}

/** Asks for each point that isn't ticked. If none is left, the interviewer goes deeper. */
export function chooseFollowUps(marks: readonly string[], question = 0): StoryFollowUp[] {
  const left = listPoints(marks, question).flatMap(({ isMarked }, point) =>
    isMarked ? [] : followUpOnPoint(question, point),
  );
  return left.length > 0 ? left : [{ field: `${question}/deeper`, ask: DEEPER }];
}
