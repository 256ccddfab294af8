/**
 * How a drawing does against a design question. The report, the follow-up questions and the verdict of an interview all
 * come from this.
 */
import * as v from 'valibot';
import type { Area, FailureName } from './conditions.ts';

/** What the candidate has confirmed or corrected. Entries about boxes that are no longer drawn are ignored. */
export const Confirmations = v.object({
  /** For each operation, the ids of the boxes that it passes, in order. */
  paths: v.record(v.string(), v.array(v.string())),
  /** The id of the chosen option, by question id. */
  answers: v.record(v.string(), v.string()),
});
export type Confirmations = v.InferOutput<typeof Confirmations>;

export interface Judgment {
  /** `flawed` if any finding counts; otherwise `open` while any question has no answer, or one that we can't check. */
  readonly outcome: 'sound' | 'flawed' | 'open';
  /** The reason for the outcome, in one sentence. */
  readonly reason: string;
  readonly operations: readonly WalkedOperation[];
  /** Who takes each responsibility, and whatever else the verdict depends on. Settled ones are included. */
  readonly questions: readonly DesignQuestion[];
  /** The findings that count come first. */
  readonly findings: readonly Finding[];
  /** One sentence for each box that we sized: "At this load you need about 14 API servers." */
  readonly sizes: readonly string[];
  /** The drawing with these paths, answers and sizes written into it, ready to run. Missing if it can't run. */
  readonly text?: string;
}

export interface WalkedOperation {
  readonly name: string;
  /** The operation's requests per second. */
  readonly rate: number;
  /** The ids of the boxes that it passes, in order. Empty if the drawing has no path for it. */
  readonly path: readonly string[];
  /** The arrows between the boxes of the path. */
  readonly hops: readonly { readonly from: string; readonly to: string }[];
  readonly isConfirmed: boolean;
}

export interface DesignQuestion {
  readonly id: string;
  /** The question as an interviewer would ask it: "Which box keeps track of who is connected where?" */
  readonly text: string;
  /** The operations during whose walkthrough it comes up. */
  readonly operations: readonly string[];
  /** An option that stands for a box has that box's id. */
  readonly options: readonly { readonly id: string; readonly label: string }[];
  /** The option that holds, and who says so. Missing while the question is open. */
  readonly answer?: { readonly option: string; readonly source: 'drawing' | 'candidate' };
  /** Whether it's open because the drawing has none of the usual answers, so that it may hide a gap. Only `dsim design --json` shows it. */
  readonly isPressing?: true;
}

export type { Area };

export interface Finding {
  /** An id that stays the same while the drawing is edited, for as long as the problem is there. */
  readonly id: string;
  /** The kind of finding, such as `gap` or `overload`. */
  readonly kind: string;
  readonly area: Area;
  /**
   * What the finding rests on: what the drawing states, what the candidate has answered about it, or numbers that we
   * assume.
   */
  readonly restsOn: 'drawing' | 'reading' | 'assumptions';
  /** What is wrong, in one sentence. */
  readonly headline: string;
  /** The headline, and what users notice. */
  readonly statement: string;
  /** How the interviewer brings it up, without giving it away. */
  readonly followUp: string;
  /** The usual fix, in one sentence. */
  readonly remedy: string;
  /** The ids of the boxes that it is about. */
  readonly boxes: readonly string[];
  /** Whether a run shows it: under the load alone, or in this failure of its first box. */
  readonly shownBy?: 'load' | FailureName;
}

/** Whether a finding leaves a responsibility open, because we can't accept the box that was named for it. */
export const isUnchecked = (finding: Finding): boolean =>
  finding.kind === 'unchecked' || (finding.kind === 'unfit' && !counts(finding));

/** What we believe only because a label says so, each with how the candidate can correct it. */
export const assumptionsIn = ({ findings }: Judgment): readonly string[] =>
  findings.filter(({ kind }) => kind === 'persistent').map(({ statement, remedy }) => `${statement} ${remedy}`);

/** Whether a finding is a flaw. What rests on our assumptions is only a remark. */
export const counts = ({ restsOn }: Finding): boolean => restsOn !== 'assumptions';
