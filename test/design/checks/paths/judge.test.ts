// @tag slow
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { designIn } from '#design/drawing/reading/read-design.ts';
import { duty, flawsIn, judge, KEEP, ONCE, openIn, pathOf, PLAIN, SHOP } from './shop.ts';
import { judgeDesign } from './judged.ts';

describe('judging a drawing', () => {
  describe('responsibilities', () => {
    const twice = { responsibilities: [KEEP, ONCE] };

    it('finds a gap if no box could do it', () => {
      assert.deepEqual(flawsIn(judge('users[Users] --> api[API] --> cache[(Redis)]')), ['gap keep']);
    });

    it('shows that a label made it take a cache for persistent, until the candidate corrects that', () => {
      const drawing = 'users[Users] --> api[API] --> cache[(Redis with AOF)]';
      const assumed = ({ findings }) => findings.filter(({ kind }) => kind === 'persistent').map(({ id }) => id);
      assert.deepEqual(assumed(judge(drawing)), ['persistent cache']);
      assert.deepEqual(assumed(judge(drawing, { answers: { keep: 'cache' } })), ['persistent cache']);
      assert.deepEqual(assumed(judge(`${drawing}\napi --> db[(PostgreSQL)]`)), []);
      const corrected = judge(drawing, { answers: { keep: 'no box' } });
      assert.deepEqual(assumed(corrected), []);
      assert.deepEqual(flawsIn(corrected), ['gap keep']);
    });

    it("asks if the drawing doesn't say, and gives no verdict", () => {
      const judgment = judge(PLAIN, twice);
      assert.deepEqual(openIn(judgment), ['once']);
      assert.equal(judgment.outcome, 'open');
    });

    it("believes a server's label, and asks if a CDN has the same one", () => {
      const through = (label) =>
        judge(`users[Users] --> edge[${label}: idempotency key] --> api[API] --> db[(PostgreSQL)]`, twice);
      assert.deepEqual(openIn(through('Order service')), []);
      assert.deepEqual(openIn(through('CDN')), ['keep', 'once']);
    });

    it('asks if no request gets to the box that has the words', () => {
      const stray = 'users[Users] --> api[API]\njob[Cleanup worker] --> db[(PostgreSQL: orders)]';
      assert.deepEqual(openIn(judge(stray)), ['keep']);
    });

    it('presses the question if the drawing has no trace of what it is about', () => {
      const crux = { responsibilities: [{ ...ONCE, crux: true }] };
      const { outcome, questions } = judge(PLAIN, crux);
      assert.deepEqual([outcome, questions[0].isPressing], ['open', true]);
      assert.equal(judge(PLAIN, { ...crux, answers: { once: 'api' } }).outcome, 'sound');
    });

    it("asks about the crux if only a client's name has a trace of it", () => {
      const crux = { responsibilities: [{ ...ONCE, crux: true }] };
      assert.deepEqual(openIn(judge(PLAIN.replace('Users', 'Mobile app with an idempotency key'), crux)), ['once']);
    });

    it('asks about the crux if a note has a trace of it', () => {
      const noted = `${PLAIN}\n%% note 1 "with an idempotency key"`;
      assert.deepEqual(openIn(judge(noted, { responsibilities: [{ ...ONCE, crux: true }] })), ['once']);
    });

    it('asks if the only store is named for another responsibility', () => {
      assert.deepEqual(openIn(judge(PLAIN.replace('PostgreSQL', 'PostgreSQL idempotency keys'), twice)), ['keep']);
    });

    it("follows the candidate's answer either way", () => {
      assert.equal(judge(PLAIN, { ...twice, answers: { once: 'db' } }).outcome, 'sound');
      assert.deepEqual(flawsIn(judge(PLAIN, { ...twice, answers: { once: 'no box' } })), ['gap once']);
    });

    it('neither fails nor passes a log that the candidate names as the durable store', () => {
      const logged = 'users[Users] --> api[API] --> log[[Kafka]] --> w[Worker] --> cache[(Redis)]';
      const judgment = judge(logged, { answers: { keep: 'log' } });
      assert.deepEqual(
        [flawsIn(judgment), judgment.outcome, judgment.reason],
        [[], 'open', 'You named Kafka as the box that keeps the orders, which we can’t check.'],
      );
    });

    it('finds a flaw if the candidate names a cache as the durable store', () => {
      const judgment = judge('users[Users] --> api[API] --> cache[(Redis)]', { answers: { keep: 'cache' } });
      assert.deepEqual(flawsIn(judgment), ['volatile keep']);
    });

    it('asks again if the box of an answer has been deleted', () => {
      assert.deepEqual(openIn(judge(PLAIN, { ...twice, answers: { once: 'gone' } })), ['once']);
    });

    it("gives an arrow's words to the service behind the load balancer", () => {
      const { questions } = judge(
        'users[Users] -->|idempotency key| lb[Load balancer] --> api[API] --> db[(PostgreSQL)]',
        twice,
      );
      assert.deepEqual(questions.find(({ id }) => id === 'once').answer, { option: 'api', source: 'drawing' });
    });

    it('finds a gap if the drawing denies it', () => {
      assert.deepEqual(flawsIn(judge('users[Users] -->|no idempotency key| api[API] --> db[(PostgreSQL)]', twice)), [
        'gap once',
      ]);
    });

    it("finds a gap if the drawing names a way that doesn't work", () => {
      const judgment = judge('users[Users] -->|idempotency key| api[API] -->|new key| db[(PostgreSQL)]', twice);
      assert.deepEqual(flawsIn(judgment), ['gap once']);
    });

    it('asks if the drawing names a doubtful way beside a good one', () => {
      const judgment = judge('users[Users] -->|idempotency key| api[API] -->|best effort| db[(PostgreSQL)]', twice);
      assert.deepEqual(openIn(judgment), ['once']);
    });

    it('finds a gap if the box runs too rarely', () => {
      const responsibilities = [
        duty('index', 'updates the index', { by: ['server'], words: ['indexer'], within: 3_600 }),
      ];
      const withJob = (period) => judge(`${PLAIN}\njob[Indexer, ${period}] --> db`, { responsibilities });
      assert.deepEqual(flawsIn(withJob('nightly')), ['gap index']);
      assert.equal(withJob('every 10 min').outcome, 'sound');
    });

    it('finds a gap if the box polls a store that is filled too rarely', () => {
      const responsibilities = [duty('alarm', 'raises alarms', { by: ['server'], words: ['alarm'], within: 60 })];
      const withJob = (period) =>
        judge(`${PLAIN}\ndb --> job[Rollup job, ${period}] --> totals[(MySQL)]\nalarms[Alarm service] --> totals`, {
          responsibilities,
        });
      assert.deepEqual(flawsIn(withJob('hourly')), ['gap alarm']);
      assert.equal(withJob('every 10 s').outcome, 'sound');
    });

    it("doesn't credit a box with what an arrow says two steps before it", () => {
      const responsibilities = [duty('urgent', 'lets urgent work go first', { by: ['queue'], words: ['urgent'] })];
      const judged = (before, at) =>
        judge(`users[Users] -->|${before}| api[API] -->|${at}| queue[SQS] --> worker[Worker] --> db[(PostgreSQL)]`, {
          responsibilities,
        });
      assert.deepEqual(openIn(judged('urgent and bulk', 'enqueue')), ['urgent']);
      assert.deepEqual(openIn(judged('requests', 'urgent')), []);
    });

    it('asks about a store that nobody waits for', () => {
      assert.deepEqual(openIn(judge('users[Users] --> api[API] -.-> db[(PostgreSQL)]')), ['keep']);
    });

    it('asks if the only box of the right kind is named for another operation', () => {
      const responsibilities = [
        duty('buffer', 'buffers the orders', { operations: ['order'], by: ['queue'], evident: ['queue'] }),
      ];
      const withQueue = (name) =>
        judge(`${PLAIN}\napi --> queue[${name} queue] --> worker[Worker]`, { responsibilities });
      assert.deepEqual(openIn(withQueue('Browse')), ['buffer']);
      assert.equal(withQueue('Job').outcome, 'sound');
    });

    describe('with a cache that is copied to the store now and then', () => {
      const WRITTEN = 'users[Users] --> api[API] -->|write| cache[(Redis)]';
      const READ = 'api -->|on a miss| db[(PostgreSQL)]';
      const COPIES = {
        directly: 'cache -->|every 30 s| db',
        'by a job that polls it': 'job[Hourly job] --> cache\njob --> db',
        'by a worker behind it': 'cache -->|every minute| job[Worker] --> db',
      };

      for (const [how, copy] of Object.entries(COPIES))
        it(`finds that confirmed writes can be lost, if it is copied ${how}`, () => {
          assert.deepEqual(flawsIn(judge(`${WRITTEN}\n${READ}\n${copy}`)), ['gap keep']);
        });

      it('finds it without any label if no request reaches the store', () => {
        const lines = 'users[Users] --> api[API] --> cache[(Redis)] -->|hourly snapshot| db[(PostgreSQL)]';
        assert.deepEqual(flawsIn(judge(lines)), ['gap keep']);
      });

      for (const [unless, lines] of Object.entries({
        'requests write to the store, too': `${WRITTEN}\napi --> db[(PostgreSQL)]`,
        'a log has the writes': `${WRITTEN}\n${READ}\napi --> log[Kafka] --> worker[Consumer] --> db`,
        'the cache only counts': `users[Users] --> api[API] -->|count views| cache[(Redis)]\n${READ}`,
      }))
        it(`finds nothing if ${unless}`, () => {
          assert.deepEqual(flawsIn(judge(`${lines}\n${COPIES.directly}`)), []);
        });
    });

    it('derives them from the goals if an older pack lists none', () => {
      const older = { responsibilities: undefined };
      assert.equal(judge(PLAIN, older).outcome, 'sound');
      assert.deepEqual(flawsIn(judge('users[Users] --> api[API] --> cache[(Redis)]', older)), ['gap keep-writes']);
    });
  });

  describe('paths', () => {
    const SPLIT = `users[Users] --> gw[API Gateway]
      gw -->|GET /items| catalog[Catalog service] --> cache[(Redis)]
      catalog --> db[(PostgreSQL)]
      gw -->|POST /orders| orders[Order service] --> db`;

    it('sends each operation along its own arrows, and reads past the cache', () => {
      const judgment = judge(SPLIT);
      assert.deepEqual(pathOf(judgment, 'browse'), ['users', 'gw', 'catalog', 'cache', 'db']);
      assert.deepEqual(pathOf(judgment, 'order'), ['users', 'gw', 'orders', 'db']);
    });

    it("doesn't turn a job that starts an operation into users", () => {
      const { text } = judge('users[Users] -->|GET| api[API] --> db[(MySQL)]\njob[Cleanup worker] -->|POST| db');
      assert.notEqual(designIn(text).boxes.find(({ id }) => id === 'job')?.kind, 'users');
    });

    it('runs the path that the candidate has confirmed', () => {
      const { text } = judge(SPLIT, { paths: { order: ['users', 'gw', 'catalog', 'db'] } });
      const { way } = designIn(text).requests.find(({ name }) => name === 'order');
      assert.deepEqual(
        way.map(({ to }) => to),
        ['gw', 'catalog', 'db'],
      );
    });

    it('asks about a path that misses a responsible box, and counts it only after a no', () => {
      const paths = { order: ['users', 'gw', 'orders'] };
      assert.deepEqual(openIn(judge(SPLIT, { paths })), ['path order']);
      assert.deepEqual(flawsIn(judge(SPLIT, { paths, answers: { 'path order': 'no' } })), ['path order']);
    });

    it('finds no path among boxes without arrows', () => {
      assert.deepEqual(flawsIn(judge('users[Users]\napi[API]\ndb[(PostgreSQL)]')), ['path browse', 'path order']);
    });
  });

  describe('sizes', () => {
    const READS = { load: 900_000, responsibilities: [{ ...KEEP, shardKey: undefined }] };
    const withApi = (label, conditions) => judge(`users[Users] --> api[${label}] --> db[(DynamoDB)]`, conditions);

    it("sizes a service that the candidate hasn't, instead of failing it", () => {
      const { outcome, sizes, text } = withApi('API', READS);
      assert.equal(outcome, 'sound');
      assert.match(sizes[0], /^At this load, API needs about [\d,]+ servers\.$/);
      assert.ok(designIn(text).boxes.find(({ id }) => id === 'api').settings.servers > 10);
    });

    it('counts a stated size that is too small even at the favorable end', () => {
      assert.deepEqual(flawsIn(withApi('API x2', READS)), ['overload api']);
    });

    it('only remarks on a size that is too small by our typical numbers', () => {
      const needed = designIn(withApi('API', READS).text).boxes.find(({ id }) => id === 'api').settings.servers;
      const { outcome, findings } = withApi(`API x${Math.round(needed / 2)}`, READS);
      assert.equal(outcome, 'sound');
      assert.equal(findings.find(({ id }) => id === 'overload api').restsOn, 'assumptions');
    });

    it('counts a thousand servers where a few would do, with the bill', () => {
      const [{ id, statement }] = withApi('API x1000').findings;
      assert.equal(id, 'waste api');
      assert.match(statement, /has 1,000 servers where about \d would do\. The rest cost about \$[\d,]+ a month\./);
    });

    it("accepts a fleet that the prompt's own numbers call for", () => {
      assert.equal(withApi('API x1000', { fleet: 5_000 }).outcome, 'sound');
    });

    describe('of a database that gets more writes than a primary takes', () => {
      const WRITES = { load: 1_000_000, requests: [SHOP.requests[1]] };
      const answered = (option) => judge(PLAIN, { ...WRITES, answers: { 'shards db': option } });

      it('asks how it is sharded', () => assert.deepEqual(openIn(judge(PLAIN, WRITES)), ['shards db']));
      it('accepts a key that spreads the load', () => assert.equal(answered('by key').outcome, 'sound'));
      it('counts sharding by time', () => assert.deepEqual(flawsIn(answered('by time')), ['overload db']));
      it('counts no sharding', () => assert.deepEqual(flawsIn(answered('none')), ['overload db']));

      it("doesn't ask what the label says", () => {
        assert.equal(
          judge('users[Users] --> api[API] --> db[(PostgreSQL, sharded by customer)]', WRITES).outcome,
          'sound',
        );
      });
    });
  });

  describe('failures', () => {
    const SINGLE = 'users[Users] --> api[API] --> db[(PostgreSQL, single instance)]';

    it('counts a box that the drawing says exists once', () => assert.deepEqual(flawsIn(judge(SINGLE)), ['single db']));
    it("doesn't take a single writer for a single point of failure", () => {
      assert.equal(
        judge('users[Users] --> api[Order service, single writer] --> db[(PostgreSQL, single primary)]').outcome,
        'sound',
      );
    });

    it('assumes redundancy where the drawing is silent', () => assert.equal(judge(PLAIN).outcome, 'sound'));

    it("only remarks on it if the question doesn't cover failures", () => {
      const { outcome, findings } = judge(SINGLE, { failures: [] });
      assert.equal(outcome, 'sound');
      assert.equal(findings[0].id, 'single db');
    });
  });

  describe("that can't run", () => {
    const STEPS = 'a[Step 1: backfill]\nb[Step 2: switch over]';
    const BACKFILL = duty('fill', 'copies old rows', { words: ['backfill'], by: ['server'] });
    const namesIn = ({ operations }) => operations.map(({ name }) => name);

    it('walks no operation through a plan, and needs no load for it', () => {
      const judgment = judge(STEPS, { responsibilities: [BACKFILL], answers: { fill: 'a' } });
      assert.deepEqual([judgment.outcome, namesIn(judgment), judgment.text], ['sound', [], undefined]);
    });

    it('takes it for no plan if one responsibility has operations', () => {
      assert.deepEqual(namesIn(judge(STEPS, { responsibilities: [BACKFILL, KEEP] })), ['browse', 'order']);
    });

    it('takes it for no plan if the question lists no responsibilities', () => {
      assert.deepEqual(namesIn(judge(STEPS, { responsibilities: undefined })), ['browse', 'order']);
    });

    it('takes the load from the first box of each path if the users have no arrow', () => {
      const { boxes } = designIn(judge('users[Users]\njob[Scheduler] --> api[API] --> db[(PostgreSQL)]').text);
      assert.deepEqual(
        ['job', 'api', 'db'].map((id) => boxes.find((box) => box.id === id).kind),
        ['users', 'service', 'database'],
      );
    });

    it('names what keeps the load off before an open question, but after a flaw', () => {
      const reasonWith = (once) => judge(PLAIN, { given: { users: 'gibberish' }, responsibilities: [once] }).reason;
      assert.match(reasonWith(ONCE), /^We can't put the load on this drawing\. Can't read "gibberish"/);
      assert.match(reasonWith({ ...ONCE, unless: ['api'] }), /^Nothing stops a second charge/);
    });
  });

  it('lists questions and flaws in the order of the steps: responsibilities, paths, sizes', () => {
    const judgment = judge(PLAIN, {
      load: 1_000_000,
      requests: [SHOP.requests[1]],
      responsibilities: [KEEP, ONCE],
      paths: { order: ['users', 'db'] },
      answers: { once: 'no box', 'path order': 'no', 'shards db': 'none' },
    });
    assert.deepEqual(
      judgment.questions.map(({ id }) => id),
      ['keep', 'once', 'path order', 'shards db'],
    );
    assert.deepEqual(flawsIn(judgment), ['gap once', 'path order', 'overload db']);
    assert.equal(judgment.reason, 'Nothing stops a second charge.');
  });

  it('gives no verdict on a text that is no flowchart', () => {
    assert.equal(judgeDesign('Banana one.', SHOP, { paths: {}, answers: {} }).outcome, 'open');
  });

  it('judges any drawing, and its outcome follows from its findings and questions', async () => {
    const labels = [
      'Users',
      'Load balancer',
      'API',
      'API x3',
      'Worker',
      'Redis',
      'PostgreSQL',
      'Kafka',
      'S3',
      'CDN',
      'Grafana',
      'Thing',
    ];
    const box = fc.nat(labels.length - 1).map((index) => `b${index}[${labels[index]}]`);
    const arrow = fc
      .tuple(box, fc.constantFrom('-->', '-.->', '<-->', '-->|GET|'), box)
      .map((parts) => parts.join(' '));
    await fc.assert(
      fc.property(fc.array(arrow, { minLength: 1, maxLength: 12 }), (lines) => {
        const judgment = judge(lines.join('\n'));
        assert.equal(judgment.outcome === 'flawed', flawsIn(judgment).length > 0);
        if (judgment.outcome === 'sound') assert.deepEqual(openIn(judgment), []);
        if (judgment.outcome === 'sound') assert.ok(designIn(judgment.text), 'A sound design runs.');
      }),
      { seed: 1, numRuns: 100 },
    );
  });
});
