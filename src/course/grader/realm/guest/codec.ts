import type { Intrinsics } from './intrinsics.ts';

/** Creates values that wire text refers to, and that belong to a life. */
export interface Revivers {
  callback(id: number): unknown;
  promise(id: number): unknown;
  store(): unknown;
  context(): unknown;
  held(handle: number): unknown;
  errorClass(name: string): ErrorConstructor;
}

/**
 * Turns the guest's values into wire text and back; the counterpart of the host's `wire.ts`.
 * @param reportLoss gets the wire text of an error that names a class whose instances are stored or sent
 */
export function createCodec(
  intrinsics: Intrinsics,
  revive: Revivers,
  exportsOfError: (error: unknown) => string,
  reportLoss: (described: string) => void,
) {
  const { keys, hasOwn, isPrototypeOf, isArray, stringify, parse, is, defineProperty, getPrototypeOf } = intrinsics;
  const {
    String,
    BigInt,
    TypeError,
    ErrorPrototype,
    ObjectPrototype,
    mapSize,
    setSize,
    mapForEach,
    setForEach,
    getTime,
  } = intrinsics;
  const { mapSet, setAdd, slice, includes } = intrinsics;
  const DEEPEST = 64;
  const LARGEST = 200_000;

  interface Path {
    readonly value: object;
    readonly parent: Path | undefined;
    readonly depth: number;
  }

  const tagged = (name: string, content: string): string => `{"$":"${name}","v":${content}}`;
  const untagged = (name: string, content: string): string => (name === 'undefined' ? name : content);

  // Messages repeat the same few names of fields, and quoting them is a large part of encoding. A map's keys may be
  // data, so the table has a limit.
  const quotedNames = intrinsics.create(null) as Record<string, string | undefined>;
  let freeLetters = 20_000;
  const quoteName = (name: string): string => {
    const known = quotedNames[name];
    if (known !== undefined) return known;
    const quoted = `${stringify(name)}:`;
    if ((freeLetters -= quoted.length) > 0) quotedNames[name] = quoted;
    return quoted;
  };

  const isA = (brand: (value: unknown) => unknown, value: object): boolean => {
    try {
      brand(value);
      return true;
    } catch {
      return false;
    }
  };

  /** Whether one call of `stringify` can write an array, which is much faster than one for each item. */
  const isListOfStrings = (items: readonly unknown[]): items is string[] => {
    for (let i = 0; i < items.length; i++) if (typeof items[i] !== 'string') return false;
    return items.length > 1 && !('toJSON' in items);
  };

  const nameOf = (value: object): string => {
    const name: unknown = hasOwn(value, 'name') ? (value as { name: unknown }).name : '';
    return typeof name === 'string' ? name : '';
  };

  const lostClasses = intrinsics.create(null) as Record<string, boolean | undefined>;
  const noteLostClass = (prototype: object): void => {
    const owner: unknown = hasOwn(prototype, 'constructor') ? prototype.constructor : undefined;
    const name = typeof owner === 'function' ? nameOf(owner) : '';
    if (name === '' || lostClasses[name]) return;
    lostClasses[name] = true;
    const error = new intrinsics.Error(`a stored or sent ${name} comes back as a plain object, without its methods`);
    const descriptor = { __proto__: null, value: 'Loss' };
    defineProperty(error, 'name', descriptor);
    reportLoss(describe(error));
  };

  /**
   * @param lossy describes values that can't travel, to show or compare them; otherwise they are an error
   * @param tag writes what JSON can't express; `untagged` is for people to read
   * @throws TypeError that says what can't travel
   */
  const encode = (root: unknown, lossy: boolean, tag = tagged): string => {
    let size = 0;
    const refuse = (text: string, why: string): string => {
      if (lossy) return tag('opaque', stringify(text));
      throw new TypeError(`${text} isn’t plain data: ${why}.`);
    };
    const encodeObject = (value: object, parent: Path | undefined): string => {
      for (let path = parent; path; path = path.parent) {
        if (path.value === value) return refuse('[Circular]', 'it has a circular reference');
      }
      const depth = parent ? parent.depth + 1 : 0;
      if (depth > DEEPEST) return refuse('[…]', `it is nested more than ${DEEPEST} levels deep`);
      const path: Path = { value, parent, depth };
      if (isArray(value)) {
        if (size + value.length <= LARGEST && isListOfStrings(value)) {
          size += value.length;
          return stringify(value);
        }
        let text = '';
        for (let i = 0; i < value.length; i++) text += (i === 0 ? '' : ',') + encodeValue(value[i], path);
        return `[${text}]`;
      }
      const prototype = getPrototypeOf(value);
      if (prototype !== ObjectPrototype && prototype !== null) {
        if (isPrototypeOf(ErrorPrototype, value)) return tag('error', describe(value));
        if (isPrototypeOf(intrinsics.TimerHandle.prototype, value)) return encodeValue(+value, path);
        if (isA(mapSize, value)) {
          let text = '';
          mapForEach(value, (item, key) => {
            text += `${text === '' ? '' : ','}[${encodeValue(key, path)},${encodeValue(item, path)}]`;
          });
          return tag('map', `[${text}]`);
        }
        if (isA(setSize, value)) {
          let text = '';
          setForEach(value, (item) => {
            text += (text === '' ? '' : ',') + encodeValue(item, path);
          });
          return tag('set', `[${text}]`);
        }
        if (isA(getTime, value))
          return tag('date', intrinsics.isFinite(getTime(value)) ? `${getTime(value)}` : '"NaN"');
        if (typeof (value as { then?: unknown }).then === 'function')
          return refuse('[Promise]', 'a promise can’t be sent; await it first');
        if (!lossy) noteLostClass(prototype);
      }
      let text = '';
      const names = keys(value);
      for (let i = 0; i < names.length; i++) {
        const name = names[i] as string;
        text += `${i === 0 ? '' : ','}${quoteName(name)}${encodeValue((value as Record<string, unknown>)[name], path)}`;
      }
      return hasOwn(value, '$') ? tag('object', `{${text}}`) : `{${text}}`;
    };
    const encodeValue = (value: unknown, parent: Path | undefined): string => {
      if (++size > LARGEST) return refuse('[…]', `it has more than ${LARGEST} parts`);
      switch (typeof value) {
        case 'string':
          return stringify(value);
        case 'boolean':
          return value ? 'true' : 'false';
        case 'number':
          return intrinsics.isFinite(value) && !is(value, -0)
            ? `${value}`
            : tag('number', is(value, -0) ? '"-0"' : `"${value}"`);
        case 'undefined':
          return tag('undefined', 'null');
        case 'bigint':
          return tag('bigint', `"${value}"`);
        case 'symbol':
          return refuse(String(value), 'a symbol can’t be sent to another node');
        case 'function':
          return refuse(`[Function: ${nameOf(value) || 'anonymous'}]`, 'a function can’t be sent to another node');
        default:
          return value === null ? 'null' : encodeObject(value as object, parent);
      }
    };
    return encodeValue(root, undefined);
  };

  const decodeTagged = (name: unknown, content: unknown): unknown => {
    switch (name) {
      case 'undefined':
        return undefined;
      case 'number':
        return +(content as string);
      case 'bigint':
        return BigInt(content as string);
      case 'date':
        return new intrinsics.Date(+(content as number | string));
      case 'object':
        return decodeFields(content as Record<string, unknown>);
      case 'error': {
        const { name: errorName, message } = content as { name: string; message: string };
        const error = intrinsics.construct(intrinsics.Error, [message], revive.errorClass(errorName));
        const descriptor = { __proto__: null, value: errorName, writable: true, configurable: true };
        defineProperty(error, 'name', descriptor);
        return error;
      }
      case 'map': {
        const entries = content as [unknown, unknown][];
        const map = new intrinsics.Map<unknown, unknown>();
        for (let i = 0; i < entries.length; i++) {
          const entry = entries[i] as [unknown, unknown];
          mapSet(map, decodeNode(entry[0]), decodeNode(entry[1]));
        }
        return map;
      }
      case 'set': {
        const items = content as unknown[];
        const set = new intrinsics.Set<unknown>();
        for (let i = 0; i < items.length; i++) setAdd(set, decodeNode(items[i]));
        return set;
      }
      case 'callback':
        return revive.callback(content as number);
      case 'promise':
        return revive.promise(content as number);
      case 'store':
        return revive.store();
      case 'context':
        return revive.context();
      case 'held':
        return revive.held(content as number);
      default:
        return content;
    }
  };

  const decodeFields = (value: Record<string, unknown>): unknown => {
    const names = keys(value);
    for (let i = 0; i < names.length; i++) {
      const name = names[i] as string;
      const item = value[name];
      if (typeof item === 'object') value[name] = decodeNode(item);
    }
    return value;
  };

  const decodeNode = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (isArray(value)) {
      for (let i = 0; i < value.length; i++) value[i] = decodeNode(value[i]);
      return value;
    }
    if (hasOwn(value, '$')) {
      const { $: name, v: content } = value as { $: unknown; v: unknown };
      return decodeTagged(name, content);
    }
    return decodeFields(value as Record<string, unknown>);
  };

  /** Most values have no tag, and then nothing has to walk through them. */
  const decode = (text: string): unknown => (includes(text, '"$"') ? decodeNode(parse(text)) : parse(text));

  const textOf = (value: unknown, property: string): string => {
    try {
      const text: unknown = (value as Record<string, unknown>)[property];
      return typeof text === 'string' ? text : '';
    } catch {
      return '';
    }
  };

  const shown = (value: unknown): string => {
    try {
      return typeof value === 'string'
        ? value
        : typeof value === 'object' && value !== null
          ? encode(value, true, untagged)
          : String(value);
    } catch {
      return 'a value that throws when it is read';
    }
  };

  /** Returns the wire text of a `WireError` for whatever was thrown. */
  const describe = (thrown: unknown): string => {
    let isError = false;
    try {
      isError = typeof thrown === 'object' && isPrototypeOf(ErrorPrototype, thrown);
    } catch {
      // A proxy may throw here. It is described like any other value.
    }
    const name = isError ? textOf(thrown, 'name') || 'Error' : 'Thrown value';
    const message = isError ? textOf(thrown, 'message') : shown(thrown);
    const stack = isError ? textOf(thrown, 'stack') : '';
    return `{"name":${stringify(name)},"message":${stringify(message)},"stack":${stringify(stack)},"instanceOf":${exportsOfError(thrown)}}`;
  };

  return {
    encode,
    describe,
    shown,
    decode,
    /** The arguments of a call. */
    decodeList: (text: string): unknown[] => decode(text) as unknown[],
    /** How a call ended, see `WireOutcome`. */
    threw: (thrown: unknown): string => `t${describe(thrown)}`,
    returned: (value: unknown): string => (value === undefined ? 'v' : `v${encode(value, true)}`),
    /** The value of the host's outcome, or the error if `isThrown`. */
    held: (outcome: string): unknown => (outcome.length === 1 ? undefined : decode(slice(outcome, 1))),
    isThrown: (outcome: string): boolean => outcome[0] === 't',
  };
}

export type Codec = ReturnType<typeof createCodec>;
