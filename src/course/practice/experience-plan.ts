/** The part of a plan that is about the candidate's own work: stories, a behavioral round, and a system that they built. */
import { isPrepared } from '../experience/project.ts';
import { BEHAVIORAL_MINUTES, DESIGN_MINUTES, finishedRounds } from '../experience/round.ts';
import { isComplete, principlesOf } from '../experience/stories.ts';
import { PROJECTS, STORIES } from '../experience/work.ts';
import type { Pack } from '../pack/model.ts';
import { startOfDay } from './days.ts';
import type { Goal } from './goal.ts';
import { REVIEW_MINUTES, type Task } from './tasks.ts';

/** With two or three principles each, they cover most of a company's list. */
const STORIES_WANTED = 6;
const STORIES_PER_DAY = 2;

const WRITE_STORIES: Task = { kind: 'stories', minutes: 25 };
const BEHAVIORAL: Task = { kind: 'behavioral', minutes: BEHAVIORAL_MINUTES + 5 };
const PROJECT: Task = { kind: 'project', minutes: 40 };
const BRIEF: Task = { kind: 'brief', minutes: 5 };

/** The goal with a behavioral round added, if its company asks such questions in every round. */
export function withCompanyRounds(goal: Goal, packs: readonly Pack[]): Goal {
  return opensEveryRound(goal, packs)
    ? { ...goal, rounds: [...new Set([...goal.rounds, 'behavioral' as const])] }
    : goal;
}

function opensEveryRound({ company }: Goal, packs: readonly Pack[]): boolean {
  return principlesOf(packs).some((principle) => principle.company === company);
}

export class ExperiencePlan {
  /** For the morning of the interview. */
  readonly lastLook: readonly Task[];
  /** What the learner has done today. */
  readonly minutesToday: number;
  /** Set if the dress rehearsal of the design begins with behavioral questions. */
  private readonly company: string | undefined;
  private readonly waiting: Task[];

  /** @param written all written answers by key */
  constructor(written: Readonly<Record<string, string>>, packs: readonly Pack[], goal: Goal, now: number) {
    const hasBehavioral = goal.rounds.includes('behavioral') && principlesOf(packs).length > 0;
    const stories = STORIES.among(written).filter(isComplete);
    const rounds = finishedRounds(written);
    const projects = PROJECTS.among(written).filter(isPrepared);
    const missing = Math.max(0, STORIES_WANTED - stories.length);
    const [first = [], ...more] = Array.from({ length: Math.ceil(missing / STORIES_PER_DAY) }, () => WRITE_STORIES);
    // If time runs out, a little of each is worth more than all the stories.
    this.waiting = [
      hasBehavioral ? first : [],
      goal.rounds.includes('project') && projects.length === 0 ? PROJECT : [],
      hasBehavioral && rounds.length === 0 ? BEHAVIORAL : [],
      hasBehavioral ? more : [],
    ].flat();
    const isToday = ({ changedAt }: { changedAt: number }): boolean => changedAt >= startOfDay(now);
    this.minutesToday =
      (stories.filter(isToday).length >= STORIES_PER_DAY ? WRITE_STORIES.minutes : 0) +
      (rounds.some(isToday) ? BEHAVIORAL.minutes : 0) +
      (projects.some(isToday) ? PROJECT.minutes : 0);
    this.lastLook = projects.length > 0 ? [BRIEF] : [];
    this.company = opensEveryRound(goal, packs) ? goal.company : undefined;
  }

  /** At most one task a day. @param minutes that are left of the day */
  take(day: number, minutes: number): Task[] {
    const [next] = this.waiting;
    return next && next.minutes <= minutes && (day > 0 || this.minutesToday === 0) ? this.waiting.splice(0, 1) : [];
  }

  /** A dress rehearsal has the format of the real round. */
  inRealFormat(task: Task): Task {
    if (this.company === undefined || task.kind !== 'mock' || task.round !== 'design' || !task.isRehearsal) return task;
    return { ...task, company: this.company, minutes: BEHAVIORAL_MINUTES + DESIGN_MINUTES + REVIEW_MINUTES };
  }
}
