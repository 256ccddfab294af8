/** The puzzles of a course, and its flow questions on public incidents, as the levels of one game. */
import { flowQuestionTitle, isFlowQuestion, isScheduled, type FlowQuestion } from './flow-questions.ts';
import type { Difficulty, DistributedSystemsTopic, DistributedSimulation } from './model.ts';

interface Placed {
  readonly topic: DistributedSystemsTopic;
  readonly title: string;
  readonly difficulty: Difficulty;
}

export interface PuzzleLevel extends Placed {
  readonly kind: 'puzzle';
  readonly scene: DistributedSimulation;
}

/** A flow question that cites its source, and in which the learner plays the scheduler. */
export interface IncidentLevel extends Placed {
  readonly kind: 'incident';
  readonly question: FlowQuestion;
}

export type CourseLevel = PuzzleLevel | IncidentLevel;

const RANKS: Readonly<Record<Difficulty, number>> = { beginner: 0, intermediate: 1, advanced: 2, expert: 3 };

/** The puzzles, and then the incidents. */
export function levelsOf(topics: readonly DistributedSystemsTopic[]): CourseLevel[] {
  return [...puzzlesOf(topics), ...easiestFirst(topics.flatMap(incidentsOf))];
}

export function puzzlesOf(topics: readonly DistributedSystemsTopic[]): PuzzleLevel[] {
  const levels = topics.flatMap((topic) =>
    topic.examples
      .filter(({ isPuzzle }) => isPuzzle)
      .map((scene): PuzzleLevel => {
        const { title, difficulty = topic.difficulty } = scene;
        return { kind: 'puzzle', topic, title, difficulty, scene };
      }),
  );
  return easiestFirst(levels);
}

function incidentsOf(topic: DistributedSystemsTopic): IncidentLevel[] {
  return topic.questions
    .filter(isFlowQuestion)
    .filter((question) => isScheduled(question) && question.references.length > 0)
    .map((question) => ({
      kind: 'incident',
      topic,
      title: flowQuestionTitle(question),
      difficulty: question.difficulty,
      question,
    }));
}

/** Levels of one difficulty keep the order of the course. */
function easiestFirst<Each extends Placed>(levels: readonly Each[]): Each[] {
  return levels.toSorted((one, other) => RANKS[one.difficulty] - RANKS[other.difficulty]);
}
