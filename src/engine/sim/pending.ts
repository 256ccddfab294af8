import type { Alarm, Timer } from './timer.ts';
import type { Envelope, EventId } from './trace.ts';

/** An input from outside that hasn't been taken yet. */
export interface PendingInput {
  readonly command: string;
  readonly cause: EventId;
}

/** An item in the queue. Its tag says which type it has. */
export type Pending<Message> = Envelope<Message> | Timer | Alarm | PendingInput;
