// @tag slow
/** The layout of the network view: for each simulation as it starts, and as the scenes of the course set it up. */
import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import { simulations } from '#simulation/catalog/registry.ts';
import { overlaps } from '#webviews/kit/pictures/geometry.ts';
import { extractCast, layOut, computeMinHeight } from '#webviews/simulation/views/network/layout.ts';
import { divideIntoRegions } from '#webviews/simulation/views/network/regions.ts';
import { createSession } from '#harness/sessions.ts';
import { sceneOfFile } from '#harness/scenes.ts';

const topics = new URL('../../exercises/core/topics/', import.meta.url);

const settings = [
  ...[...simulations.keys()].map((type) => ({ type, parameters: {} })),
  ...globSync('*/scenarios/*.dsim', { cwd: topics }).map((file) => sceneOfFile(new URL(file, topics)).system),
];

/** The widths of the picture, in panels from 430 to 1,600 pixels. */
const WIDTHS = [396, 606, 866, 1566];

/** The different casts of a simulation: in its own network view, and in the plain one. */
async function castsOf(type: string) {
  const views = await Promise.all(
    settings.filter((each) => each.type === type).map(({ parameters }) => createSession(type, parameters).snapshot()),
  );
  const networks = views.flatMap(({ main, nodes, elements: { groups } }) => [
    ...(main?.kind === 'network' ? [main] : []),
    { nodes: nodes.map(({ id, name, kind }) => ({ node: id, name, kind })), tiers: [], groups, cuts: [] },
  ]);
  const casts = networks.map((network) => extractCast(network, divideIntoRegions(network)));
  return [...new Map(casts.map((cast) => [JSON.stringify(cast), cast])).values()];
}

describe('the network view of a simulation', () => {
  for (const type of simulations.keys()) {
    it(`has every node inside and apart from the others, at every size: ${type}`, async () => {
      for (const cast of await castsOf(type)) {
        for (const width of WIDTHS) {
          const least = computeMinHeight(cast, width);
          for (const height of [least, Math.max(700, 1.4 * least)]) {
            const slots = [...layOut(cast, { width, height }).slots.values()];
            const where = `${cast.nodes.length} nodes at ${width} by ${height}`;
            assert.equal(slots.length, cast.nodes.length, where);
            for (const [index, slot] of slots.entries()) {
              const margin = Math.min(slot.x, slot.y, width - slot.x - slot.width, height - slot.y - slot.height);
              assert.ok(margin > -1, `Node ${slot.node} leaves the picture: ${where}`);
              for (const other of slots.slice(index + 1))
                assert.ok(!overlaps(slot, other, -1), `Nodes ${slot.node} and ${other.node} overlap: ${where}`);
            }
          }
        }
      }
    });
  }
});
