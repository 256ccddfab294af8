/**
 * A challenge with an interviewer. What the model has heard stands beside the conversation until the candidate confirms
 * it. Then the challenge's own screen takes the room, and the conversation stays in view at its edge.
 */
import type { ComponentChildren } from 'preact';
import type { ChallengeView } from '../../../src/shared/contract/challenge-step.ts';
import type { Heard } from '../../../src/shared/contract/talk.ts';
import { Button } from '../../kit/button.tsx';
import { answeringPart } from '../../questions/answering.ts';
import { Sketch } from '../../questions/sketch.tsx';
import { Conversation, type ConversationProps } from './conversation.tsx';

interface TalkedProps extends ConversationProps {
  readonly view: ChallengeView;
  /** The challenge's screen. */
  readonly children: ComponentChildren;
}

/** More lines need the board's room, so that all of them are in view before they're confirmed. */
const LINES_ABOVE_BOARD = 10;

export function TalkedChallenge({ view, children, ...props }: TalkedProps) {
  const { panel, conversation, design } = props;
  const { heard, awaited, isAnswering } = conversation;
  const isConfirming = heard !== undefined || (awaited === 'form' && isAnswering);
  const confirm = (isAccepted: boolean): void => {
    // The screen then starts from the drawing that has the statements.
    design.value = '';
    void panel.attempt('confirm', { isAccepted });
  };
  return (
    <div class={`talk ${isConfirming ? 'talk-confirming' : 'talk-playing'}`}>
      {isConfirming ? (
        <section class="talk-proposal" aria-labelledby="proposal-title">
          <h2 id="proposal-title">{view.title}</h2>
          {heard && <Proposal heard={heard} confirm={confirm} isOutdated={isAnswering} />}
          {(heard?.lines.length ?? 0) <= LINES_ABOVE_BOARD && (
            <Sketch panel={answeringPart(panel)} source={view.design} label="Your design" />
          )}
        </section>
      ) : (
        children
      )}
      <Conversation key="conversation" {...props} takesFocus={isConfirming} />
    </div>
  );
}

interface ProposalProps {
  readonly heard: Heard;
  readonly confirm: (isAccepted: boolean) => void;
  /** Whether a correction is under way. */
  readonly isOutdated: boolean;
}

function Proposal({ heard: { lines, leftOut, isCode, problem }, confirm, isOutdated }: ProposalProps) {
  return (
    <div class="heard">
      <div class="heard-lines" role="group" aria-label="What the interviewer heard" tabIndex={0}>
        <table>
          <thead>
            <tr>
              <th scope="col">
                {isCode ? (lines.some(({ change }) => change) ? 'What changes' : 'Statement') : 'Filled in'}
              </th>
              <th scope="col">You said</th>
            </tr>
          </thead>
          <tbody>
            {lines.map(({ text, quote, change }, index) => (
              <tr key={index} data-change={change}>
                <td class={isCode ? 'heard-code' : undefined}>
                  {change === 'removed' ? <del>{text}</del> : change === 'added' ? <ins>{text}</ins> : text}
                </td>
                <td class="muted">
                  {change === 'removed'
                    ? 'Removed'
                    : quote && quote !== lines[index - 1]?.quote
                      ? `“${quote}”`
                      : quote && 'The same'}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
        {leftOut.length > 0 && <p>Left out, because we can't find it in your words: {leftOut.join('; ')}</p>}
      </div>
      <div class="conversation-actions">
        <strong role="status">{problem ? "This can't run yet." : 'Is this what you meant?'}</strong>
        <Button appearance={problem ? 'secondary' : 'primary'} disabled={isOutdated} onClick={() => confirm(true)}>
          {problem ? 'Finish it by hand' : 'Yes, use it'}
        </Button>
        <Button appearance="secondary" disabled={isOutdated} onClick={() => confirm(false)}>
          Discard
        </Button>
        <span class="muted small">{problem ?? 'Correct it in words, or use it and edit it by hand.'}</span>
      </div>
    </div>
  );
}
