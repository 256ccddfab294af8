// @tag second-half
/** The panel's expectations of every registered simulation, whatever happens to it. */
import assert from 'node:assert/strict';
import * as v from 'valibot';
import { SimulationView, type Action } from '#shared/contract/simulation/simulation.ts';
import { UserError } from '#shared/util/user-error.ts';
import { Random } from '#engine/sim/random.ts';
import { loadDefinitionOfType } from '#simulation/catalog/definitions.ts';
import type { ParameterDefinition, Values } from '#simulation/catalog/kit/definition.ts';
import { simulations } from '#simulation/catalog/registry.ts';
import { createSession } from '#harness/sessions.ts';
import { crash, restart } from './sessions.ts';

const SETTINGS = 4;
const DEEDS = 20;

function assertShowable(view: SimulationView): void {
  // The schema would drop a field that it doesn't name.
  assert.equal(JSON.stringify(v.parse(SimulationView, view)).length, JSON.stringify(view).length);
  // Sentences are built from the values in nodes and messages, so a missing value shows up in the text.
  assert.doesNotMatch(JSON.stringify(view), /undefined|\bNaN\b|\[object /);
}

/**
 * Picks another option of each choice at each turn, so that all are used, including broken protocols. It also makes the
 * network unreliable.
 */
function valuesAt(turn: number, parameters: readonly ParameterDefinition[]): Values {
  const options = parameters.flatMap((each) =>
    each.unit === 'choice' && each.name !== 'faults' ? [[each.name, turn % each.choices.length]] : [],
  );
  const network = parameters.flatMap(({ name }) => (name === 'loss' || name === 'duplication' ? [[name, 0.05]] : []));
  return Object.fromEntries([...options, ...network, ['seed', turn]]) as Values;
}

/** The possible actions on a node in its present state, and the command that it suggests. */
function deedsAt(view: SimulationView, node: number): readonly Action[] {
  const { status, command } = view.nodes[node]!;
  if (status === 'crashed') return [restart(node)];
  return [
    crash(node),
    { kind: 'crash', node, torn: true },
    ...(command ? [{ kind: 'command', node, command: command.suggestion } as const] : []),
  ];
}

describe('the simulations', () => {
  it('load one by one, by the same names as all together', async () => {
    for (const [type, simulation] of simulations) assert.equal(await loadDefinitionOfType(type), simulation);
    await assert.rejects(
      loadDefinitionOfType('chess'),
      /^UserError: There is no simulation of type "chess"; there is raft, /,
    );
    // `kit` is a folder with parts that simulations share, and not a simulation.
    await assert.rejects(loadDefinitionOfType('kit'), /^UserError: There is no simulation of type "kit"/);
  });

  it('are named by their titles if one shows something that another lacks', () => {
    const titles = [...simulations.values()].map(({ title }) => title);
    for (const title of ['Raft', 'Paxos Commit']) assert.ok(titles.includes(title), title);
  });
});

describe('the views of a simulation', () => {
  for (const { type, parameters } of simulations.values()) {
    it(`satisfy the contract, whatever happens: ${type}`, async () => {
      let [done, suggested, refused] = [0, 0, 0];
      for (let turn = 0; turn < SETTINGS; turn += 1) {
        const session = createSession(type, valuesAt(turn, parameters));
        const random = Random.fromSeed(turn);
        for (let deed = 1; deed <= DEEDS; deed += 1) {
          const view = await session.seek({ time: deed * 70_000 });
          assertShowable(view);
          const action = random.pick(deedsAt(view, random.integer(view.nodes.length)));
          if (!action) continue;
          if (action.kind === 'command') suggested += 1;
          try {
            assertShowable(await session.act(action));
            done += 1;
          } catch (error) {
            // The same suggestion may be impossible by now, such as a rumor for a node that knows it.
            if (action.kind !== 'command' || !(error instanceof UserError)) throw error;
            refused += 1;
          }
        }
        session.close();
      }
      assert.ok(done > 0, 'No action was tried.');
      assert.ok(suggested === 0 || refused < suggested, `all ${refused} suggestions were refused`);
    });
  }
});
