/** A scene's questions with the learner's answers. The panel and the extension have to agree on both. */
import type { Moment, Notebook, Told } from './simulation.ts';

export type SceneQuestion = Extract<Told, { readonly kind: 'ask' }>;

interface Asked {
  readonly moment: number;
  readonly question: SceneQuestion;
  readonly outcome: 'open' | 'skipped' | 'right' | 'wrong';
}

/**
 * The key of an answer in the notebook.
 * @param questionIndex the question's index within its moment
 */
export function answerKey(moment: number, questionIndex: number): string {
  return `${moment}.${questionIndex}`;
}

/** @param chosen nothing, for a question that the learner skips */
export function withAnswer(notebook: Notebook, key: string, chosen: readonly number[]): Notebook {
  return { ...notebook, answers: { ...notebook.answers, [key]: [...chosen] } };
}

export function isRightAnswer({ answers }: SceneQuestion, chosen: readonly number[]): boolean {
  return answers.every(({ isRight }, index) => isRight === chosen.includes(index));
}

/** All that the scene says at these moments. */
export function narrationOf(moments: readonly Moment[]): string {
  return moments.flatMap(({ told }) => told.flatMap((each) => (each.kind === 'say' ? [each.text] : []))).join(' ');
}

/** The questions of a scene, in the order of the run. */
export function askedIn(moments: readonly Moment[], { answers }: Notebook): readonly Asked[] {
  return moments.flatMap(({ told }, moment) =>
    told.flatMap((question, index): Asked[] => {
      if (question.kind !== 'ask') return [];
      const given = answers[answerKey(moment, index)];
      if (given === undefined) return [{ moment, question, outcome: 'open' }];
      if (given.length === 0) return [{ moment, question, outcome: 'skipped' }];
      return [{ moment, question, outcome: isRightAnswer(question, given) ? 'right' : 'wrong' }];
    }),
  );
}
