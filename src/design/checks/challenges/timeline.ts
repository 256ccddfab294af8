/** When things happen in the run of a challenge, and which seconds count. */
import type { Schedule } from '../../../engine/sim/schedule.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { Span } from '../../report/trial.ts';
import { duration } from '../../report/words.ts';
import type { Binding } from './binding.ts';
import type { Traffic } from './challenge.ts';
import { arrivalsOf } from './demand.ts';
import { patienceOf } from './goals.ts';
import { usersId, type Testbed } from './testbed.ts';

/** The second in which an incident begins. */
export const ONSET = 5;

export function scheduleOf(binding: Binding, testbed: Testbed): Schedule {
  const {
    challenge: { incident },
    routes,
    struck,
    incidentTime: seconds,
  } = binding;
  const command = (second: number, node: number, text: string): Schedule[number] => ({
    at: Math.round(second * SECOND),
    action: { kind: 'command', node, command: text },
  });
  const bursts = routes.flatMap((route) => {
    const end = arrivalsOf(binding, route).seconds;
    return end === undefined ? [] : command(end, testbed.nodeOf(usersId(route)), 'load 0x');
  });
  if (!incident || !struck) return bursts;
  const node = testbed.nodeOf(struck.id);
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

/** The seconds in which requests count. A request counts when it ends, so an outage's span includes its users' wait. */
export function spanOf(traffic: Traffic, { challenge: { incident, seconds }, numbers }: Binding): Span {
  if (!incident) return [0, seconds];
  const over = Math.ceil(ONSET + numbers.of(incident.seconds) + patienceOf(traffic, numbers)) + 1;
  if (incident.fault === 'failover' && !incident.meanwhile) return [over, seconds];
  return [ONSET, incident.fault === 'slow' ? seconds : Math.min(over, seconds)];
}

/** The seconds in which any operation's requests count. Undefined if all do, or while a choice decides that. */
export function windowOf(binding: Binding): Span | undefined {
  const {
    challenge: { incident, traffic },
    numbers,
  } = binding;
  if (!incident || !numbers.has(incident.seconds)) return undefined;
  const spans = traffic.map((each) => spanOf(each, binding));
  return [Math.min(...spans.map(([since]) => since)), Math.max(...spans.map(([, until]) => until))];
}

/** The seconds in which a fault begins or ends, or a burst ends. */
export function turnsOf(binding: Binding): readonly number[] {
  const { challenge, routes, incidentTime } = binding;
  const bursts = routes.flatMap((route) => arrivalsOf(binding, route).seconds ?? []);
  const fault = challenge.incident ? [ONSET, ONSET + incidentTime] : [];
  return [...bursts, ...fault].map((second) => Math.ceil(second));
}

/** The seconds over which a burst's utilization is averaged. Undefined without a burst. */
export function burstWindowOf({ challenge, numbers }: Binding): number | undefined {
  const deadline = challenge.traffic.find(({ seconds }) => seconds !== undefined)?.goals.done;
  return deadline === undefined ? undefined : numbers.of(deadline);
}

/** The same as the end of a sentence, or nothing. */
export function tellBurstWindow(binding: Binding): string {
  const window = burstWindowOf(binding);
  return window === undefined ? '' : ` over the first ${duration(window * SECOND)}`;
}

/** The window, as a goal states it. */
export function tellWindow(binding: Binding): readonly string[] {
  const [since, until] = windowOf(binding) ?? [];
  if (since === undefined) return [];
  const event = since === ONSET ? 'the fault begins' : 'a replica has taken over';
  return [`Measured from ${since} s, when ${event}, until ${until} s`];
}
