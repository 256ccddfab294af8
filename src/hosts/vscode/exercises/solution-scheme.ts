/** The scheme of a pack's solutions, which `solution-files.ts` serves. */
export const SOLUTION_SCHEME = 'dsim-solution';
