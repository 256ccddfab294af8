// @tag slow
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { CompletionTriggerKind, type CompletionContext, type CompletionItem } from 'vscode-languageserver';
import { inProject } from '#scripts/lib/project.ts';
import { Random } from '#engine/sim/random.ts';
import { Completion } from '#hosts/language-server/completion.ts';
import { predictNextTokens } from '#hosts/language-server/expectations.ts';
import { SNIPPETS, snippetOf } from '#hosts/language-server/snippets.ts';
import { compile } from '#simulation/scenario/compile/compile.ts';
import { dsim } from '#simulation/scenario/language/services.ts';
import { examples } from '#harness/expected.ts';
import { applyEdits, inRaft, open } from './editor.ts';

const completion = new Completion();

async function proposals(marked: string, context?: CompletionContext): Promise<readonly CompletionItem[]> {
  const { document, uri, position } = await open(marked);
  return completion.getCompletion(document, { textDocument: { uri }, position, ...(context && { context }) }).items;
}

describe('completion of scenarios', () => {
  examples(new URL('./completion.txt', import.meta.url), async (text) => {
    const isWhole = text === '<|>' || text.startsWith('scenario');
    const offered = await proposals(isWhole ? text : inRaft(text));
    return offered.map(({ label }) => label).join(', ') || 'nothing';
  });

  it('replaces the word that is being written, and keeps the text behind it', async () => {
    const { document, uri, position, text } = await open(inRaft('always: some server has commit-i<|> >= 1'));
    const item = completion
      .getCompletion(document, { textDocument: { uri }, position })
      .items.find(({ label }) => label === 'commit-index')!;
    assert.equal(applyEdits(text, [item.textEdit]), text.replace('commit-i ', 'commit-index '));
  });

  it("isn't in the way behind a space where a line may end", async () => {
    const space = { triggerKind: CompletionTriggerKind.TriggerCharacter, triggerCharacter: ' ' };
    const ask = async (marked: string) => (await proposals(marked, space)).length;
    assert.equal(await ask(inRaft('at 1s {\n  crash n1 <|>\n}')), 0);
    assert.equal(await ask(inRaft('always: n1 is up <|>\n')), 0);
    assert.ok((await ask(inRaft('always: some server is <|>\n'))) > 5);
    assert.ok((await ask(inRaft('at 1s {\n  crash <|>\n}'))) > 5);
  });

  it('has snippets that are valid scenarios with their suggested values', () => {
    for (const [rule = '', keyword = ''] of Object.keys(SNIPPETS).map((key) => key.split(' '))) {
      const filled = snippetOf(rule, keyword)!
        .text.replace(/\$\{\d\|([^,|]*)[^}]*\}/g, '$1')
        .replace(/\$\{\d:([^${}]*(?:\$\{\d:[^}]*\})?[^${}]*)\}/g, '$1')
        .replace(/\$\{\d:([^}]*)\}/g, '$1');
      const empty = ['never', 'eventually', 'finally'].includes(keyword)
        ? 'n1 is up'
        : keyword === 'expect'
          ? 'election-safety'
          : rule === 'Schedule'
            ? 'heal'
            : '';
      const text = filled.replace('$0', empty);
      const isPart = /^(System|Group|RandomFaults|At|Every|When|Schedule|Sweep|Plot|Claim)$/.test(rule);
      const whole =
        rule === 'Scenario'
          ? text
          : rule === 'System'
            ? `scenario "a"\n${text}`
            : rule === 'Client'
              ? `scenario "a"\nsystem service "./server"\n${text}`
              : isPart
                ? inRaft(text)
                : inRaft(`at 1s {\n${text}\n}`);
      assert.deepEqual(compile(whole).problems, [], whole);
    }
  });
});

describe('the expected next words', () => {
  it("include the next word at every position of the library's scenarios", () => {
    for (const file of globSync('exercises/core/topics/*/scenarios/*.dsim', { cwd: inProject('.') })) {
      const { tokens } = dsim.parser.Lexer.tokenize(readFileSync(inProject(file), 'utf8'));
      const random = Random.fromSeed(tokens.length);
      for (let tries = 0; tries < 20; tries++) {
        const index = random.between(0, tokens.length - 1);
        const { read, next } = predictNextTokens(tokens.slice(0, index));
        assert.equal(read, index);
        assert.ok(
          next.some(({ token }) => token === tokens[index]!.tokenType.name),
          `${file}: ${tokens[index]!.image}`,
        );
      }
    }
  });
});
