// @tag slow
/** What the sentence and the picture say at moments that no experiment prepares. */
import assert from 'node:assert/strict';
import { quote } from '#simulation/sessions/faults.ts';
import { play } from './inside.ts';
import { learnerAfter } from './sessions.ts';

/** The sentence and the picture's text at the end of a scenario. */
async function readEnd(system: string, milliseconds: number, steps: string) {
  const [{ sentence, main }] = await play(`system ${system} until ${milliseconds}ms ${steps}`).read(
    1000 * milliseconds,
  );
  return { sentence, main, picture: JSON.stringify(main) };
}

describe('the words of free play', () => {
  it('compare a ring with the one before its latest change', async () => {
    const steps =
      'view ring at 1s { admin does "remove n5" wait 4s admin does "remove n4" wait 4s admin does "add n4" }';
    const { main } = await readEnd('hash-ring { tokens 1, replicas 1 }', 13_000, steps);
    assert.match(main.detail, /^from n\d to n4$/);
    assert.equal(main.headline, `${parseInt(main.servers[3].holds)} of 1,000 keys moved`);
  });

  it('don’t call a partition hot after its load was spread', async () => {
    const steps = 'view traffic at 20s { app1 does "keys one-item" } at 100s { app1 does "keys even" }';
    const { sentence } = await readEnd('dynamodb { rate 2000, write-capacity 4000 }', 130_000, steps);
    assert.match(sentence, /^DynamoDB decides against splitting p2\. .* the last minute’s load/);
  });

  for (const [crash, expected] of [
    [570, /before receiving A1/],
    [620, /while handling A1/],
  ])
    it(`say how far a consumer had come when it crashed at ${Number(crash)} ms`, async () => {
      const system =
        'messaging { broker queue, orders 0, redelivery-timeout 500ms, latency-min 40ms, latency-max 40ms }';
      const steps = `view broker at 1ms { producer does "order B" } at 500ms { producer does "order A" } at ${Number(crash)}ms { crash c1 }`;
      assert.match((await readEnd(system, 1000, steps)).picture, expected);
    });

  it('let a command to a paused node wait', async () => {
    const learner = await learnerAfter('stream-processing', {}, 'go 1; pause job; tell job skip-idle on');
    learner.assertSees('job is paused, so the command has to wait');
    await learner.follow('resume job; go 2');
    assert.equal(await learner.count('command', /stops waiting for idle/), 1);
  });

  it('name a zone that is cut off, although one of its nodes has crashed', async () => {
    const learner = await learnerAfter('s3-inside', {}, 'go 0.1');
    const { nodes, elements } = learner.view;
    const zone = elements.groups.find(({ name }) => name === 'Zone B').nodes;
    await learner.session.act({
      kind: 'partition',
      groups: [zone, [...nodes.keys()].filter((id) => !zone.includes(id))],
    });
    await learner.session.act({ kind: 'crash', node: zone[0] });
    assert.match(
      (await learner.session.seek({ time: 3_000_000 })).telling.latest.title,
      /is down, and Zone B is cut off/,
    );
  });

  for (const [type, command, expected] of [
    ['replicated-store', 'write x 12', 'c1 wants to set x = 12.'],
    ['raft', 'set x 12', 'c1 wants to set x to 12.'],
    ['multi-paxos', 'get x', 'c1 wants to read x.'],
  ])
    it(`tell a request that a busy client of ${type} queues`, async () => {
      const { view } = await learnerAfter(
        type,
        type === 'replicated-store' ? {} : { clients: 1 },
        `go 1; tell c1 ${command}; tell c1 ${command}`,
      );
      assert.equal(view.telling.now.title, expected);
    });

  it('blame the customer’s link for an order that hasn’t been accepted', async () => {
    const { view } = await learnerAfter('saga', { orders: 0 }, 'go 0.1; part orchestrator; tell c1 buy; go 9');
    assert.match(view.telling.latest.rule, /^c1 is cut off from orchestrator\./);
  });

  it('put no quotation marks around a label that has its own', () =>
    assert.deepEqual(['ping', 'set x = “Hi”'].map(quote), ['“ping”', 'set x = “Hi”']));
});

describe('the words of Lambda', () => {
  const readAfter = (steps: string, milliseconds: number) =>
    readEnd('lambda-inside { invocations 0 }', milliseconds, `at 100ms { ${steps} }`);

  it('promise no failover without a leader and a journal', async () =>
    assert.match(
      (await readAfter("crash journal crash 'Zone A'", 500)).sentence,
      /A new call would fail\. No request has been sent yet\.$/,
    ));

  it('give a failed order its own reason', async () =>
    assert.match(
      (await readAfter(`crash journal crash 'Zone A' app does "invoke"`, 6000)).sentence,
      /^Order 1 ends with an error\. In its last attempt, .+ timed out waiting for /,
    ));

  it('credit no step to a node that a message never reached', async () => {
    const { main } = await readAfter('crash front-a app does "invoke"', 130);
    assert.deepEqual(
      main.requests[0].steps.map(({ text }) => text),
      ['Shop sends the call to Front end A.'],
    );
  });
});
