import assert from 'node:assert/strict';
import {
  withArrow,
  withBox,
  withKind,
  withLabel,
  withoutArrow,
  withoutBox,
  withSetting,
} from '#design/drawing/editing/editing.ts';
import { readDesign } from '#design/drawing/reading/read-design.ts';
import { KINDS, type Kind } from '#design/run/kinds.ts';
import { chart, designOf, mermaidsGraph, ourGraph } from '../../drawings.ts';

const SHOP = 'users --> api[API x8] --> db[(Redis)]';

const BUSY = chart(
  'users([People]):::big -->|HTTPS| lb & cdn[CDN] --> api@{ label: "API", shape: rect } e1@-.-> queue[[Queue]]',
  'subgraph zone [Zone A]',
  '  queue --> worker; worker --> db[(Orders)] & cache',
  '  api --> db',
  'end',
  'e1@{ animate: true }',
  'style api fill:#fff',
  'class api,db big',
  'click db "https://example.com"',
  'linkStyle 0,8 stroke:red',
  '%% api: 2 servers',
  '%% api -> db: 2 retries',
  '%% request "buy": 5%, writes, lb -> api -> queue -> worker',
);

describe('Editing a design', () => {
  it('drops a phrase that the new kind has no setting for', () => {
    const text = withKind(chart('users --> api --> db', '%% db: sharded by user, cluster'), 'db', 'service');
    assert.match(text, /%% db: service, cluster\n$/);
  });

  it('draws one from an empty file', () => {
    let text = '';
    for (const [label, kind] of [
      ['Users', 'users'],
      ['Checkout', 'service'],
      ['Checkout', 'database'],
      ['End', 'queue'],
    ] as const)
      text = withBox(text, label, kind).text;
    text = withArrow(withArrow(text, 'users', 'checkout'), 'checkout', 'queue', false);
    const boxes = ['users[Users]', 'checkout[Checkout]', 'checkout2[(Checkout)]', 'queue[[End]]'];
    assert.equal(text, chart(...boxes, 'users --> checkout', 'checkout -.-> queue', '%% checkout: service'));
    assert.deepEqual(
      designOf(text).boxes.map(({ kind }) => kind),
      ['users', 'service', 'database', 'queue'],
    );
  });

  it('corrects a kind, drops the settings that it lacks, and takes the correction back', () => {
    const corrected = withKind(chart(SHOP, '%% db: hit rate 50%, 2 ms'), 'db', 'key-value-store');
    assert.equal(corrected, chart(SHOP, '%% db: key-value store, 2 ms'));
    assert.equal(withKind(corrected, 'db', 'cache'), chart(SHOP, '%% db: 2 ms'));
    // The box is Redis, which is an in-memory store when it's used as a key-value store.
    for (const kind of [...(Object.keys(KINDS) as Kind[]), undefined])
      assert.equal(
        readDesign(withKind(corrected, 'db', kind)).boxes[2]!.kind,
        kind === 'key-value-store' ? 'in-memory-store' : kind,
      );
  });

  it('changes a setting where it stands', () => {
    const text = chart(SHOP, '%% api: times out after 1s, 2 retries');
    assert.equal(withSetting(text, 'api', 'timeout', 250_000), chart(SHOP, '%% api: timeout 250 ms, 2 retries'));
    assert.equal(withSetting(text, 'api', 'servers', 12), text.replace('x8', 'x12'));
    assert.equal(withSetting(text, 'api', 'servers', undefined), text.replace(' x8', ''));
    assert.equal(withSetting(text, 'api', 'breaker', true), text.replace('retries', 'retries, circuit breaker'));
    const arrow = { from: 'api', to: 'db' };
    const once = withSetting(text, arrow, 'retries', 0);
    assert.equal(once, `${text}  %% api -> db: no retries\n`);
    assert.equal(withSetting(once, arrow, 'retries', undefined), text);
  });

  it('replaces the setting of an arrow that was turned around, by either name', () => {
    const lines = ['users --> api', 'db --> api'];
    const text = chart(...lines, '%% db -> api: 1 retry');
    assert.equal(withSetting(text, { from: 'api', to: 'db' }, 'retries', undefined), chart(...lines));
  });

  it('gives a new box the shape of its kind, and an id that is free', () => {
    const added = (label: string, kind: Kind) => withBox(chart('a2 --> db & db2'), label, kind).text.split('\n')[2];
    for (const kind of ['cache', 'key-value-store', 'object-store', 'search-index'] as const)
      assert.equal(added('DB', kind), '  db3[(DB)]');
    assert.equal(added('Café x2 of my town', 'log'), '  cafe_of_my[[Café x2 of my town]]');
    assert.equal(added('24', 'outside-service'), '  outside_service[24]');
  });

  it('counts a primary among the copies in a label, and leaves no label empty', () => {
    assert.equal(withSetting(chart('users --> db[DB 2x]'), 'db', 'replicas', 3), chart('users --> db[DB 4x]'));
    assert.equal(withSetting(chart('users --> api[2x]'), 'api', 'servers', undefined), chart('users --> api[api]'));
  });

  it('keeps line endings and indentation', () => {
    const text = 'graph TD\r\n\tusers --> api\r\n\tdb\r\n';
    assert.equal(
      withSetting(withArrow(text, 'api', 'db'), 'db', 'replicas', 1),
      `${text}\tapi --> db\r\n\t%% db: 1 replica\r\n`,
    );
  });

  it('redraws an arrow as dotted, and never doubles one', () => {
    const text = chart('users --> api -->|orders| queue');
    assert.equal(withArrow(text, 'api', 'queue'), text);
    assert.equal(withArrow(text, 'api', 'queue', false), chart('users --> api', 'queue', 'api -.->|orders| queue'));
  });

  it('renames a box to any text, and keeps its kind', async () => {
    assert.equal(
      withLabel(chart('users --> a[Redis]', '%% Redis: 2 ms'), 'a', 'Sessions'),
      chart('users --> a[Sessions]', '%% a: 2 ms, cache'),
    );
    const label = 'A "b" <script> #1; [c] `d` \\n %% & e';
    const text = chart(
      'users --> a[(A)] --> b@{ shape: cyl } --> c@{ label: C } --> d:::big --> e@{\n    shape: cyl\n  }',
    );
    for (const id of ['a', 'b', 'c', 'd', 'e']) {
      const renamed = withLabel(text, id, label);
      assert.equal(readDesign(renamed).boxes.find((box) => box.id === id)!.label, label);
      assert.deepEqual(await mermaidsGraph(renamed), ourGraph(text));
    }
  });

  it('removes a box with all that refers to it', () => {
    assert.equal(withoutBox(chart('cache; users --> api'), 'cache'), chart('users --> api'));
    assert.equal(
      withoutBox(BUSY, 'api'),
      chart(
        'users([People]):::big -->|HTTPS| lb & cdn[CDN]',
        'queue[[Queue]]',
        'subgraph zone [Zone A]',
        '  queue --> worker; worker --> db[(Orders)] & cache',
        '  db',
        'end',
        'class db big',
        'click db "https://example.com"',
        'linkStyle 0 stroke:red',
        '%% request "buy": 5%, writes, queue -> worker',
      ),
    );
  });

  it('removes any box or arrow and nothing else, as Mermaid sees it', async () => {
    const before = ourGraph(BUSY);
    const names = (id: string) => (entry: string) => entry.split(' ').includes(id);
    for (const id of before.nodes) {
      const others = (entries: readonly string[]) => entries.filter((entry) => !names(id)(entry));
      const after = { nodes: others(before.nodes), edges: others(before.edges), members: others(before.members) };
      assert.deepEqual(await mermaidsGraph(withoutBox(BUSY, id)), after, id);
    }
    for (const edge of before.edges) {
      const [from = '', , , to = ''] = edge.split(' ');
      const text = withoutArrow(BUSY, from, to);
      assert.deepEqual(
        await mermaidsGraph(text),
        { ...before, edges: before.edges.filter((each) => each !== edge) },
        edge,
      );
      assert.deepEqual(readDesign(text).problems, [], edge);
    }
  });

  it('refuses what makes no sense', () => {
    const text = chart(SHOP);
    assert.throws(() => withoutBox(text, 'x'), /^UserError: The drawing has no box "x"\.$/);
    assert.throws(() => withSetting(text, 'api', 'servers', 0), /"Servers" must be between 1 and 10,000/);
    assert.throws(() => withLabel(text, 'api', ' '), /A label needs between 1 and 200 characters/);
    assert.throws(() => withLabel(text, 'api', 'a'.repeat(201)), /A label needs between 1 and 200 characters/);
    assert.throws(() => withArrow(text, 'api', 'api'), /two different boxes/);
    assert.throws(() => withoutArrow(text, 'users', 'db'), /No arrow is drawn straight/);
    assert.throws(() => withBox('pie', 'API', 'service'), /no Mermaid flowchart/);
  });
});
