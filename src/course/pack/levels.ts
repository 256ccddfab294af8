/** The puzzles of a course as the levels of one game. */
import type { Difficulty, DistributedSystemsTopic, SimulationScene } from './model.ts';

export interface Level {
  readonly topic: DistributedSystemsTopic;
  readonly scene: SimulationScene;
  readonly difficulty: Difficulty;
}

const RANKS: Readonly<Record<Difficulty, number>> = { beginner: 0, intermediate: 1, advanced: 2, expert: 3 };

/** The easiest first, and otherwise in the order of the course. */
export function levelsOf(topics: readonly DistributedSystemsTopic[]): Level[] {
  return topics
    .flatMap((topic) =>
      topic.examples
        .filter((example) => example.kind === 'scene')
        .filter(({ isPuzzle }) => isPuzzle)
        .map((scene) => ({ topic, scene, difficulty: scene.difficulty ?? topic.difficulty })),
    )
    .toSorted((one, other) => RANKS[one.difficulty] - RANKS[other.difficulty]);
}
