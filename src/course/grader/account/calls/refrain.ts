/** The shortest sequence that begins here and occurs at least three times in a row; otherwise the single sentence. */
export function refrainAt(
  sentences: readonly string[],
  position: number,
  maxLength: number,
): { readonly length: number; readonly times: number } {
  for (let length = 1; length <= maxLength; length++) {
    let end = position + length;
    while (end < sentences.length && sentences[end] === sentences[end - length]) end++;
    const times = Math.floor((end - position) / length);
    if (times >= 3) return { length, times };
  }
  return { length: 1, times: 1 };
}
