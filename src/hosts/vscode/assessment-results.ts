/** How a module's assessment went, in a few words. */
import type { VsCode } from './host.ts';

export function assessmentInWords({ l10n }: VsCode, results: readonly number[]): string {
  const [before, ...later] = results.map((share) => Math.round(share * 100));
  const after = later.at(-1);
  if (before === undefined) return l10n.t('not taken yet');
  return after === undefined ? l10n.t('{0}% right', before) : l10n.t('{0}% right at first, {1}% now', before, after);
}
