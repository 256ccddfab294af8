/** A store of values by key, like VS Code's Memento. */
export interface Kept<Value = unknown> {
  /** Lists the keys in the order of writing, the latest last. */
  keys(): readonly string[];
  get(key: string): Value | undefined;
  /** Stores a value. Passing undefined removes the value. */
  update(key: string, value: Value | undefined): Thenable<void>;
}
