/** The key in the global state of an exercise that waits for a folder to open. */
export const PENDING_START = 'pendingExercise';
