/** Defines the tasks that a plan consists of. */
import type { DesignDrill } from '../pack/design-drills/drill.ts';
import type { CourseModule, DistributedSystemsTopic, HandsOn } from '../pack/model.ts';
import { startOfDay } from '../practice/days.ts';
import type { InterviewKind } from '../practice/interview.ts';
import type { TopicQuestion } from '../practice/topic-question.ts';
import { skippedAt } from '../progress/path.ts';
import type { ItemKey, Progress } from '../progress/progress.ts';

interface TaskBase {
  /** The ID is the same in every plan, so a task that two rules ask for is planned only once. */
  readonly id: string;
  readonly minutes: number;
  /** When the learner finished it; undefined while it's open. */
  readonly doneAt: number | undefined;
}

/**
 * A task that covers one step of a topic. It's done once each of its items is finished or skipped. In a `break` task,
 * the learner makes a simulated system fail, and in a `say` task, they answer an interview question aloud.
 */
export interface TopicTask extends TaskBase {
  readonly kind: 'learn' | 'watch' | 'break' | 'build' | 'quiz' | 'say';
  readonly topic: DistributedSystemsTopic;
  readonly title: string;
  readonly items: readonly ItemKey[];
  /** The experiment to run, if this task takes place in a simulator. */
  readonly experiment?: HandsOn['experiment'];
}

export interface MockTask extends TaskBase {
  readonly kind: 'mock';
  readonly round: InterviewKind;
  /** Whether this is the dress rehearsal, a final mock on a fixed day that follows all regular mocks. */
  readonly isRehearsal: boolean;
  /**
   * The design question to ask. A technical round has none, and neither has a mock beyond those that the packs
   * recommend.
   */
  readonly scenario: TopicQuestion | undefined;
  /** The topics to study before the mock. */
  readonly needs: readonly DistributedSystemsTopic[];
  /** If this is set, the mock opens with behavioral questions, as that company's rounds do. */
  readonly company?: string;
}

export interface DrillTask extends TaskBase {
  readonly kind: 'drill';
  readonly drill: DesignDrill;
  /** Whether this drill repeats a problem that the learner got wrong earlier. */
  readonly isReturn: boolean;
  readonly items: readonly ItemKey[];
}

export type Task =
  | TopicTask
  | MockTask
  | DrillTask
  | (TaskBase &
      (
        | { readonly kind: 'check' | 'review' | 'rest' }
        /** The learner reads the page "Before the Interview". */
        | { readonly kind: 'page' }
        /** The learner answers a few questions on a gap. */
        | {
            readonly kind: 'revisit';
            readonly topic: DistributedSystemsTopic;
            readonly questions: readonly TopicQuestion[];
          }
        /** The learner reads a design's worked solution. */
        | { readonly kind: 'solution'; readonly scenario: TopicQuestion }
        | { readonly kind: 'assessment'; readonly packId: string; readonly module: CourseModule }
        | { readonly kind: 'coding'; readonly title: string; readonly items: readonly ItemKey[] }
        | { readonly kind: (typeof OWN_WORK_KINDS)[number] | 'brief' }
      ));

/**
 * These tasks draw on the learner's own career: writing and telling stories, and describing and rehearsing a project.
 */
const OWN_WORK_KINDS = ['stories', 'behavioral', 'project', 'project-rehearsal'] as const;

export function isOwnWork({ kind }: Task): boolean {
  return OWN_WORK_KINDS.some((each) => each === kind);
}

/** Whether the task rehearses a round of the interview. */
export function isRound({ kind }: Task): boolean {
  return kind === 'mock' || kind === 'coding' || kind === 'behavioral';
}

export function isTopicTask(task: Task): task is TopicTask {
  return 'topic' in task && 'items' in task;
}

export function topicOf(task: Task): DistributedSystemsTopic | undefined {
  return 'topic' in task ? task.topic : undefined;
}

export function isDone({ doneAt }: Task): boolean {
  return doneAt !== undefined;
}

export function wasDoneBeforeToday({ doneAt }: Task, now: number): boolean {
  return doneAt !== undefined && doneAt < startOfDay(now);
}

export function isSkipped(progress: Progress, task: Task): boolean {
  return !isDone(task) && listSkipKeys(task).every((key) => skippedAt(progress, key) !== undefined);
}

/** Finds the tasks with these IDs, in that order. An ID has none if the learner has skipped its task. */
export function findTasks(ids: readonly string[], among: readonly Task[]): Task[] {
  return ids.flatMap((id) => among.find((task) => task.id === id) ?? []);
}

/** Whether the task teaches a topic, as opposed to rehearsing or reviewing. */
export function isStudy({ kind }: Task): boolean {
  return kind === 'learn' || kind === 'watch' || kind === 'break' || kind === 'build' || kind === 'quiz';
}

export function sumTaskMinutes(tasks: readonly Task[]): number {
  return tasks.reduce((sum, { minutes }) => sum + minutes, 0);
}

/** Removes tasks with repeated IDs, and keeps the first of each. */
export function deduplicate<Each extends Task>(tasks: readonly Each[]): Each[] {
  const seen = new Set<string>();
  return tasks.filter(({ id }) => !seen.has(id) && seen.add(id));
}

/**
 * Lists the progress items to mark as skipped in order to skip a task. A task without items gets a key made from its
 * ID.
 */
export function listSkipKeys(task: Task): readonly ItemKey[] {
  return 'items' in task ? task.items : [{ kind: 'lesson', packId: 'plan.skips', topicId: task.id, itemId: 'task' }];
}
