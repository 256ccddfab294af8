/** A model that calculates the correct plan, request by request. */
export type Kind = 'eventual read' | 'strong read' | 'transactional read' | 'write' | 'transactional write';

export interface Requests {
  readonly kind: Kind;
  readonly itemBytes: number;
  readonly perSecond: number;
  readonly hottestShare: number;
}

export interface Index {
  readonly name: string;
  readonly entryBytes: number;
  readonly changes: 'nothing' | 'attributes' | 'key';
}

interface Units {
  read: number;
  write: number;
}

export interface Plan {
  readonly table: Units;
  readonly indexes: Record<string, number>;
  readonly monthly: Units;
  readonly heat: Units;
}

export const MONTH = 2_592_000;

export function priceOf(kind: Kind, bytes: number): number {
  switch (kind) {
    case 'eventual read':
      return Math.ceil(bytes / 4_096) / 2;
    case 'strong read':
      return Math.ceil(bytes / 4_096);
    case 'transactional read':
      return Math.ceil(bytes / 4_096) * 2;
    case 'write':
      return Math.ceil(bytes / 1_024);
    case 'transactional write':
      return Math.ceil(bytes / 1_024) * 2;
  }
}

export function modelPlan(load: readonly Requests[], indexes: readonly Index[]): Plan {
  const plan: Plan = {
    table: { read: 0, write: 0 },
    indexes: Object.fromEntries(indexes.map(({ name }) => [name, 0])),
    monthly: { read: 0, write: 0 },
    heat: { read: 0, write: 0 },
  };
  for (const { kind, itemBytes, perSecond, hottestShare } of load) {
    const budget = kind.includes('write') ? 'write' : 'read';
    const units = perSecond * priceOf(kind, itemBytes);
    plan.table[budget] += units;
    plan.monthly[budget] += units * MONTH;
    plan.heat[budget] += (hottestShare * units) / (budget === 'write' ? 1_000 : 3_000);
    if (budget === 'read') continue;
    for (const { name, entryBytes, changes } of indexes) {
      const writes = perSecond * { nothing: 0, attributes: 1, key: 2 }[changes] * priceOf('write', entryBytes);
      plan.indexes[name]! += writes;
      plan.monthly.write += writes * MONTH;
    }
  }
  return { ...plan, table: { read: Math.ceil(plan.table.read), write: Math.ceil(plan.table.write) } };
}
