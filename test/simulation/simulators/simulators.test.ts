// @tag slow
import assert from 'node:assert/strict';
import { simulations } from '#simulation/catalog/registry.ts';
import { Playground } from '#simulation/playground/playground.ts';
import { simulatorsNamed } from '#course/pack/simulators.ts';
import { checkPreset } from '#simulation/simulators/check.ts';
import { liveScriptOf, SIMULATORS } from '#harness/simulators.ts';
import { createSession } from '#harness/sessions.ts';

const pause = async () => {};

describe('the simulators', () => {
  it('include one for each simulation, under the id that stored panels have', () => {
    const ids = SIMULATORS.flatMap(({ id }) => [id, `${id}-inside`]);
    assert.deepEqual(
      [...simulations.keys()].filter((type) => !ids.includes(type)),
      [],
    );
  });

  it('are found by their names, also while the last word is being typed', () => {
    const found = ['CAP', 'simulator cap', 'circuit br', 'two-phase commit over', 'simulator', 'raft log', ''];
    assert.deepEqual(
      found.map((query) => String(simulatorsNamed(SIMULATORS, query).map(({ title }) => title))),
      ['CAP', 'CAP', 'Circuit breaker', 'Two-phase commit over Raft', '', '', ''],
    );
  });

  for (const { id, title } of SIMULATORS) {
    it(`${title}: its experiments are done by their clicks at a person's pace, and not by waiting`, async () => {
      const script = liveScriptOf(id);
      for (const preset of script.presets.keys()) assert.deepEqual(await checkPreset(script, preset, pause), []);
    });

    it(`${title}: says what to try, and takes every setting and every offer`, async () => {
      const script = liveScriptOf(id);
      const session = createSession(script.presets[0].system.type);
      const playground = await Playground.open(session, script, pause);
      const methods = playground.methods(async (view) => playground.complete(await view));
      for (const preset of script.presets.keys()) {
        const { play, nodes } = await methods.choose({ ...playground.save().input, preset });
        assert.ok(play.tip ?? script.presets[preset].experiments, 'It says what to try.');
        for (const { id: node, requests = [], dials = [] } of nodes)
          for (const { command } of [...requests, ...dials.map(({ steps }) => steps.at(-1))]) {
            await methods.act({ kind: 'command', node, command });
            await methods.undo();
          }
        for (const [control, { options }] of play.controls.entries())
          for (const option of options.keys())
            await methods.choose({ ...play.input, choices: play.input.choices.with(control, option) });
      }
    });
  }
});
