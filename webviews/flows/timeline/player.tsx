/** A run's picture, with its cause above it and its controls below. It opens on its key steps, all of them played. */
import { Pause, Play, StepBack, StepForward } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { timelineOf, timelineOfGist } from '#shared/contract/flow/legacy/index.ts';
import type { FlowReplay } from '#shared/contract/flow/report.ts';
import { tellActor, tellStep, type Timeline, type TimelineStep } from '#shared/contract/flow/timeline.ts';
import { WithCode } from '../../kit/text/with-code.tsx';
import { Grid } from './grid.tsx';
import { colorOfStep } from './step.tsx';

/** Long enough to read a step. */
const STEP_MS = 1_200;

interface PlayerProps {
  readonly run: Pick<FlowReplay, 'story' | 'gist' | 'before'>;
  /** What a screen reader calls the run. */
  readonly label: string;
  /** What stands above a run whose timeline has no cause. */
  readonly caption?: string | undefined;
  /** Whether the cause and its marks wait behind a button, because the reader is asked to find them. */
  readonly hidesCause?: boolean | undefined;
  /** Called with the step that is playing, and with null at the end. */
  readonly onStep?: ((step: TimelineStep | null) => void) | undefined;
  /** A button that stands beside the controls. */
  readonly action?: ComponentChildren;
}

/** Another run opens like the first, wherever the reader has left the last one. */
export function Player(props: PlayerProps) {
  return <RunPlayer key={JSON.stringify(props.run.story.rows)} {...props} />;
}

function RunPlayer({ run: { story, gist, before }, label, caption = '', hidesCause, onStep, action }: PlayerProps) {
  const [isBefore, setBefore] = useState(false);
  const [isWhole, setWhole] = useState(false);
  const [isRevealed, setRevealed] = useState(false);
  const whole = useMemo(() => (isBefore && before ? before.timeline : timelineOf(story)), [story, before, isBefore]);
  const key = useMemo(() => (gist ? timelineOfGist(gist) : whole), [gist, whole]);
  const timeline = isWhole ? whole : key;
  const keySteps = [...key.steps.keys()].filter((at) => key.steps[at]!.isKey);
  const folds = keySteps.length > 0 && keySteps.length < whole.steps.length;
  const shown = isWhole || !folds ? [...timeline.steps.keys()] : keySteps;
  const { current, isPlaying, move, toggle, stop } = usePlayback(shown.length);
  const step = timeline.steps[shown[current ?? -1] ?? -1];
  useEffect(() => {
    // The lines of the earlier run belong to another version of the code.
    onStep?.(isBefore ? null : (step ?? null));
    return () => onStep?.(null);
  }, [current, isBefore]);
  const isHidden = hidesCause === true && !isRevealed && !before;
  const onKeyDown = (event: KeyboardEvent): void => {
    const by = { ArrowRight: 1, ArrowLeft: -1, End: Infinity, Home: -Infinity }[event.key];
    if (by === undefined || event.altKey || event.metaKey || event.ctrlKey) return;
    event.preventDefault();
    move(by);
  };
  return (
    <div class="timeline">
      {before && (
        <div class="timeline-switch" role="group" aria-label="Which run">
          <button type="button" aria-pressed={isBefore} onClick={() => (stop(), setBefore(true))}>
            Before the fix
          </button>
          <button type="button" aria-pressed={!isBefore} onClick={() => (stop(), setBefore(false))}>
            With the fix
          </button>
        </div>
      )}
      {(timeline.cause.length > 0 || caption !== '') && (
        <p class="timeline-cause">
          {isBefore && <strong>{before?.summary} </strong>}
          {hidesCause && !before && (
            <button type="button" class="link" aria-expanded={isRevealed} onClick={() => setRevealed(!isRevealed)}>
              {isRevealed ? 'Hide why' : 'Show why'}
            </button>
          )}{' '}
          {!isHidden &&
            (timeline.cause.length > 0 ? <Cause timeline={timeline} shown={shown} /> : <WithCode text={caption} />)}
        </p>
      )}
      <div
        class="timeline-frame"
        role="group"
        aria-label={label}
        aria-keyshortcuts="ArrowLeft ArrowRight Home End"
        tabIndex={0}
        onKeyDown={onKeyDown}
      >
        <Grid timeline={timeline} shown={shown} current={current} showsMarks={!isHidden} />
      </div>
      <div class="timeline-controls">
        <button type="button" class="flow-chip" onClick={toggle}>
          {isPlaying ? <Pause size={14} /> : <Play size={14} />} {isPlaying ? 'Pause' : 'Play'}
        </button>
        <button type="button" class="flow-chip" aria-label="Previous step" onClick={() => move(-1)}>
          <StepBack size={14} />
        </button>
        <button type="button" class="flow-chip" aria-label="Next step" onClick={() => move(1)}>
          <StepForward size={14} />
        </button>
        {folds && !isWhole && !gist && <span class="timeline-hidden">Hidden: {tellHidden(whole)}</span>}
        {folds && (
          <button type="button" class="link" onClick={() => (stop(), setWhole(!isWhole))}>
            {isWhole ? 'Show the key steps' : `Show all ${whole.steps.length} steps`}
          </button>
        )}
        {action}
        <span class="visually-hidden" aria-live="polite">
          {step && announce(timeline, step, current! + 1)}
        </span>
      </div>
    </div>
  );
}

