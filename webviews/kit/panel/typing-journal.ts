/**
 * Keeps the latest keystrokes in the page's local storage, until the extension has surely stored them. A browser ends the
 * extension without notice, and VS Code stores its data only after a delay, whereas local storage is written at once.
 */
import * as v from 'valibot';
import { WebviewMessage, type TypingRecord } from '#shared/contract/messaging/protocol.ts';
import { withStorage } from './local-storage.ts';

const PREFIX = 'typing/';
/** If the page still lives after this long, so does the extension, and it has stored the keystroke. */
const STORED_AFTER_MS = 10_000;

const Entry = v.pipe(v.string(), v.parseJson(), v.object({ at: v.number(), message: WebviewMessage }));
type Entry = v.InferOutput<typeof Entry>;

export class TypingJournal {
  private readonly prefix: string;
  private readonly post: (message: WebviewMessage) => void;
  private latest: number;

  /** Forgets what has expired on any page. */
  constructor({ subject, savedUntil, expiredUntil }: TypingRecord, post: (message: WebviewMessage) => void) {
    this.prefix = `${PREFIX}${subject}/`;
    this.post = post;
    this.latest = savedUntil;
    for (const [key, { at }] of readEntries(PREFIX)) {
      if (at <= expiredUntil) forget(key, at);
      else if (key.startsWith(this.prefix)) this.noteEntry(key, at);
    }
  }

  /** Call it after sending a message that has the whole text of a field. */
  record(field: string, message: WebviewMessage): void {
    const key = `${this.prefix}${field}`;
    const at = Math.max(Date.now(), this.latest + 1);
    withStorage((storage) => storage.setItem(key, JSON.stringify({ at, message })));
    this.noteEntry(key, at);
    this.post({ kind: 'typed', at });
  }

  /** The messages that the extension hasn't stored, the oldest first. */
  listUnsaved({ savedUntil }: TypingRecord): Entry[] {
    return readEntries(this.prefix)
      .map(([, entry]) => entry)
      .filter(({ at }) => at > savedUntil)
      .toSorted((one, other) => one.at - other.at);
  }

  private noteEntry(key: string, at: number): void {
    this.latest = Math.max(this.latest, at);
    setTimeout(() => forget(key, at), STORED_AFTER_MS);
  }
}

/** A later keystroke in the same field stays. */
function forget(key: string, at: number): void {
  withStorage((storage) => {
    const entry = v.safeParse(Entry, storage.getItem(key));
    if (entry.success && entry.output.at === at) storage.removeItem(key);
  });
}

function readEntries(prefix: string): (readonly [key: string, entry: Entry])[] {
  return (withStorage((storage) => Object.entries(storage)) ?? []).flatMap(([key, stored]) => {
    const entry = key.startsWith(prefix) && v.safeParse(Entry, stored);
    return entry && entry.success ? [[key, entry.output] as const] : [];
  });
}
