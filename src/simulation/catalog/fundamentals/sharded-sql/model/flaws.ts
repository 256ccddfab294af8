/** A move that breaks one rule, to show what the rule is for. */
import type { FactoryFlaw } from '../../../kit/model/flaw.ts';
import { Database } from './database.ts';
import type { SqlFactory } from './system.ts';

class KeepsServing extends Database {
  protected override stopServing(): void {}
}

export const SQL_FLAWS: readonly FactoryFlaw<SqlFactory>[] = [
  {
    title: 'the old server keeps serving',
    rule: 'The old server of a shard refuses queries before the new one accepts any.',
    source: 'Vitess documentation, “How traffic is switched”',
    factory: { database: (context, layout) => new KeepsServing(context, layout) },
  },
];
