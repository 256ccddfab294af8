/** The interviews that the learner has begun, in any window or folder, and can resume. */
import * as v from 'valibot';
import { titleOf } from '../../../../course/practice/interview.ts';
import type { Catalog } from '../../course/catalog.ts';
import { SavedSet } from '../questions/question-sets.ts';
import { InterviewSubject } from '../questions/subject.ts';
import type { SavedWork } from '../saved-work.ts';

export interface Unfinished {
  readonly subject: InterviewSubject;
  /** The name of its scenario; undefined for a technical round. */
  readonly title: string | undefined;
  /** When it began. */
  readonly at: number;
}

const Work = v.object({ subject: InterviewSubject, saved: v.object({ set: SavedSet }) });

/** Lists the unfinished interviews, the latest first. */
export function listUnfinished(work: Pick<SavedWork, 'all'>, catalog: Catalog): Unfinished[] {
  return work
    .all()
    .filter((each) => v.is(Work, each))
    .map(({ subject, saved: { set } }) => {
      const [first] = subject.interview === 'design' ? set.questions : [];
      const question =
        first && catalog.topic(first)?.topic.questions.find((each) => each.questionId === first.questionId);
      return { subject, title: set.own ?? (question && titleOf(question)), at: set.since };
    })
    .toReversed();
}
