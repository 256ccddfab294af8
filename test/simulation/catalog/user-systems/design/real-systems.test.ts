// @tag slow
/** Drawings as candidates make them, with the limits that interviews are about. */
import assert from 'node:assert/strict';
import { planOf } from '#design/run/plan.ts';
import { SECOND } from '#engine/sim/time.ts';
import { designWith, loadOf, scaleIn } from '#simulation/catalog/user-systems/design/parameters.ts';
import { readDesign } from '#design/drawing/reading/read-design.ts';
import { assertBetween, run } from '../../../../design/run/designs.ts';

function drawn(lines: readonly string[]) {
  const { design, problems } = readDesign(['flowchart LR', ...lines].join('\n'));
  assert.deepEqual(
    problems.map(({ message }) => message),
    [],
  );
  return designWith(design, { load: loadOf(design) });
}

/** Runs a drawing at the scale that a panel would use. */
function runDrawing(lines: readonly string[], seconds: number, events = '') {
  const design = drawn(lines);
  const result = run(design, seconds, events, scaleIn(design, {}));
  return { ...result, noted: (name: string) => result.notes.filter(({ note }) => note === name).length };
}

const READS = '%% request "get": 100%, reads';
const WRITES = '%% request "order": 100%, writes';
const NOTHING_LOST = '%% goal: no accepted order lost';

describe('bandwidth', () => {
  const downloads = (rate: number, size: string) =>
    runDrawing(
      [
        `users[${rate} requests/s] -->|${size} video download| lb[Load balancer] --> api[Video server x2] --> s3[(S3)]`,
        READS,
      ],
      40,
    );

  it("doesn't let two servers send 2,000 videos of 1 GB a second", () => {
    assertBetween(downloads(2_000, '1 GB').users(20).errors, 0.99, 1, 'The error rate');
  });

  it('is 64% used by 400 segments of 4 MB a second on two links of 10 Gbit/s', () => {
    const result = downloads(400, '4 MB');
    assertBetween(result.mean('api', 'busy', 1), 0.6, 0.68, 'The utilization');
    assert.deepEqual(result.missed, []);
  });
});

describe('open connections', () => {
  it("don't fit on one server if there are five million", () => {
    const result = runDrawing(
      [
        'users[5,000,000 concurrent connections] --> lb[Load balancer] --> ws[WebSocket server x1]',
        '%% users: 1,000 requests a second',
      ],
      5,
    );
    assert.equal(result.mean('ws', 'busy'), 1);
    assertBetween(result.users().errors, 0.96, 0.995, 'The share of users without a connection');
  });

  const GATEWAYS = [
    'users[1,000,000 connected users] --> gw[WebSocket gateway x12] --> s[Sessions service x4]',
    '%% users: 1,000 requests a second',
  ];
  const RESTART = '2 gw crash, 3 gw restart';

  it('come back as a herd after a restart, which overloads the service behind them', () => {
    const result = runDrawing(GATEWAYS, 12, RESTART);
    assertBetween(result.mean('s', 'arrivals', 4, 8), 30_000, 60_000, 'The load on the sessions');
    assert.equal(result.mean('s', 'busy', 5, 10), 1);
  });

  it('come back without overload if clients back off', () => {
    const result = runDrawing([...GATEWAYS, '%% users: backoff 30 s'], 70, RESTART);
    assertBetween(result.mean('s', 'busy', 5, 60), 0.45, 0.65, 'The utilization of the sessions');
    assert.deepEqual([result.noted('saturated'), result.noted('reconnected'), result.users(68).errors], [0, 1, 0]);
  });

  it('move to the other servers when one is lost', () => {
    const result = runDrawing(GATEWAYS, 30, '2 gw lose 1');
    assert.deepEqual(
      result.notes.find(({ note }) => note === 'disconnected'),
      { note: 'disconnected', clients: 83_334 },
    );
    assert.deepEqual([result.noted('reconnected'), result.users(25).errors], [1, 0]);
  });
});

describe('a hot key', () => {
  const row = (rate: number, ...more: string[]) =>
    runDrawing(
      [`users[${rate} requests/s] --> api[API x8] --> db[(PostgreSQL)]`, '%% users: hot key 100%', WRITES, ...more],
      20,
    );

  it('in PostgreSQL takes 300 updates a second, but not 1,200', () => {
    assert.deepEqual(row(300).missed, []);
    assert.ok(row(1_200).missed.includes('errors'));
  });

  it('takes 100 updates a second if each needs 10 ms', () => {
    assertBetween(row(150, '%% db: writes 10 ms').noted('stored') / 20, 95, 101, 'Writes a second');
  });

  const item = (requests: string) =>
    runDrawing(['users[2,500 requests/s] --> api[API x10] --> db[(DynamoDB)]', '%% users: hot key 100%', requests], 12);

  it('in DynamoDB takes 2,500 reads a second, but only 1,000 writes', () => {
    assert.equal(item(READS).users().errors, 0);
    assertBetween(item(WRITES).users(3).errors, 0.56, 0.64, 'The share of throttled writes');
  });
});

