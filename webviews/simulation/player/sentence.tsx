/** The sentence under the picture: what happened in this step, and the rule that caused it. */
import { useEffect, useRef, useState } from 'preact/hooks';
import type { SimulationView } from '../../../src/shared/contract/simulation.ts';
import type { Sentence } from '../../../src/shared/contract/steps.ts';
import { describeReference } from '../events/source.tsx';
import type { SimulationModel } from '../model/model.ts';

/** While the run plays, a sentence stays at least this long. */
const READING_MS = 2000;

export function StepSentence({ model }: { readonly model: SimulationModel }) {
  const view = model.deferredView.value;
  const isPlaying = model.playback.playing.value;
  // Only the network view and Details show a routine step, such as a heartbeat.
  const showsRoutine = model.look.tools.value || (view.main?.kind ?? 'network') === 'network';
  const tellsLatest = isPlaying || (view.telling?.isRoutine && !showsRoutine);
  const own = useHeld(tellsLatest ? (view.telling?.latest ?? null) : sentenceIn(view), isPlaying);
  const sentence = model.walkthrough.sentence.value ?? own;
  const source = model.look.tools.value && own?.reference;
  return (
    <section class="sentence" aria-label="This step" tabIndex={0} data-first-focus={model.isFigure ? undefined : true}>
      <p class="sentence-title">
        {sentence?.title ??
          (isPlaying ? 'Running.' : tellsLatest ? 'Only routine traffic so far.' : 'Nothing has happened yet.')}
      </p>
      <p class="muted">
        {sentence?.rule ??
          (tellsLatest
            ? 'Faults and changes of state are told here.'
            : 'Press Play to start the run, or Step to see one event at a time.')}
        {source && ` (${describeReference(source)})`}
      </p>
    </section>
  );
}

/** A page that an earlier version saved only has the step's events. */
function sentenceIn({ telling, now: [event] }: SimulationView): Sentence | null {
  if (telling) return telling.now;
  return event
    ? { step: event.step, title: `${event.title}.`, rule: event.explanation, reference: event.reference }
    : null;
}

/** Lets each sentence be read before the next replaces it. Those in between are skipped, so nothing falls behind. */
function useHeld(wanted: Sentence | null, holds: boolean): Sentence | null {
  const shown = useRef(wanted);
  const [isHeld, setHeld] = useState(false);
  if (!holds || !isHeld) shown.current = wanted;
  useEffect(() => {
    if (!holds) return undefined;
    setHeld(true);
    const timer = setTimeout(() => setHeld(false), READING_MS);
    return () => {
      clearTimeout(timer);
      setHeld(false);
    };
  }, [holds, shown.current?.title, shown.current?.rule]);
  return shown.current;
}
