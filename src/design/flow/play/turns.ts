/** Describes a move without its line of code, so that the moves of two versions of a flow can be compared. */
import type { FlowEvent, StepEvent } from '../engine/events.ts';
import type { FlowProgram } from '../engine/program.ts';
import { ABSENT } from '../engine/slots.ts';
import type { World } from '../engine/world.ts';
import type { FlowPosition } from './positions.ts';

export interface Turn {
  /** Identifies who moves. Undefined for something that happens to a box, such as a failover. */
  readonly actor: string | undefined;
  readonly fault: string | undefined;
  /** What the move does, at several levels of detail. The more traits two moves share, the more alike they are. */
  readonly traits: readonly string[];
}

export function describeTurn(before: World, position: FlowPosition, program: FlowProgram): Turn {
  const { events, world } = position;
  const struck = events.find(({ fault }) => fault);
  return {
    actor: identifyActor(before, position, program),
    fault: struck && `${struck.kind} ${struck.fault}`,
    traits: [
      ...events.flatMap((event) => listTraits(event, program)),
      ...listChangedTables(before, world, program).map((name) => `commit ${name}`),
    ],
  };
}

/** All background work for a request is one actor, because a fix may spread that work over other consumers. */
function identifyActor(
  before: World,
  { events }: FlowPosition,
  { requests, operations }: FlowProgram,
): string | undefined {
  const actor = events.find((event) => 'actor' in event)?.actor;
  if (!actor) return undefined;
  const { operation } = requests[actor.request]!;
  const ordinal = requests.slice(0, actor.request).filter((each) => each.operation === operation).length;
  const isAbandoned = before.attempts.find(({ id }) => id === actor.id)?.isAbandoned;
  const role = actor.operation !== operation ? 'background' : isAbandoned ? 'abandoned' : 'awaited';
  return `${operations[operation]!.name} ${ordinal} ${role}`;
}

function listTraits(event: FlowEvent, program: FlowProgram): string[] {
  if (event.kind === 'step') return listStepTraits(event, program);
  const box = 'actor' in event ? program.operations[event.actor.operation]!.service : event.box;
  return [event.kind, `${event.kind} ${box}`];
}

function listStepTraits({ actor, step }: StepEvent, { operations }: FlowProgram): string[] {
  if (step.box === undefined || step.leads) return [];
  const { instructions } = operations[actor.operation]!;
  const rest = instructions.slice(instructions.indexOf(step) + 1);
  const end = rest.findIndex(({ kind }) => kind === 'step');
  const statements = rest
    .slice(0, end === -1 ? undefined : end)
    .flatMap((each) => ('query' in each ? `${each.kind} ${each.query.table.name}` : []));
  return ['call', `call ${step.box}`, ...statements];
}

function listChangedTables(before: World, after: World, { tables, slots }: FlowProgram): string[] {
  const isChanged = (slot: number): boolean => (before.rows[slot] ?? ABSENT) !== (after.rows[slot] ?? ABSENT);
  return tables.filter(({ index }) => slots.of(index).some(isChanged)).map(({ name }) => name);
}
