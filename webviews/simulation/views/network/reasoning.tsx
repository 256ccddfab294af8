/** The checks that a node makes in this step, beneath the table whose values they compare. */
import type { Reasoning } from '../../../../src/shared/contract/views/network.ts';
import { SIGNS } from './text.ts';

export function Checks({ reasoning: { title, cases, lines, isLasting } }: { readonly reasoning: Reasoning }) {
  return (
    <div class="network-reasoning" data-lasting={isLasting}>
      <strong>{title}</strong>
      {cases && (
        <div class="network-cases">
          {cases.map(({ events, consequence }) => (
            <div key={consequence}>
              <p>
                {events.map(({ text, tone }) => (
                  <b key={text} data-tone={tone}>
                    {text}
                  </b>
                ))}
              </p>
              {consequence}
            </div>
          ))}
        </div>
      )}
      {lines.map(({ text, tone }) => (
        <span key={text} data-tone={tone}>
          <i>{SIGNS[tone]}</i>
          {text}
        </span>
      ))}
    </div>
  );
}
