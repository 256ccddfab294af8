/**
 * Draws one node, either as a disc with its timer around it and its role beside it, or as a card with what it stores.
 */
import type { ReadonlySignal } from '@preact/signals';
import { memo } from '../../../kit/panel/memo.tsx';
import type { NodeShape } from './figures.ts';
import { CellBox, TallySlots } from './parts.tsx';
import { styleOf } from '../../../kit/pictures/geometry.ts';
import { hueOf } from '../../../kit/pictures/tones.tsx';
import { TimeLeft, TimerArc } from '../../../kit/pictures/timer.tsx';

interface NodeProps {
  readonly figure: NodeShape;
  readonly time: ReadonlySignal<number>;
  /** Whether the scissors under the pointer would cut it off. */
  readonly isNearCut: boolean;
  /** Whether the story's majority counts it. */
  readonly isCounted: boolean;
}

/** A disc that is narrower than this many pixels only has room for the node's name. */
const MIN_WIDTH_FOR_DETAIL = 50;

/** In a narrower disc, a detail in the usual type would run into the timer's ring. */
const MIN_WIDTH_FOR_FULL_SIZE = 60;

/** The component is memoized because most steps change only one node. */
export const NodeFigure = memo(DrawnNode);

function DrawnNode({ figure, time, isNearCut, isCounted }: NodeProps) {
  const { node, isDisc, body, label, caption, tally, isDetailBelow } = figure;
  const { name, detail, status, rank, hue, timer, isRacing, fields = [] } = node;
  // A card has the tone of a caption that warns, or that confirms what the card stores.
  const isNotable =
    caption?.tone === 'warning' || caption?.tone === 'bad' || (caption?.tone === 'good' && fields.length > 0);
  const isToned = status !== 'up' || (!isDisc && !rank && isNotable);
  const attributes = {
    'data-status': status,
    'data-rank': status === 'crashed' ? undefined : rank,
    'data-hue': hueOf(hue),
  };
  const texts = (
    <>
      {caption && (
        <span class="network-caption" data-tone={caption.tone}>
          {isRacing && timer && status === 'up' ? <TimeLeft timer={timer} time={time} suffix=" left" /> : caption.text}
        </span>
      )}
      {tally && <TallySlots tally={tally} />}
    </>
  );
  return (
    <>
      <div
        class={`network-node node-box ${isDisc ? 'network-disc' : 'network-card'}`}
        style={styleOf(body)}
        title={caption?.text === node.caption?.text ? undefined : node.caption?.text}
        data-node={node.node}
        data-tone={isToned ? caption?.tone : undefined}
        data-idle={status !== 'up' || undefined}
        data-counted={isCounted || undefined}
        data-near-cut={isNearCut || undefined}
        {...attributes}
      >
        {isDisc && timer && status === 'up' && <TimerArc timer={timer} time={time} />}
        <span
          class="network-name"
          data-tight={(isDisc && body.width < MIN_WIDTH_FOR_FULL_SIZE) || undefined}
          data-stacked={isDetailBelow || undefined}
        >
          <strong>{name}</strong>
          {detail && body.width >= MIN_WIDTH_FOR_DETAIL && <small>{detail}</small>}
        </span>
        {fields.map(({ label: fieldLabel, cell, blank = 'none' }) => (
          <span key={fieldLabel} class="network-field" data-alone={fieldLabel === '' || undefined}>
            {fieldLabel && <small>{fieldLabel}</small>}
            {cell ? <CellBox cell={cell} /> : <small class="network-nothing">{blank}</small>}
          </span>
        ))}
        {!isDisc && texts}
      </div>
      {label && (
        <div class="network-label" style={styleOf(label)} {...attributes}>
          {texts}
        </div>
      )}
    </>
  );
}
