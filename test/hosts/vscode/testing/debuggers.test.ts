import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { inProject } from '#scripts/lib/project.ts';
import { findDebugger } from '#scripts/lib/toolchains.ts';
import { go, java, python, type Language } from '#course/grader/languages/language.ts';
import type { DebugAddress } from '#course/grader/verdict.ts';
import { withStepFilter } from '#hosts/vscode/testing/debug.ts';
import { DEBUGGERS } from '#hosts/vscode/testing/debuggers.ts';
import { readMessages, writeMessage } from '#hosts/vscode/testing/step-filter.ts';
import { needs } from '../../../course/grader/languages/needs.ts';
import { TAKING } from '../../../course/grader/languages/races.ts';
import { file, request, sourceGrader } from '../../../course/grader/support.ts';
import { onLinux } from '#harness/systems.ts';

interface Message {
  readonly type: 'response' | 'event';
  readonly event?: string;
  readonly request_seq?: number;
  readonly success?: boolean;
  readonly message?: string;
  readonly body?: unknown;
}

/** The part of the Debug Adapter Protocol that an editor needs to stop at a breakpoint. */
class Editor {
  private readonly socket: Socket;
  private readonly received: Message[] = [];
  private wake = (): void => undefined;
  private sent = 0;

  constructor({ host, port }: DebugAddress) {
    this.socket = connect(port, host);
    readMessages(this.socket, (message) => {
      this.received.push(message);
      this.wake();
    });
  }

  /** @returns a function that waits for the response, which may come only after another request */
  send(command: string, body: object = {}): () => Promise<unknown> {
    const seq = ++this.sent;
    writeMessage(this.socket, { seq, type: 'request', command, arguments: body });
    return async () => {
      const { success, message, body: answer } = await this.next((each) => each.request_seq === seq);
      assert.ok(success, `${command}: ${message}`);
      return answer;
    };
  }

  event(name: string): Promise<Message> {
    return this.next(({ event }) => event === name);
  }

  close(): void {
    this.socket.destroy();
  }

  private async next(matches: (message: Message) => boolean): Promise<Message> {
    for (;;) {
      const index = this.received.findIndex(matches);
      if (index >= 0) return this.received.splice(index, 1)[0]!;
      await new Promise<void>((resolve) => (this.wake = resolve));
    }
  }
}

