/** A lesson's figures: a story with a question, controls, and a puzzle. The extension's own code runs the scenes. */
import type { lessonContract } from '../../../src/shared/contract/lesson.ts';
import { lessonWithFigures } from '../../hosts/vscode/panels/lesson-with-figures.ts';
import * as scenes from '../../simulation/playground/scenes.ts';
import { lesson } from './reading.ts';
import type { Script } from './visit.ts';

type LessonScript = Script<typeof lessonContract>;

async function lessonWith(scene: string, steps: LessonScript['steps']): Promise<LessonScript> {
  const { html, figures, runs } = await lessonWithFigures('[The scene](simulation:scene)', { scene });
  return {
    ...lesson,
    reducedMotion: true,
    state: { ...lesson.state, objectives: [], references: [], scenarios: [], html, figures },
    results: {
      things: () => [],
      explain: () => [],
      figureWaypoints: () => [],
      openFigure: ({ target }) => runs.open(target),
      seekFigure: async ({ target, to }) => (await runs.opened(target)).seek(to),
      answerFigure: async ({ target, notebook }) => (await runs.opened(target)).answer(notebook),
      playFigure: async ({ target, input }) => (await runs.opened(target)).play(input),
      figureFrame: async ({ target, time }) => (await runs.opened(target)).frameAt(time),
    },
    steps,
  };
}

const STORY = `${scenes.STORE}
at 0s { say "Nothing is stored." }
at 1s {
  c1 does "write x 1"
  ask "Is it confirmed?" { right "Yes." wrong "No." because "The leader is up." }
}
at 2s { ask "Is it lost?" { right "Kept." wrong "Lost." because "Nothing failed." } }
at 3s { say "All have it." }`;

/** The clock stands still, so the way to the next text has to be skipped. */
export const figure = await lessonWith(STORY, [
  'enter Play; enter Skip',
  'enter Answer',
  'click No.; press Enter',
  'click Back',
  'enter Play; enter Skip',
  'enter Next',
  'click Kept.; click Answer; click Skip',
  'click As text; click Open in the simulator',
  'click As picture; click Start over',
]);

export const controls = await lessonWith(scenes.WITH_CONTROLS, [
  'enter Play',
'enter Skip; enter Try it yourself',
  'click .main-picture [data-node="0"]',
  'click Cut off: Virginia',
  'focus Wait; press ArrowLeft',
  'click Nothing; focus Time; press Home ArrowRight',
  'click Play',
  'click Pause',
  'click Back',
]);

export const puzzle = await lessonWith(scenes.puzzle(), [
  'enter Restart; click Write',
  'click Hint; click Drop',
  'click Undo',
  'click Start over',
  'click .main-picture [data-node="0"]; press Enter; click Write; click Wait',
  'click Heal',
  'click As text; click Replay on the fixed system',
]);
