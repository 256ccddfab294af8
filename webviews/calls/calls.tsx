/** A failure above the sequence of calls that led to it. */
import type { CallsState } from '../../src/shared/contract/calls.ts';
import { ScrollingSequence } from '../simulation/views/sequence/scrolling.tsx';

interface CallsProps {
  readonly state: CallsState;
  readonly showCode: (row: number) => void;
}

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

/** Scrolled to the failure. Each row with a line of code is a button. */
function Diagram({ state: { sequence, places }, showCode }: CallsProps) {
  return (
    <ScrollingSequence
      view={sequence}
      label="Calls"
      current={sequence.rows.length - 1}
      overlayOf={(row, words) => {
        const place = places[row];
        return place ? (
          <button type="button" title={`Show ${place.file}:${place.line}`} onClick={() => showCode(row)}>
            {words}
          </button>
        ) : (
          words
        );
      }}
    />
  );
}
