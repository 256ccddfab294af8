/** The events that a failure of Raft servers points at, in its picture and in the learner's code. */
import type { Details, Grading, NotedMoment, SimulatedMessage, SimulationEvent } from 'dsim/grading';

/** A step of the simulation at one server. */
export interface Occasion {
  readonly node: number;
  readonly now: number;
  readonly runStep: number;
  /** What began the step, if that is known. */
  readonly cause?: SimulationEvent['kind'];
}

/** A restart has no entry, because the constructor takes part in it, too. */
const HANDLERS: Partial<Record<SimulationEvent['kind'], string>> = {
  deliver: 'RaftServer.onMessage',
  command: 'RaftServer.onCommand',
  timer: 'RaftServer.onTimer',
};

export interface Clue extends NotedMoment {
  readonly text: string;
  /** The learner's method that got the step's input. */
  readonly handler?: string | undefined;
}

/** The clues to a failure. A clue that the run doesn't have is undefined, and is left out. */
export type Clues = readonly (Clue | undefined)[];

export type Role = NonNullable<NotedMoment['role']>;

/** Notes the clues and fails. The failure names the handler in which it shows, so that the editor scrolls there. */
export function failWith(
  t: Grading,
  message: string,
  { clues = [], ...details }: Details & { readonly clues?: Clues | undefined },
): never {
  const found = clues.filter((clue) => clue !== undefined);
  for (const { text, handler: _, ...moment } of found) t.note(text, moment);
  const at = found.find(({ isFailure }) => isFailure)?.handler;
  return t.expect.fail(message, { ...(at && { at }), ...details });
}

export function arrival(occasion: Occasion, message: SimulatedMessage, remark: string, role?: Role): Clue {
  return input(occasion, `gets ${quote(message)} from server ${message.from}`, remark, role);
}

export function departure(occasion: Occasion, message: SimulatedMessage, remark: string, role?: Role): Clue {
  const clue = input(occasion, `sends ${quote(message)} to server ${message.to}`, remark, role);
  return { ...clue, effect: 'send', message: message.id };
}

/**
 * Creates a clue for a change of a server's state.
 * @param predicate what the server does, such as "becomes leader of term 2"
 */
export function change(occasion: Occasion, predicate: string, remark: string, role?: Role): Clue {
  return { ...input(occasion, predicate, remark, role), effect: 'state', value: predicate };
}

/** Creates a clue for the input that triggers a step, such as a timer or a command. */
export function input(
  { node, now, runStep, cause }: Occasion,
  predicate: string,
  remark: string,
  role: Role = 'context',
): Clue {
  const text = `Server ${node} ${predicate}.`;
  const handler = cause && HANDLERS[cause];
  return { text, handler, node, at: now, step: runStep, effect: 'input', remark, role, isFailure: role === 'failure' };
}

/** Quotes a message of any format for use in a sentence: “vote, term 2, not granted”. */
export function quote({ content }: SimulatedMessage): string {
  return `“${describe(content)}”`;
}

function describe(value: unknown): string {
  if (value === null || value === undefined) return 'none';
  if (typeof value !== 'object') return `${value as string | number | boolean}`;
  if (Array.isArray(value)) return value.map(describe).join(', ');
  return Object.entries(value).map(describeField).join(', ');
}

function describeField([name, value]: [string, unknown]): string {
  if (typeof value === 'boolean') return value ? name : `not ${name}`;
  if (Array.isArray(value)) return value.length === 1 ? '1 entry' : `${value.length} entries`;
  return typeof value === 'string' && ['kind', 'type'].includes(name) ? value : `${name} ${describe(value)}`;
}
