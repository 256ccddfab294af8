/** Chooses the drawings that a review shows. */
import type { DesignPicture } from '../../../shared/contract/design/solution-picture.ts';
import { isBlank } from '../../../design/drawing/board/board.ts';
import { readDesign } from '../../../design/drawing/reading/read-design.ts';
import type { Interview } from '../interview.ts';
import { isWritten } from '../material.ts';
import { listTakeaways, MAX_TAKEAWAYS } from './takeaways.ts';

interface ShownDrawing extends Pick<DesignPicture, 'title' | 'marks'> {
  readonly text: string;
}

/**
 * The final drawing, with the number of each takeaway whose place is known. If a conversation's candidate has only
 * described such a box, it's the latest drawing of a run that has them all.
 */
export function chooseOwnDrawing(interview: Interview): ShownDrawing {
  const marks = listTakeaways(interview)
    .slice(0, MAX_TAKEAWAYS)
    .flatMap(({ place, tone }, index) => (place ? { ...place, tone, number: index + 1 } : []));
  const ran = (interview.state.conversation?.runs ?? []).map(({ reading }) => reading.text).toReversed();
  const hasMarks = (text: string): boolean =>
    !isBlank(text) && marks.every(({ box }) => readDesign(text).boxes.some(({ id }) => id === box));
  const text = [interview.design, ...ran].find(hasMarks) ?? (isBlank(interview.design) ? ran[0] : undefined);
  return { text: text ?? interview.design, marks, title: 'Your design' };
}

export function chooseStrongDrawing({ scenario: { question } }: Interview): ShownDrawing | undefined {
  const text = isWritten(question) ? question.design : undefined;
  return text === undefined ? undefined : { text, marks: [], title: 'One strong design' };
}
