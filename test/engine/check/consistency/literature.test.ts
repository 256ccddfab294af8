import assert from 'node:assert/strict';
import { checkCausal } from '../../../../src/engine/check/consistency/causal.ts';
import { checkModel, type ConsistencyModel } from '../../../../src/engine/check/consistency/check-model.ts';
import { GENEROUS } from '../../../../src/engine/check/consistency/meter.ts';
import type { RegisterHistory } from '../../../../src/engine/check/consistency/register-history.ts';
import { checkSequentialRegisters } from '../../../../src/engine/check/consistency/sequential-registers.ts';
import { checkPram } from '../../../../src/engine/check/consistency/pram.ts';
import { checkSession, SESSION_GUARANTEES } from '../../../../src/engine/check/consistency/sessions.ts';
import type { Consistency, Reason } from '../../../../src/engine/check/consistency/verdict.ts';
import { Random } from '../../../../src/engine/sim/random.ts';
import { seeds } from '../../../harness/seeds.ts';
import { examples } from '../../examples.ts';
import { verifyReason } from './evidence.ts';
import { historyOf, randomHistory, textOf, type Step } from './histories.ts';
import { CONSISTENCY_MODELS, IMPLIES, strongestModels } from './hierarchy.ts';

const unread = (process: number, invoked: number): Step => ({
  process,
  input: { op: 'read', key: 'x' },
  output: null,
  invoked,
  returned: invoked + 5,
});

describe('histories from the literature', () => {
  examples(
    `
    one process after another
      w x 1, r x 1 | r y -, r x 1 → linearizable
    store buffering, as in Dekker’s algorithm
      w x 1, r y - | w y 1, r x - → CCv, CM
    message passing
      w x 1, w y 1 | r y 1, r x - → read-your-writes, monotonic-reads, writes-follow-reads
    load buffering
      r x 1, w y 1 | r y 1, w x 1 → PRAM
    independent reads of independent writes
      w x 1 | w y 1 | r x 1, r y - | r y 1, r x - → CCv, CM
    two writes each way (2+2W) with what is left of them
      w x 1, w y 2, r y 1 | w y 1, w x 2, r x 1 → CM
    conflicting writes seen in different orders
      w x 1 | w x 2 | r x 1, r x 2 | r x 2, r x 1 → CM
    Bouajjani et al. 2017, Fig. 3a: causal memory, not convergent
      w x 1, r x 2 | w x 2, r x 1 → CM
    Fig. 3b: convergent, not causal memory
      w z 1, w x 1, w y 1 | w x 2, r z -, r y 1, r x 2 → CCv
    Fig. 3c: neither, but causally consistent
      w x 1 | w x 2, r x 1, r x 2 → CC, monotonic-reads, monotonic-writes, writes-follow-reads
    Fig. 3d: both, but not sequential
      w x 1, r y -, w y 1, r x 1 | w x 2, r y -, w y 2, r x 2 → CCv, CM
    Fig. 3e: not causally consistent, although each guarantee has an order of its own
      w x 1, w y 1 | r y 1, w x 2 | r x 2, r x 1 → PRAM, writes-follow-reads
    a write seen without its cause (the lost ring)
      w x 1 | r x 1, w y 2 | r y 2, r x - → PRAM
    a process that does not see its own write
      w x 1, r x - → monotonic-reads, monotonic-writes, writes-follow-reads
    a process that sees its own last write but one
      w x 1, w x 2, r x 1 → monotonic-reads, monotonic-writes, writes-follow-reads
    reading something, then nothing
      w x 1 | r x 1, r x - → read-your-writes, monotonic-writes, writes-follow-reads
    reading one, the other, and the one
      w x 1 | w x 2 | r x 1, r x 2, r x 1 → CC, monotonic-writes, writes-follow-reads
    reading on, then back, of one writer
      w x 1, w x 2 | r x 2, r x 1 → read-your-writes, writes-follow-reads
    a write seen without an earlier one of its writer
      w x 1, w y 2 | r y 2, r x - → read-your-writes, monotonic-reads, writes-follow-reads
    an answer seen without the question
      w x 1 | r x 1, w x 2 | r x 2, r x 1 → PRAM
    a value from thin air
      w x 1 | r x 7 → none
    `,
    (text) => strongestModels(historyOf(...text.split(' | '))).join(', ') || 'none',
  );

  it('a stale read (Lamport 1979)', () => {
    assert.deepEqual(strongestModels([...historyOf('w x 1'), unread(1, 50)]), ['sequential']);
  });

  it('a value that was written twice', () => {
    const history = atOnce(historyOf('w x 1', 'w x 2', 'w x 1', 'r x 1, r x 2, r x 1'));
    assert.deepEqual(strongestModels(history), ['linearizable']);
  });

  it('never violate a model that a stronger one implies', () => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= seeds(1_500); seed++) {
      const random = Random.fromSeed(seed).split('hierarchy');
      const history = randomHistory(random, {
        operations: random.between(3, 9),
        processes: 3,
        ...(seed % 3 === 0 ? { values: [1, 2] } : {}),
      });
      const found = new Map(CONSISTENCY_MODELS.map((model) => [model, kindOf(history, model)]));
      for (const model of CONSISTENCY_MODELS) {
        if (found.get(model) === 'holds')
          for (const weaker of IMPLIES[model])
            assert.equal(found.get(weaker), 'holds', `${model} without ${weaker}: ${textOf(history)}`);
      }
      seen.add(strongestModels(history).join());
    }
    assert.ok(seen.size > 12, [...seen].join('\n'));
  });
});

