/** The arrows of a request. Each fleet behind the front ends takes one arrow, however many of its nodes are asked. */
import type { TracedRequest } from '../../../shared/contract/views/architecture.ts';
import type { Arrow } from '../../../shared/contract/views/board.ts';
import { APPLICATIONS, DISKS, INDEX, JOURNAL, WITNESSES } from '../../../engine/protocols/s3-inside/layout.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import { arrow, boldArrow, idOf } from '../kit/views/board.ts';
import { toneOfAttempt } from '../kit/views/sketch.ts';

const FLEETS = Object.entries({ disks: DISKS, index: INDEX, journal: JOURNAL, witnesses: WITNESSES });

const cardOf = (node: NodeId): string => FLEETS.find(([, nodes]) => nodes.includes(node))?.[0] ?? idOf(node);

/** A GET that finds its cache stale is drawn with the PUT that made it so. */
export function pathOfRequest(request: TracedRequest, all: readonly TracedRequest[]): Arrow[] {
  const own = arrowsOf(request, true);
  if (!own.some(({ from, tone }) => from === 'witnesses' && tone === 'warning')) return own;
  const write = all.findLast(({ id, steps }) => id < request.id && steps.some(({ isCommit }) => isCommit));
  const earlier = (write ? arrowsOf(write, false) : [])
    .filter(({ to }) => to !== 'disks' && !APPLICATIONS.map(idOf).includes(to))
    .map(({ from, to, text }, place) => arrow(from, to, 'good', place === 0 ? `earlier: ${text}` : text));
  return [...earlier, ...own];
}

/** @param isNumbered whether a word follows its step's number, which tells the order of arrows that leave one card */
function arrowsOf({ steps, skipped }: TracedRequest, isNumbered: boolean): Arrow[] {
  const last = steps.at(-1)?.attempt ?? 0;
  const commit = steps.findLast(({ isCommit }) => isCommit);
  return steps.flatMap(({ arrows, attempt, tone, word: name = '' }, place): Arrow | [] => {
    const word = isNumbered && name ? `${skipped + place + 1}. ${name}` : name;
    const landed = arrows.filter(({ fate }) => fate !== 'in flight');
    const [first] = landed;
    if (!first || attempt < last - 1) return [];
    const [from, to] = [cardOf(first.sender), cardOf(first.receiver)];
    if (from === to) return [];
    const lost = landed.filter(({ fate }) => fate === 'lost').length;
    if (lost === arrows.length) return boldArrow(from, to, 'bad', '✗ lost', true);
    if (from === 'witnesses') return arrow(from, to, tone, word);
    if (APPLICATIONS.includes(first.receiver))
      return tone === 'warning' ? arrow(from, to, 'bad', `${word} ✗`) : arrow(from, to, 'good', `${word} ✓`);
    if (to === 'index' && attempt === commit?.attempt) return boldArrow(from, to, 'good', '✓ commit');
    if (lost > 0) return boldArrow(from, to, 'warning', `${word}: ${arrows.length - lost} of ${arrows.length}`);
    return from === 'journal'
      ? arrow(from, to, 'plain', word)
      : boldArrow(from, to, toneOfAttempt(attempt - steps[0]!.attempt), word);
  });
}
