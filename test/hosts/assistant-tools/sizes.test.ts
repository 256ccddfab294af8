/** VS Code's Chat withholds a result over 8 KB, and Claude Code cuts a description at 2,048 characters. */
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { inProject } from '#scripts/lib/project.ts';
import { listDesignQuestions } from '#hosts/assistant-tools/mock/mock.ts';
import { editorTools } from '#hosts/assistant-tools/tools.ts';
import { call, context, readAllParts } from './context.ts';

const readGuide = (file: string) => readFile(inProject(`media/guides/${file}`), 'utf8');

async function partsOf(name: string, input: object): Promise<string[]> {
  const parts = await readAllParts((await call(name, input, undefined, { readGuide })).text);
  for (const part of parts) assert.ok(Buffer.byteLength(part) <= 8_000, `${name} ${JSON.stringify(input)}`);
  return parts;
}

function* descriptionsIn(value): Iterable<string> {
  if (typeof value !== 'object' || value === null) return;
  if (typeof value.description === 'string') yield value.description;
  for (const member of Object.values(value)) yield* descriptionsIn(member);
}

describe('the texts for assistants', () => {
  it('have no description of a tool or an argument beyond 2,000 characters', () => {
    const all = [...descriptionsIn(editorTools)];
    assert.ok(all.length > editorTools.length);
    assert.deepEqual(
      all.filter(({ length }) => length > 2_000),
      [],
    );
  });

  it("list every question's id in the first part", async () => {
    const [first] = await partsOf('dsim_start_mock', {});
    assert.deepEqual(
      (await listDesignQuestions(context)).filter(({ id }) => !first.includes(id)),
      [],
    );
  });

  it("lead every round on every question in parts, with the mock's id and its link in the first", async () => {
    const questions = (await listDesignQuestions(context)).map(({ id }) => id);
    assert.ok(questions.length >= 45);
    const designs = questions.flatMap((question) => ['design', 'full'].map((round) => ({ round, question })));
    for (const start of [...designs, { round: 'behavioral' }, { round: 'project' }]) {
      const opening = await partsOf('dsim_start_mock', start);
      assert.match(opening.at(-1), /Open the interview\./u);
      const [, mock] = /id is "(.+?)"/u.exec(opening[0]);
      const [first] = await partsOf('dsim_end_mock', { mock, hire: true, defended: true, summary: 'Good.' });
      assert.match(first, /\[Record this mock in your editor\]\(\S+\)/u);
    }
  });
});
