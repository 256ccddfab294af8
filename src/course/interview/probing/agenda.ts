/** What the interviewer probes in a round, and the claims that they start from. */
import { responsibilitiesIn, rolesIn } from '../deep-dives/claims.ts';
import { judgeDrawing } from '../judged.ts';
import type { Agenda } from './probing.ts';
import type { Stages } from '../stages/stages.ts';
import { divesIn } from '../stages/timetable.ts';
import { conditionsOf } from '../../pack/design-questions.ts';
import { checkEstimates, type Quantity } from '../../practice/estimates.ts';
import type { Interview } from '../interview.ts';

export function agendaOf({ set, state, context, stages, answers, scenario, isSpoken }: Interview): Agenda {
  const conditions = conditionsOf(scenario.question);
  return {
    task: conditions?.flow,
    dives: set.dives,
    most: divesIn(stages?.format),
    mistakes: set.mistakes,
    wanted: state.conversation?.probed,
    isSpoken: isSpoken && context.hasModel,
    followsChange: answers.asked.length > 1,
    seed: String(set.since),
    claimsIn(design) {
      const { judgment } = judgeDrawing(design, conditions);
      return {
        roles: judgment && rolesIn(design),
        responsibilities: judgment ? responsibilitiesIn(judgment) : new Map(),
        estimates: stages ? estimatedIn(stages) : new Map(),
      };
    },
  };
}

function estimatedIn(stages: Stages): Map<string, number> {
  const { estimates } = stages.question;
  const known = new Map<string, Quantity>();
  const checked = checkEstimates(estimates, stages.workOf('estimates')?.numbers ?? [], known);
  const given = estimates.filter((_, place) => checked[place]!.given !== null);
  return new Map(given.map(({ id }) => [id, known.get(id)!.value]));
}
