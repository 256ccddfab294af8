/** Random faults, while clients go on sending commands. */
import type { Fault, Grading } from 'dsim/grading';
import { ALL, command, type Run } from './cluster.ts';

/** When a storm begins, in milliseconds. This leaves time to elect a leader first. */
const BEGIN = 400;

export interface Storm {
  readonly servers: number;
  readonly until: number;
  /** Milliseconds between two commands. */
  readonly every: number;
  /** The approximate time between two crashes. Without it, no server crashes. */
  readonly crashes?: number;
  /** The approximate time between two partitions. */
  readonly partitions?: number;
}

export function storm(
  { random }: Grading,
  { servers, until, every, crashes, partitions }: Storm,
): Pick<Run, 'servers' | 'until' | 'faults'> {
  const nodes = Array.from({ length: servers }, (_, node) => node);
  const faults: Fault[] = [];
  for (let at = BEGIN, serial = 1; at < until; at += every, serial++) faults.push(...command(at, `c${serial}`, nodes));
  const repeat = (mean: number | undefined, fault: (at: number) => readonly Fault[]): void => {
    if (mean === undefined) return;
    for (let at = BEGIN; at < until; at += mean * (0.2 + 1.6 * random.next())) faults.push(...fault(at));
  };
  repeat(crashes, (at) => restart(random.integer(servers), at, at + 0.1 + random.integer(3) * 40));
  let majority = nodes;
  repeat(partitions, (at) => {
    // Only the majority can have a leader that commits. Drawing the next minority from it cuts that leader off most
    // often, and makes the next leader depend on the servers that have fallen behind.
    const candidates = [...majority];
    const minority = nodes
      .slice(0, Math.floor(servers / 2))
      .flatMap(() => candidates.splice(random.integer(candidates.length), 1));
    majority = nodes.filter((node) => !minority.includes(node));
    return [
      { at, kind: 'heal' },
      { at, kind: 'partition', groups: [minority, majority] },
    ];
  });
  return { servers, until, faults };
}

/** The network recovers when a storm is over, and the last commands come soon after. */
export function calm({ network, faults, until, ...rest }: Run): Run {
  const nodes = ALL.slice(0, rest.servers);
  const { latency = [1, 10], ...quality } = network ?? {};
  const end: Fault[] = [
    { at: 0, kind: 'network', quality: { latency, ...quality } },
    { at: until, kind: 'network', quality: null },
    { at: until, kind: 'heal' },
    ...[150, 300].flatMap((delay) => command(until + delay, `after ${delay}`, nodes)),
  ];
  return { ...rest, faults: [...faults, ...end], until: until + 1_050 };
}

/** A crash, and the start that follows it. */
export function restart(node: number, crash: number, start = crash + 0.1): readonly Fault[] {
  return [
    { at: crash, kind: 'crash', node },
    { at: start, kind: 'restart', node },
  ];
}
