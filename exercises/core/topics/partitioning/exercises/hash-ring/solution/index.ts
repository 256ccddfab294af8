/** Decides which servers store a key, and moves few keys when servers come and go. */
export class HashRing {
  private readonly tokens: number;
  /** The tokens, sorted by position. */
  private ring: { readonly at: number; readonly server: string }[] = [];

  /** @param tokens how many positions a server of weight 1 takes on the ring */
  constructor(tokens: number) {
    this.tokens = tokens;
  }

  add(server: string, weight = 1): void {
    this.remove(server);
    const added = Array.from({ length: this.tokens * weight }, (_, token) => ({
      at: hash(`${server} ${token}`),
      server,
    }));
    // Two servers may have the same position. Their names break the tie, so join order doesn't matter.
    this.ring = [...this.ring, ...added].sort(
      (one, other) => one.at - other.at || (one.server < other.server ? -1 : 1),
    );
  }

  remove(server: string): void {
    this.ring = this.ring.filter((token) => token.server !== server);
  }

  /** The servers that store a key, the first owner first. */
  ownersOf(key: string, count: number): string[] {
    const owners = new Set<string>();
    const first = this.firstFrom(hash(key));
    for (let step = 0; step < this.ring.length && owners.size < count; step++) {
      owners.add(this.ring[(first + step) % this.ring.length]!.server);
    }
    return [...owners];
  }

  /** Finds the index of the first token at or after a position, or the ring's length if there is none. */
  private firstFrom(position: number): number {
    let low = 0;
    let high = this.ring.length;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (this.ring[middle]!.at < position) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

/** A whole number from 0 up to 2^32, spread evenly however similar the texts are. */
export function hash(text: string): number {
  let value = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) value = Math.imul(value ^ text.charCodeAt(index), 0x01000193);
  value = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  value = Math.imul(value ^ (value >>> 13), 0xc2b2ae35);
  return (value ^ (value >>> 16)) >>> 0;
}
