/** Lets a person be the scheduler: a run is the list of their choices among the moves that are possible. */
import type { FlowPlay } from '../../shared/contract/flow-report.ts';
import type { IntendedEffect } from '../../shared/contract/flow.ts';
import { UserError } from '../../shared/util/user-error.ts';
import { breachAt, FLOW_LIMITS, isSafeFrom } from './engine/check.ts';
import { Environment } from './engine/environment.ts';
import type { FlowEvent } from './engine/events.ts';
import { after, Explorer, type Reached } from './engine/explorer.ts';
import { faultMoves, ordinaryMoves, type Move } from './engine/moves.ts';
import { firstWorld, type World } from './engine/world.ts';
import { runnablesIn } from './examine.ts';
import { tellTables } from './explanations.ts';
import { reportOnFailure } from './report.ts';
import type { Runnable } from './runnable.ts';
import { draftOf, storyOf } from './story.ts';

interface Position {
  readonly world: World;
  readonly events: readonly FlowEvent[];
  readonly faults: number;
}

type Option = Position & { readonly move: Move; readonly view: FlowPlay['moves'][number] };

const VARIANTS: Readonly<Record<string, string>> = {
  slow: 'start, and pause',
  'kept lock': 'keep the lock',
  'last row': 'lock the last row only',
  'other row': 'take another row',
  'other plan': 'use another index',
  queued: 'wait in line',
  'cautious abort': 'abort',
  decline: 'declined',
  'no response': 'the response is lost',
  'crash with retry': 'and is retried',
};

/**
 * The run of the drawing's first flow after these choices. One that isn't possible is skipped.
 * @throws UserError if the flow can't run
 */
export function playSchedule(text: string, effect: IntendedEffect, choices: readonly number[]): FlowPlay {
  const [runnable] = runnablesIn(text, effect);
  if (!runnable) throw new UserError("This flow can't run.", 'Check its pack.');
  const { program, judge } = runnable;
  const first: Position = { world: firstWorld(program), events: [], faults: 0 };
  const positions = [first];
  for (const choice of choices) positions.push(optionsAt(positions.at(-1)!, runnable)[choice] ?? positions.at(-1)!);
  const position = positions.at(-1)!;
  const { world, events, faults } = position;
  const options = optionsAt(position, runnable);
  const env = new Environment(program, world);
  const isStuck = world.attempts.length > 0 && !options.some(({ move }) => move.isProgress);
  const finding = breachAt({ env, isStuck, hadFault: faults > 0, isSequential: false }, judge);
  const lastOpen = positions.findLastIndex((each) => !isSafeFrom(program, judge, each));
  return {
    ...(lastOpen >= 0 && lastOpen < choices.length && { goBackTo: lastOpen }),
    story: storyOf(events, runnable),
    stored: tellTables(program.tables, env, runnable),
    moves: finding ? [] : options.map(({ view }) => view),
    broken: finding
      ? reportOnFailure(
          { ...finding, events, end: world, needsRace: faults === 0 && program.faults.includes('race') },
          runnable,
        )
      : null,
  };
}

function optionsAt(position: Position, runnable: Runnable): readonly Option[] {
  const { program, boxes } = runnable;
  const [env, kinds] = [new Environment(program, position.world), new Set(program.faults)];
  const moves = [...ordinaryMoves(env, kinds), ...(position.faults < FLOW_LIMITS.faults ? faultMoves(env, kinds) : [])];
  const outcomes: Reached[] = [];
  new Explorer(program).takeAll(position, moves, outcomes);
  return outcomes.flatMap(({ world, before }) => {
    const { move, choices } = before!;
    const added: FlowEvent[] = [];
    after(program, position.world, move, added, choices);
    const events = [...position.events, ...added];
    const shown = added.filter((event) => draftOf(event, events, runnable));
    const main = shown.find((event) => event.kind !== 'step' || !event.step.leads) ?? added[0]!;
    // A step without a row is the end of an attempt whose answer nobody hears.
    const { who, from, label } = draftOf(main, events, runnable) ?? {
      ...draftOf({ ...(main as FlowEvent & { kind: 'crash' }), kind: 'crash' }, events, runnable)!,
      label: main.kind === 'start' ? 'start' : 'finish',
    };
    // To a person, a statement is one move.
    if (main.kind === 'step' && main.variant === 'between locks') return [];
    const variant = VARIANTS[(main.kind === 'step' ? main.variant : move.fault) ?? ''];
    const operation = 'actor' in main ? program.operations[main.actor.operation] : undefined;
    const view = {
      who:
        operation?.trigger.kind === 'message'
          ? `${boxes.label(operation.service)}, for ${who}`
          : who || boxes.label(String(from)),
      label:
        (main.kind === 'start' && operation?.trigger.kind === 'request' ? `start ${label}` : label) +
        (variant ? ` (${variant})` : ''),
      isFault: move.fault !== undefined,
    };
    return { world, events, faults: position.faults + Number(view.isFault), move, view };
  });
}
