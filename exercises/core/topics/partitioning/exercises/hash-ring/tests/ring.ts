/** The learner's ring. Each lookup is checked against the servers that it should have. */
import type { Details, Grading, LearnerObject } from 'dsim/grading';

export const KEYS = Array.from({ length: 300 }, (_, number) => `user:${number}`);
export const ADD = 'HashRing.add';
export const REMOVE = 'HashRing.remove';
export const OWNERS_OF = 'HashRing.ownersOf';

export class Ring {
  readonly tokens: number;
  /** The weight of each server, in the order of joining. */
  readonly servers = new Map<string, number>();
  private readonly t: Grading;
  private readonly learner: LearnerObject;
  private readonly changes: (readonly [method: 'add' | 'remove', server: string, ...weight: number[]])[] = [];
  /** What a directed example suspects if a lookup is wrong. */
  private suspicion: Details = {};

  constructor(t: Grading, tokens: number, servers: readonly string[] = []) {
    this.t = t;
    this.tokens = tokens;
    this.learner = t.learner.create('HashRing', tokens);
    for (const server of servers) this.add(server);
  }

  add(server: string, ...weight: [] | [number]): this {
    this.changes.push(['add', server, ...weight]);
    this.learner.call('add', server, ...weight);
    this.servers.set(server, weight[0] ?? 1);
    return this;
  }

  remove(server: string): this {
    this.changes.push(['remove', server]);
    if (this.servers.delete(server)) this.learner.call('remove', server);
    else {
      const { error } = this.learner.attempt('remove', server);
      if (error)
        this.t.expect.fail(`remove("${server}") failed with ${error.name}: ${error.message}`, {
          at: REMOVE,
          hint: 'That server isn’t on the ring. A client may hear twice that a server has left, so this has to do nothing.',
        });
    }
    return this;
  }

  suspect(at: string, hint: string): this {
    this.suspicion = { at, hint };
    return this;
  }

  ownersOf(key: string, count: number): readonly string[] {
    const { t, servers } = this;
    const lookup = `ownersOf("${key}", ${count})`;
    // Hundreds of lookups would hide which servers have come and gone. Messages name the key that matters.
    const call = t.untold(() => this.learner.attempt<string[]>('ownersOf', key, count));
    if (call.error && this.changes.length <= 2)
      t.expect.fail(`${lookup} failed with ${call.error.name}: ${call.error.message}`, {
        at: OWNERS_OF,
        hint: this.hintForTooFew(0, count),
        ...this.suspicion,
      });
    const owners = call.value;
    if (!Array.isArray(owners) || owners.some((owner) => typeof owner !== 'string'))
      t.expect.fail(`${lookup} didn’t return a list of server names.`, {
        actual: owners,
        at: OWNERS_OF,
        hint: this.hintForTooFew(0, count),
      });
    const fail = (flaw: string, details: Details): never =>
      this.fail(key, count, `${lookup} returned ${list(owners)}, ${flaw}.`, details);
    const stranger = owners.find((owner) => !servers.has(owner));
    if (stranger !== undefined) fail(`but ${stranger} isn’t on the ring`, this.explainStranger(stranger));
    if (new Set(owners).size < owners.length)
      fail('but all owners have to be different servers', {
        hint: 'Does your walk skip every server that it has already collected, not just the previous one, and stop after one lap?',
      });
    const expected = Math.min(count, servers.size);
    if (owners.length !== expected)
      fail(`but it should return ${expected} of the ring’s ${servers.size} servers`, {
        hint:
          owners.length < expected
            ? this.hintForTooFew(owners.length, count)
            : 'Do you check whether you already have count owners before you add one? count includes the first owner.',
      });
    return owners;
  }

  /** Fails because of a lookup. Rings with the same changes but no earlier lookups show whether those are to blame. */
  fail(key: string, count: number, message: string, details: Details = {}): never {
    const [answer, fresh, again] = this.t.untold(() =>
      [this.learner, this.replay(), this.replay()].map((ring) => {
        const call = ring.attempt('ownersOf', key, count);
        return call.error?.message ?? JSON.stringify(call.value);
      }),
    );
    let cause = this.suspicion;
    if (fresh !== again)
      cause = {
        at: ADD,
        hint: 'Even two rings that get the same calls disagree. Do positions depend on a random number, or on state that all rings share?',
      };
    else if (fresh !== answer)
      cause = {
        hint: `A ring that had no earlier lookups answers differently, so something cached is stale. ${this.changes.at(-1)?.[0] === 'remove' ? 'Does remove() invalidate it?' : 'Does add() invalidate it, and does a cached result depend on count?'}`,
      };
    return this.t.expect.fail(message, { at: OWNERS_OF, ...details, ...cause });
  }

  private replay(): LearnerObject {
    const ring = this.t.learner.create('HashRing', this.tokens);
    for (const [method, ...values] of this.changes) ring.call(method, ...values);
    return ring;
  }

  private explainStranger(name: string): Details {
    const added = this.changes.findLast(([method, server]) => method === 'add' && server === name);
    if (!added)
      return {
        hint: 'It was never added to this ring. Do all rings share their state, or do you return something other than the server’s name?',
      };
    const [, , weight = 1] = added;
    return {
      at: REMOVE,
      hint:
        weight > 1
          ? `It had weight ${weight}. Does remove() take out all tokens × weight positions?`
          : 'Does remove() take out every position of the server? Deleting from a list while you iterate over it skips entries.',
    };
  }

  private hintForTooFew(found: number, count: number): string {
    if (this.servers.size === 0) return 'An empty ring has no owners. Do you handle that before you search?';
    if (this.changes.some(([method]) => method === 'remove'))
      return 'A server was removed before. Does remove() take out exactly its positions, from every structure that you keep?';
    if (count > this.servers.size)
      return 'If count exceeds the number of servers, all of them are owners. Does your walk make one full lap, and then stop?';
    if (found === 0)
      return 'Does a key after the last position wrap around to the first? And does each server get all of its positions, even if tokens is 1?';
    if (this.tokens === 1 && [...this.servers.values()].every((weight) => weight === 1))
      return 'Walk on from the first owner to collect the others. Does the walk wrap around at the end of the ring, and cover every position?';
    return 'Neighboring positions often belong to the same server. Do you stop after a number of positions, instead of after count different servers?';
  }
}

/** Draws server names that differ with each seed, so that no ring is lucky. */
export function drawServerNames(t: Grading, count: number): readonly string[] {
  const rack = t.random.between(1, 99);
  // With equal lengths, no name is a prefix of another. That has an example of its own.
  return Array.from(
    { length: count },
    (_, number) => `cache-${rack}-${String(number + 1).padStart(String(count).length, '0')}`,
  );
}

export function list(servers: readonly string[]): string {
  const names = servers.map((name) => (name.length > 40 ? `${name.slice(0, 16)}…` : name));
  return servers.length > 15 ? `${servers.length} servers` : `[${names.join(', ')}]`;
}
