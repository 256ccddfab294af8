/** An interview with a language model: the transcript, and fields for an answer and a sketch. */
import { useSignal, type Signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { InterviewContract } from '../../src/shared/contract/interview.ts';
import type { ConversationState, Said } from '../../src/shared/contract/questions.ts';
import { Button } from '../kit/button.tsx';
import { Markdown } from '../kit/markdown.tsx';
import type { Panel } from '../kit/panel.tsx';
import { answeringPart } from '../questions/answering.ts';
import { BriefView } from '../questions/brief.tsx';
import { ModelChoice, ModelSelect } from '../questions/model-choice.tsx';
import { Sketch } from '../questions/sketch.tsx';
import { Whiteboard } from '../questions/whiteboard.tsx';
import { WrittenField } from '../questions/written-field.tsx';
import { FORMULA_HINT } from '../questions/written.tsx';

interface ConversationProps {
  readonly panel: Panel<InterviewContract>;
  readonly conversation: ConversationState;
  /** The answer that the candidate is writing. */
  readonly text: Signal<string>;
  /** The candidate's drawing, which stays during the conversation. */
  readonly sketch: Signal<string>;
}

export function Conversation(props: ConversationProps) {
  const { panel, conversation } = props;
  const { said, isAnswering, problem, models } = conversation;
  const brief = panel.state.value.questions[0]?.brief;
  const end = useRef<HTMLDivElement>(null);
  const last = said.at(-1);
  useLayoutEffect(() => end.current?.scrollIntoView({ block: 'nearest' }), [said.length, last?.text, isAnswering]);
  const chosen = useSignal<string | null>(null);
  const model = chosen.value ?? conversation.model;
  const askAgain = (): void => void panel.attempt('say', { text: '', sketch: '', model });
  const inWriting = (
    <Button appearance="secondary" onClick={() => void panel.attempt('write', null)}>
      {said.length === 0 ? 'Answer in writing' : 'Go on in writing'}
    </Button>
  );

  if (said.length === 0 && !isAnswering && problem === null)
    return (
      <section class="conversation" aria-label="Begin">
        <p>
          A language model interviews you as in the room: it starts vague, answers your questions, changes a constraint,
          and looks for the weakest claim. It gets the scenario with its rubric and probes, and what you say and draw.
        </p>
        <ModelChoice
          panel={answeringPart(panel)}
          models={models}
          hasLevel
          action={(name) => `Talk with ${name}`}
          onChoose={(model, level) => level !== null && void panel.attempt('converse', { model, level })}
        >
          {inWriting}
        </ModelChoice>
      </section>
    );
  return (
    <section class="conversation" aria-label="Interview">
      {brief && (
        <details>
          <summary>Ask for the load, the operations and the goals</summary>
          <BriefView brief={brief} />
        </details>
      )}
      <div role="log" aria-label="What was said" aria-busy={isAnswering}>
        <Transcript said={said} panel={panel} />
      </div>
      {isAnswering ? (
        <p class="conversation-state">
          <span role="status">{last?.from === 'interviewer' ? '' : 'The interviewer is thinking…'}</span>{' '}
          <Button appearance="secondary" onClick={() => void panel.attempt('stop', null)}>
            Stop
          </Button>
        </p>
      ) : null}
      {isAnswering || problem !== null || last?.from === 'interviewer' ? null : (
        <p class="conversation-state">
          <Button appearance="secondary" onClick={askAgain}>
            Let the interviewer answer
          </Button>
        </p>
      )}
      {problem === null ? null : (
        <div class="conversation-state" role="alert">
          <span>{problem} What you said is kept.</span>
          <Button onClick={askAgain}>Try again</Button>
          {inWriting}
        </div>
      )}
      <Answer {...props} model={model}>
        <ModelSelect models={models} value={model} onChange={(id) => (chosen.value = id)} />
      </Answer>
      <div ref={end} />
    </section>
  );
}

/** The opening, once the transcript has moved on from it. */
export function PinnedQuestion({ said: [opening, ...later] }: { readonly said: readonly Said[] }) {
  return opening?.from === 'interviewer' && later.length > 0 ? <Markdown class="muted" text={opening.text} /> : null;
}

const names = { interviewer: 'Interviewer', candidate: 'You', run: 'Simulation' } as const;

export function Transcript({ said, panel }: { readonly said: readonly Said[] } & Pick<ConversationProps, 'panel'>) {
  return (
    <>
      {said.map((one, place) => (
        <Message key={place} said={one} panel={panel} />
      ))}
    </>
  );
}

function Message({ said: { from, text, sketch }, panel }: { readonly said: Said } & Pick<ConversationProps, 'panel'>) {
  const [first = '', ...rest] = from === 'run' ? text.split('\n') : [text];
  return (
    <div class={`said said-${from}`}>
      <strong>{names[from]}</strong>
      {from === 'interviewer' ? <Markdown text={first} /> : <p>{first}</p>}
      {rest.length === 0 ? null : (
        <details>
          <summary>What happened</summary>
          <pre>{rest.join('\n').trim()}</pre>
        </details>
      )}
      <Sketch source={sketch} panel={answeringPart(panel)} />
    </div>
  );
}

interface AnswerProps extends ConversationProps {
  /** The id of the model that gets the answer. */
  readonly model: string;
  readonly children: ComponentChildren;
}

function Answer({ panel, conversation: { said, isAnswering }, text, sketch, model, children }: AnswerProps) {
  const sent = said.findLast((one) => one.sketch !== '')?.sketch ?? '';
  const isNew = sketch.value.trim() !== sent;
  const answers = said.filter(({ from }) => from === 'candidate').length;
  const isEmpty = text.value.trim() === '' && !isNew;
  const isSending = useRef(false);
  /** Whether the candidate has tried to send it while the interviewer was talking. */
  const isEarly = useSignal(false);
  const say = async (): Promise<void> => {
    if (isEmpty || isSending.current) return;
    isEarly.value = isAnswering;
    if (isAnswering) return;
    isSending.current = true;
    const typed = text.value;
    const answer = { text: typed.trim(), sketch: isNew ? sketch.value.trim() : '', model };
    const isSent = (await panel.attempt('say', answer)) !== null;
    // The candidate may have typed on.
    if (isSent && text.value.startsWith(typed)) text.value = text.value.slice(typed.length);
    isSending.current = false;
  };
  return (
    <div class="conversation-answer">
      <div class="beside">
        <Whiteboard panel={answeringPart(panel)} design={sketch} />
        <WrittenField
          panel={answeringPart(panel)}
          field="said"
          label="Your answer"
          text={text}
          rows={8}
          placeholder={answers === 0 ? FORMULA_HINT : undefined}
          onSubmit={() => void say()}
        />
      </div>
      <div class="model-choice">
        <Button disabled={isEmpty || isAnswering} title="Ctrl+Enter" onClick={() => void say()}>
          Send
        </Button>
        <Button
          appearance="secondary"
          disabled={answers === 0 || isAnswering}
          onClick={() => void panel.attempt('finish', null)}
        >
          On to the challenges
        </Button>
        {children}
        <span role="status">
          {isEarly.value && isAnswering ? 'Not sent yet: the interviewer is still talking.' : ''}
        </span>
      </div>
    </div>
  );
}
