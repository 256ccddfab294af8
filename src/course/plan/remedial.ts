/**
 * Remedial work is what a plan adds because of the learner's open mistakes.
 *
 * A weakness is a topic with such mistakes, which `../progress/weaknesses.ts` weighs. It's a gap if they weigh at least
 * as much as two missed questions, and otherwise a slip.
 */
import type { DistributedSystemsTopic, Pack } from '../pack/model.ts';
import { ANSWERS_TO_CLOSE } from '../mistakes/practiced.ts';
import { chooseAmong, isPracticed } from '../practice/choose.ts';
import { startOfDay } from '../practice/days.ts';
import { MINUTES } from '../practice/minutes.ts';
import { topicsOf } from '../practice/syllabus.ts';
import { questionsOf } from '../practice/topic-question.ts';
import { isUnread } from '../progress/lessons.ts';
import { questionKey, reviewsOf, type Progress } from '../progress/progress.ts';
import { isGap, type Weakness } from '../progress/weaknesses.ts';
import { isDone, type Task } from './task.ts';
import { TopicTasks } from './topic-tasks.ts';

/**
 * Lists the remedial work on one weakness. If its lesson is unread, that is the likeliest cause, so the learner studies
 * the topic. After that, a gap gets a `revisit` task, which is always open because it recurs every day until the gap
 * closes. A slip gets nothing more, since the daily review already repeats its question.
 */
export function listRemedialTasks(weakness: Weakness, progress: Progress, packs: readonly Pack[], now: number): Task[] {
  const { topic } = weakness;
  if (!topic) return [];
  if (isUnread(progress, topic)) return new TopicTasks(progress, packs).study(topic).filter((task) => !isDone(task));
  return isGap(weakness) ? buildRevisit(topic, progress, now).map((task) => ({ ...task, doneAt: undefined })) : [];
}

/**
 * Lists the remedial tasks that today's stored list may name. Doing one can close its mistake, after which
 * `listRemedialTasks` no longer returns it, but it has to stay on the list with its tick.
 */
export function listStoredRemedialTasks(
  ids: readonly string[],
  progress: Progress,
  packs: readonly Pack[],
  now: number,
): Task[] {
  const tasks = new TopicTasks(progress, packs);
  return topicsOf(packs).flatMap((topic) => [
    ...(ids.includes(revisitId(topic)) ? buildRevisit(topic, progress, now) : []),
    ...tasks.study(topic),
  ]);
}

/** The task has as many questions as it takes to close a mistake, and is done once that many are answered today. */
function buildRevisit(topic: DistributedSystemsTopic, progress: Progress, now: number): Task[] {
  const all = questionsOf([topic]).filter(({ question }) => isPracticed(question) && question.kind !== 'flow');
  const questions = chooseAmong(progress, all, now).slice(0, ANSWERS_TO_CLOSE);
  const times = all
    .flatMap(
      ({ question }) =>
        reviewsOf(progress, questionKey(topic, question)).find(({ at }) => at >= startOfDay(now))?.at ?? [],
    )
    .toSorted((one, other) => one - other);
  const [minutes, doneAt] = [Math.ceil(questions.length * MINUTES.question), times[questions.length - 1]];
  return all.length === 0 ? [] : [{ id: revisitId(topic), kind: 'revisit', topic, questions, minutes, doneAt }];
}

function revisitId({ packId, topicId }: DistributedSystemsTopic): string {
  return `revisit/${packId}/${topicId}`;
}
