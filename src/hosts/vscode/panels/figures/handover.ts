/** What the simulator takes over from a lesson's figure. */
import type { Notebook, SeekTarget } from '../../../../shared/contract/simulation.ts';
import type { PlayedScenario } from '../simulation/subject.ts';

/** The reader's moment in a scene, and their answers so far. */
export interface ScenePlace {
  readonly target: SeekTarget;
  readonly answers: Notebook['answers'];
}

/** A place in the scene's own run, or a run that the reader has made with controls or moves. */
export type Handover = { readonly place: ScenePlace } | { readonly scenario: PlayedScenario };
