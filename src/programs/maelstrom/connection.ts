/** Speaks the protocol with one running program: greets it, then passes messages in both directions. */
import { ProgramError, type ProgramClock, type Launch, type Program } from '../runtime/program.ts';
import { describeError, isAnswer, PacketError, quoted, readPacket, type Body, type Packet } from './protocol.ts';

/** The name of the client that greets the nodes before the first requests. */
const GREETER = 'c0';

/** How many of the last lines on stderr a message about a program quotes. */
const QUOTED_LINES = 8;

export interface Listener {
  /** A message for another node. */
  sent(packet: Packet): void;
  logged(line: string): void;
  /** Everything that the program does after this is ignored. */
  failed(error: ProgramError): void;
}

export class NodeConnection {
  /** The greeting that the program hasn't answered yet; null once it is ready. */
  private waitingFor: { readonly id: number; readonly body: Body } | null = null;
  private readonly greetings: Body[];
  /** Lines for a program that isn't ready yet. */
  private readonly held: string[] = [];
  private readonly logs: string[] = [];
  private readonly name: string;
  private readonly listener: Listener;
  private readonly clock: ProgramClock;
  private readonly program: Program;
  private isOver = false;

  /** @param greetings requests that it has to answer, in order, before it gets anything else */
  constructor(name: string, greetings: readonly Body[], launch: Launch, clock: ProgramClock, listener: Listener) {
    this.name = name;
    this.greetings = [...greetings];
    this.clock = clock;
    this.listener = listener;
    // A program that ends while it is being started is reported after the constructor is done.
    this.program = launch(name, {
      printed: (line) => this.read(line),
      logged: (line) => this.log(line),
      ended: (how) => this.fail(how),
      refused: (why) => this.fail(why, ''),
    });
    this.greet(1);
  }

  get isReady(): boolean {
    return this.waitingFor === null;
  }

  /** Explains which greeting a slow program hasn't answered. */
  get unanswered(): string {
    const { id, body } = this.waitingFor!;
    const type = String(body['type']);
    const answer = { src: this.name, dest: GREETER, body: { type: `${type}_ok`, in_reply_to: id } };
    return `${this.name} hasn't answered ${type}. It should print ${JSON.stringify(answer)}, and flush its standard output after each line.${this.lastWords}`;
  }

  send(packet: Packet): void {
    const line = JSON.stringify(packet);
    // A program may ask others, and wait for their answers, before it answers a greeting.
    if (this.isReady || isAnswer(packet)) this.program.write(line);
    else this.held.push(line);
  }

  pause(): void {
    this.program.pause();
  }

  resume(): void {
    this.program.resume();
  }

  end(): void {
    this.isOver = true;
    this.waitingFor = null;
    this.program.kill();
  }

  private greet(id: number): void {
    const body = this.greetings.shift();
    this.waitingFor = body ? { id, body } : null;
    if (body) {
      this.program.write(JSON.stringify({ src: GREETER, dest: this.name, body: { ...body, msg_id: id } }));
    } else {
      for (const line of this.held.splice(0)) this.program.write(line);
      this.clock.wake();
    }
  }

  private read(line: string): void {
    if (this.isOver || line.trim() === '') return;
    try {
      const packet = readPacket(line);
      if (packet.dest === GREETER) this.answer(packet);
      else this.listener.sent(packet);
    } catch (error) {
      if (!(error instanceof PacketError)) throw error;
      this.fail(error.message.replace(/\.$/, ''));
    }
  }

  private answer({ body }: Packet): void {
    if (!this.waitingFor || body['in_reply_to'] !== this.waitingFor.id) return;
    const { id, body: greeting } = this.waitingFor;
    const type = String(greeting['type']);
    if (body['type'] === `${type}_ok`) return this.greet(id + 1);
    const what = body['type'] === 'error' ? describeError(body) : quoted(JSON.stringify(body));
    throw new PacketError(`answered ${type} with ${what}, where ${type}_ok is expected.`);
  }

  private log(line: string): void {
    if (this.isOver) return;
    this.logs.push(line);
    if (this.logs.length > QUOTED_LINES) this.logs.shift();
    this.listener.logged(line);
  }

  private fail(how: string, details = this.lastWords): void {
    if (this.isOver) return;
    this.isOver = true;
    this.listener.failed(new ProgramError(`${this.name} ${how}.${details}`));
    this.clock.wake();
  }

  private get lastWords(): string {
    return this.logs.length === 0
      ? ' It wrote nothing to stderr.'
      : ` Its last lines on stderr:\n${this.logs.map((line) => `  ${line}`).join('\n')}`;
  }
}
