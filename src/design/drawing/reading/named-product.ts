/**
 * A label can name a product and still be read as something else. "Redis stock counter" may be Redis, and "Kafka
 * consumer" isn't Kafka. No rule tells the two apart, so the whiteboard asks.
 */
import type { Kind } from '../../run/kinds.ts';
import { spellingIn } from './names.ts';
import type { NamedProduct } from './reading.ts';
import { behaviorOf, holdsData, likeliest, rankSenses, type Meaning } from './senses.ts';
import { specialKind } from './specialties.ts';
import { termsIn } from './vocabulary.ts';

/** Finds the product in a label, unless the box is read as one of the products that the label names. */
export function findOverruledProduct(label: string, kind: Kind): NamedProduct | undefined {
  const products = termsIn(label).filter(({ use, senses }) => use === 'product' && behaviorOf(likeliest(senses)));
  const isReadAsOne = products.some(({ senses }) =>
    rankSenses(senses).some(([meaning, weight]) => weight > 0 && isAlike(meaning, kind)),
  );
  if (products.length === 0 || isReadAsOne) return undefined;
  const { words, senses } = products[0]!;
  const usual = specialKind(likeliest(senses) as Kind, words, [], false);
  // Redis is a cache in most drawings, but a counter or a lock is the only copy of its data.
  const isInMemory = specialKind('key-value-store', words, [], false) === 'in-memory-store';
  return {
    name: spellingIn(label, words),
    kinds: [...new Set<Kind>(isInMemory ? ['in-memory-store', usual] : [usual])],
  };
}

/** Whether two meanings play the same part, as a database and a cache do, or a service and a worker. */
function isAlike(meaning: Meaning, kind: Kind): boolean {
  return holdsData(meaning) ? holdsData(kind) : behaviorOf(meaning) === behaviorOf(kind);
}
