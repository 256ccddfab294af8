/** The latest answer to each interview question, with its feedback. It is kept among the written answers. */
import * as v from 'valibot';
import { idOf, questionKey } from '../../../../course/progress/progress.ts';
import { Answer, FollowUpReply, Marking, Reviewed } from '../../../../shared/contract/course/questions.ts';
import type { WrittenAnswers } from '../../course/written-answers.ts';
import type { AskedQuestion } from './question-sets.ts';

const QuestionAttempt = v.object({
  at: v.number(),
  answer: Answer,
  /** What `marking` and `review` refer to. The pack may have other points by now. */
  rubric: v.array(v.string()),
  marking: v.optional(Marking),
  review: v.optional(Reviewed),
  /** The learner's replies, by the text of the follow-up. */
  replies: v.record(v.string(), FollowUpReply),
});
export type QuestionAttempt = v.InferOutput<typeof QuestionAttempt>;

const StoredAttempt = v.pipe(v.string(), v.parseJson(), QuestionAttempt);

export class LastAttempts {
  private readonly written: WrittenAnswers;

  constructor(written: WrittenAnswers) {
    this.written = written;
  }

  of(asked: AskedQuestion): QuestionAttempt | undefined {
    const stored = v.safeParse(StoredAttempt, this.written.of(keyOf(asked)));
    return stored.success ? stored.output : undefined;
  }

  keep(asked: AskedQuestion, attempt: QuestionAttempt): Promise<void> {
    return this.written.keep(keyOf(asked), JSON.stringify(attempt));
  }

  /** Has no effect on a question without an attempt. */
  async amend(asked: AskedQuestion, change: (attempt: QuestionAttempt) => Partial<QuestionAttempt>): Promise<void> {
    const attempt = this.of(asked);
    if (attempt) await this.keep(asked, { ...attempt, ...change(attempt) });
  }
}

function keyOf({ topic, question }: AskedQuestion): string {
  return `${idOf(questionKey(topic, question))}/attempt`;
}
