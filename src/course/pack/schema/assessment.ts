/** The schema of an assessment. */
import * as v from 'valibot';
import { list } from './parts.ts';
import { judged } from './questions.ts';

export const AssessmentFile = v.pipe(
  v.strictObject({
    goal: v.exactOptional(
      v.pipe(
        v.number(),
        v.minValue(0, 'Write a share, such as 0.85.'),
        v.maxValue(0.99, 'Write a share below 1, such as 0.85: it is to be exceeded.'),
        v.description(
          'The share of right answers that a learner should exceed, such as 0.85. Left out, the assessment is not among the course targets.',
        ),
      ),
    ),
    questions: list(
      v.variant('kind', judged),
      'The questions, in order. They are answered without help, so none is of a kind that learners judge themselves.',
      2,
      50,
    ),
    retest: v.exactOptional(
      list(
        v.variant('kind', judged),
        'Other questions of the same difficulty for the second time, when learners know the solutions of the first ones. Left out, the same questions are asked again.',
        2,
        50,
      ),
    ),
  }),
  v.title('Assessment'),
  v.description(
    'assessments/<module>.yaml: what a learner answers before and after a module. Practice never asks these questions.',
  ),
);
export type AssessmentFile = v.InferOutput<typeof AssessmentFile>;
