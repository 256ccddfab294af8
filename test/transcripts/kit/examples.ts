/**
 * Transcripts that hold their own input, like the data-driven tests of etcd's raft. An example is a title after `=== `,
 * its input, a line `---`, and what comes of it. To add one, write the first three and accept the transcript.
 */
import { keptText, linesOf, transcripts, type Lines } from './transcript.ts';

/** @param relative as in `transcripts` @param play yields what comes of one example's input */
export function examples(
  relative: string,
  names: readonly string[],
  play: (input: string, name: string) => Lines,
): void {
  transcripts(relative, names, async function* (name) {
    for (const example of keptText(relative, name).split(/^=== /m).slice(1)) {
      const [title, ...lines] = example.slice(0, example.search(/^---$/m)).trimEnd().split('\n');
      yield* [`=== ${title}`, ...lines, '---', ...(await linesOf(play(lines.join('\n'), name))), ''];
    }
  });
}
