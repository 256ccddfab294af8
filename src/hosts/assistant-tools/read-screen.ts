/** Tells an assistant what the learner is looking at in the editor. */
import * as v from 'valibot';
import { defineTool, SCREEN_PARTS, type ScreenPart } from './tool.ts';

const MISSING: Readonly<Record<ScreenPart, string>> = {
  test: 'No test failed when an exercise was last tested in this window, or none has run yet. Ask the learner to run the tests, since you can’t.',
  counterexample: 'No visible panel shows a flow’s counterexample.',
  run: 'No visible panel shows a simulation.',
};

export const readScreen = defineTool({
  name: 'dsim_read_screen',
  title: 'Read the Screen',
  description: `Says what the learner is looking at in the Distributed Systems Mastery extension: the failing test of their exercise with its task and their code, the counterexample to their flow, or a simulation's run at the moment where they paused it. Call it first for "Why does my exercise fail?", "Why is this unsafe?" or "What is happening here?".

It only reads. It runs none of the learner's code, and has no solution and no test's source; don't look for those elsewhere. The learner is here to learn: give a hint first, and the answer only if they ask for it.`,
  input: v.object({
    part: v.optional(v.pipe(v.picklist(SCREEN_PARTS), v.description('By default, all that there are.'))),
  }),
  run: async ({ part }, { screen }) => {
    const told = (await screen?.(part)) ?? [];
    if (told.length > 0) return told.join('\n\n---\n\n');
    return (part ? [part] : SCREEN_PARTS).map((each) => MISSING[each]).join('\n');
  },
});
