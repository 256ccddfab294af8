/** Reads `text` to screen reader users each time it changes, without showing it. */
export function LiveRegion({ text }: { readonly text: string }) {
  return (
    <p role="status" aria-live="polite" class="visually-hidden">
      {text}
    </p>
  );
}

/**
 * Works like `LiveRegion`, but it interrupts other speech, for messages that nobody should miss. It stays on the page
 * while it is empty, because screen readers miss regions that appear together with their text.
 */
export function Alert({ text }: { readonly text: string }) {
  return (
    <p role={text === '' ? undefined : 'alert'} aria-live="assertive" aria-atomic="true" class="visually-hidden">
      {text}
    </p>
  );
}
