/** A server of the sharded key-value service. It runs Raft within its group, and hands shards to other groups. */
import type { Context, NodeId, Process } from 'dsim';
import { groupOf, membersOf, withinGroup } from './groups.ts';
import type { Reply, Request } from './machine.ts';
import { RaftServer, type Message } from './raft.ts';
import { ShardedMachine, type Transfer } from './shards.ts';

const NOT_LEADER: Reply = { status: 'not-leader' };
const HANDOFF_INTERVAL = 100;

export class KvServer implements Process<Message | Transfer> {
  readonly #context: Context<Message | Transfer>;
  readonly #machine: ShardedMachine;
  readonly #raft: RaftServer<Reply>;

  constructor(context: Context<Message | Transfer>) {
    this.#context = context;
    this.#machine = new ShardedMachine(groupOf(context.id));
    this.#raft = new RaftServer(withinGroup(context), this.#machine);
  }

  async onRequest(request: Request): Promise<Reply> {
    if (request.kind === 'get') return (await this.#raft.readIndex()) ? this.#machine.get(request.key) : NOT_LEADER;
    const reply = await this.#raft.propose(JSON.stringify(request));
    if (request.kind === 'move') this.#handOff();
    return reply ?? NOT_LEADER;
  }

  onStart() {
    this.#handOff();
    return this.#raft.onStart();
  }

  onRestart() {
    this.#handOff();
    return this.#raft.onRestart();
  }

  onTimer(tag: string) {
    return tag === 'handoff' ? this.#handOff() : this.#raft.onTimer(tag);
  }

  async onMessage(from: NodeId, message: Message | Transfer): Promise<void> {
    if (message.kind !== 'handoff' && message.kind !== 'received') return this.#raft.onMessage(from, message);
    const isCommitted = await this.#raft.propose(JSON.stringify(message));
    // The old owner deletes its copy when it gets the confirmation, so the shard has to be safe here first.
    if (isCommitted && message.kind === 'handoff')
      this.#context.send(from, { kind: 'received', shard: message.shard, epoch: message.epoch });
  }

  inspect() {
    return this.#raft.inspect();
  }

  /** The state machine says what is left to do, so whoever leads the group finishes what an earlier leader began. */
  #handOff(): void {
    this.#context.setTimer(HANDOFF_INTERVAL, 'handoff');
    if (!this.#raft.isLeader) return;
    for (const { to, handoff } of this.#machine.handoffs())
      for (const server of membersOf(to)) this.#context.send(server, handoff);
  }
}
