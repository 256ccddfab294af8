/** Payloads that a managed service refuses at any load. */
import type { Part } from '../../run/part.ts';
import { SERVICES } from '../../run/services.ts';
import { volume } from '../words.ts';

/** Says that a box gets larger payloads than its service accepts; undefined if all of them fit. */
export function tellOversized({ box, oversized }: Part): string | undefined {
  const bytes = Math.max(...oversized);
  if (!box.service || bytes === 0) return undefined;
  return `${box.label} gets payloads of ${volume(bytes)}, and ${SERVICES[box.service].largest.text}.`;
}
