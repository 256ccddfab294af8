/** A finding may count against a design only if it holds across the range of what we assume. */
import type { Box, Design } from './design.ts';
import { completeSettings } from './implied.ts';
import { assumptionsOf, KINDS, settingsOf } from './kinds.ts';
import type { SettingName } from './settings.ts';

export type RangeEnd = 'favorable' | 'unfavorable';

/** A balancer states the health check of its servers, and a primary the lag of its replicas. */
const STATED_FOR_OTHERS: readonly SettingName[] = ['healthCheck', 'lag'];

/** The design with that end of its range in every setting that it doesn't state. */
export function atEndOfRange(design: Design, end: RangeEnd): Design {
  const kept = STATED_FOR_OTHERS.filter((name) => design.boxes.some(({ settings }) => settings[name] !== undefined));
  return { ...design, boxes: design.boxes.map((box) => ({ ...box, settings: settingsAt(box, end, kept) })) };
}

function settingsAt({ kind, service, settings }: Box, end: RangeEnd, kept: readonly SettingName[]): Box['settings'] {
  const { behavior } = KINDS[kind];
  const assumes = assumptionsOf(kind, service);
  const names = (Object.keys(assumes) as SettingName[]).filter((name) => assumes[name]!.range && !kept.includes(name));
  const ends = Object.fromEntries(names.map((name) => [name, assumes[name]!.range![end]]));
  const all = completeSettings(settings, { ...settingsOf({ kind, settings: {} }), ...ends }, behavior === 'store');
  return { ...Object.fromEntries(names.map((name) => [name, all[name]])), ...settings };
}
