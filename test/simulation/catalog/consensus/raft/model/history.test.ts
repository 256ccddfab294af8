// @tag slow
import assert from 'node:assert/strict';
import { checkLinearizability } from '#engine/check/linearizability/check.ts';
import type { Violation } from '#engine/check/monitor.ts';
import type { RaftNote } from '#simulation/catalog/consensus/raft/model/messages.ts';
import { collectHistory, keyValueStore } from '#simulation/catalog/consensus/key-value/model/history.ts';
import { SECOND } from '#engine/sim/time.ts';
import { huntBlindly } from './campaign.ts';
import { ask, CLIENT, cluster } from './cluster.ts';
import { raftMutants } from './mutants.ts';

const note = (time: number, node: number, payload: RaftNote) => ({ kind: 'note' as const, time, node, payload });
const set = (value: number) => ({ op: 'set' as const, key: 'x', value });
const get = { op: 'get' as const, key: 'x' };

describe("clients' history", () => {
  it('has their requests and answers', () => {
    const commands = ['set x 7', 'add x 3', 'get x', 'transfer n2'].map((text, index) => ask(1000 + index, text));
    const history = collectHistory(cluster(2000, commands).trace);
    const operations = history.map(({ process, input, output }) => `${process}: ${input.op} ${output}`);
    assert.deepEqual(operations, ['0: set 7', '0: add 10', '0: get 10']);
    for (const { invoked, returned } of history)
      assert.ok(SECOND <= invoked && invoked < returned && returned < 2 * SECOND);
    assert.equal(checkLinearizability(keyValueStore, history).kind, 'linearizable');
  });

  it('leaves the outcome of an unanswered command open, and continues as another process', () => {
    const history = collectHistory([
      note(1, CLIENT, { note: 'invoked', serial: 1, command: set(1) }),
      note(2, CLIENT, { note: 'session-lost', serial: 1, command: set(1) }),
      note(3, CLIENT, { note: 'invoked', serial: 2, command: get }),
      note(4, CLIENT, { note: 'completed', serial: 2, command: get, result: { value: 1 } }),
      note(5, CLIENT, { note: 'invoked', serial: 3, command: set(2) }),
    ]);
    assert.deepEqual(history, [
      { process: 0, input: set(1), invoked: 1, returned: Infinity, output: undefined },
      { process: 1, input: get, invoked: 3, returned: 4, output: 1 },
      { process: 1, input: set(2), invoked: 5, returned: Infinity, output: undefined },
    ]);
    assert.equal(checkLinearizability(keyValueStore, history).kind, 'linearizable');
  });
});

describe("a bug that only shows in clients' answers", () => {
  const onlyInAnswers = raftMutants.filter(({ breaks }) => breaks.every((property) => property === 'linearizability'));

  for (const { name, given, create } of onlyInAnswers) {
    it(`is caught by their history alone: ${name}`, () => {
      let violation: Violation | undefined;
      for (let seed = 1; seed <= 1_000 && !violation; seed++) ({ violation } = huntBlindly(seed, given, create));
      assert.match(violation?.message ?? 'not caught', /^No order explains what the clients saw/);
    });
  }
});
