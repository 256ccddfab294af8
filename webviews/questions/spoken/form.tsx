/** How an interview question is answered: aloud against a timer, or typed. */
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Answer, QuestionView } from '../../../src/shared/contract/course/questions.ts';
import { Button } from '../../kit/controls/button.tsx';
import type { AnsweringPanel } from '../answering.ts';
import type { AnswerDraft } from '../drafts.ts';
import { isExam } from '../moves.ts';
import { WrittenField } from '../written-field.tsx';
import { writtenAnswer } from '../written.tsx';

/** The time for the short answer, and for all of it. */
const CORE_SECONDS = 30;
const WHOLE_SECONDS = 90;

interface FormProps {
  readonly panel: AnsweringPanel;
  readonly question: QuestionView;
  readonly draft: AnswerDraft;
  readonly onAnswer: (answer: Answer) => void;
}

export function SpokenForm({ panel, question, draft, onAnswer }: FormProps) {
  const [way, setWay] = useState<'aloud' | 'typed'>();
  const form = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => way && form.current?.querySelector<HTMLElement>('textarea, vscode-button')?.focus(), [way]);
  const [hasDraft] = useState(draft.text.value !== '');
  const isTyped = way === 'typed' || hasDraft;
  const isBlank = draft.text.value.trim() === '';
  const hidesSolution = isExam(panel.state.value);
  const submit = (): void => (isBlank ? undefined : onAnswer(writtenAnswer(question, draft)));
  return (
    <div ref={form}>
      {way === 'aloud' ? (
        <Timer onDone={(seconds) => onAnswer({ kind: 'spoken', seconds })} onType={() => setWay('typed')} />
      ) : (
        <>
          {isTyped && (
            <WrittenField
              panel={panel}
              field={question.id}
              label="Your answer"
              placeholder="The short answer first, then what you’d add"
              text={draft.text}
              rows={8}
              onSubmit={submit}
            />
          )}
          <div class="spoken-actions">
            {isTyped && (
              <Button disabled={isBlank} onClick={submit}>
                {hidesSolution ? 'Answer' : 'Compare'}
              </Button>
            )}
            <Button appearance={isTyped ? 'secondary' : 'primary'} onClick={() => setWay('aloud')}>
              Say it aloud
            </Button>
            {!isTyped && (
              <Button appearance="secondary" onClick={() => setWay('typed')}>
                Type it
              </Button>
            )}
            {!hidesSolution && (
              <Button appearance="secondary" onClick={() => onAnswer({ kind: 'none' })}>
                Just read the answer
              </Button>
            )}
          </div>
        </>
      )}
    </div>
  );
}

/** The timer runs on after the aim, because an interviewer doesn't cut an answer off either. */
function Timer({ onDone, onType }: { readonly onDone: (seconds: number) => void; readonly onType: () => void }) {
  const [seconds, setSeconds] = useState(0);
  useEffect(() => {
    const start = performance.now();
    const timer = setInterval(() => setSeconds(Math.round((performance.now() - start) / 1000)), 1000);
    return () => clearInterval(timer);
  }, []);
  const aim = seconds < CORE_SECONDS ? CORE_SECONDS : WHOLE_SECONDS;
  return (
    <div class="card spoken-timer">
      <p role="timer">
        <strong>{clock(seconds)}</strong> of {clock(aim)}
      </p>
      <progress aria-hidden="true" max={aim} value={seconds} />
      <p role="status">{cueAt(seconds)}</p>
      <div class="spoken-actions">
        <Button onClick={() => onDone(seconds)}>I’m done</Button>
        <Button appearance="secondary" onClick={onType}>
          Type it instead
        </Button>
      </div>
    </div>
  );
}

function cueAt(seconds: number): string {
  if (seconds < CORE_SECONDS)
    return 'Give the short answer first, and then take a minute for more. No microphone is used.';
  return seconds < WHOLE_SECONDS
    ? '“Tell me more.” Add an example, the trade-off, or what can fail.'
    : 'Time to wrap up.';
}

export function GivenAnswer({ answer }: { readonly answer: Answer }) {
  if (answer.kind === 'spoken') return <p class="muted">You spoke for {clock(answer.seconds)}.</p>;
  return answer.kind === 'text' ? (
    <p class="spoken-given">
      <strong>You:</strong> {answer.text}
    </p>
  ) : null;
}

function clock(seconds: number): string {
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
