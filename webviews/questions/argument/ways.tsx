/** The ways to explain an argument: to the coach, aloud or typed. Help comes below them. */
import { Mic } from 'lucide-preact';
import type { ArgumentView } from '#shared/contract/course/argument.ts';
import type { QuestionsContract, QuestionView } from '#shared/contract/course/questions.ts';
import { AskButton, coachTalks } from '../../kit/controls/ask.tsx';
import { Button } from '../../kit/controls/button.tsx';
import { CompactConnectCard } from '../../kit/models/connect.tsx';
import type { Panel } from '../../kit/panel/panel.tsx';
import type { AnswerDraft } from '../drafts.ts';
import type { Moves } from '../moves.ts';
import { Timer } from '../spoken/form.tsx';
import { useWay } from '../spoken/way.ts';
import { WrittenField } from '../written-field.tsx';
import { writtenAnswer } from '../written.tsx';
import { askForHelp } from './step-list.tsx';

const CUES = [{ until: 180, text: 'Go step by step, and give the reason for each. No microphone is used.' }];

interface WaysProps {
  readonly panel: Panel<QuestionsContract>;
  readonly argument: ArgumentView;
  readonly question: QuestionView;
  readonly draft: AnswerDraft;
  readonly moves: Moves;
}

export function Ways({ panel, argument: { steps, judge }, question, draft, moves }: WaysProps) {
  const { way, setWay, form, isTyped, isBlank } = useWay(draft);
  const submit = (): void => (isBlank ? undefined : void moves.submit(writtenAnswer(question, draft)));
  const hasExaminer = panel.state.value.hasModel === true && coachTalks();
  const unasked = steps.findIndex(({ ask, claim }) => (ask ?? claim) === undefined);
  return (
    <div ref={form} class="argument-ways">
      {way === 'aloud' ? (
        <Timer
          cues={CUES}
          onDone={(seconds) => void moves.submit({ kind: 'spoken', seconds })}
          onType={() => setWay('typed')}
        />
      ) : (
        <>
          {isTyped && (
            <WrittenField
              field={question.id}
              label="Your argument"
              placeholder="One step after another, each with its reason"
              text={draft.text}
              rows={8}
              onSubmit={submit}
            />
          )}
          <div class="inline">
            {isTyped && (
              <Button disabled={isBlank} onClick={submit}>
                Compare
              </Button>
            )}
            {hasExaminer && (
              <AskButton appearance={isTyped || judge ? 'secondary' : 'primary'}>
                {judge ? 'Continue with the coach' : 'Explain it to the coach'}
              </AskButton>
            )}
            <Button
              appearance={isTyped || hasExaminer ? 'secondary' : 'primary'}
              icon={Mic}
              onClick={() => setWay('aloud')}
            >
              Say it aloud
            </Button>
            {!isTyped && (
              <Button appearance="secondary" onClick={() => setWay('typed')}>
                Type it
              </Button>
            )}
          </div>
        </>
      )}
      <p class="inline argument-help">
        <span class="muted">Help:</span>
        {unasked >= 0 && (
          <button type="button" class="link" onClick={() => void askForHelp(panel, 'ask', unasked)}>
            Give me a hint for step {unasked + 1}
          </button>
        )}
        <button type="button" class="link" onClick={() => void moves.submit({ kind: 'none' })}>
          Show the whole argument
        </button>
      </p>
      {!hasExaminer && coachTalks() && way === undefined && !isTyped && (
        <CompactConnectCard panel={panel}>
          With a language model, the coach examines you, and answers a wrong step with a run.
        </CompactConnectCard>
      )}
    </div>
  );
}
