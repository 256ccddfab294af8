import assert from 'node:assert/strict';
import { boxesOf } from './drawn.ts';

const idsOf = (boxes) => boxes.map(({ id }) => id).join(' ');

describe('the boxes of a flow', () => {
  it('are named by the exact id, then by any id, the label and the short label', () => {
    const boxes = boxesOf({
      a: ['cache', 'Orders x2'],
      b: ['cache', 'Orders'],
      c: ['cache', 'DB'],
      db: ['cache', 'One'],
      Db: ['cache', 'Two (hot)'],
    });
    const named = ['Db', 'DB', 'orders', 'ORDERS X2', 'two', 'three'].map((name) => boxes.named(name)?.id);
    assert.deepEqual(named, ['Db', 'db', 'b', 'a', 'Db', undefined]);
  });

  it('have labels without counts and remarks', () => {
    const labelOf = (label) => boxesOf({ id: ['cache', label] }).label('id');
    const labels = ['API x20', 'API × 3', 'API, stateless', 'API (Go)', 'Linux2', 'API x2 east', '(spare)'];
    assert.deepEqual(labels.map(labelOf), ['API', 'API', 'API', 'API', 'Linux2', 'API x2 east', 'id']);
    assert.deepEqual([boxesOf({}).label('gone'), boxesOf({}).label(undefined)], ['gone', '']);
  });

  it('pass a call on if they are servers or caches, along the arrows', () => {
    const via = (kind) => boxesOf({ a: 'service', b: kind, c: 'database' }, 'a>b b>c');
    const passing = ['service', 'cache', 'queue', 'database'].filter((kind) => via(kind).reaches('a', 'c'));
    assert.deepEqual(passing, ['service', 'cache']);
    assert.deepEqual([via('queue').reaches('b', 'c'), via('service').reaches('c', 'a')], [true, false]);
  });

  it('let a service use a store with an arrow in either direction, but a queue only along its arrow', () => {
    const canUse = (arrows, box) =>
      boxesOf({ db: 'database', q: 'queue', w: 'worker', v: 'worker' }, arrows).canUse('w', box);
    assert.deepEqual(
      ['w>db', 'db>w', 'db>v v>w', ''].map((arrows) => canUse(arrows, 'db')),
      [true, true, false, false],
    );
    assert.deepEqual(
      ['w>q', 'q>w'].map((arrows) => canUse(arrows, 'q')),
      [true, false],
    );
  });

  it('are replicas if a store of the same kind points to them, other than by a feed', () => {
    const primaryOf = (a, b, arrows) => boxesOf({ a, b }, arrows).primaryOf('b')?.id;
    assert.equal(primaryOf('database', 'database', 'a>b'), 'a');
    assert.equal(primaryOf('database', 'database', 'b>a'), undefined);
    assert.equal(primaryOf('database', 'database', 'a~b'), undefined);
    assert.equal(primaryOf('database', 'key-value-store', 'a>b'), undefined);
    assert.equal(primaryOf('service', 'service', 'a>b'), undefined);
  });

  it('are entries if they run code that users reach, the one with the most backends first', () => {
    const boxes = boxesOf(
      { admins: 'users', users: 'users', gate: 'gateway', a: 'service', b: 'service', job: 'worker', db: 'database' },
      'users>gate gate>a gate>b b>db job>db',
    );
    assert.equal(idsOf(boxes.entries()), 'b gate a');
  });
});

describe('the likeliest box', () => {
  const boxes = boxesOf(
    {
      far: 'database',
      replica: 'database',
      cdn: 'cdn',
      index: 'search-index',
      redis: 'cache',
      db: 'database',
      api: 'service',
      mailer: 'service',
      stripe: 'outside-service',
    },
    'db>replica api>replica api>cdn api>index api>redis api>db api>mailer api>stripe',
  );
  for (const [title, action, service, expected] of [
    ['for a write is within reach, durable and a primary', 'write', 'api', 'db replica index redis far'],
    ['for a copy is a cache or an index, and then a CDN', 'copy', 'api', 'index redis cdn db replica far'],
    ['for a lock is volatile', 'lock', 'api', 'redis db replica far'],
    ['for a call is a provider, and the caller is last', 'call', 'api', 'stripe mailer api'],
    ['is anywhere for an unknown service', 'update', 'gone', 'far db replica redis'],
  ])
    it(title, () => assert.equal(idsOf(boxes.fitting(action, service)), expected));
});
