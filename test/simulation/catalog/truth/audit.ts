/**
 * Compares what a simulator shows in free play with an auditor's own reading of the trace.
 *
 * An auditor imports nothing from `src/simulation`, so it can't share a mistake with the narration. It has:
 * - `simulator`, the ID in `simulators.yaml`
 * - `variants`, other parameters to try
 * - `start(values)`, which returns a reader for one run. `read(event)` gets each event of the trace once, in order.
 *   `check(moment)` then yields a sentence for each false thing on the screen.
 */
import { playFreely } from './free-play.ts';
import { StoryReader } from './stories.ts';

/** @returns how many steps were checked, and a report on the first false one, if there is one */
export async function auditRun({ simulator, variants, steps, start }, seed) {
  let reader;
  const stories = new StoryReader();
  let eventsRead = 0;
  let checked = 0;
  for await (const moment of playFreely(simulator, seed, { steps, variants })) {
    const { view, values, trace, step, clicks } = moment;
    reader ??= start(values);
    for (; eventsRead < trace.eventsUntil(step); eventsRead++)
      for (const each of [reader, stories]) each.read(trace.at(eventsRead));
    const faults = [...reader.check(moment), ...stories.checkArrows(view)];
    checked++;
    if (faults.length > 0)
      return {
        checked,
        report: [...faults, `Seed ${seed}, step ${step}: ${view.telling.now?.title}`, ...clicks].join('\n  '),
      };
  }
  return { checked };
}
