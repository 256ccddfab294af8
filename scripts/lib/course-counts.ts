/** Counts the content of the course for the pages that state its size. */
import { readFileSync } from 'node:fs';
import { hasArgument } from '#course/pack/arguments.ts';
import { isInterviewQuestion } from '#course/pack/interview-questions.ts';
import type { Pack } from '#course/pack/model.ts';
import { designScenarios } from '#course/practice/interview.ts';
import { simulations } from '#simulation/catalog/registry.ts';
import { countEmergent } from '#simulation/measurement/published/basis.ts';
import type { PublishedResults } from '#simulation/measurement/published/results.ts';
import { inProject } from './project.ts';

export const PAGES_WITH_COUNTS = [
  'README.md',
  'MARKETPLACE.md',
  'docs/learning/languages.md',
  'docs/reference/accuracy.md',
];

/** The course's counts, keyed by the words that follow each number on a page. */
export type Counts = Readonly<Record<string, number>>;

export function countCourse({ modules, simulators = [] }: Pack): Counts {
  const topics = modules.flatMap((module) => module.topics);
  const questions = topics.flatMap((topic) => topic.questions);
  const exercises = topics.flatMap((topic) => topic.exercises);
  const countIn = (language: string): number =>
    exercises.filter(({ languages }) => languages.includes(language)).length;
  const spoken = questions.filter(isInterviewQuestion).length;
  const scenarios = designScenarios(topics).length;
  const results = readFileSync(inProject('src/simulation/measurement/published/results.json'), 'utf8');
  const emergent = countEmergent((JSON.parse(results) as PublishedResults).tables);
  return {
    topics: topics.length,
    scenes: topics.flatMap(({ examples }) => examples).length,
    'design questions': scenarios,
    simulations: simulations.size,
    simulators: simulators.filter(({ partOf }) => partOf === undefined).length,
    'graded exercises': exercises.length,
    'of them in Java': countIn('java'),
    'of them in Go': countIn('go'),
    arguments: questions.filter(hasArgument).length,
    'interview questions': spoken,
    'quiz items': questions.length - spoken - scenarios,
    'of them have results': emergent.simulations,
    'are within 10%': emergent.close,
    '[published figures': emergent.figures,
  };
}

export function withCounts(page: string, counts: Counts): string {
  return Object.entries(counts).reduce(
    (text, [what, count]) => text.replaceAll(new RegExp(`\\d+(?= ${what.replace('[', '\\[')})`, 'g'), String(count)),
    page,
  );
}
