/** A scene's question, before and after its answer. The simulation panel and a lesson's figures both ask it. */
import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';
import { isRightAnswer, type SceneQuestion } from '../../src/shared/contract/scene-questions.ts';
import { describeOmissions } from '../../src/shared/contract/selection.ts';
import { Outcome } from '../kit/outcome.tsx';
import { answerOrder } from './answer-order.ts';

interface QuestionProps {
  readonly question: SceneQuestion;
  /** The positions at which the chosen answers were written, not those at which they are shown. */
  readonly chosen: readonly number[];
  /** Renders a text of the scene. */
  readonly tell: (text: string) => ComponentChildren;
}

interface ChoicesProps extends QuestionProps {
  readonly disabled?: boolean;
  readonly onChoose: (chosen: readonly number[]) => void;
}

/** One answer, or several if several are right. */
export function Choices({ question: { question, answers }, chosen, tell, disabled = false, onChoose }: ChoicesProps) {
  const group = useId();
  const isMultiple = answers.filter(({ isRight }) => isRight).length !== 1;
  const texts = answers.map(({ text }) => text);
  return (
    <fieldset class="options" disabled={disabled}>
      <legend class="scene-text">
        {tell(question)}
        {isMultiple ? <span class="muted"> Select all that apply.</span> : null}
      </legend>
      {answerOrder(question, texts).map((place) => (
        <label key={place} class="option option-label">
          <input
            type={isMultiple ? 'checkbox' : 'radio'}
            name={group}
            checked={chosen.includes(place)}
            onChange={() => onChoose(isMultiple ? toggled(chosen, place) : [place])}
          />
          <span>{texts[place]}</span>
        </label>
      ))}
    </fieldset>
  );
}

/** Leaves out the wrong answers that the learner didn't choose, so a right prediction shows no cross at all. */
export function Explanation({ question, chosen, tell }: QuestionProps) {
  const lines = question.answers.map((answer, place) => ({ ...answer, isChosen: chosen.includes(place) }));
  const mistaken = lines.filter(({ isRight, isChosen }) => isChosen && !isRight);
  const missing = describeOmissions(
    lines.map(({ isRight }) => isRight),
    chosen,
  );
  const unchosen = missing ? 'You missed' : 'Right answer';
  return (
    <>
      <p class="scene-text">{tell(question.question)}</p>
      <Outcome isRight={isRightAnswer(question, chosen)} missing={missing}>
        {mistaken.map(({ text }) => (
          <p key={text}>
            Your wrong answer: <s>{text}</s>
          </p>
        ))}
        {lines
          .filter(({ isRight }) => isRight)
          .map(({ text, isChosen }) => (
            <p key={text}>
              {isChosen ? 'You chose' : unchosen}: <strong>{text}</strong>
            </p>
          ))}
        <p>{tell(question.explanation)}</p>
      </Outcome>
    </>
  );
}

function toggled(places: readonly number[], place: number): readonly number[] {
  return places.includes(place) ? places.filter((each) => each !== place) : [...places, place];
}
