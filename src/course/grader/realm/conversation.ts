/** Turns the messages of lives into lines for a program, and sends as few lines as it can. */
import { ProgramEnded } from './program-ended.ts';
import type { ReplyCache, CachedReply } from './reply-cache.ts';

/** Sends a line to the program, and returns the line that it answers. */
export type ExchangeLine = (line: string) => string;

/** Separates the messages of a batch, and their replies. Compact JSON never contains it. */
const SEPARATOR = '\t';

/** A life with a longer history than this, in characters, is unlikely to be repeated, and would flush the cache. */
const LONGEST_HISTORY = 50_000;

/** A batch ends at about this many characters, because the time for a single line is limited. */
const LONGEST_BATCH = 200_000;

/** What all lives in one process share. */
export class ProcessConnection {
  private readonly exchange: ExchangeLine;
  /** Whether the program has said that it knows the protocol's shortcuts. */
  hasShortcuts = false;
  /** Whether the program has said that it knows the event `stacks`. */
  hasStacks = false;
  /** Whether the program has contradicted replies that the tests have already got from the cache. */
  hasDiverged = false;
  lastLife = 0;
  /** Ended lives that the program hasn't been told about. */
  readonly ended: number[] = [];
  /** Messages that a cache has answered, which go out in front of the next line, and the replies that they have to get. */
  private deferred = '';
  private expected = '';

  constructor(exchange: ExchangeLine) {
    this.exchange = exchange;
  }

  /** The length of the deferred messages and their replies, in characters. */
  get backlog(): number {
    return this.deferred.length + this.expected.length;
  }

  /** Takes a line whose reply the tests have already got. */
  defer(line: string, reply: string): void {
    this.deferred += line + SEPARATOR;
    this.expected += reply + SEPARATOR;
  }

  /** Sends a line, after the deferred ones. @returns its reply @throws ProgramEnded */
  send(line: string): string {
    return this.deferred === '' && !this.hasDiverged ? this.exchange(line) : this.sendBatch(this.deferred + line);
  }

  /** Sends the deferred lines. @throws ProgramEnded */
  catchUp(): void {
    if (this.deferred !== '') this.sendBatch(this.deferred.slice(0, -1));
  }

  /** @returns the replies that follow the expected ones */
  private sendBatch(batch: string): string {
    const { expected } = this;
    this.deferred = this.expected = '';
    if (this.hasDiverged) throw diverged();
    // A program that replies differently takes the rest of the batch for something else, and may crash.
    this.hasDiverged = true;
    const replies = this.exchange(batch);
    // No separator follows a batch's last reply.
    if (replies.slice(0, expected.length).padEnd(expected.length, SEPARATOR) !== expected) throw diverged();
    this.hasDiverged = false;
    return replies.slice(expected.length);
  }
}

/**
 * The messages of all nodes in a simulation, in one history, because nodes share things such as Python's `random`. Many
 * runs begin like an earlier one. The cache only predicts their replies: the program still gets every message, in the same
 * order, but in batches, and has to give the predicted replies.
 */
export class NetworkHistory {
  private readonly connection: ProcessConnection;
  private readonly cache: ReplyCache;
  /** The position of each running life among those that have begun in this simulation. */
  private readonly lives = new Map<Conversation, number>();
  private begun = 0;
  private latest: CachedReply | undefined;

  constructor(connection: ProcessConnection, cache: ReplyCache) {
    this.connection = connection;
    this.cache = cache;
  }

  /** @param line the message as the program gets it @returns the reply @throws ProgramEnded */
  tell(life: Conversation, message: string, line: string): string {
    const { connection, cache, lives } = this;
    if (lives.size === 0) [this.latest, this.begun] = [cache.root, 0];
    if (!lives.has(life)) lives.set(life, this.begun++);
    const { latest } = this;
    if (!latest) return connection.send(line);
    const key = `${lives.get(life)}${message}`;
    const known = cache.isTrusted && connection.backlog < LONGEST_BATCH ? cache.find(latest, key) : undefined;
    // After a hang, a driver's unsent output is shown as that of the last event, so earlier output mustn't share its batch.
    if (known && !known.reply.includes('"print"')) {
      connection.defer(line, known.reply);
      this.latest = known;
      return known.reply;
    }
    const reply = connection.send(line);
    this.latest = cache.record(latest, key, reply);
    return reply;
  }

  end(life: Conversation): void {
    this.lives.delete(life);
  }
}

/**
 * The messages of one life. A message is an event without `life` and `ended`, or the result of a callback.
 *
 * While the cache knows the replies, the program doesn't hear of the life. At the first new message, it catches up in
 * one batch, and has to give the same replies as the cache did.
 */
export class Conversation {
  private readonly connection: ProcessConnection;
  private readonly cache: ReplyCache | undefined;
  private readonly network: NetworkHistory | undefined;
  /** The life's number in the process; 0 until the program has heard of it. */
  private life = 0;
  /** The end of the life's history in the cache, as long as it is recorded. */
  private latest: CachedReply | undefined;
  private length = 0;
  private readonly unsent: CachedReply[] = [];

  /** @param cache for a life on a machine of its own @param network for the life of a node */
  constructor(connection: ProcessConnection, cache?: ReplyCache, network?: NetworkHistory) {
    this.connection = connection;
    this.cache = cache;
    this.network = network;
    this.latest = cache?.root;
  }

  /** @returns the reply @throws ProgramEnded */
  tell(message: string): string {
    const { cache, latest } = this;
    if (!cache || !latest) return this.send(message);
    const known = this.life === 0 && cache.isTrusted ? cache.find(latest, message) : undefined;
    if (known) this.unsent.push(known);
    else for (const turn of this.unsent.splice(0)) this.connection.defer(this.address(turn.message), turn.reply);
    const reply = known?.reply ?? this.send(message);
    this.length += message.length + reply.length;
    this.latest = known ?? (this.length > LONGEST_HISTORY ? undefined : cache.record(latest, message, reply));
    return reply;
  }

  /** Sends two events in one batch. Only for a life without a cache, and without callbacks. */
  tellBoth(first: string, second: string): string[] {
    return this.send(first + second, this.address(first) + SEPARATOR + this.address(second)).split(SEPARATOR);
  }

  end(): void {
    this.network?.end(this);
    if (this.life > 0) this.connection.ended.push(this.life);
  }

  private send(message: string, line = this.address(message)): string {
    return this.network ? this.network.tell(this, message, line) : this.connection.send(line);
  }

  /** Adds the fields to an event that differ between lives with the same history. */
  private address(message: string): string {
    if (!message.startsWith('{"do"')) return message;
    const { connection } = this;
    this.life ||= ++connection.lastLife;
    const comma = message.indexOf(',');
    const start = `${message.slice(0, comma)},"life":${this.life}`;
    if (connection.ended.length === 0) return start + message.slice(comma);
    return `${start}${message.slice(comma, -1)},"ended":[${connection.ended.splice(0).join()}]}`;
  }
}

function diverged(): ProgramEnded {
  return new ProgramEnded('Your program replied differently to the same events.');
}
