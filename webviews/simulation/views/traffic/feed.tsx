/** The requests on their way to one branch, such as a server behind a load balancer. */
import type { ReadonlySignal } from '@preact/signals';
import { reducedMotion } from '../../../kit/accessibility/motion.ts';

export interface FeedClock {
  readonly time: ReadonlySignal<number>;
  readonly crossing: number;
}

const MAX_DOTS = 4;
/** Keeps the dots of neighbors out of step. */
const STAGGER = 0.17;

const isStill = reducedMotion();

/** @param share its rate against that of the busiest branch */
export function Feed({ share, index, time, crossing }: FeedClock & { readonly share: number; readonly index: number }) {
  const length = Math.ceil(share * MAX_DOTS);
  const progress = index * STAGGER + (isStill.value ? 0 : (2 * time.value) / crossing);
  return (
    <i class="traffic-feed">
      {Array.from({ length }, (_, dot) => (
        <i key={dot} style={{ left: `${100 * ((progress + dot / length) % 1)}%` }} />
      ))}
    </i>
  );
}
