/**
 * The replicas of a partition elect a leader, and replace it if it falls silent. The leader decides nothing alone, so
 * it does no harm if two replicas both believe they are the leader. Once a second it sends everything that it holds, in
 * case a replica missed a write.
 */
import type { NodeId } from '../../sim/process.ts';
import { MILLISECOND, SECOND } from '../../sim/time.ts';
import { isNewer, LeaderlessReplica } from './leaderless.ts';
import type { OperationId, StoreMessage } from './messages.ts';
import type { ReplicaState } from './replica.ts';
import type { Replica } from './replica.ts';

const HEARTBEAT = 100 * MILLISECOND;
const COMPARES_EVERY = SECOND;

/** The leader that it follows; saved on disk. */
interface Following {
  readonly epoch: number;
  readonly leader: NodeId;
}

const FIRST: Following = { epoch: 1, leader: 0 };

/** For versions that no client has asked for. */
export const NOBODY: OperationId = { client: -1, serial: 0 };

export interface PartitionState extends ReplicaState {
  hearsLeader: boolean;
  votes: readonly NodeId[];
  votedIn: number;
}

export const BEFORE_ELECTIONS: Readonly<PartitionState> = {
  serving: null,
  hearsLeader: true,
  votes: [],
  votedIn: FIRST.epoch,
};

export abstract class PartitionReplica extends LeaderlessReplica {
  override state: PartitionState = { ...BEFORE_ELECTIONS };

  override onStart(): void {
    if (this.isLeader) this.lead();
    else this.noteLeaderAlive();
  }

  override onRestart(): void {
    this.onStart();
  }

  get following(): Following {
    return (this.context.store.get('following') as Following | undefined) ?? FIRST;
  }

  private follow(following: Following): void {
    if (this.isLeader) this.context.note({ note: 'steps-down', epoch: this.following.epoch });
    this.context.store.set('following', following);
    this.context.store.sync();
  }

  override get isLeader(): boolean {
    return this.following.leader === this.context.node;
  }

  protected override onPeer(from: NodeId, message: StoreMessage): void {
    switch (message.type) {
      case 'replicate':
        return this.onHeartbeat(from, message.epoch);
      case 'campaign':
        return this.onCampaign(from, message.epoch);
      case 'vote':
        return this.onVote(from, message);
      case 'store': {
        const { key, version } = message;
        super.onPeer(from, message);
        // Sometimes it is the leader that has missed something.
        if (isNewer(this.held(key).version, version))
          this.context.send(from, { type: 'store', ...NOBODY, key, ...this.held(key) });
        return;
      }
      default:
        return super.onPeer(from, message);
    }
  }

  private onHeartbeat(leader: NodeId, epoch: number): void {
    if (epoch < this.following.epoch) return;
    if (epoch > this.following.epoch) this.follow({ epoch, leader });
    this.noteLeaderAlive();
  }

  private noteLeaderAlive(): void {
    this.state.hearsLeader = true;
    this.context.cancelTimer('campaign');
    if (this.options.failover !== null) this.context.setTimer('silence', this.options.failover);
  }

  override onTimer(name: string): void {
    const { state } = this;
    const { epoch } = this.following;
    if (name === 'heartbeat') {
      if (!this.isLeader) return;
      this.context.setTimer('heartbeat', HEARTBEAT);
      this.sendToOthers({ type: 'replicate', epoch, position: 0, writes: [] });
    } else if (name === 'anti-entropy') {
      if (!this.isLeader) return;
      this.context.setTimer('anti-entropy', COMPARES_EVERY);
      for (const [key, held] of this.versions) this.sendToOthers({ type: 'store', ...NOBODY, key, ...held });
    } else if (name === 'silence') {
      state.hearsLeader = false;
      this.context.note({ note: 'misses-leader', epoch });
      this.campaignLater();
    } else if (name === 'campaign') {
      state.votedIn = Math.max(state.votedIn, epoch) + 1;
      state.votes = [this.context.node];
      this.sendToOthers({ type: 'campaign', epoch: state.votedIn, lastEpoch: 0, length: 0 });
      this.campaignLater();
    } else super.onTimer(name);
  }

  private campaignLater(): void {
    this.context.setTimer('campaign', this.context.random.between(300, 900) * MILLISECOND);
  }

  /** A replica doesn't vote against a leader that it can still hear (fact DI6). */
  private onCampaign(candidate: NodeId, epoch: number): void {
    const { state } = this;
    const granted = !this.isLeader && !state.hearsLeader && epoch > state.votedIn;
    if (granted) state.votedIn = epoch;
    this.context.send(candidate, { type: 'vote', epoch: granted ? epoch : state.votedIn, granted });
  }

  private onVote(from: NodeId, { epoch, granted }: StoreMessage & { readonly type: 'vote' }): void {
    const { state } = this;
    if (!granted) state.votedIn = Math.max(state.votedIn, epoch);
    if (!granted || epoch !== state.votedIn || state.votes.includes(from) || this.isLeader || state.hearsLeader) return;
    state.votes = [...state.votes, from];
    if (state.votes.length < this.majority) return;
    this.context.cancelTimer('campaign');
    this.follow({ epoch, leader: this.context.node });
    this.context.note({ note: 'takes-over', epoch });
    this.lead();
  }

  private lead(): void {
    this.onTimer('heartbeat');
    this.onTimer('anti-entropy');
  }

  servesWith(reach: readonly Replica[]): boolean {
    return reach.length >= this.majority && reach.some((replica) => replica.isLeader);
  }
}
