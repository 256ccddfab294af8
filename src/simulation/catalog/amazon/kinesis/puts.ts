/** How the producer's latest records have fared, for the picture and its sentence alike. */
import { Producer } from './model/producer.ts';
import { Stream } from './model/stream.ts';
import { SECOND, type Micros } from '../../../../engine/sim/time.ts';
import { findNode, type KinesisMoment } from './batches.ts';
import { kinesisParameters } from './parameters.ts';

/** A batch leaves every second, so anything older than this no longer says how things stand. */
const RECENT = 1.5 * SECOND;

export interface Puts {
  /** The accepted records per second. */
  readonly accepted: number;
  /** The throttled records per second, without the retries of earlier records. */
  readonly throttled: number;
  readonly isTimingOut: boolean;
  /** Records that wait for a retry. */
  readonly backlog: number;
  readonly lost: number;
}

/** Whether the stream still takes records as it did at this time. */
export function isCurrent(moment: KinesisMoment, at: Micros): boolean {
  return findNode(moment, 'stream').status === 'up' && moment.simulator.now - at < RECENT;
}

export function measurePuts(moment: KinesisMoment): Puts {
  const [stream, producer] = [findNode(moment, 'stream').life, findNode(moment, 'producer').life];
  const past = stream instanceof Stream ? stream.state.past : null;
  const second = past && isCurrent(moment, past.latest.at) ? past.latest : undefined;
  const { accepted = 0, refused = 0 } = second ?? {};
  const { lost = 0, rate = 0, timeouts, batch } = producer instanceof Producer ? producer.state : {};
  const isTimingOut = !!timeouts && batch!.sentAt - timeouts.latest.at < RECENT && Math.round(batch!.unanswered) > 0;
  if (!kinesisParameters(moment.values).retries) return { accepted, throttled: refused, isTimingOut, backlog: 0, lost };
  // A producer that retries sends all failed records again, so each second's count includes the one before.
  const throttled = Math.max(0, Math.min(refused, rate - accepted));
  return { accepted, throttled, isTimingOut, backlog: isTimingOut ? timeouts.latest.records : refused, lost };
}
