/** Passes the texts that differ from their files from a test to the runner, which reports and saves them. */

export interface ChangedText {
  /** The path from the checkout's root, with forward slashes. */
  readonly file: string;
  /** The file's whole new content. */
  readonly text: string;
}

let listener: ((changed: ChangedText) => void) | undefined;

/** Sends the changed texts to `receive` while `run` lasts, and lets their tests go on. */
export async function collectChangedTexts<Result>(
  receive: (changed: ChangedText) => void,
  run: () => Promise<Result>,
): Promise<Result> {
  const outer = listener;
  listener = receive;
  try {
    return await run();
  } finally {
    listener = outer;
  }
}

/** @throws if nobody collects changed texts, as in mutation testing, so that a change can never pass unnoticed */
export function reportChangedText(changed: ChangedText): void {
  if (!listener) throw new Error(`The output differs from ${changed.file}.`);
  listener(changed);
}
