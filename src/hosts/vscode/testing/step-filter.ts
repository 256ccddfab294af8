/**
 * Keeps steps in the learner's code for a debugger that has no such setting. The filter is a proxy for the Debug Adapter
 * Protocol, so the editor never hears of a stop in other code, and opens no tab for it.
 */
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import type { DebugAddress } from '#course/grader/verdict.ts';

interface Message {
  readonly type: 'request' | 'response' | 'event';
  readonly seq?: number;
  readonly command?: string;
  readonly arguments?: object;
  readonly event?: string;
  readonly request_seq?: number;
  readonly success?: boolean;
  readonly body?: { readonly reason?: string; readonly threadId?: number; readonly stackFrames?: readonly Frame[] };
}

interface Frame {
  readonly line: number;
  readonly source?: { readonly path?: string };
}

const STEPS = new Set(['next', 'stepIn', 'stepOut']);
/** The filter numbers its own requests from here, far from the editor's. */
const FIRST_OWN_REQUEST = 2 ** 30;

/** @returns the address to which one editor can attach instead, until the signal aborts */
export async function filterSteps(
  address: DebugAddress,
  isOwn: (file: string) => boolean,
  signal: AbortSignal,
): Promise<DebugAddress> {
  const server = createServer((editor) => {
    server.close();
    new StepFilter(editor, connect(address.port, address.host), isOwn).start();
  });
  await once(server.listen({ host: '127.0.0.1', port: 0, signal }).unref(), 'listening', { signal });
  return { ...address, host: '127.0.0.1', port: (server.address() as AddressInfo).port };
}

class StepFilter {
  private readonly editor: Socket;
  private readonly adapter: Socket;
  private readonly isOwn: (file: string) => boolean;
  private readonly awaited = new Map<number, (response: Message) => void>();
  private nextRequest = FIRST_OWN_REQUEST;
  /** The editor's latest step. */
  private step: string | undefined;
  /** The learner's line from which Step Into has entered other code. */
  private entered: Frame | undefined;

  constructor(editor: Socket, adapter: Socket, isOwn: (file: string) => boolean) {
    this.editor = editor;
    this.adapter = adapter;
    this.isOwn = isOwn;
  }

  start(): void {
    const { editor, adapter } = this;
    editor.on('error', () => undefined).on('close', () => adapter.end());
    adapter.on('error', () => undefined).on('close', () => editor.end());
    readMessages(editor, (message) => {
      if (STEPS.has(message.command ?? '')) [this.step, this.entered] = [message.command, undefined];
      writeMessage(adapter, message);
    });
    readMessages(adapter, (message) => {
      const { request_seq: request = 0, event, body } = message;
      if (request >= FIRST_OWN_REQUEST) this.awaited.get(request)?.(message);
      else if (event === 'stopped' && body?.reason === 'step') void this.finishStep(message, body.threadId);
      else writeMessage(editor, message);
    });
  }

  private async finishStep(stop: Message, threadId: number | undefined): Promise<void> {
    const frames = (await this.ask('stackTrace', threadId)).body?.stackFrames ?? [];
    const command = this.chooseNext(frames);
    if (!command || !(await this.ask(command, threadId)).success) writeMessage(this.editor, stop);
  }

  /** @returns the request that goes on with the step, or undefined if it has arrived */
  private chooseNext(frames: readonly Frame[]): string | undefined {
    const own = frames.find(({ source }) => source?.path !== undefined && this.isOwn(source.path));
    if (frames.length === 0) return undefined;
    if (!own) return 'continue';
    const { entered } = this;
    this.entered = own !== frames[0] && this.step === 'stepIn' ? own : undefined;
    if (own !== frames[0]) return 'stepOut';
    // The rest of the line may still call the learner's code.
    return entered?.line === own.line && entered.source?.path === own.source?.path ? 'stepIn' : undefined;
  }

  private async ask(command: string, threadId: number | undefined): Promise<Message> {
    const seq = this.nextRequest++;
    writeMessage(this.adapter, { type: 'request', seq, command, arguments: { threadId } });
    const response = await new Promise<Message>((resolve) => void this.awaited.set(seq, resolve));
    this.awaited.delete(seq);
    return response;
  }
}

export function readMessages(socket: Socket, receive: (message: Message) => void): void {
  let rest = Buffer.alloc(0);
  socket.on('data', (data: Buffer) => {
    rest = Buffer.concat([rest, data]);
    for (;;) {
      const [head, length] = /^Content-Length: (\d+)\r\n\r\n/.exec(rest.toString('latin1', 0, 64)) ?? [];
      if (head === undefined || rest.length < head.length + Number(length)) return;
      const text = rest.toString('utf8', head.length, head.length + Number(length));
      rest = rest.subarray(head.length + Number(length));
      receive(JSON.parse(text) as Message);
    }
  });
}

export function writeMessage(socket: Socket, message: Message): void {
  const text = JSON.stringify(message);
  socket.write(`Content-Length: ${Buffer.byteLength(text)}\r\n\r\n${text}`);
}
