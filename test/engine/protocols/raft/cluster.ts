/** Small clusters for tests, and functions that read their runs. */
import assert from 'node:assert/strict';
import { formatCommand } from '../../../../src/engine/protocols/raft/commands.ts';
import type { RaftMessage, RaftNote } from '../../../../src/engine/protocols/raft/messages.ts';
import { RaftSafety } from '../../../../src/engine/protocols/raft/safety.ts';
import { RaftServer } from '../../../../src/engine/protocols/raft/server.ts';
import {
  DEFAULT_RAFT,
  raftSystem,
  type RaftParameters,
  type ServerFactory,
} from '../../../../src/engine/protocols/raft/system.ts';
import { Run } from '../../../../src/engine/sim/run.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { SECOND } from '../../../../src/engine/sim/time.ts';
import { tell } from '../runs.ts';

/** The first client of a cluster of five. */
export const CLIENT = 5;

export function cluster(
  schedule: Schedule = [],
  parameters: Partial<RaftParameters> = {},
  seed = 1,
  create?: ServerFactory,
) {
  return new Run({
    system: raftSystem({ ...DEFAULT_RAFT, ...parameters }, create),
    seed,
    schedule,
    monitor: () => new RaftSafety(),
  });
}

/** @param time in milliseconds */
export const ask = (time: number, command: string, client = CLIENT) => tell(time, client, command);

export function servers(run: Run<RaftMessage>): RaftServer[] {
  return run.at(run.steps).nodes.flatMap(({ life }) => (life instanceof RaftServer ? [life] : []));
}

export function leaders(run: Run<RaftMessage>) {
  return run
    .at(run.steps)
    .nodes.flatMap(({ id, life }) =>
      life instanceof RaftServer && life.state.role === 'leader' ? [{ id, term: life.state.currentTerm }] : [],
    );
}

/** The leader after a second without faults. */
export function firstLeader(parameters: Partial<RaftParameters> = {}) {
  const run = cluster([], parameters);
  run.advanceUntil(SECOND);
  const [leader] = leaders(run);
  assert.ok(leader);
  return leader;
}

export function notes<Kind extends RaftNote['note']>(run: Run<RaftMessage>, kind: Kind) {
  type Note = Extract<RaftNote, { note: Kind }>;
  return [...run.trace].flatMap(({ kind: event, payload, time, node }) =>
    event === 'note' && (payload as RaftNote).note === kind ? [{ ...(payload as Note), time, node }] : [],
  );
}

/** The answers that clients got, in order. For administrative commands, the value is their outcome. */
export function completions(run: Run<RaftMessage>) {
  return notes(run, 'completed').map(({ serial, command, result, time, node }) => ({
    serial,
    time,
    node,
    text: formatCommand(command),
    value: 'value' in result ? result.value : 'refused' in result ? result.refused : 'done',
  }));
}

export const answers = (run: Run<RaftMessage>) => completions(run).map(({ value }) => value);

/** How often each kind of message was sent. */
export function sends(run: Run<RaftMessage>, type: RaftMessage['type']): number {
  let count = 0;
  for (const { kind, payload } of run.trace)
    if (kind === 'send' && (payload as { message: RaftMessage }).message.type === type) count++;
  return count;
}
