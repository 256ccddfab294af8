/**
 * A schedule from which anything can be removed. A schedule names a message by the number of the event that sent it,
 * and with one crash less, that number means another message. A script names a message by its content.
 */
import { EVENT_CODES, type Envelope, type EventId, type TraceRecorder } from '../../sim/trace.ts';
import type { NodeId } from '../../sim/process.ts';
import type { Action, Schedule } from '../../sim/schedule.ts';
import type { Micros } from '../../sim/time.ts';
import { canonical } from '../search/canonical.ts';

/**
 * Identifies a message by sender, receiver and content. `copy` numbers equal messages from 0 in the order of sending.
 */
export interface MessageName {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly content: string;
  readonly copy: number;
}

type MessageAction = Extract<Action, { readonly message: EventId }>;

type Named<Each> = Each extends MessageAction ? Omit<Each, 'message'> & { readonly message: MessageName } : never;

export type NamedMessageAction = Named<MessageAction>;

export type ScriptAction = Exclude<Action, MessageAction> | NamedMessageAction;

export interface ScriptItem {
  readonly at: Micros;
  readonly after?: EventId;
  readonly action: ScriptAction;
}

/** The actions of a run, in the order in which they happen. */
export type ActionScript = readonly ScriptItem[];

/** An event that no run has, so the action that names it is skipped. */
const NEVER: EventId = -1;

/** Tracks the messages of a run in progress. */
export class MessageNames implements TraceRecorder {
  private readonly names: (MessageName | undefined)[] = [];
  private readonly ids = new Map<string, EventId[]>();

  beginStep(): void {}

  append(_time: Micros, code: number, _node: number, _cause: number, payload: unknown): void {
    const isSent = code === EVENT_CODES.send || code === EVENT_CODES.duplicate;
    this.names.push(isSent ? this.nameOf(payload as Envelope) : undefined);
  }

  /** Names the message that an event sent. Returns undefined if the event sent nothing or hasn't happened. */
  name(event: EventId): MessageName | undefined {
    return this.names[event];
  }

  /** Finds the event that sent a message. Returns -1 if there is none yet. */
  event(name: MessageName): EventId {
    return this.ids.get(keyOf(name))?.[name.copy] ?? NEVER;
  }

  private nameOf({ id, from, to, message }: Envelope): MessageName {
    const content = canonical(message);
    const key = keyOf({ from, to, content });
    const ids = this.ids.get(key);
    if (ids) ids.push(id);
    else this.ids.set(key, [id]);
    return { from, to, content, copy: ids ? ids.length - 1 : 0 };
  }
}

function keyOf({ from, to, content }: Pick<MessageName, 'from' | 'to' | 'content'>): string {
  return `${from} ${to} ${content}`;
}

/**
 * Turns a schedule into a script, which refers to messages by name.
 * @param names from the finished run of this schedule. Actions on messages that the run doesn't have are left out
 */
export function scriptOf(schedule: Schedule, names: MessageNames): ActionScript {
  return schedule.flatMap(({ action, ...when }): ScriptItem[] => {
    if (!('message' in action)) return [{ ...when, action }];
    const message = names.name(action.message);
    return message ? [{ ...when, action: { ...action, message } }] : [];
  });
}

/**
 * A schedule that looks up its messages when their turn comes, because only then are their event numbers known.
 * @param names of the run that uses the schedule, filled during the run
 */
export function scheduleFor(script: ActionScript, names: MessageNames): Schedule {
  return script.map(({ action, ...when }) => {
    if (!isOnMessage(action)) return { ...when, action };
    return {
      ...when,
      get action(): MessageAction {
        return { ...action, message: names.event(action.message) };
      },
    };
  });
}

/** Converts a schedule from `scheduleFor` to plain data once its run is over. */
export function toPlainSchedule(schedule: Schedule): Schedule {
  return schedule.map((item) => ({ ...item }));
}

export function namesMessages(script: Schedule | ActionScript): boolean {
  return script.some(({ action }) => 'message' in action);
}

function isOnMessage(action: ScriptAction): action is NamedMessageAction {
  return 'message' in action;
}
