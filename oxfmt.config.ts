import { defineConfig } from 'oxfmt';
import { NARROW_EXERCISES, STARTER_WIDTH } from './scripts/lint/narrow-starters.ts';

export default defineConfig({
  printWidth: 120,
  singleQuote: true,
  sortPackageJson: false,
  embeddedLanguageFormatting: 'off',
  overrides: [
    {
      files: [
        ...NARROW_EXERCISES.map((id) => `exercises/core/topics/*/exercises/${id}/starter/**`),
        // A copy of the starter's file, which learners don't change.
        'exercises/core/topics/paxos/exercises/paxos-acceptor/solution/network.ts',
      ],
      options: { printWidth: STARTER_WIDTH },
    },
  ],
  ignorePatterns: [
    // Lessons, questions and documents keep the lines that their authors gave them.
    '**/*.{md,yaml,yml,html}',
    // Written by programs that lay them out themselves.
    '/package-lock.json',
    '/src/simulation/scenario/language/generated/',
    '/src/engine/building-blocks/aws-facts.ts',
    '**/dsim.tmLanguage.json',
    '/src/simulation/measurement/published/results.json',
    // Inputs of tests, some of them malformed on purpose.
    '/test/fixtures/',
    // Copies of programs that benchmarks compare with.
    '/test/bench/floors/',
  ],
});
