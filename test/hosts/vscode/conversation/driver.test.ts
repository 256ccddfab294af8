import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { parseAction } from '#course/interview/talk/actions.ts';
import { UserError } from '#shared/util/user-error.ts';
import { DialogueDriver } from '#hosts/vscode/conversation/driver.ts';
import { until } from '#harness/until.ts';
import { SEAT } from '../../../course/interview/talk/recorded-feedback.ts';

/** A driver whose owner only records its events, and whose model and threads answer when a test says so. */
function open() {
  const [events, requests, pools, ids] = [[], [], [], []];
  const owner = {
    dialogue: undefined,
    frames: 0,
    read: () => owner.dialogue,
    describe: () => ({ model: 'chosen', context: { board: '' } }),
    write: async ({ kind }) => ({ prompts: [kind] }),
    report: ({ request, ...event }) => void events.push(request ? { ...event, step: ids.indexOf(request) } : event),
    changed: () => void owner.frames++,
  };
  const later = (all: object[], given: object) => all[all.push({ ...given, ...Promise.withResolvers() }) - 1].promise;
  const models = { ask: (model, request) => later(requests, { model, ...request }) };
  const driver = new DialogueDriver({ models, runService: { create: () => later(pools, {}) } }, owner);
  return {
    driver,
    owner,
    events,
    requests,
    pools,
    /** Makes a step due, and returns its request to the model. */
    async begin(awaited = { kind: 'reply' }, more = {}) {
      driver.drive(
        (request) => (ids.push(request), (owner.dialogue = { said: [], runs: [], awaited, request, ...more })),
      );
      await setImmediate();
      return requests.at(-1);
    },
  };
}

describe('the driver of a dialogue', () => {
  let driver, owner, events, requests, pools, begin;
  beforeEach(() => ({ driver, owner, events, requests, pools, begin } = open()));
  afterEach(() => {
    driver.dispose();
    mock.timers.reset();
  });
  const IDLE = { partial: undefined, problem: null };

  it("sends the owner's prompts to its model, and reports the usage and the reply", async () => {
    const request = await begin();
    assert.deepEqual(
      [request.model, request.prompts, driver.activity],
      ['chosen', ['reply'], { ...IDLE, partial: '' }],
    );
    request.onSend({ tokens: 10 });
    request.resolve('Yes.');
    await setImmediate();
    assert.deepEqual(events, [
      { kind: 'sent', tokens: 10 },
      { kind: 'replied', text: 'Yes.', step: 0 },
    ]);
    assert.deepEqual([driver.activity, owner.frames], [IDLE, 1]);
  });

  it('asks for much reasoning only for the feedback, and leaves that of a translation to the model', async () => {
    for (const kind of ['reply', 'check', 'feedback', 'translation']) await begin({ kind });
    assert.deepEqual(
      requests.map(({ reasoning }) => reasoning),
      ['low', 'low', 'high', undefined],
    );
  });

  it('begins no step that its own event has not made due, and none after it is disposed', async () => {
    owner.dialogue = { awaited: { kind: 'reply' }, request: 'of another window' };
    assert.equal(
      driver.drive(() => 'the result'),
      'the result',
    );
    driver.dispose();
    await begin();
    assert.deepEqual([requests, events], [[], []]);
  });

  it('ends a request once the dialogue awaits another one or is deleted, and reports nothing more of it', async () => {
    const first = await begin();
    driver.drive(() => undefined);
    assert.equal(first.signal.aborted, false);
    const second = await begin();
    first.resolve('Late.');
    await setImmediate();
    assert.deepEqual([first.signal.aborted, second.signal.aborted, driver.activity.partial], [true, false, '']);
    owner.dialogue = undefined;
    driver.dropOutdated();
    assert.deepEqual([second.signal.aborted, driver.activity, events], [true, IDLE, []]);
  });

  it('shows arriving words every 80 ms, and stores them every 500 ms', async () => {
    const request = await begin();
    mock.timers.enable({ apis: ['setTimeout'] });
    for (const text of ['A', 'A lease']) request.onText(text);
    const countsAfter = (milliseconds: number) => (mock.timers.tick(milliseconds), [owner.frames, events.length]);
    assert.deepEqual([79, 1, 419, 1].map(countsAfter), [
      [1, 1],
      [2, 1],
      [2, 1],
      [2, 2],
    ]);
    assert.deepEqual([events[1], driver.activity.partial], [{ kind: 'arrived', text: 'A lease', step: 0 }, 'A lease']);
  });

  it('reports a failure with the words so far, and shows its reason until the next request', async () => {
    (await begin({ kind: 'reply' }, { arrived: 'Well,' })).reject(new Error('No connection.'));
    await setImmediate();
    assert.deepEqual(
      [events, driver.activity],
      [[{ kind: 'broke', text: 'Well,', step: 0 }], { ...IDLE, problem: 'No connection.' }],
    );
    await begin();
    assert.equal(driver.activity.problem, null);
  });

  it('reports Stop once, and not as a failure', async () => {
    const request = await begin({ kind: 'reply' }, { arrived: 'Well,' });
    driver.stop();
    driver.stop();
    request.reject(new Error('Aborted.'));
    await setImmediate();
    assert.deepEqual(
      [request.signal.aborted, events, driver.activity],
      [true, [{ kind: 'stopped', text: 'Well,', step: 0 }], IDLE],
    );
  });

  it('reports the latest words when it is disposed, and nothing afterward', async () => {
    const request = await begin();
    mock.timers.enable({ apis: ['setTimeout'] });
    for (const text of ['A', 'A lease']) request.onText(text);
    driver.dispose();
    request.onSend({ tokens: 10 });
    mock.timers.tick(1_000);
    assert.deepEqual(
      [request.signal.aborted, events.map(({ text }) => text), owner.frames],
      [true, ['A', 'A lease'], 1],
    );
  });

  it('reports why a run has failed, without asking a model', async () => {
    await begin({ kind: 'result', situation: parseAction(SEAT), variant: 0 });
    pools[0].reject(new UserError('No thread has started.'));
    await setImmediate();
    assert.deepEqual([events, requests], [[{ kind: 'played', result: 'No thread has started.', step: 0 }], []]);
  });

  it("shows a what-if's progress, and reports its result", async () => {
    await begin({
      kind: 'simulation',
      plan: { kind: 'steps', title: '', from: 'paxos', steps: 'wait until a1 is up' },
    });
    await until(() => pools.length > 0, 'the what-if begins');
    assert.deepEqual([driver.activity.progress, owner.frames], ['Running the simulator…', 1]);
    pools[0].resolve({ whatIf: async () => undefined, stop() {} });
    await setImmediate();
    const result = { account: 'Nothing ran. The run was stopped before its end.' };
    assert.deepEqual([events, requests, driver.activity], [[{ kind: 'simulated', result, step: 0 }], [], IDLE]);
  });
});
