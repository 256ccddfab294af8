// @tag slow
import { examples } from '#harness/expected.ts';
import { Learner } from './learner.ts';

examples(new URL('fixes.txt', import.meta.url), async function* (steps, title) {
  const learner = await Learner.open(title.split(':')[0]);
  for (const step of steps.split('\n')) {
    const seen = await learner.perform(step);
    if (seen !== undefined) yield seen;
  }
});
