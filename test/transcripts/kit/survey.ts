/** Sums up more sights than anybody could read: in a sample of their sentences, and in digests. */
import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import type { Sight } from './sights.ts';

/** Writes out what the digests stand for, to find out why one has changed. */
const spellsOut = process.env['DSM_SPELL_OUT'] !== undefined;

export class Survey {
  private readonly parts = new Map<string, Set<string>>();
  private readonly said = new Set<string>();

  add(sights: Iterable<Sight>): void {
    for (const [part, data, sentences = []] of sights) {
      if (data === undefined) continue;
      const seen = this.parts.get(part) ?? new Set();
      this.parts.set(part, seen.add(JSON.stringify(data)));
      for (const text of sentences) if (text) this.said.add(text);
    }
  }

  /**
   * One sentence of each kind that isn't in `earlier`. Sentences are of one kind if only their names, numbers and
   * quotations differ.
   */
  *samples(earlier: string, names: ReadonlySet<string>): Iterable<string> {
    const kindOf = (sentence: string): string =>
      (sentence.replaceAll(/\(.*?\)|“.*?”|".*?"/g, '').match(/[\w-]+/g) ?? [])
        .filter((word) => word.length > 3 && !/\d/.test(word) && !names.has(word))
        .map((word) => word.toLowerCase().replace(/s$/, ''))
        .join(' ');
    const known = new Set(sentencesOf(earlier).map(kindOf));
    const isNew = (sentence: string): boolean => known.size < known.add(kindOf(sentence)).size;
    for (const text of this.said) {
      const fresh = sentencesOf(text).filter(isNew);
      if (fresh.length > 0) yield `  ${fresh.join(' ')}`;
    }
  }

  *digests(): Iterable<string> {
    for (const [part, seen] of this.parts) {
      for (const text of seen) assert.doesNotMatch(text, /undefined|\bNaN\b|\[object /);
      if (spellsOut) yield* [...seen].map((text) => `${part}: ${text}`);
      else yield `Digest of ${part}: ${hash('sha1', [...seen].join('\n')).slice(0, 8)}`;
    }
  }
}

function sentencesOf(text: string): readonly string[] {
  return text.split(/(?<=[.?]) | — |\n|(?<=waits|STUCK|Predict at [\d.]+ s): /);
}
