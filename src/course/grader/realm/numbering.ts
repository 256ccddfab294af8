/** How the calls, objects and callbacks of a life are numbered for a program in another language. */

const CALLBACK = '{"$":"callback","v":';
const ASYNC_CALLBACK = '{"$":"async","v":';
const CALLBACKS = /\{"\$":"callback","v":(\d+)\}/g;

export interface Numbering {
  /** Returns the number for a new call or object. */
  next(): number;
  /** Replaces the tests' numbers of the callbacks in wire text with the program's. */
  translate(text: string): string;
  /** Returns the tests' number of a callback. */
  callbackOf(number: number): number;
  /** Whether the life may have got a callback. */
  hasCallbacks(): boolean;
}

/** Numbers that are unique among all lives of a run. A program may rely on that unless it knows the shortcuts. */
export function createSharedNumbering(): Numbering {
  let last = 0;
  return { next: () => ++last, translate: (text) => text, callbackOf: (number) => number, hasCallbacks: () => true };
}

/**
 * Numbers that start over in each life, so that two lives with the same history get the same messages.
 * @param isAsync whether the program may call a callback without waiting for its promise
 */
export function createOwnNumbering(isAsync: (callback: number) => boolean): Numbering {
  let last = 0;
  const callbacks: number[] = [];
  const numbers = new Map<string, number>();
  const renumber = (_: string, id: string): string => {
    if (!numbers.has(id)) numbers.set(id, callbacks.push(Number(id)) - 1);
    return `${isAsync(Number(id)) ? ASYNC_CALLBACK : CALLBACK}${numbers.get(id)}}`;
  };
  return {
    next: () => ++last,
    translate: (text) => (text.includes(CALLBACK) ? text.replace(CALLBACKS, renumber) : text),
    callbackOf: (number) => callbacks[number] ?? -1,
    hasCallbacks: () => callbacks.length > 0,
  };
}
