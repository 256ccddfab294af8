/** Multiple selections, which quizzes and scenes describe in the same words. */

/**
 * What a partly right selection lacks, to follow "Partly correct: ". Undefined if it's complete, or has no right option.
 * @param rights whether each option is right
 */
export function describeOmissions(rights: readonly boolean[], chosen: readonly number[]): string | undefined {
  const all = rights.filter(Boolean).length;
  const found = chosen.filter((option) => rights[option]).length;
  const wrong = chosen.length - found;
  if (found === 0 || found === all) return undefined;
  const missed = `you missed ${all - found} of the ${all} right answers`;
  const wrongOnes = wrong === 1 ? 'a wrong one' : `${wrong} wrong ones`;
  return wrong === 0 ? missed : `${missed}, and chose ${wrongOnes}`;
}
