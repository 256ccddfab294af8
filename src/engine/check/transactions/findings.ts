/** Collects the anomalies found and the levels that they rule out. */
import {
  ANOMALIES,
  GENERALIZATIONS,
  type Anomaly,
  type AnomalyName,
  type Dependency,
  type FamilyName,
} from './anomalies.ts';
import { RULED_OUT_BY, type IsolationLevel } from './levels.ts';
import type { CommitStatuses } from './commit-statuses.ts';

export interface Witness {
  readonly transactions: readonly number[];
  readonly dependencies?: readonly Dependency[];
  readonly isSmallest?: boolean;
  readonly meaning: string;
}

export class Findings {
  private readonly statuses: CommitStatuses;
  private readonly most: number;
  private readonly anomalies = new Map<AnomalyName, Anomaly[]>();
  private readonly found = new Map<AnomalyName, number>();
  private readonly known = new Set<string>();
  private readonly ruledOut = new Set<IsolationLevel>();

  /** @param most how many witnesses to keep for each anomaly */
  constructor(statuses: CommitStatuses, most: number) {
    this.statuses = statuses;
    this.most = most;
  }

  /**
   * Records an anomaly.
   * @param witness called only if the witness is kept
   * @param strength the anomaly that is certain. The named one is real unless something worse happened
   */
  report(name: AnomalyName, witness: () => Witness, strength: AnomalyName = name): void {
    for (const level of RULED_OUT_BY[strength]) this.ruledOut.add(level);
    const kept = this.anomalies.get(name) ?? [];
    if (kept.length < this.most) {
      const anomaly = this.complete(name, witness());
      // Lost updates are found twice: directly, and as cycles.
      const identity = `${name} ${[...anomaly.transactions].sort((a, b) => a - b).join(' ')} ${anomaly.dependencies[0]?.evidence?.key ?? ''}`;
      if (name === 'lost-update' && this.known.has(identity)) return;
      this.known.add(identity);
      kept.push(anomaly);
      this.anomalies.set(name, kept);
    }
    this.found.set(name, (this.found.get(name) ?? 0) + 1);
  }

  isRuledOut(level: IsolationLevel): boolean {
    return this.ruledOut.has(level);
  }

  /** Lists the anomalies, the worst first. */
  list(): readonly Anomaly[] {
    return ANOMALIES.flatMap((name) => this.anomalies.get(name) ?? []);
  }

  /** How often each anomaly was found, including those without a witness. */
  counts(): Readonly<Partial<Record<AnomalyName, number>>> {
    return Object.fromEntries(
      ANOMALIES.filter((name) => this.found.has(name)).map((name) => [name, this.found.get(name)!]),
    );
  }

  names(): readonly (AnomalyName | FamilyName)[] {
    const special = ANOMALIES.filter((name) => this.found.has(name));
    return [...new Set(special.flatMap((name) => [name, ...(GENERALIZATIONS[name] ?? [])]))];
  }

  private complete(
    name: AnomalyName,
    { transactions, dependencies = [], isSmallest = true, meaning }: Witness,
  ): Anomaly {
    const assumed = [...new Set(transactions)].filter((id) => this.statuses.isAssumed(id));
    return { name, isA: GENERALIZATIONS[name] ?? [], transactions, dependencies, assumed, isSmallest, meaning };
  }
}
