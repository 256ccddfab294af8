/** What completion offers. */

export interface Completion {
  readonly text: string;
  readonly meaning: string;
  /** How many characters before the cursor it replaces. */
  readonly replaces: number;
}

export type Phrase = Omit<Completion, 'replaces'>;

export function matching(phrases: readonly Phrase[], typed: string): readonly Completion[] {
  const fits = ({ text }: Phrase): boolean => text.toLowerCase().startsWith(typed.toLowerCase());
  return phrases.filter(fits).map((phrase) => ({ ...phrase, replaces: typed.length }));
}

export const plain = (text: string): Phrase => ({ text, meaning: '' });
