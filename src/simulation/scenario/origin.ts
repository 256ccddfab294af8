/**
 * Where a scenario's text comes from, which decides what the names in it mean. With an empty origin, no file is read.
 */
export interface ScenarioOrigin {
  /** The absolute path of the file with the text. A pack's own simulations come before those of others. */
  readonly near?: string | undefined;
  /** Reads a file that the text names. @throws UserError that says why it can't */
  readonly readFile?: (name: string) => string;
  /** The text of a design that comes with the scenario. It takes the place of any file. */
  readonly design?: string | undefined;
}
