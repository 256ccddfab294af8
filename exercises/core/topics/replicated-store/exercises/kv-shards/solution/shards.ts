/** The state machine of a group: a key-value machine for each shard that the group holds. */
import { shardOf, SHARDS } from './groups.ts';
import { KvMachine, type Reply, type Request } from './machine.ts';

/** A transfer travels between groups as a message, and the receiving group puts it into its log. */
export type Transfer =
  /** A shard with its values and sessions. `epoch` counts its moves, including this one. */
  | { readonly kind: 'handoff'; readonly shard: number; readonly epoch: number; readonly state: string }
  /** The new owner has committed that handoff. */
  | { readonly kind: 'received'; readonly shard: number; readonly epoch: number };

interface Shard {
  /** The latest move that this group took part in. It outlasts the data, to tell a delayed handoff from a new one. */
  epoch: number;
  data?: KvMachine;
  /** The group that the shard is moving to. Meanwhile, the data is frozen. */
  to?: number;
}

const DONE: Reply = { status: 'ok', value: '' };
const WRONG_GROUP: Reply = { status: 'wrong-group' };

export class ShardedMachine {
  readonly #group: number;
  #shards: Shard[];

  constructor(group: number) {
    this.#group = group;
    this.#shards = Array.from({ length: SHARDS }, () => ({
      epoch: 0,
      data: group === 0 ? new KvMachine() : undefined,
    }));
  }

  get(key: string): Reply {
    return this.#served(key)?.get(key) ?? WRONG_GROUP;
  }

  /** The shards that their new owners haven't confirmed yet. */
  handoffs(): { to: number; handoff: Transfer }[] {
    return this.#shards.flatMap(({ epoch, data, to }, shard) =>
      to === undefined ? [] : [{ to, handoff: { kind: 'handoff', shard, epoch, state: data!.snapshot() } }],
    );
  }

  apply(text: string): Reply {
    const command = JSON.parse(text) as Request | Transfer;
    if (command.kind !== 'handoff' && command.kind !== 'received') return this.#execute(command);
    const { shard, epoch } = command;
    const known = this.#shards[shard]!.epoch;
    if (command.kind === 'handoff' && epoch > known) this.#shards[shard] = { epoch, data: restored(command.state) };
    if (command.kind === 'received' && epoch === known) this.#shards[shard] = { epoch };
    return DONE;
  }

  snapshot(): string {
    return JSON.stringify(this.#shards.map(({ epoch, data, to }) => ({ epoch, state: data?.snapshot(), to })));
  }

  restore(state: string): void {
    const shards = JSON.parse(state) as { epoch: number; state?: string; to?: number }[];
    this.#shards = shards.map(({ epoch, state, to }) => ({ epoch, data: state ? restored(state) : undefined, to }));
  }

  /** Ownership is checked here, in log order. A move may have been committed since the request arrived. */
  #execute(request: Request): Reply {
    const data = this.#served(request.key);
    if (!data) return WRONG_GROUP;
    if (request.kind === 'move' && request.to !== this.#group && data.isNew(request)) {
      const shard = this.#shards[shardOf(request.key)]!;
      shard.epoch++;
      shard.to = request.to;
    }
    return data.execute(request);
  }

  #served(key: string): KvMachine | undefined {
    const { data, to } = this.#shards[shardOf(key)]!;
    return to === undefined ? data : undefined;
  }
}

function restored(state: string): KvMachine {
  const data = new KvMachine();
  data.restore(state);
  return data;
}
