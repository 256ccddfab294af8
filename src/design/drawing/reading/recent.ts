/** The text before an edit, the one after it, and one in between. */
const MAX_TEXTS = 3;

/** Keeps the results for the latest texts, so that an edit and the views that follow it share one reading. */
export function cacheRecent<Result>(read: (text: string) => Result, maxTexts = MAX_TEXTS): (text: string) => Result {
  const results = new Map<string, Result>();
  return (text) => {
    const result = results.get(text) ?? read(text);
    results.delete(text);
    results.set(text, result);
    if (results.size > maxTexts) results.delete(results.keys().next().value!);
    return result;
  };
}
