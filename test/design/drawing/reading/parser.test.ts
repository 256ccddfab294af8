import assert from 'node:assert/strict';
import { findFlowcharts } from '#design/drawing/reading/markdown.ts';
import { parseFlowchart } from '#design/drawing/reading/parser.ts';
import { readDesign } from '#design/drawing/reading/read-design.ts';
import { chart, mermaidsGraph, ourGraph } from '../../drawings.ts';

const SAMPLES: Readonly<Record<string, string>> = {
  'one line with semicolons': 'graph TD;a-->b;b-->c;',
  'front matter, a directive, CRLF':
    '---\r\ntitle: a --> z\r\n---\r\n%%{init: {"theme": "dark"}}%%\r\ngraph LR\r\n a --> b\r\n',
  'a byte order mark and no direction': '\ufeffflowchart\n a --> b',
  'every bracket': chart(
    'a[x] --> b(x) --> c([x]) --> d[[x]] --> e[(x)] --> f((x)) --> g>x] --> h{x} --> i{{x}}',
    'j[/x/] --> k[\\x\\] --> l[/x\\] --> m[\\x/] --> n(((x)))',
  ),
  'every link': chart(
    'a --- b ---> c -.- d -..-> e ==> f === g ~~~ h --o i --x j <--> k <-.-> l <==> m o--o n x--x p',
    'a-- one-way -->b-. maybe .->c== big ==>d-->|"a | b"|e --> |text| f -- "a --> b" --> g -- text --- h',
  ),
  'groups and chains': chart('a & b --> c & d --> e', 'f[F] & g(G)-->h'),
  'a link on the next line': chart('a', '--> b -->', 'c'),
  'odd ids': chart(
    'order-api --> db.main --> _x --> 1 --> größe --> 用户 --> endpoint --> classroom --> styles --> a/b',
  ),
  'brackets and arrows in labels': chart('a["x [1] (2) --> y"] --> b("`**bold**\nline`") --> c[one; two %% three]'),
  'shapes as data': chart(
    'a@{ shape: cyl, label: "A, {b}" } --> b@{\n shape: rect\n label: B\n }',
    'a e1@--> c',
    'e1@{ animate: true }',
  ),
  'classes and styles': chart(
    'a:::big --> b[B]:::big-one-->c',
    'classDef big fill:#f9f,stroke:#333;',
    'class a,b big',
    'style a fill:#fff',
    'linkStyle 0 stroke:red',
    'click a "https://example.com/?a;b" _blank',
    'accTitle: a --> y',
    'accDescr {\n b --> z\n }',
  ),
  'nested subgraphs': chart(
    'a --> outer',
    'subgraph outer [Outer one]',
    'direction TB',
    'b --> c',
    'subgraph "Inner one"',
    'c',
    'end',
    'end',
    'subgraph Plain words',
    'b --> d',
    'end',
    'outer --> e',
  ),
};

describe('The parser of flowcharts', () => {
  for (const [name, text] of Object.entries(SAMPLES))
    it(`agrees with Mermaid on ${name}`, async () => {
      assert.deepEqual(ourGraph(text), await mermaidsGraph(text));
    });

  it('gives labels as people see them', () => {
    const { nodes } = parseFlowchart(
      chart(
        'a["🗄️ <b>Orders</b><br/>#quot;main#quot; &amp; more"]',
        'b[fa:fa-user People\\nat home]',
        'c["`**API**`"]',
        'd[(Orders (old))]',
        'e@{ label: "Cache", shape: cyl }',
        'f[(First)] --> f[Last] --> g',
      ),
    );
    assert.deepEqual(
      [...nodes.values()].map(({ label, shape }) => `${label}|${shape}`),
      [
        'Orders\n"main" & more|other',
        'People\nat home|other',
        'API|other',
        'Orders (old)|cylinder',
        'Cache|cylinder',
        'Last|other',
        'g|other',
      ],
    );
  });

  it('says what is wrong, and where', () => {
    const many = (count: number, name: string) => Array.from({ length: count }, (_, index) => name + index).join(' & ');
    const told = (text: string): string => {
      const reading = readDesign(text);
      return reading.isDesign ? '' : reading.why.replace(/\. Draw the part.*/, '');
    };
    assert.deepEqual(
      [
        'users --> api',
        chart('a --> b', 'Order API --> b'),
        chart('a -> b'),
        chart('a[API --> b', 'b --> c'),
        chart('a -->|calls b'),
        chart('a -- calls b'),
        chart('a -->'),
        chart('subgraph one', 'a'),
        chart('end'),
        chart(many(101, 'a')),
        chart(`${many(30, 'a')} --> ${many(30, 'b')}`),
        chart('subgraph a', many(30, 'a'), 'end', 'subgraph b', many(30, 'b'), 'end', 'a --> b'),
        chart(`${many(30, 'a')} --> dns --> ${many(30, 'b')}`),
        chart('a --> b'.padEnd(50_000)),
      ].map(told),
      [
        'Line 1: This is no Mermaid flowchart. Begin it with a line such as "flowchart LR".',
        'Line 3: An arrow such as --> should come here. A name with spaces goes in brackets: api[Order API].',
        'Line 2: An arrow such as --> should come here. A name with spaces goes in brackets: api[Order API].',
        'Line 2: This "[" is never closed. Close it, or put the label in quotes.',
        'Line 2: The label of this arrow never ends. Add a second "|".',
        'Line 2: This arrow never ends. Write it as --> or -.->.',
        'Line 2: A box should come here, such as api or api[Order API].',
        'Line 2: This subgraph never ends. Add a line with "end" after its boxes.',
        'Line 2: This "end" closes no subgraph. Remove it, or give the box another id.',
        'Line 2: The drawing has more than 100 boxes',
        'Line 2: The drawing has more than 500 arrows',
        'Line 8: The drawing has more than 500 arrows between boxes',
        'Line 2: The drawing has more than 500 arrows between boxes',
        'The drawing has more than 50,000 characters',
      ],
    );
  });

  it('reads a text that is being typed without throwing', () => {
    for (const text of Object.values(SAMPLES))
      for (let length = 0; length < text.length; length++) assert.doesNotThrow(() => readDesign(text.slice(0, length)));
  });
});

describe('Flowcharts in Markdown', () => {
  it('are found in every kind of fence, but not inside other fences', () => {
    const markdown = [
      '# Shop',
      '```mermaid',
      'graph LR',
      '```',
      '````md',
      '# No heading',
      '```mermaid',
      'graph TD',
      '```',
      '````',
      '```mermaid',
      'sequenceDiagram',
      '```',
      '## Later',
      '- ~~~ Mermaid',
      '  graph RL',
      '  ~~~',
      '> ```{mermaid}',
      '> graph BT',
      '>',
      '> ```',
      '::: mermaid',
      'graph TB',
    ];
    assert.deepEqual(findFlowcharts(markdown.join('\r\n')), [
      { text: 'graph LR\n', line: 1, endLine: 3, indent: '', heading: 'Shop' },
      { text: 'graph RL\n', line: 14, endLine: 16, indent: '  ', heading: 'Later' },
      { text: 'graph BT\n\n', line: 17, endLine: 20, indent: '> ', heading: 'Later' },
      { text: 'graph TB\n', line: 21, endLine: 23, indent: '', heading: 'Later' },
    ]);
  });
});
