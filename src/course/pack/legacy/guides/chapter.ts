/** Plays the steps of a guide that share a run as a scene. */
import type { Scene, Statement, Strand } from '../../../../engine/scene/scene.ts';
import type { Schedule } from '../../../../engine/sim/schedule.ts';
import type { Moment, SceneView } from '../../../../shared/contract/simulation.ts';
import { formatTime } from '../../../../simulation/catalog/kit/format.ts';
import { resolveValues } from '../../../../simulation/catalog/parameters.ts';
import { simulationOf } from '../../../../simulation/catalog/registry.ts';
import type { SavedSession } from '../../../../simulation/catalog/saved.ts';
import { SEED } from '../../../../simulation/scenario/setting.ts';
import { GuideMistake, isTied, sceneWith, type Chapter, type Field, type Guide, type GuideStep } from './steps.ts';

export interface Played {
  readonly scene: SceneView;
  readonly session: SavedSession;
}

/** Runs a scene with its first seed. */
export type Play = (scene: Scene) => Promise<Played>;

/** How long a step may wait for its event: at first if the guide has to get there, or at all if it doesn't. */
const PATIENCE = { tied: 2_000_000, untied: 30_000_000 };

/** A place in the scene. The scene says the number of each one that it reaches, which tells how far it got. */
interface Mark {
  readonly step: GuideStep;
  /** What has to succeed to get here from the last mark. */
  readonly after: Field;
}

/**
 * @param schedule actions of an earlier chapter
 * @returns the run, the moment of each step (none for an event that only the learner can cause), and when the last ends
 * @throws GuideMistake
 */
export async function playChapter(
  guide: Guide,
  chapter: Chapter,
  schedule: Schedule,
  play: Play,
): Promise<{ session: SavedSession; moments: (Moment | undefined)[]; end: number }> {
  const { parameters, horizon } = simulationOf(guide);
  const seed = resolveValues(parameters, chapter.values)[SEED] ?? 0;
  const { strands, marks } = buildStrands(chapter.steps);
  const scene = { ...sceneWith(guide.type, chapter.values), seeds: { first: seed, last: seed }, schedule, strands };
  for (let patience = isTied(guide) ? PATIENCE.tied : PATIENCE.untied; ; patience *= 4) {
    const until = Math.min(chapter.end + patience, horizon + 1);
    const { session, scene: view } = await play({ ...scene, title: guide.title, until });
    const reached = marks.map((_, number) =>
      view.moments.find(({ told }) => told.some((each) => each.kind === 'say' && each.text === `${number}`)),
    );
    const missed = marks[reached.indexOf(undefined)];
    if (!missed || !isTied(guide))
      return {
        session,
        moments: reached.filter((_, number) => marks[number]!.after === 'event'),
        end: reached.findLast(Boolean)?.time ?? 0,
      };
    const failure = firstFailure(view);
    if (failure || until > horizon)
      throw new GuideMistake(missed.step.position, missed.after, explain(guide, missed, failure, horizon));
  }
}

function buildStrands(steps: readonly GuideStep[]): { strands: Strand[]; marks: Mark[] } {
  const strands: (Strand & { then: Statement[] })[] = [];
  const marks: Mark[] = [];
  for (const step of steps) {
    const { time, event, shows, statements } = step;
    // A step begins after whatever happens at its time, and a strand begins before that.
    if (time !== undefined) strands.push({ begin: { kind: 'at', time: time + 1 }, then: [] });
    const add = (after: Field, ...parts: readonly Statement[]): void =>
      void strands.at(-1)!.then.push(...parts, { kind: 'say', text: `${marks.push({ step, after }) - 1}` });
    add('time');
    if (event) add('event', { kind: 'await', condition: event, within: null, as: null });
    else add('event');
    if (shows) add('shows', { kind: 'await', condition: shows, within: 0, as: null });
    add('do', ...statements);
  }
  return { strands, marks };
}

interface Failure {
  readonly time: number;
  readonly why: string;
}

/** Finds the first statement that failed. A violated property is usually the guide's point. */
function firstFailure({ moments }: SceneView): Failure | undefined {
  return moments.flatMap(({ time, told }) =>
    told.flatMap((each) => (each.kind === 'failure' && each.what === '' ? [{ time, why: each.why }] : [])),
  )[0];
}

function explain({ steps }: Guide, { step, after }: Mark, failure: Failure | undefined, horizon: number): string {
  if (after === 'time') return `The run ends at ${formatTime(horizon)}, before ${formatTime(step.time ?? 0)}.`;
  if (after === 'event') return `After the steps before this one, "${steps[step.position]!.event}" never happens.`;
  if (after === 'do') return failure?.why ?? `What it waits for doesn't happen by ${formatTime(horizon)}.`;
  return `The run doesn't show this at ${formatTime(failure?.time ?? horizon)}, where the step begins.`;
}
