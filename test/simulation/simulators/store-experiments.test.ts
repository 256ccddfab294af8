/** An experiment about a store or a service is ticked by no run that its explanation doesn't describe. */
import assert from 'node:assert/strict';
import { openPreset } from './learner.ts';

describe('the experiments of CAP and quorums', () => {
  async function openConsistentSide() {
    const learner = await openPreset('cap');
    await learner.chooseSide(1);
    return learner;
  }

  it('don’t take a lost reply for a missing majority', async () => {
    const learner = await openConsistentSide();
    await learner.tell('Cleo', 'read x');
    await learner.stepTo(/Virginia tells Ireland/);
    await learner.drop(/reply/, 'Cleo');
    await learner.wait(2000);
    assert.equal(learner.hasDone('refusal'), false);
    await learner.crash('Virginia', 'Oregon');
    await learner.tell('Cleo', 'read x');
    await learner.wait(2000);
    assert.equal(learner.hasDone('refusal'), true);
  });

  it('don’t take a crashed coordinator for a missed quorum', async () => {
    const learner = await openPreset('replicated-store');
    await learner.crash('Ireland');
    await learner.tell('Cleo', 'read x');
    await learner.wait(2000);
    assert.equal(learner.hasDone('no-quorum'), false);
  });

  it('count a stale read with a small write quorum, too', async () => {
    const learner = await openPreset('replicated-store', 0, { 'Write quorum (W)': '1' });
    await learner.cutOff('Virginia', 'Ana');
    await learner.tell('Ana', 'write x 11');
    await learner.wait(200);
    await learner.tell('Cleo', 'read x');
    await learner.wait(500);
    assert.equal(learner.hasDone('no-overlap'), true);
  });
});

describe('the experiments of S3', () => {
  it('don’t count a PUT through a journal whose chain is whole again', async () => {
    const learner = await openPreset('s3', 1);
    for (const strike of [learner.crash, learner.restart])
      for (const node of ['Journal B', 'Journal A', 'Journal C']) {
        await strike(node);
        await learner.wait(strike === learner.crash ? 1000 : 500);
      }
    await learner.tell('Ana', 'put photo v2');
    await learner.wait(500);
    assert.equal(learner.hasDone('broken-chain'), false);
  });

  it('don’t count a PUT as interrupted if its response was on its way', async () => {
    const learner = await openPreset('s3', 1);
    await learner.tell('Ana', 'put photo v2');
    await learner.stepTo(/The journal tells Front end A/);
    await learner.crash('Front end A');
    await learner.wait(3000);
    assert.equal(learner.hasDone('interrupted-put'), false);
  });

  it('don’t take a witness that has restarted for a stale cache', async () => {
    const learner = await openPreset('s3', 2);
    await learner.crash('Witness A', 'Journal A', 'Journal B');
    await learner.restart('Witness A');
    await learner.tell('Ana', 'get photo');
    await learner.stepTo(/doesn’t use its cached entry/);
    await learner.wait(1000);
    assert.equal(learner.hasDone('stale-cache'), false);
  });
});

describe('the experiments of Lambda', () => {
  it('don’t take a duplicated charge for a retry', async () => {
    const learner = await openPreset('lambda', 1);
    await learner.tell('Shop', 'invoke');
    await learner.stepTo(/The payload of order 1/);
    await learner.wait(11);
    await learner.copy(/charge/, 'Payments');
    await learner.wait(500);
    assert.equal(learner.hasDone('charge-twice'), false);
  });

  it('don’t count a failover from before the first microVM', async () => {
    const learner = await openPreset('lambda', 1);
    await learner.crash('Assignment A');
    await learner.wait(300);
    for (const start of [/returns after a cold start/, /returns after a warm start/]) {
      await learner.tell('Shop', 'invoke');
      await learner.stepTo(start);
    }
    assert.equal(learner.hasDone('fail-over'), false);
  });
});

describe('the experiments of DynamoDB', () => {
  it('don’t count a write after the zone is back', async () => {
    const learner = await openPreset('dynamodb', 1);
    const zone = learner.view.elements.groups.find(({ name }) => name === 'Zone A').nodes;
    const names = zone.map((node) => learner.view.nodes[node].name);
    await learner.crash(...names);
    await learner.wait(6000);
    await learner.restart(...names);
    await learner.wait(500);
    await learner.tell('Ana', 'set stock 20');
    await learner.wait(1500);
    assert.equal(learner.hasDone('lose-a-zone'), false);
  });

  it('don’t count a zone that fails after the commit', async () => {
    const learner = await openPreset('dynamodb', 1);
    await learner.tell('Ana', 'set stock 20');
    await learner.stepTo(/commits log record/);
    await learner.crash('Storage C1', 'Storage C2', 'Router C');
    await learner.wait(500);
    assert.equal(learner.hasDone('lose-a-zone'), false);
    await learner.tell('Ana', 'set stock 30');
    await learner.wait(1000);
    assert.equal(learner.hasDone('lose-a-zone'), true);
  });
});

describe('an experiment about a crash', () => {
  it('doesn’t count a restart of Lambda’s assignment leader as a failover', async () => {
    const learner = await openPreset('lambda', 1);
    await learner.tell('Shop', 'invoke');
    await learner.wait(400);
    await learner.crash('Assignment A');
    await learner.restart('Assignment A');
    await learner.wait(100);
    await learner.tell('Shop', 'invoke');
    await learner.stepTo(/returns after a warm start/);
    assert.equal(learner.hasDone('fail-over'), false);
  });

  it('doesn’t count a PUT as interrupted if another of S3’s front ends has crashed', async () => {
    const learner = await openPreset('s3', 1);
    await learner.tell('Ana', 'put photo v2');
    await learner.crash('Front end C', 'Journal A', 'Configuration');
    await learner.wait(1100);
    await learner.restart('Configuration');
    await learner.wait(2000);
    assert.equal(learner.hasDone('interrupted-put'), false);
  });
});
