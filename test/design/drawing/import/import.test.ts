// @tag slow
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { deflateSync } from 'node:zlib';
import { escapeXml } from '#shared/util/xml.ts';
import { versionsIn } from '#design/drawing/board/versions.ts';
import { detectFormat } from '#design/drawing/import/formats.ts';
import { importDrawing } from '#design/drawing/import/import.ts';
import { parseFlowchart } from '#design/drawing/reading/parser.ts';
import { readDesign } from '#design/drawing/reading/read-design.ts';
import { examples, expectText } from '#harness/expected.ts';
import { mermaidsGraph, ourGraph } from '../../drawings.ts';
import { compressed, drawio, envelope, excalidraw, model, png, SHOP } from './drawings.ts';

const SCENE = excalidraw(SHOP);
const PAGE = model(`
  <mxCell id="u" value="Users" vertex="1" parent="1"><mxGeometry width="120" height="60"/></mxCell>
  <mxCell id="a" value="Café API" vertex="1" parent="1"><mxGeometry x="300" width="120" height="60"/></mxCell>
  <mxCell id="e" edge="1" source="u" target="a" parent="1"/>`);

const svg = (attributes: string, content = ''): string =>
  `<?xml version="1.0"?>\n<!DOCTYPE svg PUBLIC "-//W3C//DTD SVG 1.1//EN" "svg11.dtd">\n<svg ${attributes}>${content}<g/></svg>\n`;
const payload = (base64: string): string => `<!-- payload-start -->${base64}<!-- payload-end -->`;
const repeated = (count: number, line: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => line(index)).join('\n');

const ROW = `rectangle 0,0 120x60 "Users" id=users
rectangle 300,0 120x60 "API" id=api
rectangle 600,0 120x60 "PostgreSQL" id=db
arrow 120,30 300,30 from=users to=api
arrow 420,30 600,30 from=api to=db`;

const obsidian = (language: string, block: string): string =>
  `---\n\nexcalidraw-plugin: parsed\n\n---\n\`\`\`json\n{}\n\`\`\`\n%%\n## Drawing\n\`\`\`${language}\n${block}\n\`\`\`\n%%`;

/** What lz-string makes of a long run of one letter: each phrase is one letter longer than the last. */
function lzStringRun(phrases: number): string {
  const bitsOf = (value: number, width: number): string =>
    [...value.toString(2).padStart(width, '0')].toReversed().join('');
  const codes = Array.from({ length: phrases }, (_, index) => bitsOf(index + 4, (index + 4).toString(2).length));
  const bytes = `${bitsOf(0, 2)}${bitsOf(97, 8)}${codes.join('')}`.match(/.{8}/g)!;
  return Buffer.from(bytes.map((byte) => Number.parseInt(byte, 2))).toString('base64');
}

/**
 * Imports a drawing, and checks that Mermaid reads the same graph. Returns the flowchart without its coordinates, its
 * other versions, and the comment that every import has.
 */
async function validFlowchart(drawing: string): Promise<string> {
  const text = importDrawing(drawing);
  assert.deepEqual(ourGraph(text), await mermaidsGraph(text), 'Mermaid reads the same graph');
  return text.replace(/^ *%% (?:at |version \d+ \||to check: This is our reading).*\n/gm, '');
}

