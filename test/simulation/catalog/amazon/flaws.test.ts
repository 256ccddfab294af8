// @tag slow
/** Each flaw of Amazon's services has a scene whose stale read the panel traces to that rule. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { simulationOfType } from '#simulation/catalog/registry.ts';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { buildSavedSession } from '#simulation/scenario/session.ts';
import { carryOut } from '#simulation/scenario/trial.ts';
import { choiceName } from '#simulation/catalog/parameters.ts';
import { restoreSession } from '#harness/sessions.ts';
import { inProject } from '#scripts/lib/project.ts';
import { assertRuleIsNamed, prevented } from '../sessions.ts';

const TOPICS = { 'dynamodb-inside': 'dynamo-to-dynamodb', 's3-inside': 's3-inside' };

describe('a rule of Amazon’s services that is left out', () => {
  for (const [type, topic] of Object.entries(TOPICS)) {
    const files = globSync('*.dsim', { cwd: inProject(`exercises/core/topics/${topic}/scenarios`) });
    const texts = files.map((file) =>
      readFileSync(inProject(`exercises/core/topics/${topic}/scenarios/${file}`), 'utf8'),
    );
    const { choices } = simulationOfType(type).parameters.find(({ name }) => name === 'flaw');
    for (const { label } of choices.slice(1))
      it(`causes a stale read that the rule prevents: ${type}, ${label}`, async () => {
        const text = texts.find((each) => each.includes(`{ flaw ${choiceName(label)} }`));
        assert.ok(text, 'No scene has this flaw.');
        const scene = compileOrThrow(text);
        const session = restoreSession(buildSavedSession(scene, 1, carryOut(scene, 1)));
        await session.seek({ time: scene.until });
        assertRuleIsNamed(await prevented(session, 'strong-reads'), label);
      });
  }
});
