/** The run of a challenge as the whiteboard plays it, on the boxes that the candidate drew. */
import type { Playback, Snapshot } from '../../../shared/contract/live.ts';
import { greatest } from '../../../shared/util/greatest.ts';
import { groupBy } from '../../../shared/util/group-by.ts';
import { formatNumber } from '../../../shared/util/numbers.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { Span, Trial } from '../../report/trial.ts';
import { measuredSnapshot } from '../../report/live/measured.ts';
import { loadText } from '../../report/live/words.ts';
import { experienceOf, type Second } from '../../run/measurements.ts';
import type { Part } from '../../run/part.ts';
import { duration, percent } from '../../report/words.ts';
import type { Binding } from './binding.ts';
import { usersId, type Testbed } from './testbed.ts';
import { ONSET, spanOf, windowOf } from './timeline.ts';

const AVERAGED_SECONDS = 10;
const CHANCE_DEVIATIONS = 3;

/** @param isStrained whether requests missed a goal, or a box was overloaded */
export function playbackOf(
  binding: Binding,
  testbed: Testbed,
  trial: Trial,
  fact: string,
  isStrained: boolean,
): Playback {
  const { challenge, struck, targets } = binding;
  const seconds = Array.from({ length: trial.now }, (_, second) => snapshotAt(second, binding, testbed, trial));
  const shown = isStrained ? seconds : seconds.map((second) => withoutAlarm(second, binding));
  const troubleAt = (second: number): number => shown[second]!.boxes.filter(({ trouble }) => trouble).length;
  const cause = struck
    ? { text: tellIncident(binding), boxes: [struck.id], second: ONSET }
    : { text: challenge.title, boxes: [...targets.values()].map(({ id }) => id), second: 0 };
  const worst = greatest([...seconds.keys()].toReversed(), troubleAt)!;
  const counted = windowOf(binding);
  const chain = [cause, { text: fact, boxes: [], second: worst }];
  return { chain, note: '', seconds: shown, ...(counted && { counted: [...counted] }) };
}

/** A backlog or a rejection that the goals allow is no trouble, and would get the blame. */
function withoutAlarm(snapshot: Snapshot, { struck }: Binding): Snapshot {
  const boxes = snapshot.boxes.map((box) => {
    const { trouble, ...calm } = box;
    if (trouble === undefined || box.id === struck?.id) return box;
    return { ...calm, change: [calm.change ?? [], trouble].flat().join(', ') };
  });
  return { ...snapshot, boxes };
}

/** What the incident did, as a sentence. Empty for a load. */
export function tellIncident({ challenge: { incident }, struck, incidentTime }: Binding): string {
  if (!incident || !struck) return '';
  const time = duration(incidentTime * SECOND);
  const what = {
    down: `was down for ${time}`,
    slow: `took ${time} for each call`,
    failover: `lost a node that took writes, and ${incidentTime > 0 ? `a failover took ${time}` : 'the others went on'}`,
  };
  return `${struck.name} ${what[incident.fault]}.`;
}

function snapshotAt(at: number, binding: Binding, { hosts }: Testbed, trial: Trial): Snapshot {
  const operations = binding.routes.map((route, kind) => {
    const [since, until] = spanOf(route.traffic, binding);
    const counts = route.traffic.goals.errors !== undefined && since <= at && at < until;
    return { route, counts, ...experienceOf(trial.users([at, at + 1]), kind) };
  });
  // Errors that no goal counts are in the caption. On the boxes, they would make a run that held look broken.
  const excused = operations.filter(({ counts }) => !counts).map(({ route }) => usersId(route));
  const isFailing = operations.some(({ counts, errors }) => counts && errors > 0);
  const states = trial.plan.parts.map((part) => {
    const [second] = trial.seconds(part, [at, at + 1]);
    const arrows = second?.arrows.map((arrow) => (isFailing ? arrow : { ...arrow, failures: 0 })) ?? [];
    return {
      second: second && { ...second, ...steadied(second, part, at, trial), queue: lineOf(part, second), arrows },
      fault: part.box.id === binding.struck?.id ? faultAt(at, binding) : '',
    };
  });
  const { boxes, flows } = measuredSnapshot(trial.plan, trial.scale, states);
  const parts = operations.flatMap(({ route, counts, requests, errors }) => {
    const remark = errors > 0 && !counts ? ' (not counted)' : '';
    return requests > 0 ? `${route.traffic.name}: ${percent(errors)} errors${remark}` : [];
  });
  const drawnId = (id: string): string => hosts.get(id) ?? id;
  const drawn = boxes.flatMap((box, node) => {
    if (hosts.has(box.id)) return [];
    // A queue holds its whole backlog, and the pacer behind it only a few messages.
    const trouble = boxes.find(
      (each) => drawnId(each.id) === box.id && each.trouble && !excused.includes(each.id),
    )?.trouble;
    // A box without a limit would look idle.
    const unlimited = box.utilization === 0 && {
      utilization: null,
      text: loadText(states[node]!.second!.arrivals, null),
      details: '',
    };
    return { ...box, ...unlimited, ...(trouble !== undefined && { trouble }), ...resizing(box.id, binding) };
  });
  const between = flows
    .map(({ from, to, rate }) => ({ from: drawnId(from), to: drawnId(to), rate }))
    .filter(({ from, to }) => from !== to);
  const merged = [...groupBy(between, ({ from, to }) => `${from} ${to}`).values()].map((same) => ({
    ...same[0]!,
    rate: same.reduce((sum, { rate }) => sum + rate, 0),
  }));
  return { boxes: drawn, flows: merged, caption: parts.join(' · ') };
}

/** One second has few samples, so a rate that differs from the recent average only by chance is shown as that. */
function steadied({ arrivals }: Second, part: Part, at: number, trial: Trial): Partial<Second> {
  const recent: Span = [Math.max(0, at + 1 - AVERAGED_SECONDS), at + 1];
  const mean = trial.mean(part, 'arrivals', recent);
  const isChance = Math.abs(arrivals - mean) <= CHANCE_DEVIATIONS * Math.sqrt(mean * trial.scale);
  return isChance && arrivals > 0 ? { arrivals: mean, busy: trial.mean(part, 'busy', recent) } : {};
}

/** A queue also counts the messages that its consumers have taken, but those show in the line where they wait. */
function lineOf({ behavior }: Part, { queue, arrows }: Second): number {
  return behavior === 'queue' ? Math.max(0, queue - arrows.reduce((sum, { waiting }) => sum + waiting, 0)) : queue;
}

/** The board keeps the candidate's label, such as "Worker x200", whatever count they have answered since. */
function resizing(id: string, { uses }: Binding): { readonly change?: string } {
  const use = uses.find(({ mechanism, box }) => mechanism === 'servers' && box.id === id);
  return use && use.value !== use.box.drawnSettings.servers ? { change: `scaled to ${formatNumber(use.value)}` } : {};
}

function faultAt(second: number, { challenge, incidentTime, replication }: Binding): string {
  const { fault } = challenge.incident!;
  if (second < ONSET) return '';
  if (fault === 'slow') return 'slow';
  if (replication === 'none') return 'down';
  if (second >= ONSET + incidentTime) return '';
  return fault === 'down' ? 'down' : 'failing over';
}
