/**
 * Runs once the page shows the state that has just been set, and before the next key is handled. Use it to move the
 * focus: a busy machine can handle several keys before it draws a frame.
 */
export function afterRender(run: () => void): void {
  // Preact has queued its own microtask before this one.
  queueMicrotask(run);
}
