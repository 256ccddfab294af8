/** A node's timer. Its entry in the queue is only a reminder to check it. The timer itself knows when it fires. */
import type { Micros } from './time.ts';
import type { EventId } from './trace.ts';

/** The engine's own timer, which ends the sync of a node that is blocked on a slow disk. */
export const DISK_TIMER = '#disk';

/** Begins the name of a timer with which a process waits for its disk in the background, as programs do. */
export const SYNC_TIMER = '#sync ';

export function isSyncTimer(name: string): boolean {
  return name.startsWith(SYNC_TIMER);
}

export class Timer {
  readonly name: string;
  /**
   * Whether the timer is pending. After it has fired or was cancelled, or after its node has crashed, its entry in the
   * queue is ignored.
   */
  isSet = false;
  setAt: Micros = 0;
  firesAt: Micros = 0;
  /** The event in whose step the timer was set. */
  cause: EventId = -1;
  /** Decides which comes first of several things due at the same time. */
  order = 0;
  /**
   * When its entry in the queue is due. If the timer is set again to a later time, the entry stays and is moved when it
   * comes up. So a timer that every message resets, such as an election timer, doesn't fill the queue.
   */
  queuedAt: Micros = 0;

  constructor(name: string) {
    this.name = name;
  }

  set(setAt: Micros, firesAt: Micros, order: number, cause: EventId): void {
    this.isSet = true;
    this.setAt = setAt;
    this.firesAt = firesAt;
    this.order = order;
    this.cause = cause;
  }

  isDueAt(time: Micros): boolean {
    return this.isSet && this.queuedAt === time && this.firesAt === time;
  }

  /** The timer came up while its node couldn't take it. It fires when the node can. */
  postpone(time: Micros): void {
    this.queuedAt = this.firesAt = time;
  }
}

export type TimerState = Readonly<Pick<Timer, 'name' | 'setAt' | 'firesAt' | 'cause' | 'order' | 'queuedAt'>>;

export function captureTimer({ name, setAt, firesAt, cause, order, queuedAt }: Timer): TimerState {
  return { name, setAt, firesAt, cause, order, queuedAt };
}

export function restoreTimer({ name, ...state }: TimerState): Timer {
  return Object.assign(new Timer(name), state, { isSet: true });
}

/** A timer that can't be changed, and so exists only in the queue. See `Alarms`. */
export interface Alarm {
  readonly name: string;
  readonly serial: number;
  readonly token: number;
  /** The life of the node in which it was set. */
  readonly life: number;
  readonly cause: EventId;
}
