/**
 * Checks linearizability as the replies come in. Every append adds a mark of its own, so a value spells out the order of
 * the writes before it, and no search is needed. A key that gets a put belongs to one client, and has one right value.
 */
import type { Grading } from 'dsim/grading';
import { groupOf, say, shardOf, type Answer, type Call, type Listener } from './client.ts';
import type { Finding, WrongReply } from './diagnosis.ts';

interface Result extends Answer {
  readonly value: string;
}

interface Mismatch extends Omit<WrongReply, 'answer'> {
  readonly earlier?: Result | undefined;
  readonly expected?: string;
}

interface Key {
  /** What clients have asked to append. */
  readonly marks: Map<string, Call>;
  /** The reply with the most recent value. */
  latest?: Result;
  hasOneClient?: boolean;
}

/** What had been confirmed when a call began. */
interface Before {
  readonly latest: Result | undefined;
  /** The latest move of the call's shard. It is undefined before the first move, and while one is under way. */
  readonly move: Result | undefined;
}

export class History implements Listener {
  /** The latest reply to each client's node. */
  readonly answers = new Map<number, Answer>();
  private readonly t: Grading;
  private readonly names: readonly string[];
  private readonly diagnose: (wrong: WrongReply) => Finding;
  private readonly keys = new Map<string, Key>();
  private readonly moves = new Map<number, Result>();
  private readonly before = new Map<Call, Before>();
  private readonly unchecked: (Call | Answer)[] = [];
  private hasMoves = false;

  constructor(t: Grading, names: readonly string[], diagnose: History['diagnose']) {
    this.diagnose = diagnose;
    this.t = t;
    this.names = names;
  }

  begin(call: Call): void {
    this.unchecked.push(call);
  }

  end(answer: Answer): void {
    this.unchecked.push(answer);
  }

  /** Judges what has happened since the last check. */
  check(): void {
    for (const event of this.unchecked.splice(0)) {
      if ('reply' in event) this.checkAnswer(event);
      else this.remember(event);
    }
  }

  private remember(call: Call): void {
    const key: Key = this.keys.get(call.key) ?? { marks: new Map() };
    this.keys.set(call.key, key);
    if (call.kind === 'append') key.marks.set(call.value, call);
    if (call.kind === 'put') key.hasOneClient = true;
    if (call.kind === 'move') this.moves.delete(shardOf(call.key));
    this.hasMoves ||= call.kind === 'move';
    this.before.set(call, { latest: key.latest, move: this.moves.get(shardOf(call.key)) });
  }

  private checkAnswer(answer: Answer): void {
    const { call, reply } = answer;
    const { status, value = '' } = Object(reply) as { status?: unknown; value?: unknown };
    if (status !== 'ok' || typeof value !== 'string')
      this.t.expect.fail(`Server ${answer.server} gives a malformed reply to the request to ${say(call)}.`, {
        expected: 'the status "ok" with a text as its value, or the status of a refusal',
        actual: reply,
        hint:
          call.kind === 'get'
            ? 'A key that was never written has an empty text as its value, whatever its name.'
            : 'Return the result of applying the command, the saved reply for a duplicate, or "not-leader" if the server has stepped down.',
      });
    this.answers.set(call.node, answer);
    const result = { ...answer, value };
    const shard = shardOf(call.key);
    if (groupOf(answer.server) !== 0 && !this.hasMoves)
      this.t.expect.fail(
        `Server ${answer.server} of group ${groupOf(answer.server)} confirms the request to ${say(call)}, although no shard has moved yet.`,
        {
          hint: 'At the start, group 0 owns every shard. Does each Raft run within its own group, and do the other groups reply "wrong-group"?',
        },
      );
    if (call.kind === 'move') return void this.moves.set(shard, result);
    const key = this.keys.get(call.key)!;
    const { latest, move } = this.before.get(call)!;
    if (move && move === this.moves.get(shard) && groupOf(answer.server) !== move.call.to)
      this.fail(result, `but the shard has moved to group ${move.call.to}.`, { symptom: 'disowned', earlier: move });
    if (key.hasOneClient) this.checkExactly(result, latest);
    else this.checkMarks(result, key, latest);
    if (key.hasOneClient || value.length > (key.latest?.value.length ?? 0)) key.latest = result;
  }

