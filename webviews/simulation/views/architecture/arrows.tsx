/** The numbered arrows of a request, and the messages in flight. */
import type { ReadonlySignal } from '@preact/signals';
import { Scissors } from 'lucide-preact';
import type { Arrow, Cut, Flight, TracedRequest } from '../../../../src/shared/contract/views/architecture.ts';
import { progressOf } from '../cluster/layout.ts';
import { HeldSign } from '../held-sign.tsx';
import { centerOf } from '../network/geometry.ts';
import type { Layout } from './layout.ts';
import { placeNumbers, RADIUS } from './numbers.ts';
import { pointAt, Router, type Route } from './routes.ts';
import { drawnSteps, isNotable, isTrouble } from './steps.ts';
import { toneOf } from './text.ts';

interface ArrowsProps {
  readonly layout: Layout;
  readonly request: TracedRequest | undefined;
  /** The step under the pointer. */
  readonly lit: number | null;
  readonly flights: readonly Flight[];
  readonly cuts: readonly Cut[];
  readonly time: ReadonlySignal<number>;
}

export function Arrows({ layout, request, lit, flights, cuts, time }: ArrowsProps) {
  const all = request?.steps ?? [];
  const steps = drawnSteps(all, lit);
  const router = new Router(layout);
  const routed = steps.map(({ arrows }, step) =>
    arrows.flatMap((arrow) => {
      const route = router.route(arrow.sender, arrow.receiver, step);
      return route ? { ...arrow, route } : [];
    }),
  );
  const drawn = (from: number, to: number): Route | undefined =>
    routed.flat().findLast(({ sender, receiver }) => sender === from && receiver === to)?.route;
  const hasTrouble = steps.some(isTrouble);
  const classOf = (step: number): string => {
    const own = steps[step]!;
    const isNow = lit === null ? own === all.at(-1) : own === all[lit];
    const emphasis = isNow || (lit === null && isNotable(own)) ? 'now' : lit === null ? 'past' : 'dimmed';
    return `cluster-${emphasis === 'past' && hasTrouble ? 'plain' : toneOf(own)} architecture-${emphasis}`;
  };
  const numbers = placeNumbers(steps, routed, layout);
  const isCut = (arrow: Arrow): boolean =>
    cuts.some(
      ({ sender, receiver, isOneWay }) =>
        (arrow.sender === sender && arrow.receiver === receiver) ||
        (!isOneWay && arrow.sender === receiver && arrow.receiver === sender),
    );
  // A reply goes back along its request's arrow.
  const wayOf = ({ sender, receiver }: Cut | Flight): Route | undefined =>
    drawn(sender, receiver) ?? drawn(receiver, sender)?.toReversed() ?? router.route(sender, receiver, -1);
  return (
    <svg class="architecture-arrows">
      {routed.map((arrows, step) => (
        <g key={step} class={classOf(step)}>
          {arrows
            .filter((arrow) => !isCut(arrow))
            .map(({ sender, receiver, route, fate }) => (
              <Line key={`${sender} ${receiver}`} route={route} fate={fate} />
            ))}
        </g>
      ))}
      {cuts.map((cut) => {
        const route = wayOf(cut);
        return route && <CutLine key={`cut ${cut.sender} ${cut.receiver}`} route={route} isOneWay={cut.isOneWay} />;
      })}
      {flights.map((flight) => {
        const route = wayOf(flight);
        return route && <Dot key={`message ${flight.message}`} flight={flight} route={route} time={time} />;
      })}
      {numbers.map(
        (number, step) =>
          number && (
            <g key={`number ${step}`} class={`architecture-number ${classOf(step)}`}>
              <rect {...number.box} rx={RADIUS} />
              <text {...centerOf(number.box)}>
                {`${request!.skipped + all.indexOf(steps[step]!) + 1} ${number.word}`.trim()}
              </text>
            </g>
          ),
      )}
    </svg>
  );
}

const pathOf = (route: Route): string => `M${route.join('L')}`;

function headOf(route: Route): string {
  const [x, y] = route.at(-1)!;
  const [fromX, fromY] = route.at(-2)!;
  return `translate(${x} ${y}) rotate(${(Math.atan2(y - fromY, x - fromX) * 180) / Math.PI})`;
}

function Line({ route, fate }: { readonly route: Route; readonly fate: Arrow['fate'] }) {
  const head = headOf(route);
  return (
    <g class={fate === 'lost' ? 'cluster-bad' : undefined}>
      <path d={pathOf(route)} stroke-dasharray={fate === 'arrived' ? undefined : '4 3'} />
      {fate === 'lost' ? (
        <path transform={head} d="M-9 -5l10 10m0 -10l-10 10" stroke-width={2.5} />
      ) : (
        <path transform={head} d="M-6 -4L0 0l-6 4" />
      )}
    </g>
  );
}

function CutLine({ route, isOneWay }: { readonly route: Route; readonly isOneWay: boolean }) {
  // Halfway along a detour is the middle of a box, where that box's own arrows pass.
  const [x, y] = pointAt(route, route.length > 2 ? 0.3 : 0.5);
  return (
    <g class="architecture-cut">
      <path d={pathOf(route)} stroke-dasharray="5 4" />
      {isOneWay && <path transform={headOf(route)} d="M-6 -4L0 0l-6 4" />}
      <circle cx={x} cy={y} r={10} />
      <Scissors x={x - 7} y={y - 7} size={14} />
    </g>
  );
}

function Dot({ flight, route, time }: Pick<ArrowsProps, 'time'> & { readonly flight: Flight; readonly route: Route }) {
  const [x, y] = pointAt(route, flight.isDelayed ? 0.5 : progressOf(flight, time.value));
  return (
    <g class="cluster-active" data-message={flight.message}>
      <path class="catch" d={pathOf(route)} />
      <path d={pathOf(route)} stroke-dasharray="1 4" />
      {flight.isDelayed ? <HeldSign x={x} y={y} /> : <circle class="architecture-dot" cx={x} cy={y} r={5} />}
    </g>
  );
}
