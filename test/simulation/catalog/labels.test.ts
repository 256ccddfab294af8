// @tag slow
import assert from 'node:assert/strict';
import { resolveValues } from '#simulation/catalog/parameters.ts';
import { simulations } from '#simulation/catalog/registry.ts';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { findRawIds } from '#simulation/scenario/raw-ids.ts';

/** The simulations whose clients name keys, with those keys, which a scene can label. */
const KEYS = {
  'replicated-store': ['x'],
  'consistency-ladder': ['x', 'y'],
  raft: ['x'],
  'multi-paxos': ['x'],
  caching: ['k1'],
  migration: ['k1'],
  'storage-engines': ['k1'],
};

const inLetters = (number: number): string => number.toString(26).replaceAll(/\d/g, (digit) => 'QRSTUVWXYZ'[digit]);

describe("a scene's labels", () => {
  for (const [type, definition] of simulations)
    it(`replace the IDs in everything that is shown of a run with requests and faults: ${type}`, async () => {
      const system = definition.build(resolveValues(definition.parameters, {}));
      const ids = [...system.nodes.map(({ name }) => name), ...(KEYS[type] ?? [])];
      const labels = Object.fromEntries(ids.map((id, index) => [id, `Name${inLetters(index)}`]));
      const commands = system.nodes.flatMap(({ name }, node) => {
        const form = definition.commandForm(node, system, []);
        return form ? [`at ${200 + node}ms { '${name}' does "${form.suggestion}" }`] : [];
      });
      const scene = compileOrThrow(`scenario "Labels" system ${type} until 4s faults rough from 500ms until 3s
        ${commands.slice(0, 1).join(' ')} ${commands.slice(1).slice(-1).join(' ')} every 230ms { say "Look." }`);
      for (const view of [undefined, ...Object.keys(definition.views ?? {})]) {
        const found = await findRawIds({ ...scene, presentation: { ...(view && { view }), labels } }, async () => {});
        assert.deepEqual(found.map(({ text }) => text).slice(0, 12), [], view);
      }
    });
});
