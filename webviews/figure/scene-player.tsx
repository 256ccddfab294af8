/** The inside of a figure: the picture or its text equivalent, the narration with its questions, and the controls. */
import type { ReadonlySignal } from '@preact/signals';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { askedIn } from '../../src/shared/contract/scene-questions.ts';
import type { SimulationView } from '../../src/shared/contract/simulation.ts';
import { Button } from '../kit/button.tsx';
import { submitOnEnter } from '../kit/enter.ts';
import type { SimulationModel } from '../simulation/model.ts';
import { momentsOf } from '../simulation/moments.ts';
import { Choices, Explanation } from '../simulation/scene-question.tsx';
import { TextEquivalent } from '../simulation/text-equivalent.tsx';
import type { Move, Narrator } from './narrator.ts';
import { Picture } from './picture.tsx';
import { Controls, optionsAt } from './playground/controls.tsx';
import type { PlayModel } from './playground/model.ts';
import { Panes, Timeline } from './playground/panes.tsx';
import type { Tell } from './terms.tsx';

const LABELS: Readonly<Record<Move, string>> = {
  skip: 'Skip',
  answer: 'Answer',
  play: 'Play',
  next: 'Next',
  rest: 'Play',
  try: 'Try it yourself',
  rewind: 'Start over',
};

interface ScenePlayerProps {
  readonly model: SimulationModel;
  readonly narrator: Narrator;
  readonly play: PlayModel;
  readonly failure: ReadonlySignal<string | null>;
  readonly tell: Tell;
  readonly isStill: boolean;
}

export function ScenePlayer({ model, narrator, play, failure, tell, isStill }: ScenePlayerProps) {
  const [asText, setAsText] = useState(false);
  const form = useRef<HTMLFormElement>(null);
  const focusOn = (selector: string): void => form.current?.querySelector<HTMLElement>(selector)?.focus();
  // A question makes the figure taller. A learner who has moved on in the meantime is left alone.
  useLayoutEffect(() => {
    if (!form.current?.contains(document.activeElement) || !isInView(form.current)) return;
    form.current.closest('figure')?.scrollIntoView({ block: 'nearest' });
    form.current.scrollIntoView({ block: 'nearest' });
    if (narrator.move.value === 'answer') focusOn('input');
  }, [narrator.at.value]);
  const isTrying = narrator.isTrying.value;
  useLayoutEffect(() => {
    const takesFocus = form.current!.contains(document.activeElement);
    // On the main button, the next Enter would leave the controls again.
    if (isTrying)
      void play
        .open()
        .then(() =>
          requestAnimationFrame(() => takesFocus && focusOn('.figure-setting :is(input, button), .figure-replay')),
        );
    else play.stop();
  }, [isTrying]);
  const story = asText ? <TextEquivalent model={model} shown /> : <Picture model={model} />;
  const submit = (event: Event): void => {
    event.preventDefault();
    // The choices are about to be disabled, and would take the focus with them.
    if (narrator.draft.value.length > 0) focusOn('.figure-forward');
    narrator.forward();
  };
  return (
    <>
      {isTrying && play.state.value ? (
        <Panes play={play} asText={asText} actionsAt={(node) => optionsAt(play, node)} />
      ) : (
        story
      )}
      <form ref={form} class="figure-story" onKeyDown={isTrying ? undefined : submitOnEnter} onSubmit={submit}>
        {isTrying ? <Controls play={play} /> : <Narration narrator={narrator} failure={failure} tell={tell} />}
        <div class="figure-controls">
          {isStill ? (
            <span class="muted">Answer to see how the run continues.</span>
          ) : (
            <Turns model={model} narrator={narrator} />
          )}
          {isTrying && play.state.value && <Timeline play={play} />}
          <Button appearance="secondary" onClick={() => setAsText(!asText)}>
            {asText ? 'As picture' : 'As text'}
          </Button>
        </div>
      </form>
    </>
  );
}

function Narration({ narrator, failure, tell }: Pick<ScenePlayerProps, 'narrator' | 'failure' | 'tell'>) {
  const { draft, given } = narrator;
  const page = narrator.page.value;
  const text = failure.value ?? narrator.text.value;
  const chosen = given.value ?? draft.value;
  return (
    <div class="figure-narration">
      <div role="status">
        {text === '' ? null : <p class="figure-text">{tell(text)}</p>}
        {page.kind === 'explanation' && <Explanation question={page.question} chosen={chosen} tell={tell} />}
      </div>
      {page.kind === 'question' && (
        <Choices
          question={page.question}
          chosen={chosen}
          tell={tell}
          disabled={given.value !== undefined}
          onChoose={(places) => (draft.value = places)}
        />
      )}
    </div>
  );
}

function Turns({ model, narrator }: Pick<ScenePlayerProps, 'model' | 'narrator'>) {
  const at = narrator.at.value;
  const move = narrator.move.value;
  const count = narrator.pages.length;
  const isLast = at === count - 1;
  const showsResult = model.view.value.inCourse?.isDone === true && (at === 0 || isLast);
  const isTrying = narrator.isTrying.value;
  const isOptional = move !== 'try' && (isLast || showsResult || move === 'skip');
  // A learner who returns to a finished scene needn't answer its questions again.
  const offersControls = showsResult && !isLast && !isTrying && model.view.value.scene?.playground !== undefined;
  return (
    <>
      <Button
        class="figure-forward"
        type="submit"
        appearance={isOptional ? 'secondary' : 'primary'}
        aria-disabled={move === 'answer' && narrator.draft.value.length === 0}
      >
        {LABELS[move]}
      </Button>
      <Button
        appearance="secondary"
        aria-disabled={at === 0 && move !== 'skip' && !isTrying}
        onClick={() => narrator.back()}
      >
        Back
      </Button>
      {offersControls && (
        <Button appearance="secondary" onClick={() => narrator.tryControls()}>
          {LABELS.try}
        </Button>
      )}
      {!isTrying && <span class="muted">{showsResult ? resultOf(model.view.value) : `${at + 1} of ${count}`}</span>}
    </>
  );
}

/** Answers from an earlier visit aren't known. */
function resultOf(view: SimulationView): string {
  const outcomes = askedIn(momentsOf(view), view.notebook).map(({ outcome }) => outcome);
  if (outcomes.length === 0 || outcomes.includes('open')) return 'You’ve seen this scene.';
  const right = outcomes.filter((outcome) => outcome === 'right').length;
  const review = right < outcomes.length ? ' What you missed returns in Practice.' : '';
  return `${right} of ${outcomes.length} right.${review}`;
}

function isInView(element: Element): boolean {
  const { top, bottom } = element.getBoundingClientRect();
  return bottom > 0 && top < window.innerHeight;
}
