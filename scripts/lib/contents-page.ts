/** Writes the manual's page of the course's contents. */
import { languages } from '#course/grader/languages/language.ts';
import { hasArgument } from '#course/pack/arguments.ts';
import type { CourseModule, DistributedSystemsTopic, Exercise, Pack, Simulator } from '#course/pack/model.ts';
import { familyOf } from '#course/pack/simulators.ts';
import { designScenarios, titleOf } from '#course/practice/interview.ts';
import { table } from '#simulation/scenario/reference.ts';

export const CONTENTS_PAGE = 'docs/learning/contents.md';

export function contentsPage({ modules, simulators = [] }: Pack): string {
  const topics = modules.flatMap((module) => module.topics);
  const blocks = [
    "# The course's contents",
    '<!-- Written by `npm run generate`. -->',
    'This page lists the [topics](#topics), [simulators](#simulators), [exercises](#exercises), [arguments](#arguments) and [design questions](#design-questions).',
    '## Topics',
    ...modules.flatMap(describeModule),
    '## Simulators',
    'In [a simulator](simulators.md), you send the requests and cause the faults. Simulators and scenes run on [simulations](../reference/dsim-reference.md#systems), and each of those has a reference page with its settings.',
    ...describeSimulators(simulators),
    '## Exercises',
    'You can solve every [exercise](exercises.md) in TypeScript. A star marks the languages in which it has [a bonus step on thread safety](exercises.md#make-it-thread-safe). The minutes are estimates.',
    table(
      ['exercise', 'what you write', 'minutes', 'also in'],
      topics.flatMap(({ exercises }) => exercises).map(describeExercise),
    ),
    '## Arguments',
    'You make [an argument](questions.md#arguments) in your own words.',
    list(topics.flatMap(({ questions }) => questions.filter(hasArgument)).map(titleOf)),
    '## Design questions',
    'You can take each of these as [a mock interview](interviews.md), or read its worked solution.',
    list(designScenarios(topics).map(({ question }) => titleOf(question))),
  ];
  return `${blocks.join('\n\n')}\n`;
}

function describeModule({ title, description = '', topics }: CourseModule): string[] {
  return [`### ${title}`, description, table(['topic', 'what it covers'], topics.map(describeTopic))];
}

function describeTopic({ title, optional, summary }: DistributedSystemsTopic): string[] {
  return [optional ? `${title} (optional)` : title, summary];
}

/** Follows the gallery, in which a simulator's variants share its card. */
function describeSimulators(all: readonly Simulator[]): string[] {
  const cards = all.filter(({ partOf }) => partOf === undefined);
  const describe = (card: Simulator): string[] => {
    const variants = familyOf(card, all).slice(1);
    const more = variants.length === 0 ? '' : ` Variants: ${variants.map(({ title }) => title).join(', ')}.`;
    return [card.title, card.about + more];
  };
  return [...Map.groupBy(cards, ({ section }) => section)].flatMap(([section, simulators]) => [
    `### ${section}`,
    table(['simulator', 'what you do'], simulators.map(describe)),
  ]);
}

function describeExercise(exercise: Exercise): string[] {
  const others = languages
    .filter(({ id }) => exercise.languages.includes(id))
    .map(({ id, title }) => (exercise.bonus?.languages.some((each) => each === id) ? `${title}★` : title));
  return [exercise.title, exercise.summary, String(exercise.minutes), others.join(', ')];
}

function list(items: readonly string[]): string {
  return items.map((item) => `- ${item}`).join('\n');
}
