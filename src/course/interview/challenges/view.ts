/** What the page shows of a challenge. It gets the hint and the cost only once the candidate may see them. */
import type { ChallengeView, TrialView } from '../../../shared/contract/challenge-step.ts';
import { readDesign } from '../../../design/drawing/reading/read-design.ts';
import { spokenStepOf } from '../deep-dives/spoken.ts';
import { stepOf } from '../deep-dives/state.ts';
import { challengeFor, challengesAfter, type Agenda, type Planned } from './agenda.ts';
import { countedAttempts, hasChanged, hasHeld } from './attempts.ts';
import { idOfStep, openDive, openTrial, type OpenTrial, type Round } from './round.ts';

/** What the page shows of the open challenge; undefined if there is none. */
export function viewOfChallenge(agenda: Agenda, round: Round): ChallengeView | undefined {
  const { challenges, design } = round;
  const viewOf = (challenge: Planned, task: ChallengeView['task']): ChallengeView => ({
    id: idOfStep(round),
    title: challenge.title,
    position: challenges.length + 1,
    total: challenges.length + 1 + challengesAfter(agenda, [...challenges, challenge]).length,
    design,
    task,
  });
  const tried = openTrial(agenda, round);
  if (tried) return viewOf(tried.trial, viewOfTrial(tried, design));
  const open = openDive(agenda, round);
  if (!open) return undefined;
  const step = (agenda.isSpoken ? spokenStepOf : stepOf)(open.dive, open.state) ?? null;
  return viewOf(challengeFor(agenda, open.dive), { kind: 'dive', lines: open.state.lines, step });
}

function viewOfTrial({ trial, state }: OpenTrial, text: string): TrialView {
  const { approach, variant, attempts, running, isHinted } = state;
  const last = attempts.at(-1);
  return {
    kind: trial.kind,
    setup: trial.setUp({ text, variant, approach }),
    mechanisms: approach.mechanisms,
    corrected: Object.keys(approach.paths),
    names: Object.fromEntries(readDesign(text).boxes.map(({ id, label }) => [id, label])),
    runs: countedAttempts(state).length,
    isRunning: running !== undefined,
    ...(last && { result: { ...last.result, predicted: last.predicted, isOutdated: hasChanged(state, text) } }),
    canHint: trial.hint !== undefined && !isHinted,
    ...(isHinted && { hint: trial.hint }),
    ...(hasHeld(state) && { cost: trial.cost }),
  };
}
