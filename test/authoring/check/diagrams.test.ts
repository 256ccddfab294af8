// @tag slow
import assert from 'node:assert/strict';
import { diagramScript } from '#scripts/lib/diagram-script.ts';
import { loadDiagramParser, findDiagramFlaw, type ParseDiagram } from '#authoring/check/diagrams.ts';

const SEQUENCE = 'sequenceDiagram\n  A->>B: hi\n  A=>>B: ho\n  B->>A: hi\n';

describe('a diagram that Mermaid refuses', () => {
  let parse: ParseDiagram;
  before(async () => {
    parse = await loadDiagramParser(diagramScript());
  });

  for (const [what, source, line] of [
    ['without comments', SEQUENCE, 3],
    ['with comments and empty lines around', `\n%% alt: x\n\n%% y\n${SEQUENCE.replace('\n', '\n\n  %% z\n\n')}`, 10],
    ['with front matter', `---\ntitle: x\n---\n${SEQUENCE}`, 6],
    ['with a directive', `%%{init: {\n  "theme": "dark"\n}}%%\n${SEQUENCE}`, 6],
    ['that lacks its end', '%% alt: x\nflowchart LR\n  A --> B\n  B -- C\n\n', 4],
    ['of a newer kind', '%% alt: x\npie title X\n  "a" : 1\n  "b" : x\n', 4],
    ['of a kind that does not exist', '%% alt: x\n\nflwchart LR\n', 3],
  ] as const)
    it(`is wrong at its own line, ${what}`, async () => {
      const flaw = await findDiagramFlaw(parse, source);
      assert.equal(flaw?.line, line, flaw?.message);
      assert.doesNotMatch(flaw?.message ?? '', /line \d/);
    });
});
