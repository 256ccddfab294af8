/** Writes a program's data for people, as in `proposal (ballot 13, value x)`. */
import { counted } from '#shared/util/numbers.ts';

export type NamedValue = readonly [name: string, value: unknown];

/** In a label or a sentence, a longer value is abbreviated. */
export const MAX_VALUE_LENGTH = 40;
/** Data may refer to itself. */
const MAX_DEPTH = 6;

export function hasFields(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Anything but an object counts as a single field, `value`. */
export function entriesOf(value: unknown): readonly NamedValue[] {
  if (value === undefined) return [];
  return hasFields(value) ? Object.entries(value) : [['value', value]];
}

/** @param maxLength a longer list is only counted, and a longer text is cut */
export function formatValue(value: unknown, maxLength = Infinity, depth = 0): string {
  if (typeof value === 'string') return abbreviate(value, maxLength) || '""';
  if (typeof value === 'number' || typeof value === 'boolean' || typeof value === 'bigint') return String(value);
  if (typeof value !== 'object' || value === null) return 'none';
  if (depth === MAX_DEPTH) return '…';
  if (Array.isArray(value) || value instanceof Set) {
    const items = [...value].map((item) => formatValue(item, maxLength, depth + 1));
    const text = `[${items.join(', ')}]`;
    if (text.length <= maxLength || items.length === 1) return text;
    // Bytes arrive as a list of numbers, and their count would read like the length of the log that they encode.
    const areNumbers = [...value].every((item) => typeof item === 'number');
    return `[${areNumbers ? counted(items.length, 'number') : counted(items.length, 'entry', 'entries')}]`;
  }
  const entries: readonly NamedValue[] = value instanceof Map ? [...value] : Object.entries(value);
  const fields = entries.map((entry) => formatField(entry, maxLength, depth + 1));
  return `(${joinWithin(fields, 2 * maxLength) || 'empty'})`;
}

/** Formats a field as `term 2`, or for a flag, `granted` and `not granted`. */
export function formatField([name, value]: NamedValue, maxLength = MAX_VALUE_LENGTH, depth = 0): string {
  if (typeof value === 'boolean') return value ? name : `not ${name}`;
  return `${name} ${formatValue(value, maxLength, depth)}`;
}

/** Lists the first part, and as many more as fit. An ellipsis stands for the rest. */
export function joinWithin(parts: readonly string[], maxLength: number): string {
  let text = parts[0] ?? '';
  for (const part of parts.slice(1)) {
    const longer = `${text}, ${part}`;
    if (longer.length > maxLength) return `${text}, …`;
    text = longer;
  }
  return text;
}

function abbreviate(text: string, maxLength: number): string {
  return text.length <= maxLength ? text : `${text.slice(0, maxLength - 1)}…`;
}
