/** What the lines of "Where you stand" share. */
import type { PastInterview } from '../../../course/interview/past.ts';
import type { Pack } from '../../../course/pack/model.ts';
import type { Task } from '../../../course/plan/task.ts';
import { daysLater } from '../../../course/practice/days.ts';
import type { DoneCount } from '../../../course/progress/mastery.ts';
import type { Progress } from '../../../course/progress/progress.ts';
import type { Agenda } from '../course/agenda.ts';
import type { VsCode } from '../host.ts';
import type { HomeLine } from './actions.ts';

export interface Candidate {
  readonly packs: readonly Pack[];
  readonly progress: Progress;
  readonly past: readonly PastInterview[];
  /** All written answers by key. */
  readonly written: Readonly<Record<string, string>>;
  readonly agenda: Agenda;
  readonly now: number;
  /** Resumes an unfinished interview, or else opens the last design mock's review. */
  readonly lastMock: HomeLine | undefined;
}

/** A sentence in which some words are links. */
export type Note = readonly (string | HomeLine)[];

export interface StandingRowData extends DoneCount {
  readonly title: HomeLine;
  /** The tally in words, such as "2 of 4 mocks". */
  readonly count: string;
  /** Whether the tally counts attempts, however they went. */
  readonly isUngraded?: boolean;
  readonly note: Note;
}

/**
 * Says when the plan has the next such task, or else that a total counts dropped ones. A later day is given as a date,
 * because a countdown would seem to stand still while the learner falls behind.
 */
export function noteOnNext(vscode: VsCode, { agenda, now }: Candidate, isWanted: (task: Task) => boolean): Note {
  const { l10n } = vscode;
  const { day } = agenda.findOpen(isWanted) ?? {};
  if (day !== undefined)
    return [
      [l10n.t('Today'), l10n.t('Tomorrow')][day] ?? l10n.t('Planned for {0}', formatDay(vscode, daysLater(now, day))),
    ];
  const { counted, dropped } = agenda.scope;
  return dropped.some((task) => isWanted(task) && counted.includes(task)) ? [l10n.t('No time for the rest')] : [];
}

export function formatDay({ env }: VsCode, time: number): string {
  return new Date(time).toLocaleDateString(env.language, { month: 'short', day: 'numeric' });
}
