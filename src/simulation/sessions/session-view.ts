/** Everything that the panel shows of a session: the moment at the cursor, the settings, the branches and the job. */
import type { SimulationView } from '../../shared/contract/simulation.ts';
import { checkedAgainst } from '../experiments/published/checked-against.ts';
import { viewParameters } from '../catalog/parameters.ts';
import type { Branches } from './branches.ts';
import type { Cursor } from './cursor.ts';
import { eventChoices } from './event-finding.ts';
import type { Investigations } from './investigations.ts';
import { describeRun } from './view.ts';

/** Creates a function that describes the session as it is when called. */
export function sessionViewer(
  branches: Branches,
  cursor: Cursor,
  { jobs, preventions }: Investigations,
): () => SimulationView {
  const { definition, bounds } = branches;
  const checked = checkedAgainst(definition.type);
  const choices = eventChoices(definition.vocabulary.events);
  return () => {
    const { position, nextTime, isCutShort } = cursor;
    const { current } = branches;
    const quietUntil = nextTime === Infinity ? position.time : undefined;
    return {
      ...describeRun(definition, current, position, cursor.told, quietUntil),
      scene: null,
      notebook: { answers: {}, predictions: {}, bookmarks: [] },
      inCourse: null,
      companions: null,
      ownCode: definition.rebuild !== undefined,
      predicts: definition.predict !== undefined,
      eventChoices: choices,
      parameters: viewParameters(definition.parameters, current.values),
      bounds: definition.search ? viewParameters(definition.search.bounds, bounds ?? {}) : null,
      search: null,
      exploration: null,
      branches: branches.all.map(({ parent, forkStep, label }, id) => ({ id, parent, forkStep, label })),
      branch: branches.currentId,
      cursor: position,
      nextTime: nextTime === Infinity || isCutShort ? null : nextTime,
      isCutShort,
      pace: definition.pace,
      horizon: definition.horizon,
      checkedAgainst: checked,
      leavesOut: [...(definition.leavesOut ?? [])],
      job: jobs.view,
      preventions: preventions.all,
    };
  };
}
