/** The frame of every step of the walkthrough: the interviewer's words beside the drawing, and what we sized below it. */
import type { ComponentChildren } from 'preact';
import type { WalkthroughState, Move } from '../../../src/shared/contract/walkthrough.ts';
import type { InterviewContract } from '../../../src/shared/contract/interview.ts';
import type { Panel } from '../../kit/panel.tsx';

export interface StepProps {
  readonly panel: Panel<InterviewContract>;
  readonly walkthrough: WalkthroughState;
  /** @returns whether the extension accepted it */
  readonly move: (move: Move) => Promise<boolean>;
  /** Opens the drawing for changes. */
  readonly edit: () => void;
}

interface StageProps {
  readonly walkthrough: WalkthroughState;
  readonly heading: string;
  readonly picture: ComponentChildren;
  readonly children: ComponentChildren;
}

export function Stage({ walkthrough: { change, notice, sizes }, heading, picture, children }: StageProps) {
  return (
    <div class="walkthrough-stage">
      <div class="walkthrough-talk">
        <p class="walkthrough-notice" role="status">
          {notice}
        </p>
        {change !== '' && <p class="muted">After the change: “{change}”</p>}
        <h2 tabIndex={-1} data-first-focus>
          {heading}
        </h2>
        {children}
      </div>
      <div class="walkthrough-drawing">
        {picture}
        {sizes.length > 0 && (
          <div class="walkthrough-sizes">
            <strong>What we sized for you</strong>
            <ul>
              {sizes.map((size) => (
                <li key={size}>{size}</li>
              ))}
            </ul>
          </div>
        )}
      </div>
    </div>
  );
}
