/**
 * Remembers up to which keystroke each panel's work is stored, so that its page can send the rest again after a reload
 * (`typing-journal.ts`). In a browser, this record and the work are parts of one value, and so are stored together.
 */
import { digestOf } from '#engine/sim/digest.ts';
import type { ChannelOptions } from '#shared/contract/messaging/channel.ts';
import type { PanelContract } from '#shared/contract/messaging/protocol.ts';
import type { Stores } from '../storage/storage.ts';

/** How long a page's keystrokes wait for its panel to be opened again. */
const EXPIRY_MS = 7 * 86_400_000;

/** @param panel the panel's kind and subject */
export function trackTyping(
  { typedUntil, lastReset, deletions }: Pick<Stores, 'typedUntil' | 'lastReset' | 'deletions'>,
  panel: string,
): NonNullable<ChannelOptions<PanelContract>['typing']> {
  const subject = digestOf(panel);
  return {
    read: () => ({
      subject,
      savedUntil: typedUntil.get(subject) ?? 0,
      expiredUntil: Math.max(lastReset.get('lastReset') ?? 0, findLastDeletion(deletions), Date.now() - EXPIRY_MS),
    }),
    noteSaved: (at) => typedUntil.update(subject, Math.max(at, typedUntil.get(subject) ?? 0)),
  };
}

/**
 * A deletion doesn't say on which page its text was typed, so it ends the wait of all earlier keystrokes. One that was
 * imported from a clock that is ahead doesn't count, or no keystroke would be kept until that time.
 */
function findLastDeletion(deletions: Stores['deletions']): number {
  const now = Date.now();
  const times = deletions.keys().map((key) => deletions.get(key)?.at ?? 0);
  return Math.max(0, ...times.filter((at) => at <= now));
}
