import { inspect, type InspectOptions } from 'node:util';

/** A value as text, the same in every version of Node. */
export function inspectValue(value: unknown, options: InspectOptions): string {
  return restoreClassNames(inspect(value, options));
}

/**
 * Corrects the class names in an inspected value. With frozen intrinsics, Node 20 writes `Object(0) []` for an array,
 * and `Object(0) [Map] {}` for a map.
 */
export function restoreClassNames(text: string): string {
  return text.replace(/\bObject(\(\d+\)) \[(Map|Set)\]/g, '$2$1').replace(/\bObject\(\d+\) (?=\[)/g, '');
}
