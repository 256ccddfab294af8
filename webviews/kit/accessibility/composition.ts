/** Keeps the keys of an input method from the page. Its Enter accepts a word, and must not submit the unfinished text. */
export function ignoreComposingKeys(): void {
  document.addEventListener('keydown', (event) => event.isComposing && event.stopPropagation(), { capture: true });
}
