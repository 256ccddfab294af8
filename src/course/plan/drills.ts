/** The design drill of each day. It comes last, on any day that has room for it. */
import { listFlawsToPractice } from '../drills/flaws.ts';
import { chooseDrill, playsOf, type Play, type Turn } from '../drills/rotation.ts';
import { DESIGN_DRILL_MINUTES, nameOfDrill, type DesignDrill } from '../pack/design-drills/drill.ts';
import { designDrillsOf } from '../pack/design-drills/offered.ts';
import { isFlowQuestion } from '../pack/flow-questions.ts';
import type { Pack } from '../pack/model.ts';
import { daysLater, startOfDay } from '../practice/days.ts';
import { drillKey } from '../progress/design-drills.ts';
import { skippedAt } from '../progress/path.ts';
import { reviewsOf, withAnswersBefore, type Progress } from '../progress/progress.ts';
import type { Learner } from './learner.ts';
import { wasOpenThisMorning } from './schedule.ts';
import { isDone, isStudy, isTopicTask, type DrillTask, type Task } from './task.ts';

type Days = readonly (readonly Task[])[];

/** The problems that a task already practices in flow questions. */
function problemsOf(task: Task): string[] {
  if (!isTopicTask(task)) return [];
  return task.topic.questions
    .filter(isFlowQuestion)
    .filter(({ questionId }) => task.items.some(({ itemId }) => itemId === questionId))
    .flatMap(({ problem }) => problem ?? []);
}

/** Finds the task that prepares for a drill: its lesson, or else the short visit to that topic. */
function findPreparation({ packId, lesson }: DesignDrill, path: readonly Task[]): Task | undefined {
  const tasks = path.filter(
    (task) => isTopicTask(task) && task.topic.topicId === lesson && task.topic.packId === packId,
  );
  return tasks.find(({ kind }) => kind === 'learn') ?? tasks.find(isStudy);
}

/** Lists the drills that wait for no task, in the order of their topics on the path. Those without one come last. */
function listIntroductions(
  drills: readonly DesignDrill[],
  path: readonly Task[],
  isAhead: (task: Task) => boolean,
): DesignDrill[] {
  return drills
    .flatMap((drill) => {
      const task = findPreparation(drill, path);
      return task && isAhead(task) ? [] : { drill, index: task ? path.indexOf(task) : path.length };
    })
    .toSorted((one, other) => one.index - other.index)
    .map(({ drill }) => drill);
}

export class DailyDrills {
  private readonly progress: Progress;
  private readonly now: number;
  /** The drills that the learner hadn't skipped by this morning. */
  private readonly drills: readonly DesignDrill[];
  /** The design drills for the flaws that were open this morning or came up today, each with the time of its mock. */
  private readonly flaws: readonly { readonly drill: DesignDrill; readonly since: number }[];

  constructor({ progress, past }: Learner, packs: readonly Pack[], now: number) {
    [this.progress, this.now] = [progress, now];
    this.drills = designDrillsOf(packs).filter(
      (drill) => (skippedAt(progress, drillKey(drill)) ?? now) >= startOfDay(now),
    );
    this.flaws = listFlawsToPractice(past, withAnswersBefore(progress, startOfDay(now)), packs).flatMap(
      ({ practice, mock }) => (practice && 'drillId' in practice ? { drill: practice, since: mock.at } : []),
    );
  }

  /** The minutes that a day reserves for a drill. */
  get minutes(): number {
    return this.drills.length > 0 ? DESIGN_DRILL_MINUTES : 0;
  }

  /**
   * Today's drill follows from the plays before this morning, so a further one neither replaces it nor reopens the day.
   * Later days assume that the learner solves each.
   * @param makeRoom the tasks that stay beside the drill whose turn it is; undefined if the day doesn't take it
   * @param pathOn the plan's path, as it was known when a day's tasks were chosen
   */
  addTo(
    days: Days,
    makeRoom: (tasks: readonly Task[], day: number, turn: Turn) => readonly Task[] | undefined,
    pathOn: (day: number) => readonly Task[] = () => [],
  ): Days {
    const { progress, drills, now } = this;
    const plays: Play[] = playsOf(progress, drills);
    const [earlier, unskipped] = [plays.filter(({ at }) => at < startOfDay(now)), drills.filter(this.isOffered)];
    const covered = new Set<string>();
    return days.map((tasks, day) => {
      const at = daysLater(now, day);
      const taken = tasks.flatMap(problemsOf);
      for (const { id } of tasks) covered.add(id);
      const [offered, played] = day === 0 ? [drills, earlier] : [unskipped, plays];
      const isAhead = (task: Task): boolean =>
        !covered.has(task.id) && (day === 0 ? wasOpenThisMorning(task, now) : !isDone(task));
      const introductions = listIntroductions(offered, pathOn(day), isAhead);
      const turn =
        this.chooseForFlaw(offered, played, at) ?? chooseDrill(offered, played, at, { taken, introductions });
      const others = turn && makeRoom(tasks, day, turn);
      if (!turn || !others) return tasks;
      const task = this.taskFor(turn, day);
      if (task.doneAt === undefined && !this.isOffered(turn.drill)) return others;
      if (task.doneAt === undefined) plays.push({ drill: turn.drill, at, right: true });
      const closing = others.findIndex(({ kind }) => kind === 'page');
      return others.toSpliced(closing === -1 ? others.length : closing, 0, task);
    });
  }

  /** A flaw's drill comes first from the day after its mock. Once it's played, it returns like any other. */
  private chooseForFlaw(offered: readonly DesignDrill[], plays: readonly Play[], at: number): Turn | undefined {
    const flaw = this.flaws.find(
      ({ drill, since }) =>
        since < startOfDay(at) &&
        offered.includes(drill) &&
        !plays.some((play) => play.drill.problem === drill.problem && play.at > since),
    );
    return flaw && { drill: flaw.drill, isReturn: true };
  }

  private readonly isOffered = (drill: DesignDrill): boolean => skippedAt(this.progress, drillKey(drill)) === undefined;

  private taskFor({ drill, isReturn }: Turn, day: number): DrillTask {
    const key = drillKey(drill);
    const today = day === 0 ? reviewsOf(this.progress, key).find(({ at }) => at >= startOfDay(this.now)) : undefined;
    const id = `drill/${nameOfDrill(drill)}`;
    return { id, kind: 'drill', drill, isReturn, items: [key], minutes: DESIGN_DRILL_MINUTES, doneAt: today?.at };
  }
}
