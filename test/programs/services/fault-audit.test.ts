import assert from 'node:assert/strict';
import { Network } from '../../../src/engine/sim/network.ts';
import { Random } from '../../../src/engine/sim/random.ts';
import { FaultAudit } from '../../../src/programs/services/fault-audit.ts';
import { Links } from '../../../src/programs/services/links.ts';
import { NO_DELAY, settingsOf } from '../../../src/simulation/catalog/service/definition.ts';

/** Three servers, and the clients 3, 4 and 5. */
function begin() {
  const network = new Network(6, { ...NO_DELAY, exempt: [3, 4, 5] }, Random.fromSeed(1));
  const links = new Links(3, () => network, 1);
  const audit = new FaultAudit(settingsOf({ nodes: 3 }), links);
  const send = (from: number | undefined, to: number) => links.between(from, to).there.send(1);
  const ask = (request: object, values: number[], [first, ...redirects]: number[]) =>
    audit.watch(3 + first!, request, async () => {
      for (const node of [first!, ...redirects]) send(3 + first!, node);
      return { type: 'ok', values };
    });
  return {
    audit,
    links,
    send,
    partition: (...groups: number[][]) => (network.partition(groups), audit.follow({ kind: 'partition', groups }, 0)),
    write: (...nodes: number[]) => ask({ type: 'write', key: 'k1', value: 7 }, [], nodes),
    read: (...nodes: number[]) => ask({ type: 'read', key: 'k1' }, [7], nodes),
    evaded: () => audit.findings(false).evaded.join('\n'),
  };
}

describe('the audit of faults', () => {
  it('finds a value that crosses a partition', async () => {
    const { partition, write, read, evaded } = begin();
    partition([0], [1, 2]);
    await write(0);
    await read(1);
    assert.match(evaded(), /k1 = 7 was written at n0 and read at n1, though every route between them was cut/);
  });

  it('counts a partition as effective if a shared port has reset a connection across it', () => {
    const { audit, links, partition } = begin();
    partition([0], [1, 2]);
    assert.equal(audit.findings(false).idle.length, 1);
    links.throughSharedPort(0, 1);
    assert.deepEqual(audit.findings(false).idle, []);
  });

  it('accepts a value that was written before the partition', async () => {
    const { partition, write, read, evaded } = begin();
    await write(0);
    partition([0], [1, 2]);
    await read(1);
    assert.equal(evaded(), '');
  });

  it('accepts a value that a third node can have passed on', async () => {
    const { partition, write, read, evaded } = begin();
    partition([0, 2], [1]);
    await write(0);
    partition([0], [1, 2]);
    await read(1);
    assert.equal(evaded(), '');
  });

  it('accepts a value that a client got by following a redirect', async () => {
    const { partition, write, read, evaded } = begin();
    partition([0], [1, 2]);
    await write(0);
    await read(1, 0);
    assert.equal(evaded(), '');
  });

  it('objects to a direct connection only if its link has a fault', () => {
    const { audit, partition, evaded } = begin();
    partition([0], [1, 2]);
    audit.inspect([{ from: 1, to: 2, port: 9 }]);
    assert.equal(evaded(), '');
    audit.inspect([{ from: 1, to: 0, port: 9 }]);
    assert.match(evaded(), /n1 and n0 are connected directly, on port 9/);
  });

  it('objects to an unidentified caller that may have crossed a cut', () => {
    const { partition, send, evaded } = begin();
    send(undefined, 1);
    partition([0], [1, 2]);
    send(undefined, 0);
    assert.equal(evaded(), '', 'n0 is isolated, so its proxy holds everything back');
    send(undefined, 1);
    assert.match(evaded(), /data for n1 passed during it/);
  });

  it('objects to a paused node that keeps sending, but not to its last bytes', () => {
    const { audit, send, evaded } = begin();
    const hear = () => (send(1, 0), audit.inspect([]), evaded() !== '');
    audit.follow({ kind: 'pause', node: 1 }, 0);
    assert.deepEqual([hear(), hear(), hear()], [false, false, true]);
  });

  it('calls a partition idle if none of its links was ever used, unless it is random and another link was', () => {
    const { audit, partition, send } = begin();
    const idle = () => ({ planned: audit.findings(false).idle.length, random: audit.findings(true).idle.length });
    partition([0], [1, 2]);
    assert.deepEqual(idle(), { planned: 1, random: 1 });
    send(1, 2);
    assert.deepEqual(idle(), { planned: 1, random: 0 });
    send(2, 0);
    assert.deepEqual(idle(), { planned: 0, random: 0 });
  });

  it('only remarks on an idle partition if the servers redirect their clients', async () => {
    const { audit, partition, read } = begin();
    partition([0], [1, 2]);
    await read(1, 0);
    const { idle, remarks } = audit.findings(false);
    assert.deepEqual(idle, []);
    assert.match(remarks[0], /^The partition at .* had no effect/);
  });
});
