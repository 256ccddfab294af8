/** How an interview question is answered: aloud against a timer, or typed. */
import { Mic } from 'lucide-preact';
import { useEffect, useState } from 'preact/hooks';
import type { Answer, QuestionView } from '#shared/contract/course/questions.ts';
import { AskButton } from '../../kit/controls/ask.tsx';
import { Button } from '../../kit/controls/button.tsx';
import type { AnsweringPanel } from '../answering.ts';
import type { AnswerDraft } from '../drafts.ts';
import { isExam } from '../moves.ts';
import { WrittenField } from '../written-field.tsx';
import { writtenAnswer } from '../written.tsx';
import { useWay } from './way.ts';

/** What a speaker is told, each until that many seconds have passed. */
const CUES = [
  { until: 30, text: 'Give the short answer first, and then take a minute for more. No microphone is used.' },
  { until: 90, text: '“Tell me more.” Add an example, the trade-off, or what can fail.' },
];
const CUES_FOR_PROMPT: typeof CUES = [
  { until: 120, text: 'Name the hard parts, and the words that give each away. No microphone is used.' },
  { until: 180, text: 'What would you ask first, and what would its answer change?' },
];

interface FormProps {
  readonly panel: AnsweringPanel;
  readonly question: QuestionView;
  readonly draft: AnswerDraft;
  readonly onAnswer: (answer: Answer) => void;
}

export function SpokenForm({ panel, question, draft, onAnswer }: FormProps) {
  const { way, setWay, form, isTyped, isBlank } = useWay(draft);
  const hidesSolution = isExam(panel.state.value);
  const submit = (): void => (isBlank ? undefined : onAnswer(writtenAnswer(question, draft)));
  return (
    <div ref={form}>
      {question.isUnfamiliar && (
        <p>
          <strong>What is hard here?</strong> Don’t design it. In three minutes, name the two or three hard parts, and
          what you would ask first.
        </p>
      )}
      {way === 'aloud' ? (
        <Timer
          cues={question.isUnfamiliar ? CUES_FOR_PROMPT : CUES}
          onDone={(seconds) => onAnswer({ kind: 'spoken', seconds })}
          onType={() => setWay('typed')}
        />
      ) : (
        <>
          {isTyped && (
            <WrittenField
              field={question.id}
              label="Your answer"
              placeholder={
                question.isUnfamiliar
                  ? 'The hard parts, then your questions'
                  : 'The short answer first, then what you’d add'
              }
              text={draft.text}
              rows={8}
              onSubmit={submit}
              onSpoken={submit}
            />
          )}
          <div class="inline">
            {isTyped && (
              <Button disabled={isBlank} onClick={submit}>
                {hidesSolution ? 'Answer' : 'Compare'}
              </Button>
            )}
            <Button appearance={isTyped ? 'secondary' : 'primary'} icon={Mic} onClick={() => setWay('aloud')}>
              Say it aloud
            </Button>
            {!isTyped && (
              <Button appearance="secondary" onClick={() => setWay('typed')}>
                Type it
              </Button>
            )}
            {!hidesSolution && (
              <Button appearance="quiet" onClick={() => onAnswer({ kind: 'none' })}>
                Just read the answer
              </Button>
            )}
          </div>
        </>
      )}
    </div>
  );
}

interface TimerProps {
  readonly cues: typeof CUES;
  readonly onDone: (seconds: number) => void;
  readonly onType: () => void;
}

/** The timer runs on after the aim, because an interviewer doesn't cut an answer off either. */
export function Timer({ cues, onDone, onType }: TimerProps) {
  const [seconds, setSeconds] = useState(0);
  useEffect(() => {
    const start = performance.now();
    const timer = setInterval(() => setSeconds(Math.round((performance.now() - start) / 1000)), 1000);
    return () => clearInterval(timer);
  }, []);
  const cue = cues.find(({ until }) => seconds < until);
  const aim = (cue ?? cues.at(-1)!).until;
  return (
    <div class="card spoken-timer" data-look="lead">
      <p role="timer">
        <strong>{clock(seconds)}</strong> of {clock(aim)}
      </p>
      <progress aria-hidden="true" max={aim} value={seconds} />
      <p role="status">{cue?.text ?? 'Time to wrap up.'}</p>
      <div class="inline">
        <Button onClick={() => onDone(seconds)}>I’m done</Button>
        <Button appearance="secondary" onClick={onType}>
          Type it instead
        </Button>
      </div>
    </div>
  );
}

/** A typed answer gets a model's review. One that was said aloud has left no words, so the learner repeats them. */
export function GivenAnswer({ answer, hasCoach }: { readonly answer: Answer; readonly hasCoach: boolean }) {
  if (answer.kind === 'spoken')
    return (
      <p class="inline">
        <span class="muted">You spoke for {clock(answer.seconds)}.</span>
        {hasCoach && (
          <AskButton size="small" opening="How good is my answer? I said: ">
            Get the coach’s opinion
          </AskButton>
        )}
      </p>
    );
  return answer.kind === 'text' ? (
    <p class="spoken-given">
      <strong>You:</strong> {answer.text}
    </p>
  ) : null;
}

function clock(seconds: number): string {
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