/** The sentence on the cause. A step's number looks as it does on the step, so that nobody takes it for a value. */
function Cause({ timeline, shown }: { readonly timeline: Timeline; readonly shown: readonly number[] }) {
  return timeline.cause.map((part, at) =>
    typeof part === 'string' ? (
      <WithCode key={at} text={part} />
    ) : (
      <span key={at} class="timeline-number" data-color={colorOfStep(timeline.steps[part]!, true)}>
        <span class="visually-hidden"> (</span>
        {shown.indexOf(part) + 1}
        <span class="visually-hidden">)</span>
      </span>
    ),
  );
}

/** Names the actors whose steps are all folded away, or else the first of the folded steps. */
function tellHidden({ actors, steps }: Timeline): string {
  const absent = actors.filter((_, at) => !steps.some(({ actor, isKey }) => isKey && actor === at));
  const texts = steps.flatMap(({ text, value, isKey }) => {
    const words = value === undefined || text.endsWith(':') ? text.replace(/:$/u, '') : `${text} ${value}`;
    return isKey ? [] : words[0]!.toLowerCase() + words.slice(1);
  });
  if (absent.length > 0) return absent.map(({ name }) => `${name}'s steps`).join(', ');
  const all = [...new Set(texts)];
  return [...all.slice(0, 2), ...(all.length > 2 ? ['…'] : [])].join(', ');
}

const announce = (timeline: Timeline, step: TimelineStep, number: number): string =>
  `Step ${number}. ${tellActor(timeline, step)} ${tellStep(step)}`;

/** The position of the step that is playing, which is null after the last. */
function usePlayback(count: number) {
  const [position, setPosition] = useState<number | null>(null);
  const [wantsToPlay, setPlaying] = useState(false);
  const current = position !== null && position < count ? position : null;
  const isPlaying = wantsToPlay && current !== null;
  useEffect(() => {
    const timer = isPlaying ? setTimeout(() => setPosition(current + 1), STEP_MS) : undefined;
    return () => clearTimeout(timer);
  }, [current, isPlaying]);
  return {
    current,
    isPlaying,
    stop: (): void => setPosition(null),
    move(by: number): void {
      setPlaying(false);
      setPosition(Math.max(0, (current ?? (by === 1 ? -1 : count)) + by));
    },
    toggle(): void {
      setPlaying(!isPlaying);
      setPosition(current ?? 0);
    },
  };
}
