/** What can be done to a box beyond the engine's faults, which hit all of its servers at once. */
import { KINDS } from './kinds.ts';
import type { Part } from './part.ts';
import { SETTINGS } from './settings.ts';

export type DesignCommand =
  /** A multiple of the design's own load, or of its own times. 1 is back to normal. */
  | { readonly verb: 'load' | 'slow'; readonly factor: number }
  /** A store loses the primaries of that many partitions. */
  | { readonly verb: 'lose' | 'servers'; readonly count: number }
  | { readonly verb: 'bring back' | 'empty' | 'fail over' };

/** A cache that takes 30 seconds instead of half a millisecond is already 60,000 times as slow. */
const MAX_FACTOR = { load: 1_000, slow: 1_000_000 };

/** One example of each command that a box takes. */
export function commandsOf({ behavior, box, settings }: Part): readonly string[] {
  if (behavior === 'users') return ['load 10x', 'load 1x'];
  const hasServers = behavior !== 'queue' && !KINDS[box.kind].isManaged;
  return [
    'slow 10x',
    'slow 1x',
    ...(hasServers ? ['lose 1', 'bring back'] : []),
    ...(hasServers && behavior === 'server'
      ? [`servers ${Math.min(SETTINGS.servers.most, 2 * settings.servers)}`]
      : []),
    ...(behavior === 'cache' || settings.coldStart > 0 ? ['empty'] : []),
    ...(behavior !== 'cache' && settings.replicas > 0 ? ['fail over'] : []),
  ];
}

/** Parses a command. Returns undefined if the box doesn't take this command. */
export function readCommand(part: Part, text: string): DesignCommand | undefined {
  const command = parseCommand(text);
  return commandsOf(part).some((example) => parseCommand(example)?.verb === command?.verb) ? command : undefined;
}

export function parseCommand(text: string): DesignCommand | undefined {
  const words = text.trim().toLowerCase().replaceAll(/\s+/g, ' ');
  if (words === 'bring back' || words === 'empty' || words === 'fail over') return { verb: words };
  const [, verb, digits] = /^(\w+) (\d+(?:\.\d+)?) ?[x×]?$/.exec(words) ?? [];
  const number = Number(digits);
  if (verb === 'load' || verb === 'slow') return number <= MAX_FACTOR[verb] ? { verb, factor: number } : undefined;
  const isCount = Number.isInteger(number) && number >= 1 && number <= SETTINGS.servers.most;
  return (verb === 'lose' || verb === 'servers') && isCount ? { verb, count: number } : undefined;
}
