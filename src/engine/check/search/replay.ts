/**
 * Turns a path that a search found into a normal run that can be stepped through: the same choices in the same order,
 * as actions of a schedule. Nothing else happens in between, because messages are held back and no timer gets a chance
 * to fire.
 */
import type { Action, Schedule, ScheduledAction } from '../../sim/schedule.ts';
import { Simulator } from '../../sim/simulator.ts';
import type { System } from '../../sim/system.ts';
import { SECOND, type Micros } from '../../sim/time.ts';
import type { Envelope } from '../../sim/trace.ts';
import { canonical } from './canonical.ts';
import type { Choice, SearchModel, SentMessage } from './model.ts';

/** A latency that is longer than any run. */
const HELD_BACK: Action = {
  kind: 'network',
  quality: { latency: { kind: 'constant', value: 86_400 * SECOND }, loss: 0, duplication: 0 },
};
const AS_AT_FIRST: Action = { kind: 'network', quality: null };

/**
 * Turns the choices of a search into a schedule that the simulator can run.
 * @param system has the model's nodes, and the network with which the run continues afterwards
 * @param messageOf looks up the search's messages by number (`Space.message`)
 * @param seed of the run
 * @throws Error naming the step at which the system doesn't behave as in the search
 */
export function buildReplaySchedule<Message>(
  model: SearchModel<Message>,
  system: System<Message>,
  choices: readonly Choice[],
  messageOf: (number: number) => SentMessage<Message>,
  seed = 0,
): Schedule {
  const schedule: ScheduledAction[] = [];
  let at: Micros = 0;
  let simulator = runTo(system, schedule, seed);

  const act = (action: Action): void => {
    // Steps are a microsecond apart. If a timer would fire earlier, the step takes place at that time, before the
    // timer.
    at = Math.max(at, Math.min(at + 1, simulator.nextTime));
    schedule.push({ at, after: simulator.events - 1, action });
    simulator = runTo(system, schedule, seed);
  };

  act(HELD_BACK);
  choices.forEach((choice, index) => {
    for (const action of actionsFor(choice, model, simulator, messageOf, isNeededAgain(choices, index))) act(action);
  });
  act(AS_AT_FIRST);
  return schedule;
}

/** Runs all starts and every action scheduled so far. */
function runTo<Message>(system: System<Message>, schedule: Schedule, seed: number): Simulator<Message> {
  const simulator = new Simulator({ system, seed, schedule: schedule.slice() });
  while (simulator.nextTime === 0 && simulator.nodes.some(({ lives }) => lives === 0) && simulator.advance());
  while (simulator.schedulePosition < schedule.length && simulator.advance());
  return simulator;
}

/** Whether the path delivers this message again. A set keeps its messages, so the run has to duplicate this one. */
function isNeededAgain(choices: readonly Choice[], index: number): boolean {
  const choice = choices[index];
  return (
    choice?.kind === 'deliver' &&
    choices.slice(index + 1).some((later) => later.kind === 'deliver' && later.message === choice.message)
  );
}

function actionsFor<Message>(
  choice: Choice,
  model: SearchModel<Message>,
  simulator: Simulator<Message>,
  messageOf: (number: number) => SentMessage<Message>,
  again: boolean,
): readonly Action[] {
  switch (choice.kind) {
    case 'deliver':
    case 'lose':
    case 'duplicate': {
      const { id } = inFlight(simulator, messageOf(choice.message));
      if (choice.kind === 'lose') return [{ kind: 'drop', message: id }];
      if (choice.kind === 'duplicate') return [{ kind: 'copy', message: id }];
      return [
        ...(again && model.network !== 'bag' ? [{ kind: 'copy', message: id } as const] : []),
        { kind: 'deliver', message: id },
      ];
    }
    case 'timer':
      return [{ kind: 'fire', node: choice.node, timer: choice.name }];
    case 'disk':
      return (simulator.nodes[choice.node]?.timers() ?? [])
        .filter(({ name }) => model.isDiskWait?.(name))
        .slice(0, 1)
        .map(({ name }) => ({ kind: 'fire', node: choice.node, timer: name }));
    case 'crash':
    case 'restart':
      return [{ kind: choice.kind, node: choice.node }];
    case 'command':
      return [{ kind: 'command', ...model.commands![choice.command]! }];
  }
}

function inFlight<Message>(
  simulator: Simulator<Message>,
  { from, to, message }: SentMessage<Message>,
): Envelope<Message> {
  const text = canonical(message);
  const found = simulator
    .messagesInFlight()
    .find((envelope) => envelope.from === from && envelope.to === to && canonical(envelope.message) === text);
  if (!found)
    throw new Error(
      `After step ${simulator.step} the search has a message from node ${from} to node ${to} in flight that the run does not have: does a process draw random numbers, or read its clock?`,
    );
  return found;
}