describe('importing a drawing', () => {
  examples(new URL('./examples/excalidraw.txt', import.meta.url), (scene) => validFlowchart(excalidraw(scene)));
  examples(new URL('./examples/messy.txt', import.meta.url), (scene) =>
    validFlowchart(excalidraw(scene.replace('SHOP', ROW))),
  );
  examples(new URL('./examples/drawio.txt', import.meta.url), (cells) => validFlowchart(drawio(model(cells))));

  for (const [form, content] of Object.entries({
    'on the clipboard': excalidraw(SHOP, 'excalidraw/clipboard'),
    'with a byte order mark and CRLF': `\ufeff${SCENE.replaceAll('\n', '\r\n')}`,
    'with numbers in quotes': SCENE.replace(/("(?:x|y|width|height)": )(\d+)/g, '$1"$2"'),
    'with decomposed accents': SCENE.normalize('NFD'),
    'in UTF-16': Buffer.from(`\ufeff${SCENE}`, 'utf16le'),
    'in big-endian UTF-16': Buffer.from(`\ufeff${SCENE}`, 'utf16le').swap16(),
    'in a note of Obsidian': obsidian('json', SCENE.replaceAll('PostgreSQL', '[[notes/pg|PostgreSQL]]')),
    // The lz-string library wrote this file.
    'compressed in a note of Obsidian, with CRLF': obsidian(
      'compressed-json',
      readFileSync(new URL('./shop.lz64', import.meta.url), 'utf8'),
    ).replaceAll('\n', '\r\n'),
    'in a PNG': png('tEXt', 'application/vnd.excalidraw+json\0', envelope(SCENE)),
    'in an SVG': svg('', `<!-- payload-version:2 -->${payload(envelope(SCENE).toString('base64'))}`),
    'in an SVG of an early version': svg('', payload(Buffer.from(SCENE).toString('base64'))),
  }))
    it(`reads an Excalidraw scene ${form}`, () =>
      assert.equal(importDrawing(Buffer.from(content)), importDrawing(SCENE)));

  for (const [form, content] of Object.entries({
    'that is compressed': drawio(compressed(PAGE)),
    'without a file around it': PAGE,
    'on the clipboard': encodeURIComponent(PAGE),
    'on the clipboard, after a blank line': `\n${encodeURIComponent(PAGE)}`,
    'in a PNG': png('tEXt', 'mxfile\0', encodeURIComponent(drawio(compressed(PAGE)))),
    'in a compressed chunk of a PNG': png(
      'zTXt',
      'mxGraphModel\0\0',
      deflateSync(encodeURIComponent(PAGE).replaceAll('%20', '+')),
    ),
    'in an SVG': svg(`content="${escapeXml(drawio(PAGE))}"`),
    'compressed in an SVG': svg(`content="${escapeXml(drawio(compressed(PAGE)))}"`),
  }))
    it(`reads a draw.io page ${form}`, () =>
      assert.equal(importDrawing(Buffer.from(content)), importDrawing(drawio(PAGE))));

  it('keeps the arrangement, and spreads small shapes so that boxes have room', () => {
    const scene = 'ellipse 900,900 40x40 "API"\nellipse 975,900 40x40 "Redis"\nellipse 900,1000 40x40 "MySQL"';
    const places = importDrawing(excalidraw(scene)).match(/%% at .*/g);
    assert.deepEqual(places, ['%% at 0,0 api', '%% at 0,200 mysql', '%% at 150,0 redis']);
  });

  it('narrows the empty space between the parts of a board', () => {
    const scene = 'ellipse 0,0 40x40 "API"\nellipse 75,0 40x40 "Redis"\nellipse 3000,2000 40x40 "MySQL"';
    const places = importDrawing(excalidraw(scene)).match(/%% at .*/g);
    assert.deepEqual(places, ['%% at 0,0 api', '%% at 150,0 redis', '%% at 390,200 mysql']);
  });

  it('takes pages for versions, unless they have no arrows', () => {
    const cover = model('<mxCell id="t" value="Title" vertex="1" parent="1"/>');
    const titles = importDrawing(drawio(compressed(cover), compressed(PAGE), PAGE)).match(/%% version \d ".*/g);
    assert.deepEqual(titles, ['%% version 1 "Page-2"', '%% version 2 "Page-3"']);
  });

  describe('with several pages', () => {
    const cells = (count, cell) => repeated(count, (index) => `<mxCell id="c${index}" ${cell(index)}</mxCell>`);
    const boxes = (count) =>
      cells(count, (index) => `value="API" vertex="1"><mxGeometry y="${99 * index + 99}" width="9" height="9"/>`);
    const pageWith = (more) => PAGE.replace('</root>', `${more}</root>`);
    const titlesIn = (...pages) => versionsIn(importDrawing(drawio(...pages))).map(({ title }) => title);

    it('says which one runs, and counts only those with arrows', () =>
      assert.match(
        importDrawing(drawio(model(boxes(3)), PAGE, PAGE)),
        /^ +%% to check: The drawing has 2 versions or pages\. Only "Page-3" runs\./m,
      ));

    it('keeps 12, among them the one that runs', () =>
      assert.deepEqual(titlesIn(...Array(13).fill(PAGE)).slice(10), ['Page-11', 'Page-13']));

    it('also keeps 12 if the first one runs', () => {
      const largest = pageWith('<mxCell id="back" edge="1" source="a" target="u"/>');
      assert.equal(titlesIn(largest, ...Array(12).fill(PAGE)).length, 12);
    });

    it('leaves out another one with more than 100 boxes', () => {
      assert.deepEqual(titlesIn(pageWith(boxes(99)), PAGE, PAGE), ['Page-2', 'Page-3']);
      assert.equal(parseFlowchart(importDrawing(drawio(pageWith(boxes(98))))).nodes.size, 100);
    });

    it('leaves out the earliest ones until the text is under 40,000 characters', () => {
      // Each page takes more than 10,800 characters, so three fit.
      const wordy = pageWith(
        cells(
          12,
          (index) => `value="- ${'a'.repeat(898)}" style="text" vertex="1"><mxGeometry x="${500 * index}" y="900"/>`,
        ),
      );
      assert.deepEqual(titlesIn(...Array(4).fill(wordy), model(boxes(1))), ['Page-2', 'Page-3', 'Page-4']);
    });
  });

  describe('at its limits', () => {
    const imported = (...lines) => importDrawing(excalidraw([ROW, ...lines].join('\n')));

    it('takes 500 arrows', () =>
      assert.match(imported(repeated(498, () => 'arrow 120,30 300,30 from=users to=api')), /users --> api/));

    it('takes 1,000 loose texts', () =>
      assert.match(imported(repeated(1_000, () => 'text 0,900 9x9 ""')), /users --> api/));

    it('counts plain lines as arrows, unless they draw an icon', () => {
      const lines = (count, more = '') =>
        repeated(count, (index) => `line ${20 * index},900 ${20 * index},999 ${more}`);
      assert.throws(() => imported(lines(499)), /more than 500 arrows/);
      assert.match(imported(lines(501, 'groups=icon')), /users --> api/);
    });

    it('counts an arrow for each pair of boxes that a junction connects', () => {
      const spokes = repeated(
        46,
        (index) =>
          `rectangle ${200 * index},900 120x60 "API" id=b${index}\narrow ${200 * index},900 0,2000 ${index < 23 ? `from=b${index} to=dot` : `from=dot to=b${index}`}`,
      );
      assert.throws(() => imported(spokes), /more than 500 arrows/);
    });
  });

  it('asks for a confirmation among the doubts of the design, even if it guessed nothing', () => {
    const { doubts } = readDesign(importDrawing(SCENE));
    assert.deepEqual(doubts, ['This is our reading of an imported drawing. Compare it with the original.']);
  });

  for (const label of [
    '<img src=x onerror=alert(1)>',
    'a"] --> b["c',
    'API\n%% users: 9 requests a second',
    '%%{init: {"theme": "dark"}}%%',
    'a | b; click a href',
    'end',
  ])
    it(`keeps the label ${JSON.stringify(label)} as text`, async () => {
      const quoted = JSON.stringify(label);
      const scene = `rectangle 0,0 120x60 ${quoted}\nrectangle 300,0 120x60 "API"\narrow 120,30 300,30 ${quoted}`;
      const text = await validFlowchart(excalidraw(scene));
      const { nodes, edges, directives } = parseFlowchart(text);
      assert.deepEqual(
        [...nodes.values()].map((node) => node.label),
        [label, 'API'],
      );
      assert.deepEqual(
        edges.map(({ link }) => link.label),
        [label],
      );
      assert.deepEqual(directives, []);
      assert.doesNotMatch(text, /%%\{|%% users/);
    });

  it('leaves Mermaid, Markdown and other JSON alone', () => {
    for (const text of ['flowchart LR\n  a --> b', '<svg></svg>\n# Shop\n', '{"format": "dsim-run"}'])
      assert.equal(detectFormat(text), undefined, text);
  });

  it("says why it refuses what it can't import", () => {
    const refused = Object.entries({
      'an empty file': '',
      'another text': 'flowchart LR',
      'another binary file': Buffer.from([0x89, 0xc3, 0x28]),
      'a pointer of Git LFS': 'version https://git-lfs.github.com/spec/v1\n',
      'a library': '{"type": "excalidrawlib", "libraryItems": []}',
      'an empty scene': '{"type": "excalidraw", "elements": []}',
      'half a scene': SCENE.slice(0, 300),
      'half a page': drawio(PAGE).slice(0, 300),
      'half a compressed page': drawio(compressed(PAGE).slice(0, 120)),
      'half a PNG': png('tEXt', 'mxfile\0', encodeURIComponent(PAGE)).subarray(0, 50),
      'a plain PNG': png('tEXt', 'Software\0Paint'),
      'a plain SVG': svg(''),
      'deep nesting': drawio('<a>'.repeat(100_000)),
      'a large file': SCENE.padEnd(10_000_001),
      'a page that expands': drawio(compressed('a'.repeat(20_000_000))),
      'pages that expand together': drawio(...Array(3).fill(compressed(model('a'.repeat(4_000_000))))),
      'a PNG that expands': png('tEXt', 'application/vnd.excalidraw+json\0', envelope(SCENE.padEnd(20_000_000))),
      'a note of Obsidian that expands': obsidian('compressed-json', lzStringRun(5_000)),
      'half a note of Obsidian': obsidian('compressed-json', lzStringRun(100)),
      'many elements': excalidraw(repeated(5_001, () => 'ellipse 0,0 9x9')),
      'many texts': excalidraw(repeated(1_001, () => 'text 0,0 9x9 "a"')),
      'many arrows': excalidraw(repeated(501, () => 'arrow 0,0 90,90')),
      'many boxes': excalidraw(repeated(101, (index) => `rectangle ${index * 200},0 120x60 "API"`)),
    }).map(([name, content]) => {
      try {
        return `${name}\n  ${importDrawing(content)}`;
      } catch (error) {
        return `${name}\n  ${error.message}`;
      }
    });
    return expectText(new URL('./refusals.txt', import.meta.url), refused);
  });
});
