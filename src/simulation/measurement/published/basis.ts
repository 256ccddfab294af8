/** What a comparison is evidence for. Only a result that emerges from a simulation's own code says that it's accurate. */
import type { ResultTable } from './results.ts';

export const BASES = {
  emergent: "These results emerge from runs of the simulation's own code.",
  separate: "These results come from a separate model of the source's setup, and not from the simulation's own code.",
  formula: 'This checks that a formula is implemented correctly.',
  rules:
    "The model has these limits and rules built in, so this only checks that it applies them as they're documented.",
  design: "These results come from a design's run, and not from a simulation of the course.",
} as const;

export type Basis = keyof typeof BASES;

/** The basis of each table, keyed by its section, or else by its chapter. */
const OF_SECTION: Readonly<Record<string, Basis>> = {
  '1': 'emergent',
  '1.3': 'separate',
  '2': 'separate',
  '3': 'emergent',
  '4': 'separate',
  '5': 'separate',
  '6': 'formula',
  '6.1': 'emergent',
  '7': 'separate',
  '9': 'rules',
  '10': 'rules',
  '11': 'rules',
  '12': 'rules',
  '13': 'emergent',
  '14': 'design',
  '15': 'design',
};

export const chapterOf = (section: string): string => section.split('.')[0]!;

export function basisOf({ section, rows }: ResultTable): Basis {
  // One table of the chapter on two choices runs the real balancer.
  if (rows.every(({ reproduction }) => reproduction.startsWith('balancer,'))) return 'emergent';
  const basis = OF_SECTION[section] ?? OF_SECTION[chapterOf(section)];
  if (!basis) throw new Error(`Section ${section} has no basis.`);
  return basis;
}

export interface EmergentCount {
  readonly simulations: number;
  /** The published single numbers. Ranges, bounds and orderings don't count. */
  readonly figures: number;
  /** How many figures are met within 10%, whatever tolerance their own table allows. */
  readonly close: number;
}

export function countEmergent(tables: readonly ResultTable[]): EmergentCount {
  const emergent = tables.filter((table) => basisOf(table) === 'emergent');
  const deviations = emergent
    .flatMap(({ rows }) => rows)
    .flatMap(({ claim, unit, measured }) =>
      'value' in claim && unit !== 'yes or no' ? Math.abs(measured / claim.value - 1) : [],
    );
  return {
    simulations: new Set(emergent.map(({ model }) => model)).size,
    figures: deviations.length,
    close: deviations.filter((deviation) => deviation <= 0.1).length,
  };
}
