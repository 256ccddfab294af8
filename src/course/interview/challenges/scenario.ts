/** The agenda of an interview, from its scenario and its format. */
import type { PosedQuestion } from '../../../shared/contract/any-question.ts';
import { incidentsIn } from '../../../design/checks/challenges/incidents.ts';
import { withoutReplaced } from '../../../design/checks/paths/verdict.ts';
import { checkEstimates, type Quantity } from '../../practice/estimates.ts';
import { readGoals } from '../any-question.ts';
import { rolesIn } from '../deep-dives/claims.ts';
import type { Interview } from '../interview.ts';
import type { Stages } from '../stages/stages.ts';
import { roomIn } from '../stages/timetable.ts';
import type { Agenda, Planned } from './agenda.ts';
import { withPartitioning } from '../../../compat/conditions/partitioning.ts';
import { challengeOfDive, RACE } from './record.ts';
import { trialOfBoxes, trialOfRace, trialOfRun } from './trials.ts';

/** A candidate's own question gets all of its challenges, and no others. */
const ROOM_FOR_CHOSEN = { challenges: Infinity, dives: 0 };

export function agendaOf(interview: Interview): Agenda {
  const { set, state, context, stages, isSpoken } = interview;
  return {
    challenges: set.posed ? chosenChallenges(set.posed, interview) : challengesOf(interview),
    dives: set.dives,
    room: set.posed ? ROOM_FOR_CHOSEN : roomIn(stages?.format),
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

/** The incidents come from the drawing as it was handed in, so that no fix makes one disappear. */
function chosenChallenges(posed: PosedQuestion, { entries, set }: Interview): Planned[] {
  const design = entries[0]?.design;
  const incidents = design ? incidentsIn(design, readGoals(posed)) : [];
  const dives = set.dives.filter(({ id }) => posed.dives.includes(id));
  return [...incidents.map(trialOfRun), ...dives.map(({ id, title }) => challengeOfDive(id, title))];
}

function estimatedIn(stages: Stages): Map<string, number> {
  const { estimates } = stages.question;
  const known = new Map<string, Quantity>();
  const checked = checkEstimates(estimates, stages.workOf('estimates')?.numbers ?? [], known);
  const given = estimates.filter((_, place) => checked[place]!.given !== null);
  return new Map(given.map(({ id }) => [id, known.get(id)!.value]));
}
