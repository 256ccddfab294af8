/** Which questions get a drawing beside the answer. */
import { isBlank } from '../../../simulation/designs/board/board.ts';
import { conditionsOf } from '../../pack/design-questions.ts';
import type { Question } from '../../pack/model.ts';
import type { Entry } from './walkthroughs.ts';

/**
 * Undefined unless it is a design question, or one of its turns that changes the conditions.
 * @param turn from 0
 */
export function entryFor(id: string, drawing: string, question: Question, turn?: number): Entry | undefined {
  if (question.kind !== 'design') return undefined;
  const conditions = conditionsOf(question, turn);
  const design = isBlank(drawing) ? '' : drawing;
  if (turn === undefined) return { id, design, change: '', conditions };
  return conditions && { id, design, change: question.turns[turn]!.prompt.trim(), conditions };
}
