import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import type * as vscode from 'vscode';
import type { Action, SimulationContract, SimulationView } from '../../../src/contract/simulation.ts';
import { createSession, restoreSession } from '../../harness/sessions.ts';
import type { PanelContent, PanelKind } from '../../../src/vscode/panels/content.ts';
import {
  simulationPanel,
  type SimulationPanelServices,
  type SimulationSubject,
} from '../../../src/vscode/panels/simulation.ts';
import { until } from '../../harness/until.ts';
import { createFake } from '../fake.ts';

const NEVER = new AbortController().signal;
const crash = (node: number): Action => ({ kind: 'crash', node });

/** One open panel, as its webview works it. */
class Panel {
  readonly subject: SimulationSubject;
  readonly content: PanelContent<SimulationContract>;
  /** States that it sent by itself. */
  pushed = 0;

  constructor(subject: SimulationSubject, content: PanelContent<SimulationContract>) {
    this.subject = subject;
    this.content = content;
    content.onDidChange(() => (this.pushed += 1));
  }

  view(): Promise<SimulationView> {
    return this.content.state();
  }

  async time(): Promise<number> {
    return (await this.view()).cursor.time;
  }

  seek(time: number): Promise<SimulationView> {
    return this.content.methods.seek({ time }, NEVER);
  }

  step(step: number): Promise<SimulationView> {
    return this.content.methods.seek({ step }, NEVER);
  }

  playOn(time: number): Promise<SimulationView> {
    return this.content.methods.playOn({ time }, NEVER);
  }

  act(action: Action): Promise<SimulationView> {
    return this.content.methods.act(action, NEVER);
  }

  carry(type: string): Promise<SimulationView> {
    return this.content.methods.openCounterpart({ type }, NEVER);
  }

  keepInTime(inTime: boolean): Promise<SimulationView> {
    return this.content.methods.keepInTime({ inTime }, NEVER);
  }
}

/** The panels of a window, in the order in which they were opened. */
class Window {
  readonly panels: Panel[] = [];
  private readonly kind: PanelKind<SimulationContract, SimulationSubject>;

  constructor() {
    const services = {
      vscode: createFake().vscode,
      runService: { begin: createSession, restore: restoreSession },
      searchScript: '',
      linkBase: 'vscode://x',
      choose: async () => undefined,
      open: (subject: SimulationSubject) => this.open(subject).then(() => undefined),
    };
    this.kind = simulationPanel(services as unknown as SimulationPanelServices);
  }

  async open(subject: SimulationSubject, saved?: unknown): Promise<Panel> {
    const panel = new Panel(subject, await this.kind.open(subject, saved, {} as vscode.Webview));
    this.panels.push(panel);
    return panel;
  }

  /** A panel of a simulation at a time, and the one that is opened for another beside it. */
  async pair(
    type: string,
    other: string,
    time = 500_000,
    actions: readonly Action[] = [],
  ): Promise<readonly [Panel, Panel]> {
    const session = createSession(type);
    await session.seek({ time });
    for (const action of actions) await session.act(action);
    const first = await this.open({ found: { headline: 'A run.', details: [], session: session.save() } });
    await first.carry(other);
    return [first, this.panels.at(-1)!];
  }

  close(): void {
    for (const { content } of this.panels) content.dispose();
  }
}

/** Many more turns of the event loop than it takes to follow. */
async function settled(): Promise<void> {
  for (let turn = 0; turn < 1_000; turn += 1) await setImmediate();
}

