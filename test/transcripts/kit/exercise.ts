import type { Files } from './disk.ts';

interface Case {
  readonly code: string;
  readonly points?: number;
  readonly visibility?: string;
  readonly hints?: readonly string[];
}

/**
 * The files of an instructor's exercise in the folder `name`.
 * @param rest extra fields for exercise.json
 */
export function exerciseOf(
  name: string,
  exports: readonly string[],
  cases: Readonly<Record<string, Case>>,
  rest: object = {},
): Files {
  const listed = Object.entries(cases);
  return {
    [`${name}/exercise.json`]: JSON.stringify({
      id: name,
      title: `The ${name}`,
      summary: 'Write it.',
      difficulty: 'beginner',
      language: 'typescript',
      files: ['index.ts'],
      entry: 'index.ts',
      exports,
      cases: listed.map(([id, { code: _, ...more }]) => ({
        id,
        title: `It <${id}>`,
        description: `It "${id}".`,
        ...more,
      })),
      limits: { seconds: 60, memory: 256 },
      mutants: [{ name: 'wrong', bug: 'It is wrong.', failsCase: listed[0]?.[0] }],
      ...rest,
    }),
    [`${name}/tests/index.ts`]: `import { cases } from 'dsim/grading';
export default cases({ ${listed.map(([id, { code }]) => `${id}: (t) => ${code}`).join(',\n')} });`,
  };
}
