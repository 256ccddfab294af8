/** A follow-up question: the candidate predicts, sees the run, and then fixes the design or defends it. */
import { useSignal, type Signal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { IMPACTS, type FollowUpView, type Foresight, type Impact } from '../../../src/shared/contract/walkthrough.ts';
import { Whiteboard } from '../../drawing/whiteboard.tsx';
import { Button } from '../../kit/button.tsx';
import { answeringPart } from '../../questions/answering.ts';
import { WrittenField } from '../../questions/written-field.tsx';
import { Stage, type StepProps } from './stage.tsx';

const CHOICES: Readonly<Record<Impact, string>> = {
  none: "Users don't notice anything",
  slow: 'Slow responses or delayed work, but no errors',
  errors: 'Errors, until the cause is gone or a failover ends',
  lasting: 'Trouble that goes on after the cause is gone',
  wrong: 'Lost, duplicated or stale data',
};

const FORESIGHTS: Readonly<Record<Foresight, { readonly text: string; readonly look: string }>> = {
  right: { text: '✓ You were right.', look: 'verdict verdict-right' },
  wrong: { text: '✗ The run shows something else.', look: 'verdict verdict-wrong' },
  inconclusive: {
    text: "The run differs, but numbers that we assumed may explain that, so it doesn't count.",
    look: 'muted',
  },
};

interface FollowUpProps extends StepProps {
  readonly step: FollowUpView;
  readonly defense: Signal<string>;
}

export function FollowUp(props: FollowUpProps) {
  const { walkthrough, step, move } = props;
  const { question, boxes, prediction, problem } = step;
  const isKnown = prediction === null || prediction.seen !== null;
  return (
    <Stage
      walkthrough={walkthrough}
      heading={step.isLoadTest ? 'Load test' : 'Follow-up question'}
      picture={<Whiteboard drawing={walkthrough.drawing} highlight={{ boxes }} />}
    >
      <p class="walkthrough-path">{question}</p>
      {prediction && <Prediction {...props} prediction={prediction} />}
      {step.isLoadTest && !isKnown && (
        <button type="button" class="review-link" onClick={() => void move({ kind: 'skip' })}>
          Cancel the run, and leave the verdict undecided
        </button>
      )}
      {isKnown && problem && <Response {...props} problem={problem} />}
      {isKnown && !problem && <Button onClick={() => void move({ kind: 'continue', defense: '' })}>Continue</Button>}
    </Stage>
  );
}

function Prediction({ panel, move, prediction }: StepProps & { prediction: NonNullable<FollowUpView['prediction']> }) {
  const { predicted, seen } = prediction;
  const chosen = useSignal<Impact | null>(null);
  const outcome = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => void (chosen.peek() && outcome.current?.focus()), [predicted]);
  if (predicted === null)
    return (
      <>
        <fieldset class="options">
          <legend class="visually-hidden">What users see</legend>
          {IMPACTS.map((impact) => (
            <div key={impact} class="option">
              <label class="option-label">
                <input type="radio" name="impact" onChange={() => (chosen.value = impact)} />
                {CHOICES[impact]}
              </label>
            </div>
          ))}
        </fieldset>
        <Button
          disabled={chosen.value === null}
          onClick={() => chosen.value && void move({ kind: 'predict', impact: chosen.value })}
        >
          Predict and run it
        </Button>
      </>
    );
  return (
    <div ref={outcome} class="walkthrough-outcome" tabIndex={-1} role="status">
      {predicted && (
        <p>
          <strong>Your prediction:</strong> {CHOICES[predicted]}.
        </p>
      )}
      {seen === null && (
        <p>
          Running your design… <progress aria-label="Run" />
        </p>
      )}
      {predicted && seen?.impact && <p class={FORESIGHTS[seen.foresight].look}>{FORESIGHTS[seen.foresight].text}</p>}
      {seen && (
        <p>
          <strong>The run:</strong> {seen.text}{' '}
          {seen.hasRun && (
            <button type="button" class="review-link" onClick={() => void panel.attempt('watch', null)}>
              Watch the run
            </button>
          )}
        </p>
      )}
    </div>
  );
}

function Response(props: FollowUpProps & { problem: NonNullable<FollowUpView['problem']> }) {
  const { panel, walkthrough, move, edit, defense, problem } = props;
  const { statement, remedy } = problem;
  const help = useRef<HTMLDivElement>(null);
  const hint = async (): Promise<void> => {
    if (await move({ kind: 'hint' })) help.current?.focus();
  };
  return (
    <>
      <div ref={help} class="walkthrough-outcome" tabIndex={-1}>
        {statement !== null && (
          <p>
            <strong>The problem:</strong> {statement}
          </p>
        )}
        {remedy !== null && (
          <p>
            <strong>The usual fix:</strong> {remedy}
          </p>
        )}
      </div>
      <div class="walkthrough-actions">
        <Button onClick={edit}>Fix the drawing</Button>
        <Button appearance="secondary" onClick={() => void move({ kind: 'back' })}>
          Change my answers
        </Button>
        {remedy === null && (
          <Button appearance="secondary" onClick={() => void hint()}>
            Give me a hint
          </Button>
        )}
      </div>
      <WrittenField
        panel={answeringPart(panel)}
        field={`${walkthrough.id}/defense`}
        label="Or defend the trade-off"
        text={defense}
        rows={2}
      />
      <Button appearance="secondary" onClick={() => void move({ kind: 'continue', defense: defense.value })}>
        {defense.value.trim() === '' ? 'Leave it unfixed' : 'Keep it with this defense'}
      </Button>
    </>
  );
}
