/** A failed test, above the calls that led to it. */
import type { ComponentChildren } from 'preact';
import type { Calls, Failure } from '../../src/shared/contract/failure.ts';
import { WithCode } from '../kit/with-code.tsx';
import { ScrollingSequence } from '../simulation/views/sequence/scrolling.tsx';
import type { PageProps } from './actions.tsx';

interface FailedTestProps extends PageProps {
  readonly failure: Failure;
  /** The page's buttons, which stand below the picture. */
  readonly children?: ComponentChildren;
}

export function FailedTest({ panel, failure, children }: FailedTestProps) {
  const { message, place, hint, expected, actual, calls, story, leadsWithStory, printed } = failure;
  return (
    <section class="exercise-failure">
      <p>
        {message}{' '}
        {place && (
          <button type="button" class="exercise-place" onClick={() => void panel.attempt('showCode', { row: null })}>
            {place.file}:{place.line}
          </button>
        )}
      </p>
      <dl>
        <Value name="Expected" text={expected} />
        <Value name="Actual" text={actual} />
      </dl>
      {hint && (
        <p>
          <strong>Hint:</strong> <WithCode text={hint} />
        </p>
      )}
      {story.length > 0 && (
        <details open={leadsWithStory}>
          <summary>What happened, in words</summary>
          <ol>
            {story.map((sentence, position) => (
              <li key={position}>{sentence}</li>
            ))}
          </ol>
        </details>
      )}
      {calls && <Diagram panel={panel} {...calls} />}
      {children}
      {printed.length > 0 && (
        <details open>
          <summary>Printed in this test</summary>
          <pre>{printed.join('\n')}</pre>
        </details>
      )}
    </section>
  );
}

function Value({ name, text }: { readonly name: string; readonly text: string | null }) {
  if (text === null) return null;
  return (
    <div class={`exercise-${name.toLowerCase()}`}>
      <dt>{name}</dt>
      <dd>{text}</dd>
    </div>
  );
}

/** Each row with a line of code is a button. */
function Diagram({ panel, sequence, places }: PageProps & Calls) {
  return (
    <ScrollingSequence
      view={sequence}
      label="Calls"
      overlayOf={(row, words) => {
        const place = places[row];
        return place ? (
          <button
            type="button"
            title={`Show ${place.file}:${place.line}`}
            onClick={() => void panel.attempt('showCode', { row })}
          >
            {words}
          </button>
        ) : (
          words
        );
      }}
    />
  );
}
