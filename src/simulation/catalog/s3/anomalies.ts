/** Finds stale reads and lost updates in the answers that applications got. */
import type { S3Note } from '../../../engine/protocols/s3/messages.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { EventId } from '../../../engine/sim/trace.ts';
import type { Noted } from '../kit/notes.ts';

/** A write that its application knows to have succeeded. */
interface Write {
  readonly event: EventId;
  readonly client: NodeId;
  readonly serial: number;
  readonly version: number;
  /** The version that the application had last seen, if any. */
  readonly basedOn: number | undefined;
}

export interface Anomaly {
  readonly kind: 'stale-read' | 'lost-update';
  /** The answer that reveals it. */
  readonly event: EventId;
  /** The application that didn't see a write, and that write. */
  readonly client: NodeId;
  readonly missed: Write;
}

export function* anomaliesIn(notes: readonly Noted<S3Note>[]): Generator<Anomaly> {
  const calls = new Map<NodeId, EventId>();
  const writes = new Map<string, readonly Write[]>();
  const seen = new Map<string, number>();
  for (const { note, node: client, event } of notes) {
    if (note.note === 'called') calls.set(client, event);
    if (note.note !== 'answered' || note.request === 'LIST' || note.request === 'UploadPart') continue;
    const { key, serial, request, entries } = note;
    const version = entries[0]?.version ?? 0;
    const basedOn = seen.get(`${client} ${key}`);
    const others = writes.get(key) ?? [];
    seen.set(`${client} ${key}`, version);
    if (request === 'GET') {
      const missed = others.findLast((other) => other.version > version && other.event < calls.get(client)!);
      if (missed) yield { kind: 'stale-read', event, client, missed };
    } else if (version > 0) {
      const write: Write = { event, client, serial, version, basedOn };
      for (const other of others) {
        // Answers don't have to arrive in the order of the writes.
        const [missed, later] = other.version < version ? [other, write] : [write, other];
        if (missed.version > (later.basedOn ?? Infinity))
          yield { kind: 'lost-update', event, client: later.client, missed };
      }
      writes.set(key, [...others, write]);
    }
  }
}
