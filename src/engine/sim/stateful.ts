/** How the engine copies the memory of a process or a monitor, for checkpoints and for the state search. */

/** The objects that another one is made of, by name. Each has a state of its own. */
export type StatefulParts = Readonly<Record<string, Stateful | readonly Stateful[]>>;

type Fields = Record<string, unknown>;

const NO_PARTS: StatefulParts = {};

/**
 * Keeps everything that changes in one record, `state`, and so can be captured and restored without code of its own.
 *
 * Code may assign to the record's fields, and change an array, map or set that is one of them: capturing copies those.
 * Anything deeper is shared with earlier captures, so it must be replaced instead of changed. That keeps a capture
 * cheap, however long a history the state holds.
 */
export abstract class Stateful {
  abstract state: object;

  /** The object's parts are captured beside the fields of `state`, under these names, and restored in place. */
  protected get parts(): StatefulParts {
    return NO_PARTS;
  }

  /** @returns plain data that never changes */
  capture(): Readonly<this['state']> {
    const captured: Fields = { ...this.state };
    for (const name in captured) captured[name] = copyOf(captured[name]);
    for (const [name, part] of Object.entries(this.parts))
      captured[name] = part instanceof Stateful ? part.capture() : part.map((each) => each.capture());
    return captured as this['state'];
  }

  restore(captured: unknown): void {
    const { parts } = this;
    const state: Fields = {};
    for (const [name, value] of Object.entries(captured as Fields)) {
      const part = parts[name];
      if (!part) state[name] = copyOf(value);
      else if (part instanceof Stateful) part.restore(value);
      else part.forEach((each, index) => each.restore((value as readonly unknown[])[index]));
    }
    this.state = state;
  }
}

function copyOf(value: unknown): unknown {
  if (typeof value !== 'object') return value;
  if (Array.isArray(value) || value instanceof Int32Array) return value.slice();
  if (value instanceof Map) return new Map(value);
  return value instanceof Set ? new Set(value) : value;
}
