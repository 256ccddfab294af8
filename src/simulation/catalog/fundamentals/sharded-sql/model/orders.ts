/** The table `orders`, whose shard key is the customer. */

export type Order = { readonly order: number; readonly customer: number };

export type Query =
  | ({ readonly kind: 'insert' } & Order)
  | { readonly kind: 'by-customer'; readonly customer: number }
  | { readonly kind: 'by-order'; readonly order: number };

export const CUSTOMERS = 12;
const ORDERS_EACH = 5;

/** The initial orders. Customer 1 has orders 1 to 5, customer 2 the next five, and so on. */
export const ORDERS_AT_FIRST: readonly Order[] = Array.from({ length: CUSTOMERS * ORDERS_EACH }, (_, index) => ({
  order: index + 1,
  customer: Math.floor(index / ORDERS_EACH) + 1,
}));

/** A shard's name: A, B, C and so on. */
export const shardName = (shard: number): string => String.fromCodePoint(65 + shard);

/** Stands in for a hash, so that learners can work it out. */
export const shardOf = (customer: number, shards: number): number => (customer - 1) % shards;

export function matches(row: Order, query: Query): boolean {
  return query.kind === 'by-customer' ? row.customer === query.customer : row.order === query.order;
}
