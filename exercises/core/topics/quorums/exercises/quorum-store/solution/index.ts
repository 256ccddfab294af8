/**
 * A client of a store without a leader: DeCandia et al., "Dynamo: Amazon's highly available key-value store" (2007).
 */

/** Of each client, how many of its writes a version knows. */
export type Clock = Readonly<Record<string, number>>;

export interface Version {
  readonly value: string;
  readonly clock: Clock;
}

/** How many replicas there are (N), and how many a read (R) and a write (W) wait for. */
export interface Quorums {
  readonly n: number;
  readonly r: number;
  readonly w: number;
}

/** What a replica holds under a key. Replicas are numbered from 0. Rejects when there is no answer in time. */
export type Read = (replica: number, key: string) => Promise<readonly Version[]>;

/**
 * Has a replica keep versions. It drops those that others replace, so nothing newer is ever lost there. Rejects when
 * there is no answer in time: then you don't know whether the replica has them.
 */
export type Write = (replica: number, key: string, versions: readonly Version[]) => Promise<void>;

interface Hint {
  readonly replica: number;
  readonly key: string;
  readonly version: Version;
}

export class QuorumStore {
  readonly #name: string;
  readonly #quorums: Quorums;
  readonly #read: Read;
  readonly #write: Write;
  #writes = 0;
  #hints: Hint[] = [];

  /** @param name of this client: no other one has it */
  constructor(name: string, quorums: Quorums, read: Read, write: Write) {
    this.#name = name;
    this.#quorums = quorums;
    this.#read = read;
    this.#write = write;
  }

  /** The latest version, or several where none of them replaces the others. */
  async get(key: string): Promise<readonly Version[]> {
    const answers = new Map<number, readonly Version[]>();
    await this.#ask(this.#quorums.r, async (replica) => {
      answers.set(replica, await this.#read(replica, key));
      this.#repair(key, answers);
    });
    return latestOf(answers);
  }

  /** @param replaces what the client has read before, and decided to replace */
  async put(key: string, value: string, replaces: readonly Version[] = []): Promise<void> {
    const version: Version = { value, clock: { ...highest(replaces), [this.#name]: ++this.#writes } };
    await this.#ask(this.#quorums.w, async (replica) => {
      try {
        await this.#write(replica, key, [version]);
      } catch (error) {
        this.#hints.push({ replica, key, version });
        throw error;
      }
    });
  }

  /** Called now and then: delivers what replicas have not confirmed. */
  async handOff(): Promise<void> {
    const hints = this.#hints;
    this.#hints = [];
    await Promise.all(
      hints.map((hint) => this.#write(hint.replica, hint.key, [hint.version]).catch(() => this.#hints.push(hint))),
    );
  }

  /** Asks all replicas. Resolves as soon as a quorum has answered, and rejects once that is impossible. */
  #ask(needed: number, ask: (replica: number) => Promise<void>): Promise<void> {
    const { n } = this.#quorums;
    return new Promise((resolve, reject) => {
      let [answered, failed] = [0, 0];
      for (let replica = 0; replica < n; replica++) {
        ask(replica).then(
          () => ++answered === needed && resolve(),
          () => ++failed > n - needed && reject(new Error('Too few replicas can answer.')),
        );
      }
    });
  }

  /** Read repair: sends the latest versions to each stale replica, in the background. */
  #repair(key: string, answers: Map<number, readonly Version[]>): void {
    const latest = latestOf(answers);
    for (const [replica, versions] of answers) {
      if (latest.every(({ clock }) => versions.some((held) => knows(held.clock, clock)))) continue;
      answers.set(replica, latest);
      this.#write(replica, key, latest).catch(() => {});
    }
  }
}

/** Returns the distinct versions that no other version replaces. */
function latestOf(answers: ReadonlyMap<number, readonly Version[]>): readonly Version[] {
  let latest: readonly Version[] = [];
  for (const version of [...answers.values()].flat()) {
    if (latest.some((other) => knows(other.clock, version.clock))) continue;
    latest = [...latest.filter((other) => !knows(version.clock, other.clock)), version];
  }
  return latest;
}

function knows(one: Clock, other: Clock): boolean {
  return Object.entries(other).every(([client, writes]) => (one[client] ?? 0) >= writes);
}

/** Merges the versions' clocks, by taking each client's highest count. */
function highest(versions: readonly Version[]): Clock {
  const clock: Record<string, number> = {};
  for (const version of versions)
    for (const [client, writes] of Object.entries(version.clock)) clock[client] = Math.max(clock[client] ?? 0, writes);
  return clock;
}
