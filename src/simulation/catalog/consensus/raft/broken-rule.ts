import { say, type PlainLine } from '../../kit/views/network.ts';

/** The line of a card that names the rule which would have stopped a server. A lost disk breaks no rule, and has none. */
export function citeBrokenRule(flaw: { readonly rule: string } | undefined): PlainLine[] {
  return flaw ? [say(`Switched off: ${flaw.rule}`)] : [];
}
