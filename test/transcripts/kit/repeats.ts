/** Shortens what a panel says again and again. Each abbreviation has one reading, so no fact is lost. */
import { linesOf, type Lines } from './transcript.ts';

/** Lines at the margin stay whole: they are the story. */
export async function* withoutRepeats(played: Lines): AsyncIterable<string> {
  const [sentences, entries] = [new Sentences(), new Entries()];
  const text = (await linesOf(played)).join('\n');
  for (const line of withSameSources(withBroadcasts(text)).split('\n'))
    yield line.startsWith(' ') ? sentences.shorten(entries.shorten(line)) : line;
}

/** The same message to one node after another. */
const BROADCAST = /^ {2}now: (\S+) → \S+: (.*)(?:\n {2}now: \1 → \S+: \2$)+/gm;

function withBroadcasts(text: string): string {
  return text.replaceAll(BROADCAST, (sends, from: string, message: string) => {
    const receivers = sends.match(/(?<=^ {2}now: \S+ → )\S+(?=:)/gm) ?? [];
    return `  now: ${from} → ${receivers.join(', ')}: ${message}`;
  });
}

/** The source in a citation at the end of a line. */
const SOURCE = /(?<=[.?] \[)[^,[\]\n]+(?=, [^[\]\n]+\]$)/gm;

function withSameSources(text: string): string {
  let last = '';
  return text.replaceAll(SOURCE, (source) => (source === last ? 'ibid.' : (last = source)));
}

/** Begins after a subject, a dash or another sentence. */
const SENTENCE = /(?<=^[^:]*: |— |[.?] )(?:(?! — ).)+?[.?](?= |$)/g;
const FEWEST_WORDS = 4;

/** The first words of a sentence and `...` stand for the last whole sentence that began with them. */
class Sentences {
  private readonly lastBeginningWith = new Map<string, string>();

  shorten(line: string): string {
    return line.replaceAll(SENTENCE, (sentence) => {
      const words = sentence.split(' ');
      const beginnings = words.map((_, count) => words.slice(0, count).join(' ')).slice(FEWEST_WORDS, -1);
      const known = beginnings.find((beginning) => this.lastBeginningWith.get(beginning) === sentence);
      if (known !== undefined) return `${known}...`;
      for (const beginning of beginnings) this.lastBeginningWith.set(beginning, sentence);
      return sentence;
    });
  }
}

/** After an entry of a log, `(4 as before)` stands for the four that followed it when they were last listed. */
class Entries {
  private readonly successors = new Map<string, string>();

  shorten(line: string): string {
    const [, subject, list] = /^(.*?: )(\[.*)$/.exec(line) ?? [];
    if (list === undefined) return line;
    const all = list.split(/, (?=\[)/);
    const runs: string[][] = [];
    for (const [at, entry] of all.entries()) {
      if (at > 0 && this.successors.get(all[at - 1] ?? '') === entry) runs.at(-1)?.push(entry);
      else runs.push([entry]);
    }
    for (const [at, entry] of all.slice(1).entries()) this.successors.set(all[at] ?? '', entry);
    const shortened = runs.map((run) => (run.length > 2 ? `${run[0]} (${run.length - 1} as before)` : run.join(', ')));
    return `${subject}${shortened.join(', ')}`;
  }
}
