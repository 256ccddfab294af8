// @tag slow
/** How every simulation answers commands that can't be carried out, in a scenario and in the panel. */
import assert from 'node:assert/strict';
import { compile } from '#simulation/scenario/compile/compile.ts';
import { buildSavedSession } from '#simulation/scenario/session.ts';
import { carryOut } from '#simulation/scenario/trial.ts';
import { resolveValues } from '#simulation/catalog/parameters.ts';
import { simulations } from '#simulation/catalog/registry.ts';
import { examples } from '#harness/expected.ts';
import { restoreSession } from '#harness/sessions.ts';

/** The objections to a command at 2 s. @param first the scenario up to then */
function answersInScenario(first: string, node: string, command: string): readonly string[] {
  const { scene, problems } = compile(`scenario "a test" ${first} at 2s { '${node}' does "${command}" }`);
  return scene ? carryOut(scene, 1).failures.map(({ why }) => why) : problems.map(({ message }) => message);
}

async function answersInPanel(first: string, node: string, command: string): Promise<readonly string[]> {
  const { scene, problems } = compile(`scenario "a test" ${first}`);
  assert.ok(scene, problems.map(({ message }) => message).join());
  const run = carryOut(scene, 1);
  const session = restoreSession(buildSavedSession(scene, 1, run));
  await session.seek({ time: 2_000_000 });
  const id = run.run.at(0).nodes.findIndex(({ name }) => name === node);
  return session.act({ kind: 'command', node: id, command }).then(
    () => [],
    (error: Error) => [error.message],
  );
}

describe('an impossible command', () => {
  // These tests follow from the definition, so a simulation needs no example to be tested.
  const tried: string[] = [];
  it('is tried in most simulations', () => assert.ok(tried.length > simulations.size / 2, `Only in ${tried.join()}.`));

  for (const definition of simulations.values()) {
    const { type, parameters, build, commandForm } = definition;
    const system = build(resolveValues(parameters, {}));
    const takers = system.nodes.flatMap(({ name }, node) => {
      const suggestion = commandForm(node, system, [])?.suggestion;
      return suggestion === undefined ? [] : [{ name, suggestion }];
    });
    const { name, suggestion } = takers[0] ?? {};
    if (name === undefined) continue;
    tried.push(type);

    it(`gets the same answer from ${type} in a scenario and in the panel, be it nonsense or a repetition`, async () => {
      const first = `system ${type} undisturbed until 2500ms at 1999ms { '${name}' does "${suggestion}" }`;
      for (const command of ['frobnicate 99 times', suggestion!]) {
        const inScenario = answersInScenario(first, name, command);
        assert.deepEqual(await answersInPanel(first, name, command), inScenario);
        for (const answer of inScenario) assert.match(answer, /^(?!.*(undefined|NaN|Cannot read)).+[.?]$/);
      }
    });
  }
});

const withLists = (command: string): string =>
  command.replace(/<(\d+) times: (.*)>/, (_, count, item) =>
    Array.from({ length: Number(count) }, (_, index) => item.replace('#', index)).join(', '),
  );

examples(new URL('./impossible-commands.txt', import.meta.url), async (input) => {
  const [, setting, node, command] = /^(.*)\n(\S+): (.*)$/.exec(input);
  const first = setting.replace(/^\S+( \{.*?\})?/, 'system $& until 2500ms');
  const answers = answersInScenario(first, node, withLists(command));
  assert.equal(answers.length, 1, 'The command has to be refused for exactly one reason.');
  assert.deepEqual(await answersInPanel(first, node, withLists(command)), answers);
  return answers;
});