describe('debugging a solution in another language', () => {
  const grader = sourceGrader();
  after(() => grader.dispose());

  const DOUBLING = `'it': (t) => { t.expect.equal(t.learner.call('double', 2), 4, 'double'); }`;
  /** The second point of a bonus test is the only run. */
  const BONUS = { cases: TAKING, seed: 3 };

  /** @returns the address at which the program waits, and the state of its case */
  async function start(language: Language, text: string, { tool, cases = DOUBLING, seed }) {
    const { promise, resolve, reject } = Promise.withResolvers<DebugAddress>();
    const verdict = grader.grade(
      { ...request('', cases), language, seed, sources: [file(language.entry, text)] },
      { debug: { root: '/learner', tool, onListening: resolve } },
    );
    verdict.then((early) => reject(new Error(JSON.stringify(early))), reject);
    return { address: await promise, getState: async () => (await verdict).cases[0]?.state };
  }

  /**
   * Stops at the line with the word "stop", and takes steps. The last request has to let the run end.
   * @returns each place where it stops, and the value of `twice` at the first
   */
  async function debug(language: Language, text: string, options, requests = ['continue']) {
    const { address, getState } = await start(language, text, options);
    const chosen = DEBUGGERS[language.id]!;
    const editor = new Editor(await withStepFilter(language, address, '/learner', new AbortController().signal));
    await editor.send('initialize', { adapterID: 'test', pathFormat: 'path', linesStartAt1: true })();
    const attached = editor.send('attach', chosen.attach(address, '/learner'));
    await editor.event('initialized');
    const source = { path: join('/learner', language.entry) };
    await editor.send('setBreakpoints', { source, breakpoints: [{ line: findStop(text) }] })();
    await editor.send('configurationDone')();
    await attached();
    const seen: string[] = [];
    for (const command of requests) {
      const { threadId } = (await editor.event('stopped')).body;
      const [frame] = (await editor.send('stackTrace', { threadId })()).stackFrames;
      seen.push(`${frame.source.path}:${frame.line}`);
      if (seen.length === 1) {
        seen.push((await editor.send('evaluate', { expression: 'twice', frameId: frame.id })()).result);
        await editor.send('setBreakpoints', { source, breakpoints: [] })();
      }
      await editor.send(command, { threadId })();
    }
    assert.equal(await getState(), 'passed');
    editor.close();
    return seen;
  }

  onLinux.it('stops in Python, in the learner’s file', async function () {
    const packages = findDebugger('debugpy') ?? this.skip();
    // The debugger's clock continues, the solution's doesn't.
    const text = `import asyncio, time
async def double(value: int) -> float:
    before = time.time()
    await asyncio.sleep(2)
    twice = value + time.time() - before
    return twice  # stop
`;
    assert.deepEqual(await debug(python, text, { tool: packages }), ['/learner/solution.py:6', '4.0']);
  });

  onLinux.it('stops in Go, and goes on with the run after a step past the learner’s last line', async function () {
    const tool = join(findDebugger('dlv') ?? this.skip(), 'dlv');
    const text =
      'package main\n\nfunc Double(value int) int {\n\ttwice := value * 2\n\treturn twice // stop\n}\n\nfunc main() { Run(Double) }\n';
    assert.deepEqual(await debug(go, text, { tool }, ['next']), ['/learner/solution.go:5', '4']);
  });

  onLinux.it('steps into the learner’s Go in a bonus test, but not into hooks, locks or the driver', async function () {
    const tool = join(findDebugger('dlv') ?? this.skip(), 'dlv');
    const text = `package main
import "sync"
type Gate struct { mu sync.Mutex; taken int }
func NewGate() *Gate { return &Gate{} }
func main() { Run(NewGate) }
func (g *Gate) Take() bool {
	twice := 2
	g.mu.Lock() // stop
	g.taken++
	isTaken := Now() > 0 && fits(g.taken, twice)
	g.mu.Unlock()
	return isTaken
}
func fits(taken, limit int) bool {
	return taken <= limit
}`;
    const requests = ['stepIn', 'stepIn', 'stepIn', 'stepIn', 'stepOut', 'next', 'stepIn', 'stepIn'];
    const [first, twice, ...rest] = await debug(go, text, { tool, ...BONUS }, requests);
    assert.deepEqual(
      [twice, first, ...rest],
      ['2', ...[8, 9, 10, 14, 15, 10, 11, 12].map((line) => `/learner/solution.go:${line}`)],
    );
  });

  it('steps into the learner’s Java in a bonus test, but not into hooks, locks or the driver', async function () {
    await needs(java).call(this);
    const text = `class Gate {
  int taken;
  boolean take() {
    int twice = 2;
    synchronized (this) { // stop
      taken += java.util.List.of(Dsim.now()).size();
      return fits(twice);
    }
  }
  boolean fits(int limit) {
    return taken <= limit;
  }
}`;
    const { address, getState } = await start(java, text, BONUS);
    const { skipClasses } = DEBUGGERS['java']!.attach(address, '/learner').stepFilters;
    const filters = skipClasses.flatMap((each) => (each === '$JDK' ? ['java.*', 'jdk.*', 'sun.*', 'com.sun.*'] : each));
    const stepper = inProject('test/fixtures/lab/java/Stepper.java');
    const { stdout } = await promisify(execFile)('java', [stepper, address.port, findStop(text), ...filters]);
    assert.deepEqual(
      [...new Set(stdout.trim().split(/\r?\n/))].filter((stop) => !/^Solution\.java:[348] /.test(stop)),
      ['5 [twice]', '6 [monitor$0, twice]', '7 [monitor$0, twice]', '11 [limit]'].map(
        (stop) => `Solution.java:${stop}`,
      ),
    );
    assert.equal(await getState(), 'passed');
  });
});

function findStop(text: string): number {
  return 1 + text.split('\n').findIndex((line) => line.endsWith(' stop'));
}
