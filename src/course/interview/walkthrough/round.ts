/** One drawing under one set of conditions: the candidate walks each operation through it, and answers for what we find. */
import * as v from 'valibot';
import type { Conditions } from '../../../shared/contract/conditions.ts';
import type { Move } from '../../../shared/contract/walkthrough.ts';
import {
  Confirmations,
  counts,
  NOTHING_CONFIRMED,
  type DesignQuestion,
  type Judgment,
  type WalkedOperation,
} from '../../../shared/contract/judgment.ts';
import { UserError } from '../../../shared/util/user-error.ts';
import { awaitsPrediction, failureQuestions, FollowUp, followUpOn, type Seen } from './follow-ups.ts';
import { loadTestOf } from './load-test.ts';
import { judgeDrawing, stillConfirmed, type Judged } from '../judged.ts';

export const SavedRound = v.object({
  /** With the candidate's fixes. */
  design: v.string(),
  confirmed: Confirmations,
  /** The names of the stops that the candidate has confirmed. */
  walked: v.array(v.string()),
  /** Those that the candidate has responded to. */
  followUps: v.array(FollowUp),
  isSkipped: v.boolean(),
});
export type SavedRound = v.InferOutput<typeof SavedRound>;

export const NO_ROUND: SavedRound = {
  design: '',
  confirmed: NOTHING_CONFIRMED,
  walked: [],
  followUps: [],
  isSkipped: false,
};

export interface Agenda {
  /** Undefined if the drawing states its own. */
  readonly conditions: Conditions | undefined;
  /** The ids of the findings that an earlier round has discussed. */
  readonly discussed: readonly string[];
  /** How many predictions the candidate makes, even if the design is sound. */
  readonly predictions: number;
  /** Whether runs are shown without a prediction, because deep dives follow. */
  readonly isTold: boolean;
  readonly hasLoadTest: boolean;
}

/** An operation with its questions, or the questions that belong to none. */
export interface Stop {
  readonly name: string;
  readonly operation?: WalkedOperation;
  readonly questions: readonly DesignQuestion[];
}

export type Step =
  | { readonly kind: 'unreadable'; readonly why: string }
  | { readonly kind: 'walk'; readonly stop: Stop; readonly position: number; readonly total: number }
  | { readonly kind: 'follow-up'; readonly followUp: FollowUp };

/** It never changes; each move gives a new one. */
export class Round {
  readonly saved: SavedRound;
  readonly judged: Judged;
  /** Undefined once the round is over. */
  readonly step: Step | undefined;
  private readonly agenda: Agenda;

  constructor(saved: SavedRound, agenda: Agenda) {
    this.saved = saved;
    this.agenda = agenda;
    this.judged = judgeDrawing(saved.design, agenda.conditions, saved.confirmed);
    this.step = saved.isSkipped ? undefined : this.nextStep();
  }

  /** Undefined unless the step is one. */
  get followUp(): FollowUp | undefined {
    return this.step?.kind === 'follow-up' ? this.step.followUp : undefined;
  }

  /** @throws UserError if the move doesn't fit the step */
  after(move: Move): Round {
    const { step } = this;
    if (move.kind === 'revise') return this.revised(move.design);
    if (move.kind === 'back') return this.with({ walked: step?.kind === 'walk' ? this.before(step.position - 1) : [] });
    if (move.kind === 'skip' && step?.kind !== 'follow-up') return this.with({ isSkipped: true });
    if (move.kind === 'choose' && step?.kind === 'walk') return this.choosing(step.stop, move);
    if (move.kind === 'confirm' && step?.kind === 'walk') return this.confirming(step.stop, move);
    if (step?.kind === 'follow-up') {
      const { followUp } = step;
      const isPredicting = awaitsPrediction(followUp);
      const isTesting = followUp.tested !== undefined && !followUp.seen;
      if (move.kind === 'skip' && isTesting) return this.with({ isSkipped: true });
      if (move.kind === 'predict' && isPredicting) return this.noting({ ...followUp, predicted: move.impact });
      if (move.kind === 'hint' && !isPredicting) return this.noting({ ...followUp, isHinted: true });
      if (move.kind === 'continue' && !isPredicting && !isTesting)
        return this.noting({ ...followUp, defense: move.defense.trim() });
    }
    throw new UserError("That isn't possible at this point of the interview.");
  }