describe('reasons', () => {
  const reason = (verdict: Consistency): Reason =>
    verdict.kind === 'violated' ? verdict.reason : assert.fail(verdict.kind);

  it('have the names of the patterns', () => {
    const pattern = (variant: 'CC' | 'CCv' | 'CM', ...lines: string[]) => {
      const history = historyOf(...lines);
      const found = reason(checkCausal(history, variant));
      verifyReason(history, variant, found);
      return found.pattern;
    };
    assert.equal(pattern('CC', 'r x 7'), 'ThinAirRead');
    assert.equal(pattern('CC', 'r x 1, w x 1'), 'CyclicCO');
    assert.equal(pattern('CC', 'w x 1, r x -'), 'WriteCOInitRead');
    assert.equal(pattern('CC', 'w x 1, w x 2, r x 1'), 'WriteCORead');
    assert.equal(pattern('CCv', 'w x 1', 'w x 2', 'r x 1, r x 2', 'r x 2, r x 1'), 'CyclicCF');
    assert.equal(pattern('CM', 'w x 1, w y 1', 'w x 2, r x 2, r y 1, r x 1, r x 2'), 'CyclicHB');
    assert.equal(pattern('CM', 'w z 1, w x 1, w y 1', 'w x 2, r z -, r y 1, r x 2'), 'WriteHBInitRead');
  });

  it('are cycles, with the reasons for their arrows', () => {
    const ring = reason(checkCausal(historyOf('w x 1', 'r x 1, w y 2', 'r y 2, r x -'), 'CC'));
    assert.deepEqual(ring.operations, [0, 1, 2, 3, 4]);
    assert.deepEqual(
      ring.edges.map(({ from, to, kind }) => `${from} ${kind} ${to}`),
      ['0 reads-from 1', '1 session 2', '2 reads-from 3', '3 session 4', '4 read-before 0'],
    );
    const dekker = reason(checkSequentialRegisters(historyOf('w x 1, r y -', 'w y 1, r x -')));
    assert.deepEqual(dekker.edges.map(({ kind }) => kind).sort(), ['read-before', 'read-before', 'session', 'session']);
    const back = reason(checkSession(historyOf('w x 1, w x 2', 'r x 2, r x 1'), 'monotonic-reads'));
    assert.equal(back.process, 1);
    assert.deepEqual(back.edges, [
      { from: 0, to: 1, kind: 'session' },
      { from: 1, to: 0, kind: 'overwritten', via: 3 },
    ]);
    assert.deepEqual(
      back.support.map(({ from, to, kind }) => `${from} ${kind} ${to}`),
      ['1 reads-from 2', '2 session 3', '0 reads-from 3'],
    );
  });

  it("name the reads that can't be matched if values are written more than once", () => {
    const noise = ['w z 1, w z 1, r z 1', 'w z 1, r z 1, r z 1'];
    const found = reason(checkPram(historyOf('w x 1, w x 2, w x 1', 'r x 2, r x 1, r x 2', ...noise)));
    assert.equal(found.pattern, 'no-sources');
    assert.deepEqual(found.operations, [0, 1, 2, 3, 4, 5]);
    assert.deepEqual(
      found.edges.map(({ from, to, kind }) => `${from} ${kind} ${to}`),
      ['1 may-read 3', '0 may-read 4', '2 may-read 4', '1 may-read 5'],
    );
    // If the other reads can't save the model, the reason names a pattern instead.
    assert.equal(reason(checkPram(historyOf('w x 1, w x 2, w y 3', 'r y 3, r x 1', ...noise))).pattern, 'PRAM');
  });
});

describe('operations of unknown outcome', () => {
  const unknown: Step = {
    process: 0,
    input: { op: 'write', key: 'x', value: 1 },
    output: undefined,
    invoked: 0,
    returned: Infinity,
  };
  const read = (output: number | null, at: number): Step => ({
    process: 1,
    input: { op: 'read', key: 'x' },
    output,
    invoked: at,
    returned: at + 1,
  });

  it("have happened if they were read, and may not have happened if they weren't", () => {
    for (const model of CONSISTENCY_MODELS) {
      assert.equal(kindOf([unknown, read(null, 5), read(null, 7)], model), 'holds', model);
      assert.equal(kindOf([unknown, read(null, 5), read(1, 7)], model), 'holds', model);
    }
    assert.equal(kindOf([unknown, read(1, 5), read(null, 7)], 'monotonic-reads'), 'violated');
  });

  it('are left out of orders if nobody has read them', () => {
    const orders = (history: RegisterHistory) =>
      SESSION_GUARANTEES.map((guarantee) => {
        const verdict = checkSession(history, guarantee);
        return verdict.kind === 'holds' ? verdict.orders.get('1') : assert.fail(verdict.kind);
      });
    for (const order of orders([unknown, read(null, 5)])) assert.deepEqual(order, [1]);
    for (const order of orders([unknown, read(1, 5)])) assert.deepEqual(order, [0, 1]);
  });
});

/** Makes all operations concurrent, except those of process 3. */
function atOnce(history: RegisterHistory): RegisterHistory {
  return history.map((operation, id) => ({
    ...operation,
    invoked: operation.process === 3 ? id : 0,
    returned: operation.process === 3 ? id + 0.5 : 100,
  }));
}

function kindOf(history: RegisterHistory, model: ConsistencyModel): string {
  return checkModel(history, model, GENEROUS).kind;
}
