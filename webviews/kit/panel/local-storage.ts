/** Returns undefined without storage: a browser may deny it to a frame, and a full one throws on a write. */
export function withStorage<Result>(use: (storage: Storage) => Result): Result | undefined {
  try {
    return use(localStorage);
  } catch {
    return undefined;
  }
}