  private checkExactly(result: Result, latest: Result | undefined): void {
    const { kind, value } = result.call;
    const expected = (kind === 'put' ? '' : (latest?.value ?? '')) + value;
    if (result.value !== expected)
      this.fail(result, 'with the wrong value. No other client uses this key.', {
        symptom: kind === 'get' ? 'missing' : 'misplaced',
        earlier: latest,
        write: latest?.call.value ? latest.call : undefined,
        expected,
      });
  }

  private checkMarks(result: Result, key: Key, latest: Result | undefined): void {
    const { call, value } = result;
    const marks = marksIn(value);
    const foreign = marks.find((mark) => !key.marks.has(mark));
    if (foreign !== undefined)
      this.fail(result, `with a value that has "${abbreviate(foreign)}". No client has appended that to this key.`, {
        symptom: 'misplaced',
      });
    const twice = marks.find((mark, index) => marks.indexOf(mark) < index);
    if (twice !== undefined)
      this.fail(result, `with a value that has "${twice}" twice.`, {
        symptom: 'repeated',
        write: key.marks.get(twice),
      });
    if (call.kind === 'append' && !marks.includes(call.value))
      this.fail(result, "with a value that doesn't have it.", { symptom: 'misplaced' });
    if (call.kind === 'append' && marks.at(-1) !== call.value)
      this.fail(result, 'with a value that has later writes too.', { symptom: 'recomputed' });
    const missing = marksIn(latest?.value ?? '').find((mark) => !marks.includes(mark));
    if (missing !== undefined)
      this.fail(
        result,
        `with a value that lacks "${missing}", although a client had seen that before this request began.`,
        {
          symptom: 'missing',
          earlier: latest,
          write: key.marks.get(missing),
          expected: `a value that begins with ${latest!.value}`,
        },
      );
    const other = key.latest?.value ?? '';
    if (!value.startsWith(other) && !other.startsWith(value))
      this.fail(result, 'with a value that contradicts an earlier reply.', {
        symptom: 'missing',
        earlier: key.latest,
        write: key.marks.get(marksIn(other).find((mark) => !marks.includes(mark)) ?? ''),
        expected: other,
      });
  }

  private fail(result: Result, problem: string, mismatch: Mismatch): never {
    const { earlier, expected } = mismatch;
    const { t, names } = this;
    const { call, server } = result;
    const noteReply = ({ call, server, at, value }: Result): void =>
      t.note(
        `${names[call.node]!.replace('c', 'C')} gets "ok" from server ${server}: ${say(call)}.${call.kind === 'move' ? '' : ` The value is "${abbreviate(value)}".`}`,
        { node: call.node, at, value: `got "${abbreviate(value, 16)}"` },
      );
    if (earlier && earlier.at <= call.begun) noteReply(earlier);
    t.note(`${names[call.node]!.replace('c', 'C')} asks: ${say(call)}.`, { node: call.node, at: call.begun });
    if (earlier && earlier.at > call.begun) noteReply(earlier);
    noteReply(result);
    const { seen = '', hint } = this.diagnose({ ...mismatch, answer: result });
    return t.expect.fail(`Server ${server} confirms the request to ${say(call)}, ${problem} ${seen}`.trim(), {
      hint,
      ...(expected !== undefined && { expected: abbreviate(expected, 200) || 'an empty text' }),
      actual: abbreviate(result.value, 200) || 'an empty text',
    });
  }
}

function marksIn(value: string): readonly string[] {
  return value.match(/[^;]*;|[^;]+/g) ?? [];
}

function abbreviate(value: string, most = 40): string {
  return value.length > most ? `${value.slice(0, most / 2)}…${value.slice(-most / 2)}` : value;
}
