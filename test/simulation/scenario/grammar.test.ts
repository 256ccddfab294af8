// @tag slow
import assert from 'node:assert/strict';
import { cp, mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { EOL, tmpdir } from 'node:os';
import path from 'node:path';
import { inProject } from '#scripts/lib/project.ts';
import { runQuietly } from '#scripts/lib/run.ts';
import { parameterName, eventsOf, findRole, buildSetting, STATUSES } from '#simulation/scenario/setting.ts';
import { writeField, writeName, writeRole, writeWord } from '#simulation/scenario/spelling.ts';
import { simulations } from '#simulation/catalog/registry.ts';

const LANGUAGE = inProject('src/simulation/scenario/language');

describe('the grammar of scenarios', () => {
  it('matches the generated files (else: npm run generate)', async () => {
    const folder = await mkdtemp(path.join(tmpdir(), 'dsim-'));
    try {
      for (const file of ['dsim.langium', 'langium-config.json'])
        await cp(path.join(LANGUAGE, file), path.join(folder, file));
      const langium = inProject('node_modules/langium-cli/bin/langium.js');
      await runQuietly(process.execPath, [langium, 'generate', '--file', path.join(folder, 'langium-config.json')]);
      const generatedIn = async (root: string) => {
        const files = (await readdir(path.join(root, 'generated'))).sort().map((file) => `generated/${file}`);
        // Langium writes the system's line ends, which git converts.
        const read = async (file: string) => (await readFile(path.join(root, file), 'utf8')).replaceAll(EOL, '\n');
        return Promise.all([...files, 'dsim.tmLanguage.json'].map(async (file) => [file, await read(file)]));
      };
      assert.deepEqual(await generatedIn(LANGUAGE), await generatedIn(folder));
    } finally {
      await rm(folder, { recursive: true });
    }
  });

  for (const { type, parameters } of simulations.values()) {
    it(`allows every word of ${type} without quotes`, () => {
      const setting = buildSetting({ type, parameters: {} });
      const { vocabulary, nodes, properties } = setting;
      const words = [
        ...parameters.map(parameterName),
        ...[...vocabulary.fields, ...eventsOf(setting), ...vocabulary.messages].map(({ name }) => name),
        ...properties.map(({ id }) => id),
        type,
      ];
      const fields = eventsOf(setting).flatMap((event) => event.fields);
      const isPlainRole = (name: string) =>
        /^(role )?[a-z-]+$/.test(writeRole(name)) && findRole(name, vocabulary) === name;
      const quoted = [
        ...words.filter((word) => writeWord(word) !== word),
        ...fields.filter(({ name }) => writeField(name) !== name),
        ...nodes.filter(({ name }) => writeName(name, setting) !== name),
        ...vocabulary.roles.filter(({ name }) => !isPlainRole(name)),
      ];
      assert.deepEqual(quoted, []);
    });

    it(`has no word of ${type} with two meanings for nodes`, () => {
      const { vocabulary, nodes } = buildSetting({ type, parameters: {} });
      const said = [...vocabulary.roles, ...STATUSES, ...nodes].map(({ name }) => name);
      assert.deepEqual(said, [...new Set(said)]);
    });
  }
});
