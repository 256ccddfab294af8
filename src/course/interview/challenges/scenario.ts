/** The agenda of an interview, from its scenario and its format. */
import { withoutReplaced } from '../../../simulation/designs/judge/verdict.ts';
import { checkEstimates, type Quantity } from '../../practice/estimates.ts';
import { rolesIn } from '../deep-dives/claims.ts';
import type { Interview } from '../interview.ts';
import type { Stages } from '../stages/stages.ts';
import { roomIn } from '../stages/timetable.ts';
import type { Agenda, Planned } from './agenda.ts';
import { withPartitioning } from './partitioning.ts';
import { RACE } from './record.ts';
import { trialOfBoxes, trialOfRace, trialOfRun } from './trials.ts';

export function agendaOf(interview: Interview): Agenda {
  const { set, state, context, stages, isSpoken } = interview;
  return {
    challenges: challengesOf(interview),
    dives: set.dives,
    room: roomIn(stages?.format),
    mistakes: set.mistakes,
    faced: set.faced,
    wanted: state.conversation?.probed,
    isSpoken: isSpoken && context.hasModel,
    seed: String(set.since),
    claimsIn: (design) => ({ roles: rolesIn(design), estimates: stages ? estimatedIn(stages) : new Map() }),
  };
}

function challengesOf({ scenario: { question }, entries, set }: Interview): Planned[] {
  if (question.kind !== 'design') return [];
  const { challenges = [], conditions } = question;
  const flow = conditions?.flow;
  if (challenges.length > 0)
    return challenges.flatMap((challenge): Planned | [] => {
      if (challenge.kind === 'dive') return set.dives.some(({ id }) => id === challenge.dive) ? challenge : [];
      if (challenge.kind === 'race') return flow ? trialOfRace(challenge, flow) : [];
      return trialOfRun(challenge);
    });
  if (!entries[0]?.design) return [];
  const boxes = trialOfBoxes(conditions && withoutReplaced(withPartitioning(conditions, question.interview)));
  return flow ? [boxes, trialOfRace(RACE, flow)] : [boxes];
}

function estimatedIn(stages: Stages): Map<string, number> {
  const { estimates } = stages.question;
  const known = new Map<string, Quantity>();
  const checked = checkEstimates(estimates, stages.workOf('estimates')?.numbers ?? [], known);
  const given = estimates.filter((_, place) => checked[place]!.given !== null);
  return new Map(given.map(({ id }) => [id, known.get(id)!.value]));
}
