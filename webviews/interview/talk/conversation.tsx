/** An interview that a language model leads: what was said and the field for an answer, beside the board. */
import { useSignal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { InterviewContract } from '../../../src/shared/contract/interview/interview.ts';
import type { ConversationState } from '../../../src/shared/contract/interview/talk.ts';
import { Button } from '../../kit/controls/button.tsx';
import { MODIFIER } from '../../kit/accessibility/modifier.ts';
import type { Panel } from '../../kit/panel/panel.tsx';
import { answeringPart } from '../../questions/answering.ts';
import type { Drafts } from '../../questions/drafts.ts';
import { LazyPicture } from '../../questions/illustrated.tsx';
import { editsApplied, Whiteboard } from '../../questions/whiteboard.tsx';
import { WrittenField } from '../../questions/written-field.tsx';
import { TimeLeft } from '../time-left.tsx';
import { Log } from './log.tsx';

interface ConversationProps {
  readonly panel: Panel<InterviewContract>;
  readonly conversation: ConversationState;
  readonly drafts: Drafts;
}

export function Conversation({ panel, conversation, drafts }: ConversationProps) {
  const { isBusy, shown, endsAt } = conversation;
  const scenario = panel.state.value.questions[0]!;
  const text = drafts.textOf(`${scenario.id}/said`);
  const { design } = drafts.of(scenario);
  const chosen = useSignal<string | null>(null);
  const model = chosen.value ?? conversation.model;
  const section = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    // Stored conversations have their latest drawing under one of these names.
    for (const stored of ['sketch', 'probing/design'].map((name) => drafts.textOf(`${scenario.id}/${name}`)))
      [design.value, stored.value] = [stored.value || design.value, ''];
    section.current!.querySelector('textarea')!.focus();
  }, []);
  const isSending = useRef(false);
  /** Whether the candidate has tried to send it while the interviewer was talking. */
  const isEarly = useSignal(false);
  const handIn = async (method: 'say' | 'endConversation'): Promise<void> => {
    if (isSending.current) return;
    isSending.current = true;
    const typed = text.value;
    await editsApplied();
    const isSent = (await panel.attempt(method, { text: typed, design: design.value, model })) !== null;
    // The candidate may have typed on.
    if (isSent && text.value.startsWith(typed)) text.value = text.value.slice(typed.length);
    isSending.current = false;
  };
  const isEmpty = text.value.trim() === '';
  const say = (): void => {
    isEarly.value = isBusy;
    if (!isEmpty && !isBusy) void handIn('say');
  };
  return (
    <>
      <div class="conversation-bar">
        <TimeLeft endsAt={endsAt} />
        <End onEnd={() => void handIn('endConversation')} />
      </div>
      <div class="stage stage-spoken">
        <section class="stage-talk conversation" aria-label="Interview" ref={section}>
          <Log panel={panel} conversation={conversation} model={model} onModel={(id) => (chosen.value = id)} />
          <div class="conversation-answer">
            <WrittenField
              panel={answeringPart(panel)}
              field="said"
              label="Your answer"
              text={text}
              rows={3}
              onSubmit={say}
            />
            <div class="conversation-actions">
              <Button disabled={isEmpty || isBusy} title={`${MODIFIER}+Enter`} onClick={say}>
                Send
              </Button>
              <span role="status">
                {isEarly.value && isBusy ? 'Not sent yet: the interviewer is still talking.' : ''}
              </span>
            </div>
          </div>
        </section>
        {shown === null ? (
          <Whiteboard panel={answeringPart(panel)} design={design} />
        ) : (
          <section class="conversation-run" aria-label="The run" tabIndex={0}>
            <Button appearance="secondary" onClick={() => void panel.attempt('showRun', { run: null })}>
              Back to your board
            </Button>
            <LazyPicture key={shown} name={shown} make={(options) => panel.request('replay', { id: shown }, options)} />
          </section>
        )}
      </div>
    </>
  );
}

/** An interview can't be continued after its review, so ending it asks first. */
function End({ onEnd }: { readonly onEnd: () => void }) {
  const isAsking = useSignal(false);
  // A double click on the first button must not press the one that takes its place.
  const end = ({ detail }: MouseEvent): void => void (detail > 1 || onEnd());
  return (
    <div class="conversation-actions">
      {isAsking.value && <Button onClick={end}>End it, and get the feedback</Button>}
      <Button
        key="toggle"
        appearance="secondary"
        onClick={({ detail }) => (isAsking.value = detail > 1 || !isAsking.value)}
      >
        {isAsking.value ? 'Keep going' : 'End the interview'}
      </Button>
    </div>
  );
}