  /** With the run of the current follow-up. */
  seeing(seen: Seen): Round {
    if (this.step?.kind !== 'follow-up') return this;
    return this.noting({ ...this.step.followUp, seen, ...(seen.missed && { problem: seen.missed }) });
  }

  private revised(design: string): Round {
    const { saved, agenda, step } = this;
    const { followUps } = step?.kind === 'follow-up' ? this.noting(step.followUp).saved : saved;
    const confirmed = stillConfirmed(saved.confirmed, saved.design, design, agenda.conditions);
    const walked = saved.walked.filter((name) => name === '' || Object.hasOwn(confirmed.paths, name));
    return this.with({ design, followUps, confirmed, walked, isSkipped: false });
  }

  private choosing({ name }: Stop, { question, option }: Extract<Move, { kind: 'choose' }>): Round {
    const { confirmed, walked } = this.saved;
    return this.with({
      confirmed: { ...confirmed, answers: { ...confirmed.answers, [question]: option } },
      walked: walked.filter((each) => each !== name),
    });
  }

  private confirming({ name, operation, questions }: Stop, move: Extract<Move, { kind: 'confirm' }>): Round {
    const { confirmed, walked } = this.saved;
    const answers = { ...confirmed.answers };
    for (const { id, text, options, answer } of questions) {
      const option = move.answers[id] ?? answer?.option;
      // What the drawing settles has to follow the drawing when it changes.
      if (answer && option === answer.option) continue;
      if (option === undefined || !options.some((each) => each.id === option))
        throw new UserError(`Answer this first: ${text}`);
      answers[id] = option;
    }
    const paths = operation ? { ...confirmed.paths, [name]: move.path } : confirmed.paths;
    return this.with({ confirmed: { paths, answers }, walked: [...new Set([...walked, name])] });
  }

  private noting(followUp: FollowUp): Round {
    return this.with({ followUps: [...this.saved.followUps.filter(({ id }) => id !== followUp.id), followUp] });
  }

  private with(changes: Partial<SavedRound>): Round {
    return new Round({ ...this.saved, ...changes }, this.agenda);
  }

  /** The names of the stops that come before this position. */
  private before(position: number): string[] {
    const stops = this.judged.judgment ? stopsOf(this.judged.judgment) : [];
    return stops.slice(0, Math.max(0, position - 1)).map(({ name }) => name);
  }

  private nextStep(): Step | undefined {
    if (!this.judged.judgment) return { kind: 'unreadable', why: this.judged.why };
    const { judgment, conditions } = this.judged;
    const stops = stopsOf(judgment);
    const place = stops.findIndex(
      ({ name, questions }) => !this.saved.walked.includes(name) || questions.some(({ answer }) => !answer),
    );
    if (place >= 0) return { kind: 'walk', stop: stops[place]!, position: place + 1, total: stops.length };
    if (judgment.outcome === 'open') return { kind: 'unreadable', why: judgment.reason };
    const followUp = this.agendaOf(judgment, conditions)
      .map((fresh) => ({ ...this.saved.followUps.find(({ id }) => id === fresh.id), ...fresh }))
      .find(({ defense }) => defense === undefined);
    return followUp && { kind: 'follow-up', followUp };
  }

  private agendaOf(judgment: Judgment, conditions: Conditions): readonly FollowUp[] {
    const { findings, text } = judgment;
    const counting = findings.filter(counts);
    if (counting.length > 0)
      return counting
        .filter(({ id }) => !this.agenda.discussed.includes(id))
        .map((finding) => ({ ...followUpOn(finding, text !== undefined), isTold: this.agenda.isTold }));
    const { followUps } = this.saved;
    const made = followUps.filter(({ problem, isTold, predicted, defense }) =>
      problem || isTold ? predicted : defense !== undefined,
    );
    return [
      ...(this.agenda.hasLoadTest && text !== undefined ? [loadTestOf(text, followUps)] : []),
      ...(made.length < this.agenda.predictions ? failureQuestions(judgment, conditions) : []),
    ];
  }
}

function stopsOf({ operations, questions }: Judgment): readonly Stop[] {
  const stops = operations.map((operation) => ({
    name: operation.name,
    operation,
    questions: questions.filter((question) => question.operations.includes(operation.name)),
  }));
  const general = questions.filter((question) => !stops.some((stop) => stop.questions.includes(question)));
  return general.length > 0 ? [...stops, { name: '', questions: general }] : stops;
}
