/** The words of a simulation that occur only with some choices of a parameter, such as the messages of one protocol. */

export type ChoiceWordKind = 'message' | 'timer' | 'event' | 'role';

export interface ChoiceWords {
  readonly parameter: string;
  /** The indexes of the choices. */
  readonly choices: readonly number[];
  /** A word that several entries of a parameter list occurs with the choices of each. */
  readonly words: Readonly<Partial<Record<ChoiceWordKind, readonly string[]>>>;
  /** Maps each word that these choices lack to the word to write instead, and to a sentence that says why. */
  readonly replacements?: Readonly<Record<string, readonly [word: string, reason: string]>>;
}

/** The choices of a parameter with which a word occurs; undefined if it doesn't depend on that parameter. */
export function choicesWith(
  entries: readonly ChoiceWords[],
  parameter: string,
  kind: ChoiceWordKind,
  name: string,
): readonly number[] | undefined {
  const own = entries.filter((entry) => entry.parameter === parameter && entry.words[kind]?.includes(name));
  return own.length === 0 ? undefined : own.flatMap(({ choices }) => choices).toSorted((one, other) => one - other);
}
