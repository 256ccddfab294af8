/** A failure above the sequence of calls that led to it. */
import { signal } from '@preact/signals';
import { useMemo, useRef } from 'preact/hooks';
import type { CallsState } from '../../src/shared/contract/calls.ts';
import { rulerFor } from '../kit/paragraphs.ts';
import { layOut } from '../simulation/views/sequence/layout.ts';
import { Sequence } from '../simulation/views/sequence/sequence.tsx';
import { describeSequence } from '../simulation/views/sequence/text.ts';
import { useSize } from '../simulation/views/size.ts';

interface CallsProps {
  readonly state: CallsState;
  readonly showCode: (row: number) => void;
}

/** Every call has arrived, so nothing moves. */
const STILL = signal(0);
const ROW_GAP = 8;

export function Calls({ state, showCode }: CallsProps) {
  const { title, message, hint, expected, actual, story, leadsWithStory } = state;
  return (
    <main class="calls">
      <header tabIndex={0}>
        <h1>{title}</h1>
        <p>{message}</p>
        {hint && (
          <p>
            <strong>Hint:</strong> {hint}
          </p>
        )}
        <dl>
          <Value name="Expected" text={expected} />
          <Value name="Actual" text={actual} />
        </dl>
        <details open={leadsWithStory}>
          <summary>What happened, in words</summary>
          <ol>
            {story.map((sentence, position) => (
              <li key={position}>{sentence}</li>
            ))}
          </ol>
        </details>
      </header>
      <Diagram state={state} showCode={showCode} />
    </main>
  );
}

function Value({ name, text }: { readonly name: string; readonly text: string | null }) {
  if (text === null) return null;
  return (
    <div class={`calls-${name.toLowerCase()}`}>
      <dt>{name}</dt>
      <dd>{text}</dd>
    </div>
  );
}

/** As tall as its rows need, and scrolled to the failure. Each row with a line of code is a button. */
function Diagram({ state: { sequence, places }, showCode }: CallsProps) {
  const ref = useRef<HTMLDivElement>(null);
  const { width } = useSize(ref);
  const { height, rows } = useMemo(() => {
    const ruler = rulerFor(getComputedStyle(document.body).fontFamily);
    const spread = layOut(sequence, width, Number.MAX_SAFE_INTEGER, ruler).rows;
    const needed = spread.reduce((sum, { above, below }) => sum + above + below + ROW_GAP, spread[0]?.y ?? 0);
    return { height: needed, rows: layOut(sequence, width, needed, ruler).rows };
  }, [sequence, width]);
  const lines = describeSequence(sequence);
  return (
    <section class="calls-scroller" aria-label="Calls" tabIndex={0}>
      <div class="calls-diagram" ref={ref} style={{ height: `${height}px` }}>
        <div class="calls-lanes" aria-hidden="true">
          {sequence.lanes.map(({ name }) => (
            <span key={name}>{name}</span>
          ))}
        </div>
        <Sequence view={sequence} time={STILL} />
        <ol>
          {rows.map(({ row: { id }, y, above, below }) => {
            const place = places[id];
            const words = <span class="visually-hidden">{lines[id]}</span>;
            return (
              <li key={id} style={{ top: `${y - above - 2}px`, height: `${above + below + 4}px` }}>
                {place ? (
                  <button type="button" title={`Show ${place.file}:${place.line}`} onClick={() => showCode(id)}>
                    {words}
                  </button>
                ) : (
                  words
                )}
              </li>
            );
          })}
        </ol>
      </div>
    </section>
  );
}
