/** How much room the panel has. */
import { signal, type ReadonlySignal } from '@preact/signals';

/** Whether the texts have a column of their own, as in wide.css. */
export function hasTwoColumns(): ReadonlySignal<boolean> {
  return matching('(min-width: 900px)');
}

/** Too narrow for insets beside the network, and too low for both of them above a whole question. */
export function isCramped(): ReadonlySignal<boolean> {
  return matching('(max-width: 740px) and (max-height: 840px)');
}

function matching(condition: string): ReadonlySignal<boolean> {
  const query = matchMedia(condition);
  const matches = signal(query.matches);
  query.addEventListener('change', () => (matches.value = query.matches));
  return matches;
}
