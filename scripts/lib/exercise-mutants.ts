/** Writes a page that shows how quickly each exercise's tests detect the wrong solutions that they must detect. */

/** The part of exercise.json that is needed here. */
interface Exercise {
  readonly id: string;
  readonly title: string;
  readonly cases: readonly { readonly id: string; readonly title: string }[];
  readonly mutants: readonly { readonly name: string; readonly bug: string; readonly failsCase: string }[];
}

/** The number of seeds it took, by exercise and mutant, joined by `keyOf`. A dash if the case isn't random. */
export type Seeds = ReadonlyMap<string, string>;

export function keyOf(exercise: string, mutant: string): string {
  return `${exercise}/${mutant}`;
}

export function exerciseMutantsPage(exercises: readonly Exercise[], seeds: Seeds): string {
  return [
    '# Wrong solutions of the exercises, and what catches them',
    '',
    'Written by `node scripts/exercise-mutants.ts`, which grades them all. Name exercises, such as `raft-log`, to grade only theirs.',
    '',
    'Each exercise comes with solutions that are wrong in one way. A test case has to catch each of them. `seeds` says how many',
    'random runs that took, or moments at which the case lets a process crash; a dash means that the case always does the same.',
    ...exercises.flatMap(({ id, title, cases, mutants }) => [
      '',
      `## ${title}`,
      '',
      '| wrong solution | what is wrong | caught by | seeds |',
      '| --- | --- | --- | ---: |',
      ...mutants.map(
        ({ name, bug, failsCase }) =>
          `| \`${keyOf(id, name)}\` | ${bug} | ${cases.find((one) => one.id === failsCase)?.title} | ${seeds.get(keyOf(id, name))} |`,
      ),
    ]),
    '',
  ].join('\n');
}
