/** The open walk-through, load, incident or race, as something that words can fill in. */
import { AS_DRAWN, type Approach, type ChallengeSetup } from '../../../shared/contract/challenge.ts';
import { buildPlacement } from '../../../design/checks/challenges/race-placement.ts';
import { hasHeld } from '../challenges/attempts.ts';
import { openTrial } from '../challenges/round.ts';
import { buildInterviewAgenda } from '../challenges/scenario.ts';
import { setUpWalk } from '../challenges/walk.ts';
import type { Interview } from '../interview.ts';
import { formOfRace } from './race-form.ts';
import { formOfRun } from './run-form.ts';
import type { Form } from './translation.ts';

/** What the open challenge's screen asks. Undefined in a deep dive, and outside the challenges. */
export function buildOpenSetup(interview: Interview): { setup: ChallengeSetup; approach: Approach } | undefined {
  const agenda = buildInterviewAgenda(interview);
  const { design: text, open, approach: walked = AS_DRAWN } = interview.state;
  const tried = openTrial(agenda, interview.state);
  const { variant, approach } = tried?.state ?? { variant: 0, approach: walked };
  const setup =
    open?.kind === 'walk' ? setUpWalk(agenda, text, approach).setup : tried?.trial.setUp({ text, variant, approach });
  return setup && { setup, approach };
}

/** Builds the open challenge's form. Returns undefined if there is nothing to fill in, or if the design has held. */
export function buildOpenForm(interview: Interview): Form | undefined {
  const { design } = interview.state;
  const { trial, state } = openTrial(buildInterviewAgenda(interview), interview.state) ?? {};
  if (state && hasHeld(state)) return undefined;
  if (trial?.race && state)
    return formOfRace({ ...trial.race.task, ...buildPlacement(trial.race, design, state.approach) }, design);
  const open = buildOpenSetup(interview);
  return open && formOfRun(open.setup, open.approach, design);
}
