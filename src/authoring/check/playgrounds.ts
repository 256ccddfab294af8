/** Checks the controls and puzzles of a pack's scenes. */
import { yieldToEventLoop } from '../../shared/os/platform.ts';
import { checkPlayground } from '../../simulation/playground/check.ts';
import { hasVariations } from '../../simulation/scenario/controls.ts';
import type { Report } from './report.ts';
import { START, type Subject } from './scenarios.ts';

/** A check for each scene that the reader can play with, or that is listed as a puzzle. */
export function checksOfPlaygrounds(subjects: readonly Subject[], report: Report): (() => Promise<void>)[] {
  return subjects
    .filter(({ scene, scenario }) => scene.puzzle || hasVariations(scene) || scenario.listing?.isPuzzle)
    .map(({ scene, scenario: { file, placeOf, listing } }) => async () => {
      const complain = (message: string, remedy: string): void => report(file, placeOf(START), message, remedy);
      if (listing && listing.isPuzzle !== (scene.puzzle !== undefined))
        complain(
          'The scenario and topic.json disagree on whether this scene is a puzzle.',
          'A puzzle has a "puzzle" block here, and "puzzle": true there.',
        );
      else if (scene.puzzle && !listing)
        complain('No learner can find this puzzle, because topic.json has no entry for it.', 'List it under "scenes".');
      const problem = await checkPlayground(scene, yieldToEventLoop, listing?.isWarmUp);
      if (problem !== undefined) complain(problem, 'Try it in a preview of the lesson, and correct the scenario.');
    });
}
