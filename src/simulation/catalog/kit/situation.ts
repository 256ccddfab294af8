/** Helps a simulation say how things stand. */
import type { Reference } from '../../../shared/contract/simulation.ts';
import type { TraceEvent } from '../../../engine/sim/trace.ts';
import type { Narration } from './definition.ts';

export function toNarration(title: string, explanation: string, reference: Reference | null = null): Narration {
  return { title, explanation, reference };
}

/** An event's note; undefined for any other kind of event. */
export function noteOf<Note>({ kind, payload }: TraceEvent): Note | undefined {
  return kind === 'note' ? (payload as Note) : undefined;
}
