/**
 * The messages: each is an arrow with a capsule that stays in place. A dot travels along it with the clock, and the
 * arrow is solid only as far as the dot has come.
 */
import type { ReadonlySignal } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { memo } from '../../../kit/memo.tsx';
import { progress } from '../../time.ts';
import { useClock } from '../clock.ts';
import { along, type Point } from './geometry.ts';
import { hueOf, styleOf } from './parts.tsx';
import { pointOn, type Line, type Route } from './routes.ts';

const HEAD = 9;
/** A dot keeps this share of its way from both ends, where it would crowd the nodes and the arrowheads. */
const INSET = 0.12;

/** A routine message has no line, so a tail shows where it comes from. A pointed one would look like an arrowhead. */
const TAIL = 'M0 -1H-20v2H0z';

const format = ({ x, y }: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`;

export function pathOf({ start, end, bend }: Line): string {
  return `M${format(start)}${bend ? `Q${format(bend)} ` : 'L'}${format(end)}`;
}

export function headOf({ end, bend, ...line }: Line): string {
  const start = bend ?? line.start;
  const base = 1 - HEAD / Math.max(HEAD, Math.hypot(end.x - start.x, end.y - start.y));
  const corners = [end, along(start, end, base, HEAD / 2), along(start, end, base, -HEAD / 2)];
  return `M${corners.map(format).join('L')}z`;
}

/** Takes the place of the arrowhead of a message that was lost. */
function crossAt({ x, y }: Point): string {
  return `M${format({ x: x - 5, y: y - 5 })}l10 10m0 -10l-10 10`;
}

function attributesOf({ flight: { id, fate, weight, isDelayed, isRefusal, hue } }: Route) {
  return {
    'data-message': fate === 'in flight' ? id : undefined,
    'data-weight': weight,
    'data-refusal': isRefusal,
    'data-hue': hueOf(hue),
    'data-fate': isDelayed ? 'delayed' : fate,
  };
}

export function Wires({ routes, time }: { readonly routes: readonly Route[]; readonly time: ReadonlySignal<number> }) {
  const layer = useRef<SVGGElement>(null);
  // The step's own messages come first in the list, and are drawn on top.
  const drawn = routes.toReversed();
  useClock(
    time,
    (now) => {
      for (const [place, route] of drawn.entries()) {
        const { start, end, flight } = route;
        if (flight.fate !== 'in flight') continue;
        const share = INSET + (1 - 2 * INSET) * progress(flight, now);
        const angle = (Math.atan2(end.y - start.y, end.x - start.x) * 180) / Math.PI;
        const wire = layer.current?.children[place];
        const dot = wire?.lastElementChild;
        dot?.setAttribute('transform', `translate(${format(pointOn(route, share))}) rotate(${angle.toFixed(0)})`);
        if (flight.weight === 'routine') wire?.toggleAttribute('data-just-sent', now === flight.sentAt);
        else dot?.previousElementSibling?.setAttribute('stroke-dasharray', `${share.toFixed(3)} 1`);
      }
    },
    [routes],
  );
  return (
    <g ref={layer}>
      {drawn.map((route) => (
        <Wire key={route.flight.id} route={route} path={pathOf(route)} />
      ))}
    </g>
  );
}

/** A step leaves most messages on their way. */
const Wire = memo(DrawnWire, ({ route, path }) => [route.flight, path]);

function DrawnWire({ route, path }: { readonly route: Route; readonly path: string }) {
  const { weight, fate } = route.flight;
  const isRoutine = weight === 'routine';
  return (
    <g class="network-wire" {...attributesOf(route)}>
      {!isRoutine && <path class="catch" d={path} />}
      <path class="network-line" d={path} />
      {fate === 'lost' ? (
        <path class="network-cross" d={crossAt(route.end)} />
      ) : (
        <path class="network-head" d={headOf(route)} />
      )}
      {fate === 'in flight' && !isRoutine && <path class="network-trail" d={path} pathLength={1} />}
      {fate === 'in flight' && (
        <g class="network-dot">
          {isRoutine && <path d={TAIL} />}
          <circle r={isRoutine ? 3 : 4.5} />
        </g>
      )}
    </g>
  );
}

export function Capsules({ routes }: { readonly routes: readonly Route[] }) {
  return (
    <>
      {routes.map(
        (route) =>
          route.capsule && (
            <span key={route.flight.id} class="network-capsule" style={styleOf(route.capsule)} {...attributesOf(route)}>
              {route.text}
            </span>
          ),
      )}
    </>
  );
}
