/** What the lines of "Where you stand" share. */
import { suggestDrill } from '../../../course/drills/rotation.ts';
import type { PastInterview } from '../../../course/interview/past.ts';
import type { DesignDrill } from '../../../course/pack/design-drills/drill.ts';
import { designDrillsOf } from '../../../course/pack/design-drills/offered.ts';
import type { Pack } from '../../../course/pack/model.ts';
import type { Task } from '../../../course/plan/task.ts';
import { daysLater } from '../../../course/practice/days.ts';
import type { Tally } from '../../../course/progress/mastery.ts';
import type { Progress } from '../../../course/progress/progress.ts';
import { groupBy } from '../../../shared/util/group-by.ts';
import type { Agenda } from '../course/agenda.ts';
import { describeTask, type PlanLine } from '../course/plan-lines.ts';
import type { VsCode } from '../host.ts';
import type { Line } from './actions.ts';

export interface Candidate {
  readonly packs: readonly Pack[];
  readonly progress: Progress;
  readonly past: readonly PastInterview[];
  /** All written answers by key. */
  readonly written: Readonly<Record<string, string>>;
  readonly agenda: Agenda;
  readonly now: number;
  /** Offers the action that opens a mock's review, and returns its name. */
  reviewOf(this: void, mock: PastInterview): string;
}

/** A sentence in which some words are links. */
export type Note = readonly (string | Line)[];

export interface Row extends Tally {
  readonly title: Line;
  /** The tally in words, such as "2 of 4 mocks". */
  readonly count: string;
  readonly note: Note;
}

/** A note names at most this many things. */
const MAX_NAMED = 2;

/** Names a few things after an introduction, as in "Missed: A, B and 2 more". Returns undefined if there are none. */
export function noteOn({ l10n }: VsCode, introduction: string, things: readonly Line[]): Note | undefined {
  const [first, second] = things;
  if (!first) return undefined;
  if (things.length > MAX_NAMED)
    return [`${introduction} `, first, ', ', second!, ` ${l10n.t('and {0} more', things.length - MAX_NAMED)}`];
  return [`${introduction} `, first, ...(second ? [` ${l10n.t('and')} `, second] : [])];
}

/**
 * Names the plan's next such task with its day, or else the dropped ones that a total still counts. A later day is given as a
 * date, because a countdown would seem to stand still while the learner falls behind.
 * @param labelOf a shorter name than that of its line
 */
export function noteOnNext(
  vscode: VsCode,
  { agenda, progress, now }: Candidate,
  isWanted: (task: Task) => boolean,
  labelOf?: (task: Task) => string,
): Note | undefined {
  const { l10n } = vscode;
  const link = ({ task, label, command }: PlanLine): Line => ({ label: labelOf?.(task) ?? label, command });
  const found = agenda.findOpen(isWanted);
  if (found) {
    const when =
      [l10n.t('Today:'), l10n.t('Tomorrow:')][found.day] ?? `${formatDay(vscode, daysLater(now, found.day))}:`;
    return noteOn(vscode, when, [link(found.line)]);
  }
  const { counted, dropped } = agenda.scope;
  const missing = dropped
    .filter((task) => isWanted(task) && counted.includes(task))
    .map((task) => link(describeTask(vscode, progress, task)));
  return noteOn(
    vscode,
    l10n.t('Dropped:'),
    [...groupBy(missing, ({ label }) => label).values()].map(([first]) => first!),
  );
}

export function formatDay({ env }: VsCode, time: number): string {
  return new Date(time).toLocaleDateString(env.language, { month: 'short', day: 'numeric' });
}

/** The drill that the list of drills suggests, too. */
export function suggestedDrill({ agenda, packs, progress, now }: Candidate): DesignDrill | undefined {
  const planned = agenda.findOpen(({ kind }) => kind === 'drill')?.line.task;
  return planned?.kind === 'drill' ? planned.drill : suggestDrill(designDrillsOf(packs), progress, now);
}
