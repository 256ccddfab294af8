/** Proposes the load in a board's notes as the load of its design. */
import { checkComment } from '../reading/checks.ts';
import { hasDefaultLoad, loadInNotes, sendersIn } from '../reading/noted-load.ts';
import { readDesign } from '../reading/read-design.ts';
import { formatPhrase } from '../reading/values.ts';
import { requestRate } from '../../report/words.ts';
import { quoteLabel } from './doubts.ts';
import type { ImportedGraph } from './graph.ts';

/** The flowchart with that load and a request to check it, unless its users have a load of their own. */
export function withNotedLoad(flowchart: string, { notes }: ImportedGraph): string {
  const load = loadInNotes(notes.map(({ label }) => label));
  if (!load) return flowchart;
  const reading = readDesign(flowchart);
  const senders = reading.isDesign ? sendersIn(reading) : [];
  if (senders.length === 0 || !senders.every(hasDefaultLoad)) return flowchart;
  const ids = senders.map(({ id }) => id);
  const limit = load.isCapped ? ` We run at most ${requestRate(load.rate)}.` : '';
  const lines = [
    ...ids.map((id) => `%% ${id}: ${formatPhrase('rate', Math.ceil(load.rate / ids.length))}`),
    checkComment({ about: 'load', ids, text: `We took the load from the note ${quoteLabel(load.line)}.${limit}` }),
  ];
  return flowchart + lines.map((line) => `  ${line}\n`).join('');
}
