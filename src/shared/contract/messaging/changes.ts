/**
 * How a panel's state has changed. Changes are much smaller than the whole state. The state that they produce shares
 * all unchanged parts with the previous one, so components render again only if their own part has changed. States are
 * plain data, as in JSON.
 */
import * as v from 'valibot';

/**
 * A new value; a record with the changes of some of its fields; or a list that says where each of its items came from.
 */
export type ValueChange =
  | { readonly to: unknown }
  | {
      readonly parts: readonly (readonly [name: string, change: ValueChange])[];
      /** The names of all of the record's fields, in their order, if any has been added or removed. */
      readonly names?: readonly string[];
    }
  | { readonly items: readonly ItemChange[] };

/** The item's index in the old list, and its change if there is one. */
type ItemChange = number | readonly [before: number, change: ValueChange];

/**
 * This validator is written by hand, because this runs many times a second and a schema would take longer than
 * everything else together.
 */
export const ValueChange = v.custom<ValueChange>(isChange);

function isChange(value: unknown): boolean {
  if (!isRecord(value)) return false;
  if ('to' in value) return true;
  if ('items' in value)
    return Array.isArray(value.items) && value.items.every((item) => isIndex(item) || isPair(item, isIndex));
  if ('names' in value && !(Array.isArray(value.names) && value.names.every(isName))) return false;
  return Array.isArray(value.parts) && value.parts.every((part) => isPair(part, isName));
}

function isName(value: unknown): boolean {
  return typeof value === 'string';
}

function isIndex(value: unknown): boolean {
  return Number.isInteger(value);
}

function isPair(value: unknown, isFirst: (first: unknown) => boolean): boolean {
  return Array.isArray(value) && isFirst(value[0]) && isChange(value[1]);
}

/** The change that turns one value into another; null if they are equal. */
export function computeChange(before: unknown, after: unknown): ValueChange | null {
  if (before === after) return null;
  if (Array.isArray(before) && Array.isArray(after)) return changeOfList(before, after);
  if (isRecord(before) && isRecord(after)) return changeOfRecord(before, after);
  return { to: after };
}

/**
 * Applies a change to a value.
 * @param before isn't modified
 */
export function applyChange(before: unknown, change: ValueChange | null): unknown {
  if (change === null) return before;
  if ('to' in change) return change.to;
  if ('items' in change) return change.items.map((item) => changedItem(before as readonly unknown[], item));
  const record = before as Plain;
  const after = change.names ? Object.fromEntries(change.names.map((name) => [name, record[name]])) : { ...record };
  for (const [name, part] of change.parts) after[name] = applyChange(after[name], part);
  return after;
}

/** Data equal to `after` that reuses the objects of `before` for all unchanged parts. */
export function shareUnchanged<Data>(before: unknown, after: Data): Data {
  return applyChange(before, computeChange(before, after)) as Data;
}

export function isSameData(one: unknown, other: unknown): boolean {
  return computeChange(one, other) === null;
}

type Plain = Record<string, unknown>;

function isRecord(value: unknown): value is Plain {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function changeOfRecord(before: Plain, after: Plain): ValueChange | null {
  const names = Object.keys(after);
  let hasSameFields = names.length === Object.keys(before).length;
  const parts: [string, ValueChange][] = [];
  for (const name of names) {
    // JSON can't carry a change to undefined.
    if (after[name] === undefined && before[name] !== undefined) return { to: after };
    const isKnown = Object.hasOwn(before, name);
    hasSameFields &&= isKnown;
    const change = computeChange(isKnown ? before[name] : undefined, after[name]);
    if (change !== null) parts.push([name, change]);
  }
  if (!hasSameFields) return { parts, names };
  return parts.length === 0 ? null : { parts };
}

/** When an item disappears, as a message does on arrival, the ones after it move up. So items are matched by id. */
function changeOfList(before: readonly unknown[], after: readonly unknown[]): ValueChange | null {
  let places: ReadonlyMap<unknown, number> | undefined;
  const placeOf = (id: unknown): number | undefined =>
    (places ??= new Map(before.map((item, index) => [idOf(item), index]))).get(id);
  const items = after.map((item, index): ItemChange => {
    const id = idOf(item);
    const at = id === idOf(before[index]) ? index : placeOf(id);
    // A new item takes less time to read than its differences from an unrelated one.
    if (at === undefined || at >= before.length) return [index, { to: item }];
    const change = computeChange(before[at], item);
    return change === null ? at : [at, change];
  });
  return items.length === before.length && items.every((item, index) => item === index) ? null : { items };
}

function changedItem(before: readonly unknown[], item: ItemChange): unknown {
  return typeof item === 'number' ? before[item] : applyChange(before[item[0]], item[1]);
}

/** A log entry's index serves as its id. */
function idOf(item: unknown): unknown {
  const id = isRecord(item) ? (item['id'] ?? item['index']) : undefined;
  return typeof id === 'object' ? undefined : id;
}
