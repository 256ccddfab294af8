/** Loading takes well under a second. If it stands still, as on a network drive that is gone, users should hear of it. */

export const SLOW_SECONDS = 10;

/** Calls back once if loading takes longer than `SLOW_SECONDS`, and keeps waiting for it. */
export async function watchLoading<Result>(loading: Promise<Result>, onSlow?: () => void): Promise<Result> {
  const timer = onSlow && setTimeout(onSlow, SLOW_SECONDS * 1_000);
  try {
    return await loading;
  } finally {
    clearTimeout(timer);
  }
}
