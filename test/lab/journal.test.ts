import assert from 'node:assert/strict';
import { Journal } from '../../src/lab/grading/journal.ts';
import type { LearnerError } from '../../src/lab/realm/learner-error.ts';
import type { Settled } from '../../src/lab/realm/task.ts';
import { encode } from '../../src/lab/realm/wire.ts';

describe('the story of a failure', () => {
  it('names a few of the writes that a crash erased, the forgotten ones first', () => {
    const journal = new Journal();
    const lost = ['a', 'b', 'c', 'd', 'e', 'f', 'a'].map((key) => ({ key, isSyncing: false }));
    journal.crash([...lost, { key: 'z', isSyncing: true }]);
    assert.deepEqual(journal.tell((key) => (key === 'b' ? 'index.ts:7' : undefined))?.steps, [
      'The machine crashes and restarts. "a", "b" (index.ts:7), "c", "d" and 2 more were written, but not synced. The sync of "z" had not finished.',
    ]);
  });

  it('consists of the moments of a simulation that a test has noted, and the crashes of their nodes between them', () => {
    const journal = new Journal();
    const crash = (node: number, now: number): void => {
      const events = [{ kind: 'crash', node, lost: [{ key: 'vote', isSyncing: false }] }] as const;
      journal.watch({ now, events, inspect: () => undefined, sent: () => 0 }, ['node 0', 'node 1', 'node 2']);
    };
    for (const now of [5, 15, 20, 40]) crash(now === 15 ? 2 : 1, now);
    journal.note('Two votes.');
    journal.note('Node 1 votes again.', { node: 1, at: 30 });
    journal.note('Node 1 votes.', { node: 1, at: 10, value: 'vote 7' });
    const steps = ['Node 1 votes.', 'Node 1 crashes. "vote" was written, but not synced.', 'Node 1 votes again.'];
    const [first, ...later] = steps.map((text, index) => ({ node: 1, at: 10 + 10 * index, text }));
    assert.deepEqual(journal.moments(), [{ ...first, value: 'vote 7' }, ...later]);
    assert.deepEqual(journal.tell(), { steps, isWhole: true });
  });

  it('has the order in which things happened, over two lives', () => {
    const journal = new Journal();
    const returned = (value: unknown): Settled => ({ kind: 'returned', text: encode(value) });
    const first = journal.create('Clock', [1]);
    const tick = { object: first, name: 'tick', values: [] };
    const merge = { object: first, name: 'merge', values: [7] };
    journal.call(tick);
    journal.callBack('save', ['n', 1]);
    journal.callBack('send', [2]);
    journal.call(merge);
    journal.end(merge, returned(undefined));
    journal.pass(20);
    journal.pass(30);
    journal.end(tick, returned(8));
    journal.crash([]);
    const second = { object: journal.create('Clock', [1]), name: 'tick', values: [] };
    const third = { ...second, name: 'merge', values: [9] };
    journal.call(second);
    journal.call(third);
    journal.end(second, returned(1));
    journal.end(third, returned(10));
    journal.pass(1_000);
    assert.deepEqual(journal.tell(), {
      steps: [
        'clock = new Clock(1)',
        "clock.tick() begins and calls save('n', 1) and send(2).",
        'clock.merge(7) returns.',
        '50 ms pass.',
        'clock.tick() returns 8.',
        'The machine crashes and restarts.',
        'clock = new Clock(1)',
        'clock.tick() begins.',
        'clock.merge(9) begins.',
        'clock.tick() returns 1.',
        'clock.merge(9) returns 10.',
      ],
      isWhole: true,
    });
  });

  it('distinguishes two objects, and what a function does with another one as its argument', () => {
    const journal = new Journal();
    journal.create('Clock', []);
    journal.create('Clock', []);
    journal.pass(0);
    const call = { object: undefined, name: 'merge', values: [1] };
    journal.call(call);
    journal.callBack('', [2]);
    journal.end(call, { kind: 'threw', error: { thrown: { name: 'TypeError', message: 'no.' } } as LearnerError });
    assert.deepEqual(journal.tell()?.steps, [
      'clock1 = new Clock()',
      'clock2 = new Clock()',
      'merge(1) calls the function that it was given with 2 and throws TypeError: no.',
    ]);
  });

  it('keeps an early crash, however much happens afterwards', () => {
    const journal = new Journal();
    journal.crash([]);
    for (let serial = 1; serial <= 5_000; serial++) journal.callBack('send', [serial]);
    const { steps, isWhole } = journal.tell()!;
    const first = ['The machine crashes and restarts.', '(Some steps are left out.)', 'Your code calls send(4971).'];
    assert.deepEqual([steps.slice(0, 3), steps.length, isWhole], [first, 32, false]);
  });

  it('tells repeated events once, and keeps its end if it is long', () => {
    const journal = new Journal();
    for (let round = 0; round < 50; round++) {
      journal.note('A client calls.');
      journal.pass(1_000);
    }
    for (let serial = 1; serial <= 40; serial++) journal.note(`Call ${serial}.`);
    const story = journal.tell();
    assert.deepEqual([story?.steps.length, story?.steps[0], story?.isWhole], [38, 'Call 3.', false]);

    const short = new Journal();
    for (let round = 0; round < 50; round++) {
      short.pass(1_000);
      short.note('A client calls.');
    }
    const steps = ['1 s passes.', 'A client calls.', 'These 2 things happen 50 times in a row.'];
    assert.deepEqual(short.tell(), { steps, isWhole: true });
  });

  it('is whole up to 30 sentences, which may stand for up to 3,999 events', () => {
    const isWhole = (count: number, period: number) => {
      const journal = new Journal();
      for (let serial = 0; serial < count; serial++) journal.callBack('send', [serial % period]);
      return journal.tell()?.isWhole;
    };
    assert.deepEqual([isWhole(30, 7), isWhole(31, 7)], [true, false]);
    assert.deepEqual([isWhole(3_999, 6), isWhole(4_000, 1)], [true, false]);
  });
});
