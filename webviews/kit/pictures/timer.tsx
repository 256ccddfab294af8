/** A timer that follows the clock, as an arc and in words. */
import type { ReadonlySignal } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { useClock, writeText } from './clock.ts';

interface TimerProps {
  readonly timer: { readonly from: number; readonly until: number };
  readonly time: ReadonlySignal<number>;
}

/** The share of its circle below which a timer warns. */
const LOW = 0.25;

/** The arc runs out when the timer fires. */
export function TimerArc({ timer: { from, until }, time }: TimerProps) {
  const arc = useRef<SVGCircleElement>(null);
  useClock(
    time,
    (now) => {
      const left = Math.min(1, Math.max(0, (until - now) / Math.max(1, until - from)));
      arc.current?.setAttribute('stroke-dasharray', `${left.toFixed(3)} 1`);
      arc.current?.toggleAttribute('data-low', left < LOW);
    },
    [from, until],
  );
  return (
    <svg class="timer-arc" viewBox="0 0 100 100">
      <circle ref={arc} cx={50} cy={50} r={46} pathLength={1} />
    </svg>
  );
}

export function TimeLeft({ timer: { until }, time, suffix = '' }: TimerProps & { readonly suffix?: string }) {
  const text = useRef<HTMLSpanElement>(null);
  useClock(
    time,
    (now) => {
      const left = Math.max(0, Math.round((until - now) / 1000));
      writeText(text.current, `${left < 1000 ? `${left} ms` : `${(left / 1000).toFixed(1)} s`}${suffix}`);
    },
    [until],
  );
  return <span ref={text} class="timer-left" />;
}
