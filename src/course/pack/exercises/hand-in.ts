/** What a students' edition says about an exercise's hidden cases. Earlier versions would reject it in exercise.json. */
import * as v from 'valibot';

export const HAND_IN_FILE = 'hand-in.json';

export const HandIn = v.object({ hiddenCases: v.number() });
export type HandIn = v.InferOutput<typeof HandIn>;