describe('a simulation beside another one', () => {
  let window: Window;

  beforeEach(() => {
    window = new Window();
  });
  afterEach(() => window.close());

  it('has advanced as far as the other one', async () => {
    const first = await window.open({
      found: { headline: 'A run.', details: [], session: createSession('raft').save() },
    });
    await first.seek(2_000_000);
    await first.seek(300_000);
    await first.carry('multi-paxos');
    const { cursor, head } = await window.panels[1]!.view();
    assert.equal(cursor.time, 300_000);
    assert.ok(head.time > 1_900_000);
  });

  it('follows the other one, and leads it in turn', async () => {
    const [first, second] = await window.pair('raft', 'multi-paxos');
    await first.seek(900_000);
    await until(async () => (await second.time()) === 900_000, 'the second follows');
    const { cursor } = await second.step(7);
    await until(async () => (await first.time()) === cursor.time, 'the first follows');
    await settled();
    assert.deepEqual((await second.view()).cursor, cursor, 'who was followed stays where it is, step and all');
    assert.ok(second.pushed > 0 && first.pushed > 0);
  });

  it('stays at its step if the other one takes several at the same time', async () => {
    const [first, second] = await window.pair('raft', 'multi-paxos', 0);
    // All nodes start at once.
    await second.step(2);
    await settled();
    await first.step(3);
    await settled();
    assert.deepEqual(
      [(await first.view()).cursor, (await second.view()).cursor],
      [
        { step: 3, time: 0 },
        { step: 2, time: 0 },
      ],
    );
  });

  it('follows a playing panel only as long as that leads', async () => {
    const [first, second] = await window.pair('raft', 'multi-paxos', 100_000);
    await first.seek(100_000);
    await first.playOn(200_000);
    await until(async () => (await second.time()) === 200_000, 'the second follows');
    assert.equal((await first.view()).companions?.leads, true);
    const before = first.pushed;
    await second.seek(150_000);
    await until(async () => (await first.time()) === 150_000, 'the first follows');
    assert.ok(first.pushed > before, 'it is told that it leads no more');
    // It was under way when the learner turned to the other panel.
    await first.playOn(300_000);
    await settled();
    assert.equal(await second.time(), 150_000);
    assert.deepEqual([(await first.view()).companions?.leads, (await second.view()).companions?.leads], [false, true]);
  });

  it('gets the same actions at the same times, if they are possible', async () => {
    const [first, second] = await window.pair('raft', 'multi-paxos', 500_000);
    await first.seek(700_000);
    await first.act(crash(2));
    await until(async () => (await second.view()).nodes[2]?.status === 'crashed', 'the second has the fault too');
    assert.equal(await second.time(), 700_000);
    await second.act({ kind: 'command', node: 5, command: 'set x 1' });
    await until(async () => (await first.view()).now[0]?.kind === 'command', 'the first has the command too');
    assert.equal((await first.view()).companions?.remark, null);
  });

  it('explains in the acting panel why an action was impossible in the other one', async () => {
    const [first, second] = await window.pair('raft', 'multi-paxos', 500_000);
    await second.act(crash(3));
    await until(async () => (await first.view()).nodes[3]?.status === 'crashed', 'the first follows');
    await first.act({ kind: 'command', node: 5, command: 'add n4' });
    await until(async () => (await first.view()).companions?.remark !== null, 'it is said');
    assert.match(
      (await first.view()).companions?.remark ?? '',
      /^Not done in "Multi-Paxos: same faults": A command is "set KEY NUMBER"/,
    );
    const [message] = (await first.view()).messages;
    await first.act({ kind: 'drop', message: message!.id });
    assert.match(
      (await first.view()).companions?.remark ?? '',
      /^This only happened in this panel\. It is about one message of that run/,
    );
    await first.seek(800_000);
    assert.equal((await first.view()).companions?.remark, null, 'it is over');
  });

  it('is independent if the learner wants that, and catches up when syncing is turned on again', async () => {
    const [first, second] = await window.pair('raft', 'multi-paxos', 500_000);
    await second.keepInTime(false);
    assert.deepEqual([(await first.view()).companions?.inTime, first.pushed > 0], [false, true]);
    await first.seek(900_000);
    await first.act(crash(0));
    await settled();
    assert.deepEqual([await second.time(), (await second.view()).nodes[0]?.status], [500_000, 'up']);
    await first.keepInTime(true);
    await until(async () => (await second.time()) === 900_000, 'it comes after');
  });

  it('says that it has changed if a panel was configured with other nodes', async () => {
    const [first, second] = await window.pair('raft', 'multi-paxos', 500_000);
    await second.content.methods.configure({ nodes: 3 }, NEVER);
    await until(async () => (await first.time()) === 0, 'the first goes to the start too');
    await first.act(crash(0));
    await until(
      async () => /same number of servers and clients/.test((await first.view()).companions?.remark ?? ''),
      'it is said',
    );
  });

  it('follows all panels that were opened from the same run', async () => {
    const [first] = await window.pair('two-phase-commit', 'three-phase-commit');
    const offered = await first.content.methods.counterparts(null, NEVER);
    assert.deepEqual(
      ['two-phase-commit', 'paxos-commit'].map((one) => offered.some(({ type }) => type === one)),
      [false, true],
    );
    await first.carry('paxos-commit');
    const [, second, third] = window.panels;
    assert.deepEqual((await third!.view()).companions?.titles, ['Found: A run', 'Three-phase commit: same faults']);
    await third!.seek(1_500_000);
    await until(async () => (await first.time()) === 1_500_000 && (await second!.time()) === 1_500_000, 'both follow');
  });

  it('finds the other one again after a reload of the window, each at its moment', async () => {
    const [first, second] = await window.pair('raft', 'multi-paxos');
    await first.seek(800_000);
    await until(async () => (await second.time()) === 800_000, 'the second follows');
    await second.step(3);
    await until(async () => (await first.time()) === (await second.time()), 'the first follows');
    const kept = window.panels.map(({ subject, content }) => ({
      subject,
      saved: structuredClone(content.restoreData()),
    }));
    const cursor = (await second.view()).cursor;
    const after = new Window();
    try {
      for (const { subject, saved } of kept) await after.open(subject, saved);
      await settled();
      const [one, other] = after.panels as [Panel, Panel];
      assert.deepEqual((await other.view()).cursor, cursor);
      assert.equal(await one.time(), cursor.time);
      await one.seek(900_000);
      await until(async () => (await other.time()) === 900_000, 'they are in time');
    } finally {
      after.close();
    }
  });

  it('catches up if it was hidden and saved at an earlier moment', async () => {
    const [first, second] = await window.pair('raft', 'multi-paxos', 100_000);
    const hidden = structuredClone(second.content.restoreData());
    await first.seek(800_000);
    const [saved, after] = [structuredClone(first.content.restoreData()), new Window()];
    try {
      await after.open(first.subject, saved);
      const again = await after.open(second.subject, hidden);
      await until(async () => (await again.time()) === 800_000, 'it comes after');
    } finally {
      after.close();
    }
  });
});
