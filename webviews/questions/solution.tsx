/** Feedback on an answer: whether it was right, the worked solution, and the rubric for judging it oneself. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { Feedback } from '../../src/shared/contract/questions.ts';
import { Button } from '../kit/button.tsx';
import { Outcome } from '../kit/outcome.tsx';
import type { AnsweringPanel } from './answering.ts';
import { Illustrated, Picture } from './illustrated.tsx';
import { LEVELS } from './levels.ts';
import { Sketch } from './sketch.tsx';

export function Verdict({ feedback, children }: { readonly feedback: Feedback; readonly children: ComponentChildren }) {
  if (feedback.correct === null) return null;
  const { correct, missing, number } = feedback;
  const detail = number === null ? '' : `: you answered ${number.given}, and it is ${number.right}`;
  return (
    <Outcome isRight={correct} missing={missing} detail={detail}>
      {children}
    </Outcome>
  );
}

interface SolutionProps {
  readonly feedback: Feedback;
  /** Stands beside the worked solution. */
  readonly rubric: ComponentChildren;
  readonly panel: AnsweringPanel;
  /** The solution's design has the index 0. */
  readonly onOpenDesign: (index: number) => void;
}

export function Solution({ feedback, rubric, panel, onOpenDesign }: SolutionProps) {
  const { estimates = [], levels, mistakes, followUps, references, checkedOn } = feedback;
  return (
    <>
      {estimates.length === 0 ? null : (
        <>
          <h3>Your numbers</h3>
          <dl class="mistakes">
            {estimates.map(({ ask, given, right, isAssumed, because }) => (
              <div key={ask}>
                <dt>
                  {right === null || (right && isAssumed) ? null : (
                    <span aria-hidden="true">{right ? '✓ ' : '✗ '}</span>
                  )}
                  {ask}: {given ?? 'left empty'}
                  {right && isAssumed
                    ? ' (your assumption)'
                    : right !== null && <span class="visually-hidden">{right ? ', right' : ', not right'}</span>}
                </dt>
                <dd>{because}</dd>
              </div>
            ))}
          </dl>
        </>
      )}
      {feedback.wrongNumbers.length === 0 ? null : (
        <>
          <h3>Numbers in your text</h3>
          <ul class="prose">
            {feedback.wrongNumbers.map((wrong) => (
              <li key={wrong}>{wrong}</li>
            ))}
          </ul>
        </>
      )}
      <div class="solution">
        <div>
          <h3>Worked solution</h3>
          <Illustrated panel={panel} html={feedback.solution} />
        </div>
        {rubric}
      </div>
      {feedback.design === undefined ? null : (
        <>
          <Sketch source={feedback.design} panel={panel} label="The solution" />
          <Button appearance="secondary" onClick={() => onOpenDesign(0)}>
            Run this design
          </Button>
        </>
      )}
      {levels === undefined ? null : (
        <>
          <h3>What sets the levels apart</h3>
          <dl class="mistakes">
            {LEVELS.map(([level, name]) => (
              <div key={level}>
                <dt>{name}</dt>
                <dd>{levels[level]}</dd>
              </div>
            ))}
          </dl>
        </>
      )}
      <Mistakes mistakes={mistakes} panel={panel} onOpenDesign={onOpenDesign} />
      {followUps.length === 0 ? null : (
        <>
          <h3>What comes next in an interview</h3>
          <ul class="prose">
            {followUps.map((each) => (
              <li key={each}>{each}</li>
            ))}
          </ul>
        </>
      )}
      {references.length === 0 ? null : (
        <p class="small muted">
          Sources: {references.join('; ')}.{checkedOn === null ? '' : ` Checked on ${checkedOn}.`}
        </p>
      )}
    </>
  );
}

type MistakesProps = Pick<Feedback, 'mistakes'> & Pick<SolutionProps, 'panel' | 'onOpenDesign'>;

function Mistakes({ mistakes, panel, onOpenDesign }: MistakesProps) {
  if (mistakes.length === 0) return null;
  return (
    <>
      <h3>Common wrong answers</h3>
      <dl class="mistakes">
        {mistakes.map(({ answer, why, design }) => (
          <div key={answer}>
            <dt>{answer}</dt>
            <dd>{why}</dd>
            {design === undefined ? null : (
              <dd>
                {design.outcome}{' '}
                <button
                  type="button"
                  class="review-link"
                  aria-label={`Run this mistake: ${answer}`}
                  onClick={() => onOpenDesign(design.index)}
                >
                  Run this mistake
                </button>
                <Failure panel={panel} index={design.index} />
              </dd>
            )}
          </div>
        ))}
      </dl>
    </>
  );
}

/** A mistake's picture. It costs a run, so it waits until it is asked for. */
function Failure({ panel, index }: { readonly panel: AnsweringPanel; readonly index: number }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>See it fail</summary>
      {isOpen && <Picture panel={panel} name={index} />}
    </details>
  );
}