describe('CPU time', () => {
  it('lets 16 cores of PostgreSQL answer about 100,000 reads by primary key a second', () => {
    const result = runDrawing(
      ['users[20,000 requests/s] --> api[API x40] -->|SELECT by primary key| db[(PostgreSQL 16 cores)]', READS],
      8,
    );
    assertBetween(20_000 / result.mean('db', 'busy'), 90_000, 120_000, 'The capacity');
  });

  const waiting = (...more: string[]) =>
    runDrawing(['users[3,000 requests/s] --> api[API] --> pay[Stripe]', WRITES, ...more], 10);

  it('is all that an event loop needs while it waits, but a thread pool runs out', () => {
    const loop = waiting('%% api: no blocking');
    assertBetween(loop.mean('api', 'busy'), 0.33, 0.42, 'The utilization');
    assert.deepEqual(loop.missed, []);
    assert.ok(waiting().missed.includes('errors'));
  });

  it('limits six Cassandra nodes, which have no quota for a partition', () => {
    const result = runDrawing(['users[30,000 requests/s] --> api[API x40] --> db[(Cassandra x6)]', WRITES], 8);
    assertBetween(result.mean('db', 'busy'), 0.3, 0.5, 'The utilization of the busiest node');
    assert.deepEqual(result.missed, []);
  });
});

describe('scaling', () => {
  it('takes managed services past their default quotas', () => {
    const result = runDrawing(
      ['users[50,000 requests/s] --> gw[API Gateway] --> f[Lambda] --> s3[(S3)]', 'f --> db[(DynamoDB)]'],
      8,
    );
    assert.equal(result.users().errors, 0);
  });

  const FLEET = ['users[20,000 requests/s] --> api[API, autoscaled]', '%% api: scaling delay 10 s'];

  it('begins with the servers that the load needs', () => {
    assert.deepEqual(runDrawing(FLEET, 5).missed, []);
  });

  it('helps with a jump in the load only after its delay', () => {
    const result = runDrawing(FLEET, 30, '2 users load 3x');
    assertBetween(result.users(6, 12).errors, 0.1, 0.4, 'The error rate before new servers are ready');
    assert.equal(result.users(20).errors, 0);
  });

  it('removes the servers that it added, once the jump has been over for its delay', () => {
    const { notes } = runDrawing(FLEET, 45, '2 users load 3x, 25 users load 1x');
    const sizes = (name: string) => notes.filter(({ note }) => note === name).map(({ servers }) => servers);
    const initial = drawn(FLEET).boxes[1].settings.servers;
    assert.ok(sizes('scaled-out').at(-1) > initial);
    assert.deepEqual(sizes('scaled-in'), [initial]);
  });

  it('keeps added servers through a lull that is shorter than its delay', () => {
    assert.equal(runDrawing(FLEET, 40, '2 users load 3x, 25 users load 1x, 30 users load 3x').noted('scaled-in'), 0);
  });

  it('lets added consumers work off a backlog', () => {
    const result = runDrawing(
      ['users[300 requests/s] --> q[[Queue]] --> w[Worker, autoscaled]', '%% w: scaling delay 3 s', WRITES],
      30,
      '1 users load 8x',
    );
    assert.ok(result.mean('q', 'queue', 4, 6) > 2_000, 'The backlog grows at first.');
    assertBetween(result.mean('q', 'queue', 27), 0, 300, 'The backlog at the end');
  });

  it("doesn't lift the limit of a log's partitions", () => {
    const result = runDrawing(
      ['users[10,500 requests/s] --> api[API x4] --> k[[Kafka]] --> c[Consumer x50] --> db[(DynamoDB)]', WRITES],
      10,
    );
    assertBetween(result.mean('c', 'arrivals', 2), 6_000, 7_500, 'What 12 of 50 consumers take');
  });
});

describe('slow work', () => {
  it('takes seconds at a language model, and its callers wait for that', () => {
    const users = runDrawing(['users[20 requests/s] --> api[API] --> llm[OpenAI GPT-4]', WRITES], 40).users(15);
    assertBetween(users.mean / SECOND, 3.5, 4.5, 'The mean latency in seconds');
    assert.equal(users.errors, 0);
  });

  it('leaves a stated timeout as it is', () => {
    const { parts } = planOf(drawn(['users --> api[API] --> llm[OpenAI GPT-4]', '%% api: timeout 2 s', WRITES]));
    assert.deepEqual(
      [...parts[1]!.callees.values()].map(({ timeout }) => timeout),
      [2 * SECOND],
    );
  });

  it('piles up in front of a transcoder, and is not delivered twice', () => {
    const result = runDrawing(
      ['users[1 requests/s] --> api[API] --> q[[Queue]] --> t[FFmpeg transcoding worker] --> s3[(S3)]', WRITES],
      120,
    );
    assertBetween(result.mean('q', 'queue', 119), 90, 135, 'The backlog');
    assert.equal(result.noted('redelivered'), 0);
  });
});

