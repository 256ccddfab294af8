/** The conversation with a language model: what was said, with the latest reply in view, and the field for an answer. */
import { useSignal, type Signal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { InterviewContract } from '../../../src/shared/contract/interview.ts';
import type { ConversationState } from '../../../src/shared/contract/talk.ts';
import { Button } from '../../kit/button.tsx';
import { MODIFIER } from '../../kit/modifier.ts';
import { editsApplied } from '../../questions/whiteboard.tsx';
import type { Panel } from '../../kit/panel.tsx';
import { answeringPart } from '../../questions/answering.ts';
import type { Drafts } from '../../questions/drafts.ts';
import { ModelSelect } from '../../questions/model-choice.tsx';
import { WrittenField } from '../../questions/written-field.tsx';
import { Transcript } from './transcript.tsx';

export interface ConversationProps {
  readonly panel: Panel<InterviewContract>;
  readonly conversation: ConversationState;
  readonly drafts: Drafts;
  /** The text of the board. */
  readonly design: Signal<string>;
  /** Where what was said goes if the candidate continues in writing. */
  readonly field?: Signal<string>;
  /** Ends the stage with the words that weren't sent. It resolves to null if that fails. */
  readonly end?: { readonly label: string; send(text: string): Promise<unknown> };
  readonly takesFocus?: boolean;
}

export function Conversation(props: ConversationProps) {
  const { panel, conversation, drafts, design, end, takesFocus } = props;
  const { said, isAnswering, models } = conversation;
  const text = drafts.textOf(`${panel.state.value.questions[0]!.id}/said`);
  const chosen = useSignal<string | null>(null);
  const model = chosen.value ?? conversation.model;
  const section = useRef<HTMLElement>(null);
  useLayoutEffect(() => void (takesFocus && section.current!.querySelector('textarea')!.focus()), [takesFocus]);
  const isSending = useRef(false);
  /** Whether the candidate has tried to send it while the interviewer was talking. */
  const isEarly = useSignal(false);
  const handIn = async (send: (text: string) => Promise<unknown>): Promise<void> => {
    if (isSending.current) return;
    isSending.current = true;
    const typed = text.value;
    await editsApplied();
    const isSent = (await send(typed)) !== null;
    // The candidate may have typed on.
    if (isSent && text.value.startsWith(typed)) text.value = text.value.slice(typed.length);
    isSending.current = false;
  };
  const isEmpty = text.value.trim() === '';
  const proposesEnd = end !== undefined && conversation.isDone && isEmpty;
  const say = (): void => {
    isEarly.value = isAnswering;
    if (!isEmpty && !isAnswering)
      void handIn((typed) => panel.attempt('say', { text: typed, design: design.value, model }));
  };
  return (
    <section class="conversation" aria-label="Interview" ref={section}>
      <Log {...props} model={model} />
      <div class="conversation-answer">
        <WrittenField
          panel={answeringPart(panel)}
          field="said"
          label="Your answer"
          text={text}
          rows={3}
          placeholder={end ? undefined : 'Describe, ask, predict or move on'}
          onSubmit={say}
        />
        <div class="conversation-actions">
          <Button
            appearance={proposesEnd ? 'secondary' : 'primary'}
            disabled={isEmpty || isAnswering}
            title={`${MODIFIER}+Enter`}
            onClick={say}
          >
            Send
          </Button>
          {end && (
            // A double click must not end the next stage as well.
            <Button
              appearance={proposesEnd ? 'primary' : 'secondary'}
              onClick={({ detail }) => void (detail > 1 || handIn(end.send))}
            >
              {end.label}
            </Button>
          )}
          {(end ?? conversation.problem) && (
            <ModelSelect models={models} value={model} onChange={(id) => (chosen.value = id)} />
          )}
          <span role="status">
            {isEarly.value && isAnswering && said.length > 0 ? 'Not sent yet: the interviewer is still talking.' : ''}
          </span>
        </div>
      </div>
    </section>
  );
}

function Log(props: ConversationProps & { readonly model: string }) {
  const { said, isAnswering, problem, awaited } = props.conversation;
  const log = useRef<HTMLDivElement>(null);
  /** A reply that is taller than the log is read from its beginning. */
  const showLatest = (): void => {
    const { current: all } = log;
    const latest = [...all!.querySelectorAll<HTMLElement>('.said, .said-heading')].at(-1);
    all!.scrollTop = latest && awaited === null ? latest.offsetTop : all!.scrollHeight;
  };
  useLayoutEffect(() => {
    const observer = new ResizeObserver(showLatest);
    observer.observe(log.current!);
    showLatest();
    return () => observer.disconnect();
  }, [said.length, said.at(-1)?.text, isAnswering, problem, awaited]);
  return (
    <div class="conversation-log" ref={log} role="log" aria-label="What was said" aria-busy={isAnswering} tabIndex={0}>
      <Transcript said={said} />
      <Waiting {...props} />
    </div>
  );
}

/** Why the interviewer hasn't answered yet, and what the candidate can do about it. */
function Waiting({ panel, conversation, field, model }: ConversationProps & { readonly model: string }) {
  const { said, answer, awaited, isAnswering, shortage, problem } = conversation;
  if (awaited === null) return null;
  const askAgain = (): void => void panel.attempt('askAgain', { model });
  const write = (): void => {
    if (field) field.value = answer;
    void panel.attempt('write', null);
  };
  const doing = awaited === 'form' ? 'is writing down what you said' : 'is thinking';
  if (isAnswering)
    return (
      <p class="conversation-state">
        <span role="status">
          {awaited === 'reply' && said.at(-1)?.from === 'interviewer' ? '' : `The interviewer ${doing}…`}
        </span>
        <Button appearance="secondary" onClick={() => void panel.attempt('stop', null)}>
          Stop
        </Button>
      </p>
    );
  if (problem !== null)
    return (
      <p class="conversation-state">
        <span role="alert">{problem} What you said is kept.</span>
        <Button onClick={askAgain}>Try again</Button>
        <Button appearance="secondary" onClick={write}>
          Go on in writing
        </Button>
      </p>
    );
  return (
    <p class="conversation-state">
      {shortage && <span class="muted">{shortage} What you said is kept.</span>}
      <Button appearance="secondary" onClick={askAgain}>
        Let the interviewer answer
      </Button>
    </p>
  );
}
