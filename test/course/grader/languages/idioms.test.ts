// @tag slow
/** Nothing that a learner reads in another language may be TypeScript: instructions, hints, starters, failures. */
import assert from 'node:assert/strict';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from '@babel/parser';
import { spotsBelow } from '#authoring/check/gaps/syntax.ts';
import { instructionWording } from '#course/grader/languages/instructions.ts';
import { languages } from '#course/grader/languages/language.ts';
import { packExercises, type PackExercise } from '../pack-exercises.ts';

const JAVASCRIPT =
  /\bset(?:Timeout|Interval)\b|\bPromise\b|\b[Tt]he promise rejects|\brejects (?:with|when|immediately)|\bresolves to|\bconsole\.|\b(?:Date|performance)\.now|`Date`|\bMath\.random|this\.#|\bundefined\b|===| \?\? |\w\.ts\b|```ts|"dsim"|\) =>|(?<!\w)\{ \w+[:,] |\[ ['\d{]/;
/** Matches syntax that neither Java nor Go has: await, single-quoted strings and default parameter values. */
const BLOCKING = /(?<![.\w])await(?:s|ed)?\b|`async`|`'[^`]*'`|`\w+\([^`]*\w = [^`]*\)`/;
const FOREIGN: Readonly<Record<string, RegExp>> = {
  python: /\bnull\b|`(?:true|false)`|\bnew [A-Z]\w*\(|\bthrows?\b|\b[a-z]+[A-Z]\w*\(/,
  java: BLOCKING,
  go: new RegExp(`${BLOCKING.source}|\\bnull\\b|\\bnew [A-Z]\\w*\\(|\\bthrows?\\b`),
};

function read(folder: string, pattern: string): { path: string; text: string }[] {
  return globSync(pattern, { cwd: folder }).map((path) => ({ path, text: readFileSync(join(folder, path), 'utf8') }));
}

/** The sentences in an exercise's tests, any of which a failure may show. */
async function sentencesOf(exercise: PackExercise): Promise<readonly string[]> {
  return (await exercise.tests()).flatMap(({ text }) =>
    [...spotsBelow(parse(text, { sourceType: 'module', plugins: ['typescript'] }).program, [])]
      .flatMap(({ node }) => {
        if (node.type === 'TemplateLiteral') return [node.quasis.map(({ value }) => value.cooked).join('1')];
        return node.type === 'StringLiteral' ? [node.value] : [];
      })
      .filter((each) => each.includes(' ')),
  );
}

describe('the texts of all exercises', () => {
  const texts = new Map<PackExercise, readonly string[]>();
  before(async () => {
    for (const exercise of packExercises) {
      const { cases, hints, approach = '' } = exercise;
      const ofCases = cases.flatMap((each) => [
        each.step?.task ?? '',
        each.title,
        each.description,
        ...(each.hints ?? []),
      ]);
      const ofRound = [
        ...read(exercise.folder, 'steps/*.md').map(({ text }) => text),
        ...(exercise.round?.followUps ?? []).flatMap(({ question, answer }) => [question, answer]),
      ];
      texts.set(exercise, [...ofCases, ...ofRound, ...hints, approach, ...(await sentencesOf(exercise))]);
    }
  });

  for (const language of languages) {
    it(`have no TypeScript left in ${language.title}`, () => {
      const left = packExercises.flatMap((exercise) => {
        const folder = join(exercise.folder, 'languages', language.id);
        if (!existsSync(folder)) return [];
        const starter = read(folder, `starter/*${language.extension}`);
        const say = instructionWording(language, exercise.entry, starter);
        const instructions = read(folder, 'README.md')[0]?.text ?? say(read(exercise.folder, 'README.md')[0]!.text);
        const comments = starter.flatMap(({ text }) => text.match(/(?:\/\/|#|\/?\*+) .*|"""[^]*?"""/g) ?? []);
        return [instructions, ...comments, ...texts.get(exercise)!.map(say)]
          .flatMap((text) => text.split('\n'))
          .flatMap((line) => {
            const [found] = JAVASCRIPT.exec(line) ?? FOREIGN[language.id]!.exec(line) ?? [];
            return found === undefined ? [] : [`${exercise.id}: "${found}" in: ${line}`];
          });
      });
      assert.deepEqual(
        left,
        [],
        `Reword these, or give them a variant (docs/teaching/authors.md):\n${left.join('\n')}`,
      );
    });
  }
});
