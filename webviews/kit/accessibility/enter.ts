/**
 * Lets Enter submit a form from any of its fields. Browsers do that only for a native submit button, which the
 * library's isn't, and never from a list.
 */
export function submitOnEnter(event: KeyboardEvent & { readonly currentTarget: HTMLFormElement }): void {
  const { key, isComposing, target, currentTarget } = event;
  if (key !== 'Enter' || isComposing || !(target instanceof Element) || !target.matches('input, select')) return;
  event.preventDefault();
  currentTarget.requestSubmit();
}
