// @tag slow
/** The sentence under a simulator's picture is always there, and is about that picture. */
import assert from 'node:assert/strict';
import { openPlayer } from '#harness/player.ts';
import { liveScriptOf, SIMULATORS } from '#harness/simulators.ts';
import { seeds } from '#harness/seeds.ts';
import { sampleSize } from '#harness/sample.ts';
import { playFreely } from './free-play.ts';

const START_HERE = SIMULATORS.slice(0, SIMULATORS.findIndex(({ id }) => id === 'kinesis') + 1);

const mentions = (text, name) => new RegExp(`(?<![\\w-])${RegExp.escape(name)}(?![\\w-])`).test(text);

/** The nodes that a told sentence names, and that its picture lacks. Only a network view tells routine steps. */
function findUndrawnNames({ main, nodes, telling: { now, latest, isRoutine } }, trace) {
  const picture = JSON.stringify(main);
  const isDrawn = (id, name) => mentions(picture, name) || mentions(picture, `"node":${id}`);
  // Only Details can cut off nodes that are all outside the picture, and its sentence then has to name them.
  const cutsOffUndrawn = ({ kind, payload }) =>
    kind === 'partition' && payload.some((side) => side.every((id) => !mentions(picture, `"node":${id}`)));
  const told = [latest, (!isRoutine || main.kind === 'network') && now].filter(
    (sentence) => sentence && !cutsOffUndrawn(trace.eventsOf(sentence.step)[0]),
  );
  return told.flatMap(({ title, rule }) =>
    nodes
      .filter(({ id, name }) => mentions(`${title} ${rule}`, name) && !isDrawn(id, name))
      .map(({ name }) => `${name} in the ${main.kind} view: ${title} ${rule}`),
  );
}

describe('the sentence of a simulator', () => {
  it('is there from the first moment of every preset', async () => {
    const without = [];
    for (const { id } of SIMULATORS) {
      const script = liveScriptOf(id);
      for (const [opening, { title }] of script.presets.entries()) {
        const { telling } = await (await openPlayer({ ...script, opening })).snapshot();
        if (telling.latest === null) without.push(`${id}: ${title}`);
      }
    }
    assert.deepEqual(without, []);
  });

  for (const { id } of START_HERE)
    it(`names only nodes that are in the picture: ${id}`, async () => {
      const undrawn = new Set();
      for (let seed = 1; seed <= sampleSize(seeds(10)); seed++)
        for await (const { view, trace } of playFreely(id, seed, { steps: 80 }))
          for (const line of findUndrawnNames(view, trace)) undrawn.add(line);
      assert.deepEqual([...undrawn], []);
    });
});
