/** The folders and files of an exercise that not every exercise has. */

/** The second solution: the files in which it differs from the first one. */
export const ALTERNATIVE = 'alternative';

/** A folder for each language other than TypeScript, each with a `starter` and a `solution`. */
export const LANGUAGES = 'languages';

/** For a step of a coding round, `2.md` has the instructions that appear with it. */
export const STEPS = 'steps';

/** The solution's key decisions, and the questions that an interviewer would ask next. */
export const DEBRIEF_FILE = 'debrief.yaml';

/** This folder in the pack's root has the files that the tests of several exercises import. */
export const SHARED_TESTS = 'shared-tests';
