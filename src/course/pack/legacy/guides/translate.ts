/** Translates a pack's guide into a scene. Each of the guide's runs becomes a branch. */
import type { Schedule } from '../../../../engine/sim/schedule.ts';
import { isSameData } from '../../../../shared/contract/changes.ts';
import type { Moment } from '../../../../shared/contract/simulation.ts';
import { simulationOf } from '../../../../simulation/catalog/registry.ts';
import type { SavedSession } from '../../../../simulation/catalog/saved.ts';
import { playChapter, type Play, type Played } from './chapter.ts';
import { parseChapters, isTied, type Chapter, type Guide } from './steps.ts';

/**
 * @param stored the learner's runs from a version that played guides. They stay as they are, and the scene's follow
 * @throws GuideMistake
 */
export function sceneOfGuide(guide: Guide, play: Play, stored?: SavedSession): Promise<Played> {
  // Checking a condition takes the scene a step further, so only authors pay for it.
  const chapters = parseChapters(guide).map((chapter) => ({
    ...chapter,
    steps: chapter.steps.map((step) => ({ ...step, shows: undefined })),
  }));
  return playChapters(guide, chapters, play, stored);
}

/** Plays a guide, and checks what its steps show. @throws GuideMistake */
export async function rehearseGuide(guide: Guide, play: Play): Promise<void> {
  await playChapters(guide, parseChapters(guide), play);
}

async function playChapters(guide: Guide, chapters: readonly Chapter[], play: Play, stored?: SavedSession) {
  const branches = [...(stored?.branches ?? [])];
  const moments: Moment[] = [];
  const runs: SavedSession[] = [];
  const left = [...chapters];
  while (left.length > 0) {
    let chapter = left.shift()!;
    const kept = chapter.continues ? actionsUntil(runs.at(-1)!, chapter.steps[0]!.time! + 1) : [];
    let played = await playChapter(guide, chapter, kept, play);
    // Only the run tells whether the next step's time is still ahead.
    while (left[0]?.continues && left[0].steps[0]!.time! + 1 >= played.end) {
      const { steps, end } = left.shift()!;
      chapter = { ...chapter, steps: [...chapter.steps, ...steps], end };
      played = await playChapter(guide, chapter, kept, play);
    }
    const { session, moments: reached } = played;
    const branch = branches.length;
    const told = buildMoments(chapter, reached);
    // The texts of an untied guide are about the learner's own run, which mustn't be decided in advance.
    const loosened = told.map((moment) => ({ ...moment, step: 0, target: { time: moment.time } }));
    moments.push(...(isTied(guide) ? told : loosened).map((moment) => (branch === 0 ? moment : { ...moment, branch })));
    const { step, time } = told[0]!;
    const cursor = { step: time === 0 && !isTied(guide) ? 0 : step, time };
    branches.push({
      ...session.branches[0]!,
      label: 'first run',
      steps: isTied(guide) ? told.at(-1)!.step : cursor.step,
      ...(branch > 0 && { parent: 0, label: guide.steps[chapter.steps[0]!.position]!.title, values: session.values }),
    });
    runs.push({ ...session, cursor });
  }
  return { scene: { goal: null, moments, claims: [] }, session: { ...(stored ?? runs[0]!), branches } };
}

/** A step without a moment of its own is told with the last one. */
function buildMoments({ steps }: Chapter, reached: readonly (Moment | undefined)[]): Moment[] {
  const moments: Moment[] = [];
  for (const [index, { text, time, event }] of steps.entries()) {
    const last = moments.at(-1);
    const found = reached[index];
    const at = time !== undefined && (!event || !found) ? time : (found?.time ?? 0);
    if (last && (!found || (found.step === last.step && at === last.time))) last.told.push({ kind: 'say', text });
    else
      moments.push({
        step: found?.step ?? 0,
        time: at,
        target: at === found?.time ? found.target : { time: at },
        told: [{ kind: 'say', text }],
      });
  }
  return moments;
}

/** What a scene did up to a time, without what its simulation does by itself. */
function actionsUntil(session: SavedSession, time: number): Schedule {
  const given = simulationOf(session).schedule?.(session.values) ?? [];
  const schedule = session.branches[0]!.schedule as Schedule;
  return schedule.filter((entry) => entry.at <= time && !given.some((each) => isSameData(each, entry)));
}