describe('a write-behind cache', () => {
  const LIKES = [
    'users[200 requests/s] --> api[API x2] --> redis[(Redis)] -.->|write-behind, flushed every 2 s| db[(PostgreSQL)]',
    '%% users: 50 keys',
    WRITES,
    NOTHING_LOST,
  ];

  it('merges the writes to a key', () => {
    const result = runDrawing(LIKES, 10);
    assertBetween(result.mean('db', 'arrivals', 2), 18, 26, 'Writes a second, of 200,');
    assert.deepEqual(result.missed, []);
  });

  it('loses what it has not flushed when it crashes', () => {
    assert.ok(runDrawing(LIKES, 6, '3 redis crash, 3.1 redis restart').missed.includes('nothing-lost'));
  });

  it('keeps its writes while the store is down', () => {
    assert.deepEqual(runDrawing(LIKES, 12, '3 db crash, 7 db restart').missed, []);
  });
});

describe('a message', () => {
  const through = (broker: string, events: string, ...more: string[]) =>
    runDrawing(
      [
        `users[50 requests/s] --> api[API x2] --> q[[${broker}]] --> w[Worker] --> db[(PostgreSQL)]`,
        WRITES,
        NOTHING_LOST,
        ...more,
      ],
      16,
      events,
    );

  it('is lost by Redis Pub/Sub while its subscriber is away, but not by Kafka', () => {
    const away = '2 w crash, 3 w restart';
    assert.deepEqual(through('Redis Pub/Sub', '').missed, []);
    assert.deepEqual(through('Redis Pub/Sub', away).missed, ['nothing-lost']);
    assert.deepEqual(through('Kafka', away).missed, []);
  });

  it('goes to the dead-letter queue after its last delivery, and is not lost there', () => {
    const result = through('SQS', '1 db crash', '%% q: 2 deliveries, visibility timeout 2 s');
    assert.ok(result.noted('dead-lettered') > 100);
    assert.ok(result.noted('redelivered') < result.noted('published'), 'No message is delivered a third time.');
    assert.deepEqual(result.missed, []);
  });

  const published = (arrows: string, events: string, seconds = 8) =>
    runDrawing(
      [
        'users[50 requests/s] --> api[Order API x2] --> db[(PostgreSQL)]',
        `${arrows} k[[Kafka]] --> w[Shipping worker x2]`,
        WRITES,
        '%% goal: every stored write is published',
      ],
      seconds,
      events,
    );

  it('is never published after a dual write whose second half fails', () => {
    assert.deepEqual(published('api -->', '').missed, []);
    const { violations } = published('api -->', '2 k crash, 4 k restart');
    assert.match(violations[0]!.message, /^PostgreSQL stored request \d+ \("order"\), but it never reached Kafka\.$/);
  });

  it('is safe in an outbox', () => {
    assert.deepEqual(published('db -->|outbox|', '2 k crash, 4 k restart').missed, []);
  });

  for (const [trouble, arrows, events] of [
    ['the log was down', 'db -->', '2 k crash, 4 k restart'],
    ['the relay was down', 'db --> relay[Outbox relay] -->', '2 relay crash, 4 relay restart'],
    ['the store crashed with a backlog', 'db -->', '2 k crash, 3 db crash, 4 k restart, 4 db restart'],
  ])
    it(`is published by an outbox's relay after ${trouble}`, () => {
      const { notes } = published(arrows, `${events}, 6 users load 0x`, 15);
      const ids = (name: string) => new Set(notes.filter(({ note }) => note === name).map(({ request }) => request.id));
      assert.ok(ids('stored').size > 200);
      assert.deepEqual(ids('published'), ids('stored'));
    });
});

describe('a replicated cluster', () => {
  it('of Redis fails over with its keys', () => {
    const result = runDrawing(
      [
        'users[200 requests/s] --> api[API x2] --> r[(Redis x3)]',
        'api --> db[(PostgreSQL)]',
        '%% r: 1 replica, failover 2 s',
        READS,
      ],
      10,
      '2 r lose 1',
    );
    assertBetween(result.mean('db', 'arrivals', 3, 5), 55, 90, 'Queries a second during the failover');
    assertBetween(result.mean('db', 'arrivals', 6), 5, 16, 'Queries a second after it');
  });

  it('of Kafka loses a third of its partitions until it has new leaders', () => {
    const result = runDrawing(
      ['users[200 requests/s] --> api[API x2] --> k[[Kafka]] --> w[Worker]', WRITES],
      12,
      '2 k fail over',
    );
    assertBetween(result.users(4, 7).errors, 0.27, 0.41, 'The error rate during the election');
    assert.equal(result.users(9).errors, 0);
  });

  it('of Cassandra goes on without a node', () => {
    const result = runDrawing(
      ['users[200 requests/s] --> api[API x2] --> db[(Cassandra x6)]', WRITES, NOTHING_LOST],
      6,
      '2 db lose 1',
    );
    assertBetween(result.users().errors, 0, 0.002, 'The error rate');
    assert.deepEqual(result.missed, []);
  });
});

describe('a CDN', () => {
  it('keeps serving its hits while its origin is down', () => {
    const result = runDrawing(['users[20,000 requests/s] --> cdn[CloudFront] --> s3[(S3)]', READS], 22, '2 s3 crash');
    assertBetween(result.users(10).errors, 0.08, 0.12, 'The error rate');
  });
});
