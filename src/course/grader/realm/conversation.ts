/** Turns the messages of lives into lines for a program, and sends as few lines as it can. */
import { ProgramEnded } from './program-ended.ts';
import type { ReplyCache, Turn } from './reply-cache.ts';

/** Sends a line to the program, and returns the line that it answers. */
export type Exchange = (line: string) => string;

/** Separates the messages of a batch, and their replies. Compact JSON never contains it. */
const SEPARATOR = '\t';

/** A life with a longer history than this, in characters, is unlikely to be repeated, and would flush the cache. */
const LONGEST_HISTORY = 50_000;

/** What all lives in one process share. */
export class Connection {
  readonly exchange: Exchange;
  /** Whether the program has said that it knows the protocol's shortcuts. */
  hasShortcuts = false;
  /** Whether the program has said that it knows the event `stacks`. */
  hasStacks = false;
  /** Whether the program has contradicted replies that the tests have already got from the cache. */
  hasDiverged = false;
  lastLife = 0;
  /** Ended lives that the program hasn't been told about. */
  readonly ended: number[] = [];

  constructor(exchange: Exchange) {
    this.exchange = exchange;
  }
}

/**
 * The messages of one life. A message is an event without `life` and `ended`, or the result of a callback.
 *
 * While the cache knows the replies, the program doesn't hear of the life. At the first new message, it catches up in
 * one batch, and has to give the same replies as the cache did.
 */
export class Conversation {
  private readonly connection: Connection;
  private readonly cache: ReplyCache | undefined;
  /** The life's number in the process; 0 until the program has heard of it. */
  private life = 0;
  /** The end of the life's history in the cache, as long as it is recorded. */
  private latest: Turn | undefined;
  private length = 0;
  private readonly unsent: Turn[] = [];

  constructor(connection: Connection, cache?: ReplyCache) {
    this.connection = connection;
    this.cache = cache;
    this.latest = cache?.root;
  }

  /** @returns the reply @throws ProgramEnded */
  tell(message: string): string {
    const { cache, latest } = this;
    if (!cache || !latest) return this.send(message);
    const known = this.life === 0 && cache.isTrusted ? cache.find(latest, message) : undefined;
    if (known) this.unsent.push(known);
    const reply = known?.reply ?? (this.unsent.length > 0 ? this.catchUp(message) : this.send(message));
    this.length += message.length + reply.length;
    this.latest = known ?? (this.length > LONGEST_HISTORY ? undefined : cache.record(latest, message, reply));
    return reply;
  }

  /** Sends events in one batch. Only for a life without a cache, and without callbacks. */
  tellAll(events: readonly string[]): string[] {
    return this.exchange(events.map((event) => this.address(event)).join(SEPARATOR)).split(SEPARATOR);
  }

  end(): void {
    if (this.life > 0) this.connection.ended.push(this.life);
  }

  private send(message: string): string {
    return this.exchange(this.address(message));
  }

  private catchUp(message: string): string {
    const { connection } = this;
    let [line, expected] = ['', ''];
    for (const turn of this.unsent.splice(0)) {
      line += this.address(turn.message) + SEPARATOR;
      expected += turn.reply + SEPARATOR;
    }
    if (connection.hasDiverged) throw diverged();
    // A program that replies differently takes the rest of the batch for something else, and may crash.
    connection.hasDiverged = true;
    const replies = connection.exchange(line + this.address(message));
    const start = replies.lastIndexOf(SEPARATOR) + 1;
    if (replies.slice(0, start) !== expected) throw diverged();
    connection.hasDiverged = false;
    return replies.slice(start);
  }

  private exchange(line: string): string {
    if (this.connection.hasDiverged) throw diverged();
    return this.connection.exchange(line);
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
