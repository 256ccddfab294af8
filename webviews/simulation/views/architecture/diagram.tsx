/** Draws the zones and boxes of an architecture, with a request's arrows above them. */
import type { ReadonlySignal } from '@preact/signals';
import { Crown, Scissors } from 'lucide-preact';
import { useRef } from 'preact/hooks';
import type { ArchitectureView, Box, TracedRequest } from '../../../../src/shared/contract/views/architecture.ts';
import type { Remark } from '../../../../src/shared/contract/views/cluster.ts';
import { memo } from '../../../kit/memo.tsx';
import { ICONS } from '../icons.ts';
import { progressOf } from '../cluster/layout.ts';
import { Toned } from '../cluster/parts.tsx';
import type { ViewProps } from '../props.ts';
import { useSize } from '../size.ts';
import { Arrows } from './arrows.tsx';
import { layOut, NARROW, type Rectangle } from './layout.ts';
import { Phases } from './phases.tsx';
import { drawnSteps, nodesOf } from './steps.ts';
import { describeBox, faultOf } from './text.ts';

/** A narrower box has no room for the words on its fence. */
const FENCE_LABEL = 70;

interface DiagramProps extends ViewProps<ArchitectureView> {
  readonly request: TracedRequest | undefined;
  readonly lit: number | null;
}

export function Diagram({ view, time, request, lit }: DiagramProps) {
  const frame = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(frame);
  const layout = layOut(view, width, height);
  const busy = request && nodesOf(drawnSteps(request.steps, lit));
  return (
    <div
      ref={frame}
      class="architecture-diagram"
      data-narrow={layout.pitch < NARROW}
      style={{ fontSize: `clamp(11px, ${layout.pitch / 12.5}px, 13px)` }}
    >
      {layout.zones.map((rectangle, zone) => {
        const { name, status } = view.zones[zone]!;
        return (
          <div key={zone} class="architecture-zone" style={styleOf(rectangle)} data-zone={zone} data-status={status}>
            <span>
              {status === 'cut off' && <Scissors size={13} />}
              {status === 'up' ? name : `${status === 'down' ? '✗' : ''} ${name}: ${status}`}
            </span>
          </div>
        );
      })}
      {layout.groups.map((group, position) => (
        <div key={`group ${position}`} class="architecture-group" style={styleOf(group)}>
          {group.title}
        </div>
      ))}
      {Array.from(layout.legends, ([row, rectangle]) => (
        <div key={`legend ${row}`} class="architecture-legend" style={styleOf(rectangle)}>
          <strong>{view.tiers[row]!.title}</strong>
          <Items items={view.tiers[row]!.legend!} />
        </div>
      ))}
      {view.phases && <Phases phases={view.phases} style={styleOf(layout.strip)} />}
      {view.tiers.flatMap(({ boxes, isCompact }) =>
        boxes.map((box) => (
          <KeptBox
            key={`box ${box.node}`}
            box={box}
            place={layout.places.get(box.node)!}
            isSmall={isCompact && box.zone !== null}
            isIdle={busy !== undefined && !busy.has(box.node)}
            time={time}
          />
        )),
      )}
      <Arrows layout={layout} request={request} lit={lit} flights={view.flights} cuts={view.cuts} time={time} />
      {view.tiers
        .flatMap(({ boxes }) => boxes)
        .filter(
          ({ node, trouble }) =>
            trouble && !view.cuts.some(({ sender, receiver }) => sender === node || receiver === node),
        )
        .map(({ node, trouble }) => (
          <CutOff key={`cut off ${node}`} place={layout.places.get(node)!} trouble={trouble!} />
        ))}
    </div>
  );
}

const styleOf = ({ left, top, width, height }: Rectangle): string =>
  `left:${left}px;top:${top}px;width:${width}px;height:${height}px`;

interface BoxProps {
  readonly box: Box;
  readonly place: Rectangle;
  readonly isSmall: boolean;
  /** Whether the drawn request passes it by. */
  readonly isIdle: boolean;
  readonly time: ReadonlySignal<number>;
}

/** A fence around a box that has lost more links than can be drawn. */
function CutOff({ place, trouble }: { readonly place: Rectangle; readonly trouble: string }) {
  return (
    <div class="architecture-cut-off" style={styleOf(place)}>
      <span>
        <Scissors size={12} /> {place.width > FENCE_LABEL && trouble}
      </span>
    </div>
  );
}

function Items({ items }: { readonly items: readonly Remark[] }) {
  return (
    <div class="architecture-items">
      {items.map(({ text, tone }, position) => (
        <span key={position} class={`cluster-${tone}`}>
          {text}
        </span>
      ))}
    </div>
  );
}

function DrawnBox({ box, place, isSmall, isIdle, time }: BoxProps) {
  const { node, name, shortName = name, icon, isLeader, items = [], countdown } = box;
  const fault = faultOf(box);
  const remark = fault ?? box.remark;
  const Icon = isLeader ? Crown : ICONS[icon];
  return (
    <div
      class={`architecture-box cluster-${fault?.tone ?? (isLeader ? 'active' : 'plain')}`}
      style={styleOf(place)}
      title={describeBox(box)}
      data-node={node}
      data-icon={icon}
      data-small={isSmall}
      data-leader={isLeader}
      data-idle={isIdle || undefined}
    >
      {isSmall ? (
        <strong>
          {remark?.tone === 'bad' || remark?.tone === 'warning' ? (
            <Toned remark={{ ...remark, text: '' }} />
          ) : (
            shortName
          )}
        </strong>
      ) : (
        <strong>
          <Icon size={13} /> {name}
        </strong>
      )}
      {remark && !isSmall && <Toned remark={remark} />}
      {items.length > 0 && <Items items={items} />}
      {countdown && <Countdown span={countdown} time={time} />}
    </div>
  );
}

/** A step changes one box of dozens. */
const KeptBox = memo(DrawnBox, ({ box, place, isIdle, time }) => [JSON.stringify(box), styleOf(place), isIdle, time]);

function Countdown({ span, time }: Pick<BoxProps, 'time'> & { readonly span: NonNullable<Box['countdown']> }) {
  return <i class="architecture-countdown" style={{ scale: `${1 - progressOf(span, time.value)} 1` }} />;
}
