/** Handles one input at a time: each waits until the previous one is on the disk, so nothing changes during an await. */
import { sleep, type Context, type Process } from 'dsim';

type Ask = { type: 'ask'; term: number; last: [term: number, length: number] };
type Message = Ask | { type: 'yes' | 'no' | 'alive'; term: number };

export class RaftServer implements Process<Message> {
  state: { role: string; term: number; vote: number; log: number[]; supporters: Record<number, true>; heard: number };
  private queue: Promise<void> = Promise.resolve();

  constructor(private readonly node: Context<Message>) {
    const saved = node.store.get<{ term: number; vote: number; log: number[] }>('all') ?? {
      term: 0,
      vote: -1,
      log: [],
    };
    this.state = { ...saved, role: 'follower', supporters: {}, heard: 0 };
  }

  inspect = () => ({ role: this.state.role, term: this.state.term, log: this.state.log });
  onStart = () => this.live();
  onRestart = () => this.live();
  onMessage = (from: number, message: Message) => this.afterwards(() => this.take(from, message));
  onCommand = () => this.afterwards(() => this.save({ log: [...this.state.log, this.state.term] }));

  /** The main loop waits, and starts an election if the server has heard nothing in the meantime. */
  private async live(): Promise<void> {
    for (;;) {
      const { heard } = this.state;
      await sleep(this.state.role === 'leader' ? 40 : 170 + this.node.random() * 200);
      await this.afterwards(async () => {
        if (this.state.role === 'leader') this.tell({ type: 'alive', term: this.state.term });
        else if (heard === this.state.heard) await this.stand();
      });
    }
  }

  private async stand(): Promise<void> {
    this.state.role = 'candidate';
    this.state.supporters = { [this.node.id]: true };
    await this.save({ term: this.state.term + 1, vote: this.node.id });
    this.tell({ type: 'ask', term: this.state.term, last: this.last });
  }

  private async take(from: number, message: Message): Promise<void> {
    const { state, node } = this;
    if (message.term > state.term) {
      state.role = 'follower';
      await this.save({ term: message.term, vote: -1 });
    }
    if (message.term < state.term) return node.send(from, { type: 'no', term: state.term });
    if (message.type === 'ask') {
      const [[term, length], [ownTerm, ownLength]] = [message.last, this.last];
      const isGood = term > ownTerm || (term === ownTerm && length >= ownLength);
      if (!isGood || (state.vote !== -1 && state.vote !== from)) return;
      state.heard++;
      await this.save({ vote: from });
      node.send(from, { type: 'yes', term: state.term });
    } else if (message.type === 'alive') {
      state.role = 'follower';
      state.heard++;
    } else if (message.type === 'yes' && state.role === 'candidate') {
      state.supporters[from] = true;
      if (Object.keys(state.supporters).length * 2 <= node.peers.length + 1) return;
      state.role = 'leader';
      this.tell({ type: 'alive', term: state.term });
    }
  }

  private get last(): [number, number] {
    const { log } = this.state;
    return [log.at(-1) ?? 0, log.length];
  }

  private tell(message: Message): void {
    this.node.peers.forEach((peer) => this.node.send(peer, message));
  }

  private async save(changes: { term?: number; vote?: number; log?: number[] }): Promise<void> {
    Object.assign(this.state, changes);
    const { term, vote, log } = this.state;
    this.node.store.set('all', { term, vote, log });
    await this.node.store.sync();
  }

  private afterwards(work: () => Promise<void>): Promise<void> {
    return (this.queue = this.queue.then(work));
  }
}
