// @tag slow
/** Each band agrees with the states through which the search has reached its counterexample. */
import assert from 'node:assert/strict';
import { stateAfter } from '#shared/contract/flow/timeline.ts';
import { explainCause } from '#design/flow/diagnosis.ts';
import { checkFlow } from '#design/flow/engine/check.ts';
import { applyMove } from '#design/flow/engine/explorer.ts';
import { runnablesIn } from '#design/flow/examine.ts';
import { draftTimeline } from '#design/flow/timeline/timeline.ts';
import { tellValue } from '#design/flow/timeline/values.ts';
import { corePack } from '../../../course/pack/loaded.ts';
import { LIMITS, listSuspectFlows } from './failing.ts';

/** The search's own state at the end of each move, by the number of events up to there. */
function statesOf({ reached }, program) {
  const path = [];
  for (let at = reached; at.before; at = at.before.from) path.unshift(at);
  const events = [];
  return new Map(
    path.map(({ world, before }) => {
      applyMove(program, before.from.world, before.move, events, before.choices);
      return [events.length, world];
    }),
  );
}

/** Compares a band's state with a world, without the code that words it. */
function expectAgreement(subject, { lines, isEmpty, copies }, world, { program: { slots }, boxes }) {
  const text = lines.join('\n');
  const rows = subject.slots.flatMap((slot) => (slots.row(world.rows[slot]) ? [slots.row(world.rows[slot])] : []));
  const isCut = /^and \d+ more$/mu.test(text);
  if (subject.kind === 'lock')
    return assert.equal(isEmpty, !world.attempts.some(({ locks }) => locks.some(({ name }) => name === subject.lock)));
  if (subject.kind === 'queue') {
    const own = [...world.log.keys()].filter(
      (at) => world.log[at].queue === subject.queue && world.log[at].consumer >= 0,
    );
    if (isCut) return undefined;
    assert.equal(
      text.match(/ in flight/gu)?.length ?? 0,
      world.attempts.filter(({ message }) => own.includes(message)).length,
    );
    return assert.equal(
      text.match(/ waiting/gu)?.length ?? 0,
      own.reduce((sum, at) => sum + world.log[at].due, 0),
    );
  }
  if (subject.kind === 'calls') {
    const made = rows.filter((row) => boxes.label(boxes.all[row[5]].id) === subject.store);
    return assert.equal(isEmpty ? 0 : lines.reduce((sum, line) => sum + Number.parseInt(line, 10), 0), made.length);
  }
  assert.equal(isEmpty, rows.length === 0);
  if (subject.kind === 'key') return rows[0]?.[3] === 'string' ? assert.equal(text, tellValue(rows[0][1])) : undefined;
  const cells = rows.flatMap((row) => subject.columns.map((column) => tellValue(row[column])));
  const shown =
    isEmpty || subject.columns.length === 0
      ? []
      : text.split(/\n|, (?=\w+: )/u).map((cell) => cell.replace(/^\w+: /u, ''));
  if (!isCut) assert.deepEqual(shown, cells);
  const drafts = world.attempts
    .flatMap(({ transactions }) => transactions)
    .filter(({ writes }) => writes.some(({ slot }) => subject.slots.includes(slot)));
  return assert.ok(copies.filter(({ kind }) => kind === 'uncommitted').length <= drafts.length);
}

describe('the bands of a counterexample', function () {
  this.timeout(300_000);

  it('show what the engine holds after each step', async () => {
    const kinds = new Set();
    for (const { name, text, effect } of listSuspectFlows(await corePack()))
      for (const runnable of runnablesIn(text, effect)) {
        const { counterexample } = checkFlow(runnable.program, runnable.judge, LIMITS);
        if (!counterexample) continue;
        const failure = { damage: counterexample.damage, cause: explainCause(counterexample, runnable) };
        const { timeline, subjects, entries } = draftTimeline(counterexample.events, runnable, { failure });
        const states = statesOf(counterexample, runnable.program);
        assert.doesNotMatch(JSON.stringify(timeline), /undefined|NaN|\[object/u, name);
        for (const [at, { moment }] of entries.entries())
          for (const [index, subject] of subjects.entries()) {
            // Within a move, only the recorded state exists.
            const world = states.get(moment.past.length) ?? moment.world;
            try {
              expectAgreement(subject, stateAfter(timeline.bands[index], at + 1), world, runnable);
            } catch (error) {
              assert.fail(`${name}, step ${at + 1}, ${subject.name}: ${error.message}`);
            }
            kinds.add(subject.kind);
          }
      }
    assert.ok(kinds.isSupersetOf(new Set(['row', 'table', 'key', 'queue', 'calls'])), [...kinds].join());
  });
});
