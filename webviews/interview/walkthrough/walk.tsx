/** One operation's path through the drawing, and who does what. The candidate confirms both, or corrects them. */
import { useSignal } from '@preact/signals';
import type { WalkView } from '../../../src/shared/contract/walkthrough.ts';
import { legsOf, type Leg } from '../../../src/shared/util/legs.ts';
import { nameOf } from '../../drawing/names.ts';
import { Whiteboard } from '../../drawing/whiteboard.tsx';
import { Button } from '../../kit/button.tsx';
import { answeringPart } from '../../questions/answering.ts';
import { ModelChoice } from '../../questions/model-choice.tsx';
import { Stage, type StepProps } from './stage.tsx';

const SOURCES = {
  drawing: '(from your drawing)',
  'data model': '(from your data model)',
  model: '(from your text)',
  candidate: '',
} as const;

const SIGNS = { call: '→', lookup: '⇄', 'hand-off': '⇢' } as const;

export function Walk({ panel, walkthrough, move, edit, step }: StepProps & { readonly step: WalkView }) {
  const { drawing, links } = walkthrough;
  const { position, total, operation, questions } = step;
  /** The boxes that the candidate has clicked, in order. Without any, our proposal stands. */
  const picked = useSignal<readonly string[]>([]);
  const isOwn = picked.value.length > 0;
  const path = isOwn ? picked.value : (operation?.path ?? []);
  const isProposal = !isOwn && new Set(path).size === path.length;
  const proposed = links.filter(({ from, to }) => operation?.hops.some((hop) => hop.from === from && hop.to === to));
  const legs = legsOf(path, isProposal ? proposed : links);
  const hops = isProposal ? proposed : legs;
  const strays = path.filter((id) => !hops.some(({ from, to }) => from === id || to === id));
  const pick = (id: string): void =>
    void (picked.value = picked.value.at(-1) === id ? picked.value.slice(0, -1) : [...picked.value, id]);
  const answers = Object.fromEntries(questions.flatMap(({ id, answer }) => (answer ? [[id, answer.option]] : [])));
  const confirm = async (): Promise<void> => {
    if (await move({ kind: 'confirm', path: [...path], answers })) picked.value = [];
  };
  return (
    <Stage
      walkthrough={walkthrough}
      heading={`Walkthrough, ${position} of ${total}. ${operation?.title ?? 'The design as a whole'}`}
      picture={
        <Whiteboard
          drawing={drawing}
          highlight={{ boxes: [...new Set(path)], hops }}
          onPick={operation ? pick : undefined}
        />
      }
    >
      {operation && (
        <div>
          <div class="walkthrough-path" aria-live="polite">
            {path.length === 0 && <p>We see no path for it.</p>}
            {chainsOf(legs).map((chain, place) => (
              <p key={place}>
                {nameOf(drawing, chain[0]!.from)}
                {chain.map(({ to, kind }) => ` ${SIGNS[kind]} ${nameOf(drawing, to)}`).join('')}
                {chain.at(-1)!.kind === 'lookup' && <span class="muted"> (lookup)</span>}
                {chain[0]!.kind === 'hand-off' && <span class="muted"> (hand-off)</span>}
              </p>
            ))}
            {strays.map((id) => (
              <p key={id}>
                {nameOf(drawing, id)}
                {id !== path[0] && <span class="muted"> (no arrow leads there)</span>}
              </p>
            ))}
          </div>
          <p class="muted">
            {isOwn
              ? 'Click an earlier box to return to it, or the last one to take it out. '
              : 'If it goes another way, click the boxes in order.'}
            {isOwn && (
              <button type="button" class="review-link" onClick={() => (picked.value = [])}>
                Start over
              </button>
            )}
          </p>
        </div>
      )}
      {questions.map(({ id, text, options, answer }) => (
        <label key={id} class="walkthrough-question">
          {text} <span class="muted small">{answer && SOURCES[answer.source]}</span>
          <select
            value={answer?.option ?? ''}
            onChange={({ currentTarget }) => void move({ kind: 'choose', question: id, option: currentTarget.value })}
          >
            {!options.some((option) => option.id === answer?.option) && (
              <option value={answer?.option ?? ''}>
                {answer ? nameOf(drawing, answer.option) : 'Choose an answer…'}
              </option>
            )}
            {options.map((option) => (
              <option key={option.id} value={option.id}>
                {option.label}
              </option>
            ))}
          </select>
        </label>
      ))}
      <div class="walkthrough-actions">
        <Button disabled={questions.some(({ answer }) => !answer)} onClick={() => void confirm()}>
          Confirm
        </Button>
        {position > 1 && (
          <Button appearance="secondary" onClick={() => void move({ kind: 'back' })}>
            Back
          </Button>
        )}
        <Button appearance="secondary" onClick={edit}>
          Change the drawing
        </Button>
      </div>
      <Proposals panel={panel} />
      <p class="small">
        <button type="button" class="review-link" onClick={() => void move({ kind: 'skip' })}>
          Skip the walkthrough, and leave the verdict undecided
        </button>
      </p>
    </Stage>
  );
}

/** Offers to have a language model look for the open answers in what the candidate wrote. */
function Proposals({ panel }: Pick<StepProps, 'panel'>) {
  const { reader } = panel.state.value;
  if (!reader || reader.models.length === 0) return null;
  return (
    <div>
      {reader.problem !== null && <p role="alert">{reader.problem}</p>}
      <ModelChoice
        panel={answeringPart(panel)}
        models={reader.models}
        hasLevel={false}
        appearance="secondary"
        action={(name) => (reader.isReading ? 'Stop reading' : `Let ${name} propose answers from my text`)}
        onChoose={(model, level) =>
          void (reader.isReading ? panel.attempt('stop', null) : panel.attempt('read', { model, level }))
        }
      />
    </div>
  );
}

/** A path may branch. A new chain begins where it leaves an earlier one, and where work is handed off. */
function chainsOf(legs: readonly Leg[]): Leg[][] {
  const chains: Leg[][] = [];
  for (const leg of legs) {
    const chain = chains.findLast((each) => each.at(-1)!.to === leg.from);
    if (chain && (leg.kind === 'hand-off') === (chain[0]!.kind === 'hand-off')) chain.push(leg);
    else chains.push([leg]);
  }
  return chains;
}
