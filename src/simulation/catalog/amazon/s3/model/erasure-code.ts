/**
 * A Reed-Solomon code: a text becomes n shards, and any k of them restore it. Each column of symbols lies on a
 * polynomial of degree k - 1, and shard i holds the values at i. The first k shards are the text itself. With k = 2 the
 * polynomials are straight lines: two points determine a line, so two shards determine the text.
 */

export interface Code {
  /** How many shards an object has. */
  readonly shards: number;
  /** How many shards are needed to restore an object. */
  readonly needed: number;
}

export interface Shard {
  readonly place: number;
  readonly symbols: readonly number[];
}

/** A prime above every UTF-16 code unit, so one unit is one symbol. */
const PRIME = 65_537;

/** Fills up the last piece. No text contains it, because it is larger than any code unit. */
const PADDING = PRIME - 1;

export function encode(text: string, { shards, needed }: Code): readonly Shard[] {
  const length = Math.max(1, Math.ceil(text.length / needed));
  const symbolsAt = (index: number): number[] =>
    Array.from({ length }, (_, column) => text.charCodeAt(index * length + column)).map((symbol) =>
      Number.isNaN(symbol) ? PADDING : symbol,
    );
  const pieces = Array.from({ length: needed }, (_, index): Shard => ({ place: index, symbols: symbolsAt(index) }));
  return Array.from({ length: shards }, (_, index) => pieces[index] ?? interpolateShard(index, pieces));
}

/**
 * Reconstructs the data from its erasure-coded shards.
 * @param shards as many different ones as needed, in any order
 */
export function decode(shards: readonly Shard[]): string {
  const pieces = shards.map(
    (_, index) => shards.find((shard) => shard.place === index) ?? interpolateShard(index, shards),
  );
  const symbols = pieces.flatMap((piece) => piece.symbols).filter((symbol) => symbol !== PADDING);
  return String.fromCharCode(...symbols);
}

/** Computes one shard from others, by Lagrange interpolation modulo the prime. */
export function interpolateShard(index: number, shards: readonly Shard[]): Shard {
  const weights = shards.map((one) => {
    let [above, below] = [1, 1];
    for (const other of shards) {
      if (other === one) continue;
      above = modulo(above * modulo(index - other.place));
      below = modulo(below * modulo(one.place - other.place));
    }
    return modulo(above * inverse(below));
  });
  const columns = shards[0]!.symbols.map((_, column) => column);
  return {
    place: index,
    symbols: columns.map((column) =>
      shards.reduce((sum, { symbols }, shardIndex) => modulo(sum + symbols[column]! * weights[shardIndex]!), 0),
    ),
  };
}

function modulo(value: number): number {
  return ((value % PRIME) + PRIME) % PRIME;
}

/**
 * Fermat's little theorem: the inverse is the value to the power of PRIME - 2, which has sixteen binary digits, all of
 * them 1.
 */
function inverse(value: number): number {
  let result = 1;
  for (let digit = 0; digit < 16; digit++) result = modulo(modulo(result * result) * value);
  return result;
}
