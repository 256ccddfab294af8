/** Rendezvous hashing, without a ring: every server bids for a key, and the highest bids win. */
export class HashRing {
  private readonly weights = new Map<string, number>();

  add(server: string, weight = 1): void {
    this.weights.set(server, weight);
  }

  remove(server: string): void {
    this.weights.delete(server);
  }

  ownersOf(key: string, count: number): string[] {
    // With this formula, a server wins in proportion to its weight.
    const bids = [...this.weights].map(([server, weight]) => ({
      server,
      bid: -weight / Math.log((hash(`${server}/${key}`) + 0.5) / 2 ** 32),
    }));
    return bids
      .sort((one, other) => other.bid - one.bid || (one.server < other.server ? -1 : 1))
      .slice(0, count)
      .map(({ server }) => server);
  }
}

function hash(text: string): number {
  let value = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) value = Math.imul(value ^ text.charCodeAt(index), 0x01000193);
  value = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  value = Math.imul(value ^ (value >>> 13), 0xc2b2ae35);
  return (value ^ (value >>> 16)) >>> 0;
}
