/** The fields of an ID, and what the tests record about the call that returned it. */
import type { Call, Details, Evidence } from 'dsim/grading';
import { cite, type Found } from '../../../../../shared-tests/patterns/evidence.ts';

export const timestampOf = (id: number): number => Math.floor(id / 4_096);
export const workerOf = (id: number): number => Math.floor(id / 64) % 64;
export const sequenceOf = (id: number): number => id % 64;
export const fieldsOf = (id: number): string =>
  `timestamp ${timestampOf(id)}, worker ${workerOf(id)}, sequence ${sequenceOf(id)}`;

export interface Request {
  readonly call: Call;
  /** The earliest and the latest time that the clock has shown while the call was going on. */
  earliest: number;
  latest: number;
  /** How many crashes came before the call. */
  readonly crashes: number;
  /** Whether the call began while another call was waiting. */
  readonly overlaps: boolean;
  /** Whether another call began while this one was waiting. */
  isOverlapped: boolean;
  /** When the call began, in virtual time, which the wall clock doesn't affect. */
  readonly begun: number;
  /** The first reading of the clock as the call began. */
  readonly reading: Found;
  returned?: number;
}

export interface Issued extends Readonly<Request> {
  readonly id: number;
}

export interface Finding extends Details {
  readonly message: string;
}

export function citeId({ call, id }: Issued, role: 'context' | 'failure'): Evidence {
  return cite[role](call.event?.end, fieldsOf(id));
}
