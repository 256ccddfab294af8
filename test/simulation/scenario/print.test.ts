// @tag slow
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { SINGULAR, writeInnerSet, writePredicate, writeSingle } from '#simulation/scenario/print/expressions.ts';
import { print } from '#simulation/scenario/print/print.ts';
import { writeCondition } from '#simulation/scenario/print/conditions.ts';
import { buildSetting } from '#simulation/scenario/setting.ts';
import * as s from '../../engine/scene/scenes.ts';
import { examples } from '#harness/expected.ts';
import { arbitraryScene } from './arbitrary.ts';

describe('a scene that is printed', () => {
  examples(new URL('./print.txt', import.meta.url), (part) => {
    const text = print(compileOrThrow(`scenario "a" system raft ${part}`));
    // The title and the system come before the first blank line.
    return text.slice(text.indexOf('\n\n'));
  });

  it('has words for unions and conjunctions of one part or none, which no text compiles to', () => {
    const setting = buildSetting({ type: 'raft', parameters: {} });
    const up = s.is('up');
    const running = s.union({ kind: 'where', of: s.servers, are: up });
    const both = { kind: 'all', of: [s.event('crash'), s.event('pause')] } as const;
    const printed = (kind: 'all' | 'any') => ({
      emptyCondition: writeCondition({ kind, of: [] }, setting),
      negatedSingle: writeCondition({ kind: 'not', of: { kind, of: [both] } }, setting),
      emptyPredicate: writePredicate({ kind, of: [{ kind, of: [] }] }, setting, SINGULAR),
    });
    const negatedSingle = 'not (crash happens and pause happens)';
    assert.deepEqual(printed('all'), {
      emptyCondition: '0 = 0',
      negatedSingle,
      emptyPredicate: '(is up or is not up)',
    });
    assert.deepEqual(printed('any'), {
      emptyCondition: '0 != 0',
      negatedSingle,
      emptyPredicate: '(is up and is not up)',
    });
    assert.equal(writeInnerSet(running, setting), '(all servers that are up)');
    assert.equal(writeSingle(running, setting), '(all servers that are up)');
  });

  it('compiles to the same scene, and prints the same again', async () => {
    await fc.assert(
      fc.property(arbitraryScene, (scene) => {
        const text = print(scene);
        const again = compileOrThrow(text);
        assert.deepEqual(again, scene);
        assert.equal(print(again), text);
      }),
      { numRuns: 200, seed: 20_261_124 },
    );
  });
});
