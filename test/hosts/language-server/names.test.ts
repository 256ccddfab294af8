import assert from 'node:assert/strict';
import type { Range } from 'vscode-languageserver';
import { language, applyEdits, inRaft, open, type Opened } from './editor.ts';

const { DefinitionProvider, ReferencesProvider, DocumentHighlightProvider, RenameProvider } = language.lsp;

const at = ({ uri, position }: Opened) => ({ textDocument: { uri }, position });

/** Returns the ranges in the order of the text. */
const rangesOf = (found: readonly { range: Range }[]): Range[] =>
  found.map(({ range }) => range).sort(({ start: a }, { start: b }) => a.line - b.line || a.character - b.character);

/** The marked ranges are all uses of the name at the position. The first one defines it. */
const names: readonly (readonly [title: string, text: string])[] = [
  [
    'a group',
    inRaft(
      'group <|west|> = n1\nat 1s { crash <|w<|>est|> }\nwhen n1 is up as L { crash one of <|west|> except L }\nalways: some of <|west|> is up',
    ),
  ],
  ['a group in quotes', inRaft("group <|'the west'|> = n1\nat 1s { crash <|'the<|> west'|> }")],
  [
    'an "as" name',
    inRaft('when n1 is up as <|L|> {\n  crash <|<|>L|>\n  restart <|L|>\n}\nwhen n2 is up as L { crash L }'),
  ],
  [
    'a "let" name, from where it is given',
    inRaft('at 1s {\n  let <|F<|>|> = n1\n  crash <|F|>\n}\nat 2s { let F = n2 crash F }'),
  ],
  ['a "wait until" name', inRaft('at 1s {\n  wait until n1 is up as <|N|>\n  repeat 2 times { crash <|N<|>|> }\n}')],
  ['a name that is given again', inRaft('at 1s {\n  let F = n1\n  crash F\n  let <|F|> = n2\n  crash <|F<|>|>\n}')],
  ['the name in a loop', inRaft('at 1s { for each servers as <|<|>S|> { crash <|S|> } }')],
  ['the name in a "for each" condition', inRaft('always: for each servers as <|<|>S|>: <|S|> is up')],
];

describe('names in a scenario', () => {
  for (const [title, marked] of names) {
    it(`are found: ${title}`, async () => {
      // The marked position may be inside a marked range.
      const before = marked.slice(0, marked.indexOf('<|>')).replace(/<\||\|>/g, '').length;
      const opened = await open(marked.replace('<|>', ''));
      const { document, uri, stretches, text } = opened;
      const position = opened.positionAt(before);
      const params = { textDocument: { uri }, position };
      const rangeOf = ({ start, end }: { start: number; end: number }) => ({
        start: opened.positionAt(start),
        end: opened.positionAt(end),
      });

      const [definition] = (await DefinitionProvider!.getDefinition(document, params)) ?? [];
      assert.deepEqual(definition?.targetSelectionRange, rangeOf(stretches[0]!));
      const references = async (includeDeclaration: boolean) =>
        ReferencesProvider!.findReferences(document, { ...params, context: { includeDeclaration } });
      assert.deepEqual(rangesOf(await references(true)), stretches.map(rangeOf));
      assert.equal((await references(false)).length, stretches.length - 1);
      const highlights = await DocumentHighlightProvider!.getDocumentHighlight(document, params);
      assert.deepEqual(rangesOf(highlights ?? []), stretches.map(rangeOf));
      const change = await RenameProvider!.rename(document, { ...params, newName: 'other name' });
      const expected = stretches
        .toReversed()
        .reduce((result, { start, end }) => `${result.slice(0, start)}'other name'${result.slice(end)}`, text);
      assert.equal(applyEdits(text, change?.changes?.[uri] ?? []), expected);
    });
  }

  it("of nodes and words of the system can't be renamed", async () => {
    for (const marked of [
      'at 1s { crash <|>n1 }',
      'at 1s { crash <|>leader }',
      'always: n1 is <|>up',
      'at 1s { <|>crash n1 }',
    ]) {
      const opened = await open(inRaft(marked));
      assert.equal(await RenameProvider!.prepareRename(opened.document, at(opened)), undefined, marked);
    }
  });

  const refused: readonly (readonly [name: string, reason: RegExp])[] = [
    ['leader', /role of the system/],
    ['followers', /role of the system/],
    ['n2', /name of a node/],
    ["'east", /'east lacks one of its quotes/],
    ["west'", /west' lacks one of its quotes/],
    ['', /at least one letter/],
    ['west', /already defined in line 3/],
    ['G', /already defined in line 6/],
  ];
  for (const [name, reason] of refused) {
    it(`aren't changed to "${name}"`, async () => {
      const opened = await open(
        inRaft('group west = n1\nat 1s {\n  let <|>F = n2\n  let G = F\n}\nat 2s { let H = n1 }'),
      );
      await assert.rejects(
        async () => RenameProvider!.rename(opened.document, { ...at(opened), newName: name }),
        reason,
      );
    });
  }

  it('may be the same as in another strand', async () => {
    const opened = await open(inRaft('at 1s { let <|>F = n2 crash F }\nat 2s { let H = n1 }'));
    const change = await RenameProvider!.rename(opened.document, { ...at(opened), newName: 'H' });
    assert.equal(applyEdits(opened.text, change?.changes?.[opened.uri] ?? []), opened.text.replaceAll('F', 'H'));
  });
});
