/** When things happen in the run of a challenge, and which seconds count. */
import type { Schedule } from '../../../engine/sim/schedule.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { Span } from '../../report/trial.ts';
import type { Binding } from './binding.ts';
import type { Traffic } from './challenge.ts';
import { patienceOf } from './goals.ts';
import { usersId, type Testbed } from './testbed.ts';

/** The second in which an incident begins. */
export const ONSET = 5;

export function scheduleOf({ challenge: { incident }, numbers, routes, struck }: Binding, testbed: Testbed): Schedule {
  const command = (second: number, node: number, text: string): Schedule[number] => ({
    at: Math.round(second * SECOND),
    action: { kind: 'command', node, command: text },
  });
  const bursts = routes.flatMap((route) => {
    const { seconds } = route.traffic;
    return seconds === undefined ? [] : command(numbers.of(seconds), testbed.nodeOf(usersId(route)), 'load 0x');
  });
  if (!incident || !struck) return bursts;
  const node = testbed.nodeOf(struck.id);
  const seconds = numbers.of(incident.seconds);
  switch (incident.fault) {
    case 'failover':
      return [...bursts, command(ONSET, node, 'lose 1')];
    case 'slow':
      return [
        ...bursts,
        command(ONSET, node, `slow ${((seconds * SECOND) / testbed.design.boxes[node]!.settings.time!).toFixed(2)}x`),
      ];
    case 'down':
      return [
        ...bursts,
        { at: ONSET * SECOND, action: { kind: 'crash', node } },
        { at: Math.round((ONSET + seconds) * SECOND), action: { kind: 'restart', node } },
      ];
  }
}

/** The seconds in which requests count: those of an outage, or those after a failover, which may pause writes. */
export function spanOf(traffic: Traffic, { challenge: { incident, seconds }, numbers }: Binding): Span {
  if (!incident) return [0, seconds];
  const over = Math.ceil(ONSET + numbers.of(incident.seconds) + patienceOf(traffic, numbers)) + 1;
  if (incident.fault === 'failover') return [over, seconds];
  return [ONSET, incident.fault === 'down' ? Math.min(over, seconds) : seconds];
}
