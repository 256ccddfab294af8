import assert from 'node:assert/strict';
import { checkModel } from '../../../../src/engine/check/consistency/check-model.ts';
import { GENEROUS } from '../../../../src/engine/check/consistency/meter.ts';
import { SESSION_GUARANTEES } from '../../../../src/engine/check/consistency/sessions.ts';
import type { Edge } from '../../../../src/engine/check/consistency/verdict.ts';
import { Random } from '../../../../src/engine/sim/random.ts';
import { seeds } from '../../../harness/seeds.ts';
import { examples } from '../../examples.ts';
import { verifyReason, type WeakModel } from './evidence.ts';
import { historyOf, randomHistory, textOf } from './histories.ts';
import { CONSISTENCY_MODELS, IMPLIES, strongestModels } from './hierarchy.ts';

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
    a stale read (Lamport 1979)
      w x 1 | r x - @50 → sequential
    a value that was written twice
      w x 1 @0-100 | w x 2 @0-100 | w x 1 @0-100 | r x 1, r x 2, r x 1 → linearizable
    a write of unknown outcome has happened if it was read, and may not have happened if it wasn't
      w x 1 @0-Infinity | r x -, r x - → linearizable
      w x 1 @0-Infinity | r x -, r x 1 → linearizable
      w x 1 @0-Infinity | r x 1, r x - → read-your-writes, monotonic-writes, writes-follow-reads
    `,
    (text) => strongestModels(historyOf(text)).join(', ') || 'none',
  );

  it('never violate a model that a stronger one implies', () => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= seeds(1_500); seed++) {
      const random = Random.fromSeed(seed).split('hierarchy');
      const space = { operations: random.between(3, 9), processes: 3, ...(seed % 3 === 0 && { values: [1, 2] }) };
      const history = randomHistory(random, space);
      const held = CONSISTENCY_MODELS.filter((model) => checkModel(history, model, GENEROUS).kind === 'holds');
      for (const weaker of held.flatMap((model) => IMPLIES[model])) assert.ok(held.includes(weaker), textOf(history));
      seen.add(held.join());
    }
    assert.ok(seen.size > 12, [...seen].join('\n'));
  });

  it("leave a write of unknown outcome out of a session's order if nobody has read it", () => {
    for (const guarantee of SESSION_GUARANTEES) {
      const verdicts = ['r x -', 'r x 1'].map((read) =>
        checkModel(historyOf('w x 1 @0-Infinity', read), guarantee, GENEROUS),
      );
      const orders = verdicts.map((verdict) => verdict.kind === 'holds' && verdict.orders.get('1'));
      assert.deepEqual(orders, [[1], [0, 1]]);
    }
  });
});

/** The pattern with its process and operations, the arrows of its cycle, and those from which they follow. */
function reasonOf(text: string): string {
  const [model, lines] = text.split(': ') as [WeakModel, string];
  const verdict = checkModel(historyOf(lines), model, GENEROUS);
  assert.ok(verdict.kind === 'violated');
  verifyReason(historyOf(lines), model, verdict.reason);
  const { pattern, process, operations, edges, support } = verdict.reason;
  const arrow = ({ from, kind, to, via }: Edge) => `${from} ${kind} ${to}${via === undefined ? '' : ` via ${via}`}`;
  const head = `${pattern}${process === undefined ? '' : ` of ${process}`} [${operations.join(' ')}]`;
  return [head, ...[edges, support].map((arrows) => arrows.map(arrow).join(', '))].filter(Boolean).join('; ');
}

describe('reasons', () => {
  examples(
    `
    have the names of the patterns
      CC: r x 7 → ThinAirRead of 0 [0]
      CC: r x 1, w x 1 → CyclicCO [0 1]; 0 session 1, 1 reads-from 0
      CC: w x 1, r x - → WriteCOInitRead [0 1]; 0 session 1, 1 read-before 0
      CC: w x 1, w x 2, r x 1 → WriteCORead [0 1 2]; 0 session 1, 1 overwritten 0 via 2; 1 session 2, 0 reads-from 2
      CCv: w x 1 | w x 2 | r x 1, r x 2 | r x 2, r x 1
        → CyclicCF [0 1 2 3 4 5]; 0 overwritten 1 via 3, 1 overwritten 0 via 5; 0 reads-from 2, 2 session 3, 1
        reads-from 3, 1 reads-from 4, 4 session 5, 0 reads-from 5
      CM: w x 1, w y 1 | w x 2, r x 2, r y 1, r x 1, r x 2
        → CyclicHB of 1 [0 2 5 6]; 0 overwritten 2 via 6, 2 overwritten 0 via 5; 0 reads-from 5, 5 session 6, 2
        reads-from 6, 2 session 5
      CM: w z 1, w x 1, w y 1 | w x 2, r z -, r y 1, r x 2
        → WriteHBInitRead of 1 [0 1 2 3 4 5 6]; 0 session 1, 1 overwritten 3 via 6, 3 session 4, 4 read-before 0; 1
        session 2, 2 reads-from 5, 5 session 6, 3 reads-from 6
    are cycles, with the reasons for their arrows
      CC: w x 1 | r x 1, w y 2 | r y 2, r x -
        → WriteCOInitRead [0 1 2 3 4]; 0 reads-from 1, 1 session 2, 2 reads-from 3, 3 session 4, 4 read-before 0
      sequential: w x 1, r y - | w y 1, r x -
        → cycle [0 1 2 3]; 0 session 1, 1 read-before 2, 2 session 3, 3 read-before 0
      monotonic-reads: w x 1, w x 2 | r x 2, r x 1
        → monotonic-reads of 1 [0 1 2 3]; 0 session 1, 1 overwritten 0 via 3; 1 reads-from 2, 2 session 3, 0 reads-from
        3
    name the reads that can't be matched if values are written more than once, or a pattern if none can save the model
      PRAM: w x 1, w x 2, w x 1 | r x 2, r x 1, r x 2 | w z 1, w z 1, r z 1 | w z 1, r z 1, r z 1
        → no-sources [0 1 2 3 4 5]; 1 may-read 3, 0 may-read 4, 2 may-read 4, 1 may-read 5
      PRAM: w x 1, w x 2, w y 3 | r y 3, r x 1 | w z 1, w z 1, r z 1 | w z 1, r z 1, r z 1
        → PRAM of 1 [0 1 2 3 4]; 0 session 1, 1 overwritten 0 via 4; 1 session 2, 2 reads-from 3, 3 session 4, 0
        reads-from 4
    `,
    reasonOf,
  );
});
