/**
 * A server keeps a copy of every key that it owns. Before the ring changes, it fetches what it will own. Once all
 * servers have done so, the new ring becomes valid, and copies that are no longer needed are deleted.
 */
import { Actor } from '../../sim/actor.ts';
import type { Context, NodeId } from '../../sim/process.ts';
import { MILLISECOND, SECOND } from '../../sim/time.ts';
import type { NumberedRing, RingMessage, RingNote } from './messages.ts';
import { isAmong, keysOf, ownersOf } from './ring.ts';

/** Copying is throttled to leave room for reads. */
const BATCH = 20;
const PAUSE = 50 * MILLISECOND;
/** How long to wait for an answer before asking the next owner. */
const PATIENCE = 300 * MILLISECOND;

interface VolatileState {
  /** Null after a restart, until the operator has answered. */
  current: NumberedRing | null;
  /** The ring that is being prepared. */
  next: NumberedRing | null;
  /** Which of a key's other owners to ask. Moves on each time that one can't help. */
  source: number;
  /** How many copies it has fetched since the change began. */
  fetched: number;
}

export class RingServer extends Actor<RingMessage, RingNote> {
  state: VolatileState;

  private readonly operator: NodeId;

  constructor(context: Context<RingMessage, RingNote>, operator: NodeId, first: NumberedRing) {
    super(context);
    this.operator = operator;
    this.state = { current: first, next: null, source: 0, fetched: 0 };
  }

  onStart(): void {
    if (this.state.current) this.keep(keysOf(this.state.current.ring, this.context.node));
  }

  /** The ring may have changed while the server was down. */
  onRestart(): void {
    this.state.current = null;
    this.onTimer('ask');
  }

  /** The keys of which it has a copy. */
  get keys(): readonly number[] {
    return (this.context.store.get('keys') as readonly number[] | undefined) ?? [];
  }

  /** Keys that it should own and has no copy of. */
  get missing(): readonly number[] {
    const ring = (this.state.next ?? this.state.current)?.ring;
    const isHeld = isAmong(this.keys);
    return ring ? keysOf(ring, this.context.node).filter((key) => !isHeld(key)) : [];
  }

  onMessage(from: NodeId, message: RingMessage): void {
    const { context } = this;
    switch (message.type) {
      case 'read': {
        const found = this.keys.includes(message.key);
        context.send(from, { type: 'value', id: message.id, found });
        if (!found) this.fetch();
        return;
      }
      case 'fetch':
        return context.send(from, { type: 'copies', keys: message.keys.filter(isAmong(this.keys)) });
      case 'copies':
        return this.onCopies(message.keys);
      case 'prepare':
        return this.onPrepare(message.current, message.next);
      case 'ring':
        return this.onRing(message);
      default:
    }
  }

  onTimer(name: string): void {
    if (name === 'ask') {
      this.context.send(this.operator, { type: 'which-ring' });
      this.context.setTimer('ask', SECOND);
    }
    if (name === 'patience') this.state.source++;
    if (name !== 'ask') this.fetch();
  }

  private onPrepare(current: NumberedRing, next: NumberedRing): void {
    const { state } = this;
    if (next.version <= ((state.next ?? state.current)?.version ?? 0)) return;
    if (!state.next) state.fetched = 0;
    this.context.cancelTimer('ask');
    state.current = current;
    state.next = next;
    this.fetch();
  }

  private onRing({ version, ring }: NumberedRing): void {
    const { state } = this;
    if (state.current && version < state.current.version) return;
    this.context.cancelTimer('ask');
    state.current = { version, ring };
    if (state.next && state.next.version <= version) state.next = null;
    const owned = new Set(
      [state.current, ...(state.next ? [state.next] : [])].flatMap((each) => keysOf(each.ring, this.context.node)),
    );
    this.keep(this.keys.filter((key) => owned.has(key)));
    this.fetch();
  }

  /** Requests some of the missing copies, or reports that none are missing. */
  private fetch(): void {
    const { context, missing, state } = this;
    const { current, next } = state;
    if (!current) return;
    let source: NodeId | undefined;
    const keys: number[] = [];
    for (const key of missing) {
      const others = ownersOf(current.ring, key).filter((owner) => owner !== context.node);
      const owner = others[state.source % others.length];
      source ??= owner;
      if (owner !== undefined && owner === source) keys.push(key);
      if (keys.length === BATCH) break;
    }
    context.cancelTimer('pause');
    if (source !== undefined) {
      context.send(source, { type: 'fetch', keys });
      context.setTimer('patience', PATIENCE);
    } else if (next && missing.length === 0) {
      context.send(this.operator, { type: 'ready', version: next.version, fetched: state.fetched });
      // The report or its answer may get lost.
      context.setTimer('pause', SECOND);
    }
  }

  private onCopies(keys: readonly number[]): void {
    const news = keys.filter(isAmong(this.missing));
    this.keep([...this.keys, ...news]);
    this.state.fetched += news.length;
    if (news.length === 0) return;
    this.context.cancelTimer('patience');
    this.context.setTimer('pause', PAUSE);
  }

  private keep(keys: readonly number[]): void {
    this.context.store.set('keys', keys);
    this.context.store.sync();
  }
}
