// @tag slow
import assert from 'node:assert/strict';
import { tellGivens } from '#shared/contract/design/challenge.ts';
import { Binding } from '#design/checks/challenges/binding/binding.ts';
import { tellArithmetic } from '#design/checks/challenges/calculation/arithmetic.ts';
import { assertOutcome, challengeOf, inputOf, PLAIN, play, setUp, target, traffic, using } from './small.ts';

describe('a load on a hot key', () => {
  const hotRow = (allows) =>
    challengeOf([target('row', ['database'], { keyRate: 10 }, allows)], [traffic('order', 40, ['row'], { hot: 1 })], {
      because: { batch: 'It would oversell.' },
    });

  it('breaks however many shards there are, and names the box', () => {
    const { outcome, fact } = play(hotRow({}), `${PLAIN}\n%% db: 100 shards`);
    assert.equal(outcome, 'broke');
    assert.match(
      fact,
      /^The hot key in PostgreSQL could take only 10 requests a second, .* “order” requests that succeed: \d+%/,
    );
  });

  it('holds once the key has enough parts, added or drawn', () => {
    assertOutcome('broke', hotRow({ split: 9 }), PLAIN, using(['split', 'db', '3']));
    assertOutcome('held', hotRow({ split: 9 }), PLAIN, using(['split', 'db', '5']));
    assertOutcome('held', hotRow({ split: 9 }), PLAIN.replace('PostgreSQL', 'PostgreSQL, split into 5 rows'));
  });

  it('asks for the number of a mechanism that a label only names', () => {
    const salted = PLAIN.replace('PostgreSQL', 'PostgreSQL, salted keys');
    assertOutcome('unchecked', hotRow({ split: 9 }), salted);
    assertOutcome('held', hotRow({ split: 9 }), salted, { answers: { 'split db': '8' } });
  });

  it('blames the last saturated box, and not the service whose threads wait for it', () =>
    assert.match(
      play(
        { ...hotRow({}), threads: 20, traffic: [traffic('order', 40, ['row'], { hot: 1, goals: { p99: 3 } })] },
        PLAIN,
      ).fact,
      /^The hot key in PostgreSQL could take only 10 requests a second, so work piled up\./,
    ));

  it('blames the box where it fills up before its hot key', () => {
    const row = target('row', ['database'], { keyRate: 10, rate: 10, servers: 1 });
    assert.match(
      play(challengeOf([row], [traffic('order', 40, ['row'], { hot: 0.1 })]), PLAIN).fact,
      /^PostgreSQL could take only/,
    );
  });

  it('takes no token bucket for a split', () => {
    const obstacleWith = (label) => setUp(hotRow({ split: 9 }), PLAIN.replace('--> db', `-- ${label} --> db`)).obstacle;
    assert.equal(obstacleWith('Lua token bucket'), undefined);
    assert.match(obstacleWith('random bucket'), /Split/);
  });

  it('batches only as far as the challenge allows, and says why', () => {
    const batch = using(['batch', 'db', '10']);
    assertOutcome('held', hotRow({ batch: 10 }), PLAIN, batch);
    assertOutcome('broke', hotRow({ batch: 2 }), PLAIN, batch);
    assert.match(play(hotRow({}), PLAIN, batch).remarks[0], /leaves it out\. It would oversell\.$/);
  });

  it('is not hidden by a queue or a dotted arrow', () => {
    assertOutcome('broke', hotRow({}), 'u[Users] --> api[API] --> q[[SQS]] --> w[Worker] --> db[(PostgreSQL)]');
    assertOutcome('broke', hotRow({}), 'u[Users] --> api[API] -.-> db[(PostgreSQL)]');
  });

  it('never fails "Something else", and fails a missing box', () => {
    assertOutcome('unchecked', hotRow({}), PLAIN, { answers: { row: 'something else' } });
    assertOutcome('broke', hotRow({}), PLAIN, { answers: { row: 'no box' } });
  });

  it('takes any drawn box as an answer, and leaves one unchecked that the limits are not about', () => {
    const { outcome, fact } = play(hotRow({}), `${PLAIN}\napi --> log[[Kafka]]`, { answers: { row: 'log' } });
    assert.equal(outcome, 'unchecked');
    assert.match(fact, /^We can’t simulate Kafka in this role\. An interviewer would ask: “When is a write to Kafka/);
  });

  it('plays on the drawn boxes only', () => {
    const { boxes, flows } = play(hotRow({}), PLAIN, using(['rate-limit', 'api', '5'])).playback.seconds.at(-1);
    assert.deepEqual(
      boxes.map(({ id }) => id),
      ['u', 'api', 'db'],
    );
    assert.equal(boxes[1].change, 'rejects 35/s');
    assert.deepEqual(
      flows.map(({ from, to }) => `${from} ${to}`),
      ['u api', 'api db'],
    );
  });
});

describe('what a box has to be', () => {
  const needs = { what: 'a store', by: ['database'], words: ['memory'], unless: ['mysql'] };
  const lists = { ...target('lists', ['database', 'server']), words: ['list'] };
  const views = [traffic('view', 5, ['lists'])];
  const option = { id: 'kept', label: 'It keeps them', words: [], numbers: {}, means: '', needs: { lists: needs } };
  const byOption = challengeOf([lists], views, { choices: [{ id: 'how', ask: 'How?', options: [option] }] });
  const byStake = challengeOf([{ ...lists, needs }], views);
  const answers = { lists: 'box', how: 'kept' };

  for (const [box, outcome] of [
    ['[API]', 'unchecked'],
    ['[(MySQL)]', 'unchecked'],
    ['[(S3)]', 'unchecked'],
    ['[(Cassandra)]', 'held'],
    ['[API, lists in memory]', 'held'],
    ['[Foo]', 'held'],
  ])
    it(`${outcome} with ${box}`, () => {
      for (const challenge of [byOption, byStake])
        assertOutcome(outcome, challenge, `u[Users] --> box${box}`, { answers });
    });

  it('is asked about if the drawing doesn’t show it', () =>
    assert.equal(
      play(byOption, 'u[Users] --> box[API]', { answers }).fact,
      '“It keeps them” needs a store, and we don’t recognize API as one. An interviewer would ask: “How do you use API as a store?”',
    ));

  it("isn't guessed if the kind decides the limits", () => {
    const outcomeWith = (more) =>
      play(challengeOf([{ ...target('lists', ['database']), ...more }], views), 'u[Users] --> box[Foo]', { answers })
        .outcome;
    assert.deepEqual([{}, { inMemory: { rate: 100 } }].map(outcomeWith), ['held', 'unchecked']);
  });

  it("can't be two boxes that have to be apart", () => {
    const boxes = [target('old', ['database']), { ...target('new', ['database']), apartFrom: 'old' }];
    assert.match(
      play(challengeOf(boxes, [traffic('copy', 5, ['old', 'new'])]), PLAIN).fact,
      /can’t be the answer to both/,
    );
  });

  it('guides the proposal', () =>
    assert.equal(setUp(byStake, 'u[Users] --> api[List API] --> db[(List table)]').questions[0].answer.value, 'db'));
});

describe('the numbers of a challenge', () => {
  const store = target('store', ['database'], { rate: 10 });
  const shards = (count) => ({ answers: { 'servers db': count } });

  it('include no capacity that we assume', () => {
    assertOutcome(
      'held',
      challengeOf([target('store', ['database'])], [traffic('order', 1e6, ['store'], { hot: 1 })]),
      PLAIN,
    );
  });

  it('ask for a count that is not drawn, and differ by variant', () => {
    const challenge = challengeOf([store], [traffic('order', 'load', ['store'])], { numbers: { load: [20, 60] } });
    assertOutcome('unchecked', challenge, PLAIN);
    assertOutcome('unchecked', challenge, PLAIN, shards('many'));
    assertOutcome('held', challenge, PLAIN, shards('3'));
    assertOutcome('broke', challenge, PLAIN, shards('3'), 1);
  });

  it('miss a distant deadline if the backlog keeps growing, unless the load ends', () => {
    const overload = (more) =>
      challengeOf([store], [traffic('order', 150, ['store'], { goals: { done: 25 }, ...more })]);
    assert.match(play(overload({}), PLAIN, shards('10')).fact, /is done: [\d.]+ s and growing/);
    assertOutcome('held', overload({ seconds: 15 }), PLAIN, shards('10'));
  });

  it('follow from a choice, as the work of a request does', () => {
    const options = [1, 50].map((rows) => ({
      id: `${rows}`,
      label: `${rows}`,
      words: [],
      numbers: { rows },
      means: 'It reads {rows} rows.',
    }));
    const challenge = challengeOf([store], [traffic('rank', 5, ['store'], { work: { store: 'rows' } })], {
      choices: [{ id: 'index', ask: 'How?', options }],
    });
    assertOutcome('held', challenge, PLAIN, { answers: { 'servers db': '1', index: '1' } });
    const { outcome, notes } = play(challenge, PLAIN, { answers: { 'servers db': '1', index: '50' } });
    assert.deepEqual([outcome, notes], ['broke', ['How? “50”. It reads 50 rows.']]);
  });

  it('give a cache the stated hit rate, once', () => {
    const reads = (more) => challengeOf([store], [traffic('view', 50, ['store'], { does: 'reads', ...more })]);
    const cached = 'u[Users] --> cdn[CDN] --> api[API] --> db[(PostgreSQL)] & r[(Redis)]';
    assertOutcome('broke', reads({}), cached, shards('1'));
    assert.match(tellGivens(setUp(reads({ hitRate: 0.9 }), cached)).join(' '), /CDN: 90% hit rate for “view”/);
    assertOutcome('broke', reads({ hitRate: 0.9 }), `${PLAIN}\nu --> cdn[CDN] --> s[(S3)]`, shards('1'));
    assertOutcome('broke', reads({ hitRate: 0.7 }), cached, shards('1'));
    assertOutcome('held', reads({ hitRate: 0.9, cachedBy: ['cache'] }), cached, shards('1'));
    assertOutcome('broke', reads({ hitRate: 0.9, cachedBy: ['local copy'] }), cached, shards('1'));
    assertOutcome('held', reads({ hitRate: 0.9 }), PLAIN, { ...shards('1'), ...using(['local-copy', 'api']) });
  });
});

describe('urgent work beside a backlog', () => {
  const challenge = challengeOf(
    [target('provider', ['outside service'], { quota: 30 })],
    [traffic('code', 4, ['provider']), traffic('bulk', 60, ['provider'], { mayWait: true, goals: { rate: 10 } })],
  );
  const shared = 'u[Users] --> api[API] --> q[[SQS]] --> w[Worker] --> p[SendGrid]';
  const separate = 'u[Users] --> api[API] --> c[[Code queue]] & q[[Bulk queue]] --> w[Worker] --> p[SendGrid]';
  const paced = (rate) => ({ answers: { 'rate-limit q': rate } });

  it('needs priority in a shared queue', () => {
    assertOutcome('broke', challenge, shared, paced('20'));
    assertOutcome('held', challenge, shared.replace('SQS', 'RabbitMQ'), {
      ...paced('20'),
      ...using(['priority', 'q']),
    });
  });

  it('needs a pace with separate queues', () => {
    assert.match(setUp(challenge, separate).obstacle, /At what rate is Bulk queue drained/);
    assertOutcome('broke', challenge, separate, paced('none'));
    assertOutcome('held', challenge, separate, paced('20'));
  });

  it('proposes the pace that the candidate has estimated, until they give another', () => {
    const estimated = { ...challenge, estimatedRate: 20 };
    const { questions, mechanisms } = setUp(estimated, separate);
    assert.deepEqual(questions.at(-1).answer, { value: '20', source: 'estimate' });
    assert.equal(mechanisms.find(({ id }) => id === 'rate-limit').value, '20');
    assertOutcome('held', estimated, separate);
    assertOutcome('broke', estimated, separate, paced('5'));
  });

  it('counts what is completed, and not what a queue accepts', () => {
    assert.match(play(challenge, separate, paced('5')).fact, /requests completed: 5(\.\d+)?\/s/);
  });

  it('starts at the clients, although a job is nearer', () => {
    const { paths } = setUp(
      challenge,
      `${shared.replace('u[Users] -->', 'u[Users] -->|bulk|')}\njob[Sweeper job] --> p`,
    );
    assert.deepEqual(
      paths.map(({ path }) => path[0]),
      ['u', 'u'],
    );
  });

  it('runs the path that was confirmed', () => {
    assertOutcome('broke', challenge, separate, { ...paced('20'), paths: { code: ['u', 'api', 'q', 'w', 'p'] } });
    assert.match(
      setUp(challenge, separate, { paths: { code: ['u', 'api'] } }).obstacle,
      /“code” doesn’t reach SendGrid/,
    );
  });
});

describe('a rate limit beside urgent work', () => {
  it('rejects only the operation that may wait', () => {
    const operations = [traffic('code', 20, ['row']), traffic('campaign', 100, ['row'], { mayWait: true, goals: {} })];
    const challenge = challengeOf([target('row', ['database'], { rate: 50, servers: 1 })], operations);
    assertOutcome('broke', challenge, PLAIN);
    assertOutcome('held', challenge, PLAIN, using(['rate-limit', 'api', '10']));
    assert.match(setUp(challenge, PLAIN, using(['rate-limit', 'api', '10'])).givens.join(' '), /for “campaign” only/);
  });

  it('has to leave no overload, however small, unless a guard sheds it', () => {
    const waiting = traffic('import', 300, ['row'], { mayWait: true, goals: { done: 25 } });
    const challenge = challengeOf([target('row', ['database'], { rate: 100, servers: 1 })], [waiting]);
    assert.match(play(challenge, PLAIN, using(['rate-limit', 'api', '102'])).fact, /and more than that arrived/);
    assertOutcome('held', challenge, PLAIN, using(['rate-limit', 'api', '98']));
    assertOutcome('held', challenge, PLAIN, using(['bulkhead', 'db', '20']));
  });

  it('also keeps the rejected requests from the boxes that are called later', () => {
    const store = { ...target('row', ['database'], { rate: 10 }), utilization: { atLeast: 0.5 } };
    const orders = traffic('order', 80, ['count', 'row'], { mayWait: true, goals: { rate: 5 } });
    const challenge = challengeOf([target('count', ['cache']), store], [orders]);
    const approach = { ...using(['rate-limit', 'r', '8']), answers: { 'servers db': '10' } };
    assert.match(play(challenge, `${PLAIN} & r[(Redis)]`, approach).fact, /utilization was 8%/);
  });
});

describe('the calculation behind a mistake', () => {
  const row = { ...target('row', ['database'], { unit: 'writes', rate: 10 }), utilization: { atLeast: 0.5 } };
  const challenge = challengeOf([row], [traffic('order', 40, ['row'])]);
  const toldAt = (servers) =>
    tellArithmetic(new Binding(inputOf(challenge, PLAIN, { answers: { 'servers db': servers } })));

  it('is told for too few servers and for too many, but not for the right count', () =>
    assert.deepEqual(['2', '10', '5'].map(toldAt), [
      ['PostgreSQL had to do 40 writes a second, which is 200% of its capacity of 2 × 10.'],
      ['PostgreSQL had to do 40 writes a second, which is 40% of its capacity of 10 × 10.'],
      [],
    ]));

  it('is left out if a paced queue keeps the load from the box', () => {
    const both = challengeOf([row], [traffic('order', 40, ['row']), traffic('import', 5, ['row'], { mayWait: true })]);
    const drawing = 'u[Users] --> api[API] --> q[[Kafka]] --> w[Worker] --> db[(PostgreSQL)]';
    const toldAtPace = (pace) =>
      tellArithmetic(new Binding(inputOf(both, drawing, { answers: { 'servers db': '2', 'rate-limit q': pace } })));
    assert.deepEqual([toldAtPace('15').length, toldAtPace('none').length], [0, 1]);
  });
});

describe('the noise of a sampled run', () => {
  it('doesn’t push a utilization over its goal', () => {
    const row = { ...target('row', ['database'], { rate: 1000, servers: 1 }), utilization: { below: 0.92 } };
    const challenge = challengeOf([row], [traffic('import', 3000, ['row'], { mayWait: true, goals: { rate: 800 } })]);
    assert.match(play(challenge, PLAIN, using(['rate-limit', 'api', '900'])).fact, /was 90%\.$/);
    const { fact, playback } = play(challenge, PLAIN, using(['rate-limit', 'api', '950']));
    assert.match(fact, /was 95% \(goal/);
    assert.deepEqual(
      playback.seconds.at(-1).boxes.flatMap(({ id, trouble }) => (trouble ? id : [])),
      ['db'],
      'the limiter is not to blame',
    );
  });

  it('doesn’t hide a utilization just over its goal', () => {
    const row = { ...target('row', ['database'], { rate: 10_000, servers: 1 }), utilization: { below: 0.9 } };
    for (const rate of [9001, 9010, 9020, 9030])
      assertOutcome('broke', challengeOf([row], [traffic('order', rate, ['row'])]), PLAIN);
  });

  it('is averaged out of the playback, but the end of a burst shows at once', () => {
    const ratesAt = (more) =>
      play(challengeOf([target('row', ['database'])], [traffic('order', 20, ['row'], more)]), PLAIN)
        .playback.seconds.slice(10)
        .map(({ boxes }) => Number.parseFloat(boxes.find(({ id }) => id === 'db').text) || 0);
    assert.deepEqual(
      ratesAt({}).filter((rate) => Math.abs(rate - 20) > 4),
      [],
    );
    assert.equal(ratesAt({ seconds: 15 })[6], 0);
  });
});

describe('an outage', () => {
  it("counts the errors while it lasts, and doesn't dilute them with the rest of the run", () => {
    const operations = [traffic('order', 10, ['row'], { goals: { errors: 0.15 } })];
    const incident = { box: 'row', fault: 'down', seconds: 10 };
    const challenge = challengeOf([target('row', ['database'])], operations, { incident, seconds: 150 });
    assertOutcome('broke', challenge, PLAIN, using(['timeout', 'db', '100']));
  });
});

describe('a slow provider', () => {
  const challenge = challengeOf(
    [target('provider', ['outside service'], { seconds: 0.5 }), target('shop', ['server'])],
    [
      traffic('browse', 10, ['shop'], { does: 'reads', goals: { p99: 0.5 } }),
      traffic('pay', 10, ['provider'], { goals: {} }),
    ],
    { threads: 40, incident: { box: 'provider', fault: 'slow', seconds: 20 } },
  );
  const inline = 'u[Users] --> api[API] --> p[Stripe]';
  const waiting = (timeout) => ({ answers: { 'timeout p': timeout } });

  it('is decided by the candidate’s timeout, and never by ours', () => {
    assertOutcome('unchecked', challenge, inline);
    assert.match(play(challenge, inline, waiting('none')).fact, /API ran out of threads/);
    assertOutcome('held', challenge, inline, waiting('2 s'));
  });

  it('completes what Little’s law says, once its first slow calls have ended', () => {
    const paying = {
      ...challenge,
      seconds: 85,
      traffic: [traffic('pay', 10, ['provider'], { patience: 60, goals: { rate: 1.3 } })],
    };
    const withBulkhead = (size) => ({ ...waiting('24 s'), ...using(['bulkhead', 'p', size]) });
    assertOutcome('held', paying, inline, withBulkhead('30'));
    assert.match(play(paying, inline, withBulkhead('20')).fact, /requests completed: 1(\.0\d)?\/s/);
    assertOutcome('broke', paying, inline, withBulkhead('20'));
  });

  it('is contained by a bulkhead', () => {
    assertOutcome('held', challenge, inline, { ...waiting('none'), ...using(['bulkhead', 'p', '20']) });
  });

  it('is not contained by a guard that also stops healthy calls', () => {
    assertOutcome('broke', challenge, inline, waiting('100'));
    assertOutcome('broke', challenge, inline, { ...waiting('none'), ...using(['bulkhead', 'p', '1']) });
  });
});

describe('incidents at one box', () => {
  const INCIDENTS = {
    failover: [target('it', ['database']), { errors: 0.01, kept: true }, { fault: 'failover', seconds: 60 }],
    'slow-dependency': [
      target('it', ['outside service'], { seconds: 0.2 }, { fallback: true }),
      { errors: 0.01, p99: 1 },
      { fault: 'slow', seconds: 20 },
    ],
    'consumer-down': [
      { ...target('it', ['server']), proposed: 'w' },
      { errors: 0.01, kept: true },
      { fault: 'down', seconds: 20 },
    ],
  };
  const incident = (drawing, id) => {
    const [box, goals, fault] = INCIDENTS[id];
    const traffic = [{ name: 'request', does: 'writes', words: [], rate: 20, reaches: ['it'], goals }];
    const timing = { seconds: fault.seconds + 30, incident: { box: 'it', ...fault } };
    return [
      {
        id,
        kind: 'incident',
        title: id,
        situation: '',
        numbers: {},
        choices: [],
        because: {},
        boxes: [box],
        traffic,
        ...timing,
      },
      drawing,
    ];
  };

  it('lose writes in a failover, unless replication is synchronous', () => {
    const outcomes = ['none', 'asynchronous', 'synchronous'].map(
      (replication) => play(...incident(PLAIN, 'failover'), { answers: { replication } }).outcome,
    );
    assert.deepEqual(outcomes, ['broke', 'broke', 'held']);
    assertOutcome('unchecked', ...incident(PLAIN, 'failover'));
  });

  it('need a fallback as well as a timeout', () => {
    const slow = incident('u[Users] --> api[API] --> p[Stripe]', 'slow-dependency');
    assertOutcome('broke', ...slow, using(['timeout', 'p', '500']));
    assertOutcome('held', ...slow, using(['timeout', 'p', '500'], ['fallback', 'p']));
  });

  it('lose what Pub/Sub sends to a consumer that is down', () => {
    const through = (broker) => incident(`u[Users] --> api[API] --> q[[${broker}]] --> w[Worker]`, 'consumer-down');
    assertOutcome('broke', ...through('Redis Pub/Sub'));
    assertOutcome('held', ...through('SQS'));
  });
});

describe('what a mechanism costs', () => {
  const row = (takes, allows, more = {}) => ({ ...target('row', ['database'], takes, allows), ...more });

  it('a batch waits until it is full', () => {
    const challenge = challengeOf(
      [row({ keyRate: 10 }, { batch: 500 })],
      [traffic('order', 40, ['row'], { hot: 1, goals: { p99: 1 } })],
    );
    assertOutcome('held', challenge, PLAIN, using(['batch', 'db', '20']));
    assertOutcome('broke', challenge, PLAIN, using(['batch', 'db', '80']));
  });

  it('a split key makes an operation visit every part', () => {
    const challenge = challengeOf(
      [row({ keyRate: 10, rate: 100, servers: 1 }, { split: 500 })],
      [traffic('order', 40, ['row'], { hot: 1 }), traffic('count', 2, ['row'], { does: 'reads', wholeKey: true })],
    );
    assertOutcome('held', challenge, PLAIN, using(['split', 'db', '8']));
    assert.match(play(challenge, PLAIN, using(['split', 'db', '50'])).fact, /^PostgreSQL could take only/);
  });

  it('a count of servers has a limit on both sides, and a drawn count can be corrected', () => {
    const challenge = challengeOf(
      [row({ rate: 10 }, {}, { utilization: { atLeast: 0.4, below: 0.7 } })],
      [traffic('order', 40, ['row'])],
    );
    const drawn = PLAIN.replace('PostgreSQL', 'PostgreSQL, 11 shards');
    assert.deepEqual(setUp(challenge, drawn).questions.at(-1).answer, { value: '11', source: 'drawing' });
    assert.match(play(challenge, drawn).fact, /utilization was 36% \(goal: at least 40%\)/);
    assertOutcome('held', challenge, drawn, { answers: { 'servers db': '10' } });
    assert.match(play(challenge, drawn, { answers: { 'servers db': '5' } }).fact, /\(goal: below 70%\)/);
  });

  it('the smallest count that carries the load is never too idle', () => {
    const challenge = challengeOf(
      [row({ rate: 10 }, {}, { utilization: { atLeast: 0.7 } })],
      [traffic('order', 11, ['row'])],
    );
    assert.deepEqual(
      ['2', '3'].map((count) => play(challenge, PLAIN, { answers: { 'servers db': count } }).outcome),
      ['held', 'broke'],
    );
  });

  describe('a cache', () => {
    const view = { does: 'reads', hitRate: 0.99, copies: 20, goals: { errors: 0.01, fresh: 5 } };
    const challenge = challengeOf([row({ rate: 10, servers: 1 })], [traffic('view', 100, ['row'], view)]);
    const kept = (ttl, box = 'api') => ({ ...using(['local-copy', box]), answers: { [`ttl ${box}`]: ttl } });

    it('is stale for its TTL, and each copy is fetched again after it', () => {
      assert.match(setUp(challenge, PLAIN, using(['local-copy', 'api'])).obstacle, /For how long does API keep/);
      assertOutcome('held', challenge, PLAIN, kept('4 s'));
      assert.match(play(challenge, PLAIN, kept('4 s')).fact, /could take 4 s to show/);
      assert.match(play(challenge, PLAIN, kept('6')).fact, /could take 6 s to show/);
      assert.match(play(challenge, PLAIN, kept('1')).fact, /and more than that arrived/);
    });

    it('has only the time that the lag of a change leaves', () => {
      const lagging = { ...challenge, traffic: [{ ...challenge.traffic[0], lag: 2 }] };
      assert.match(play(lagging, PLAIN, kept('4')).fact, /could take 6 s to show/);
    });

    it('adds its TTL to that of the next one', () =>
      assert.match(
        play(challenge, 'u[Users] --> cdn[CDN, TTL 3 s] --> api[API, local cache for 3 s] --> db[(PostgreSQL)]').fact,
        /could take 6 s to show/,
      ));

    it("isn't shared on a user's device", () => {
      const { outcome, remarks } = play(challenge, PLAIN, kept('4', 'u'));
      assert.equal(outcome, 'broke');
      assert.match(remarks[0], /one user’s device/);
    });

    it('breaks a challenge that rules it out', () =>
      assert.match(play({ ...challenge, rulesOut: ['local-copy'] }, PLAIN, kept('4')).fact, /users get wrong answers/));
  });

  it('jitter spreads a burst, and counts toward its deadline', () => {
    const challenge = challengeOf(
      [row({ rate: 50, servers: 1 })],
      [
        traffic('join', 10, ['row'], { goals: { p99: 1 } }),
        traffic('return', 200, ['row'], { seconds: 1, goals: { done: 10 } }),
      ],
    );
    const outcomes = ['1', '7', '12'].map((delay) => play(challenge, PLAIN, using(['jitter', 'u', delay])).outcome);
    assert.deepEqual(outcomes, ['broke', 'held', 'broke']);
  });
});

describe('a slow call among others', () => {
  const ranker = target('ranker', ['outside service'], { seconds: 0.01 }, { fallback: true });
  const ranking = challengeOf(
    [ranker],
    [traffic('rank', 100, ['ranker'], { does: 'reads', goals: { errors: 0.01, p99: 0.08 } })],
    {
      incident: { box: 'ranker', fault: 'slow', seconds: 2 },
    },
  );
  const drawingWith = (label) =>
    `u[Users] --> api[API] --> db[(MySQL)] & r[Stripe]\napi -->|${label}| top[(Top list table)]`;
  const approach = { answers: { 'timeout r': '70' }, paths: { rank: ['u', 'api', 'db', 'r'] } };
  const textsAt = (second, label) => {
    const { boxes } = play(ranking, drawingWith(label), approach).playback.seconds.at(second);
    return Object.fromEntries(boxes.map(({ id, text }) => [id, text]));
  };

  it('holds with a drawn fallback, and a timeout just within the goal', () =>
    assertOutcome('held', ranking, drawingWith('fallback'), approach));

  it('sends its calls to the fallback during the fault', () =>
    assert.deepEqual([textsAt(2, 'fallback').top, textsAt(-1, 'fallback').top], ['idle', '100/s']));

  it('sends nothing to the fallback without a timeout, and says so', () => {
    const { fact, playback } = play(ranking, drawingWith('fallback'), {
      ...approach,
      answers: { 'timeout r': 'none' },
    });
    assert.match(fact, /no timeout, so the fallback never started/);
    assert.equal(playback.seconds.at(-1).boxes.find(({ id }) => id === 'top').text, 'idle');
  });

  it('asks for the timeout of a fallback behind a queue', () => {
    const writing = { ...ranking, traffic: [traffic('page', 5, ['ranker'])] };
    const drawing = 'u[Users] --> q[[SQS]] --> w[Worker] --> r[Stripe]';
    const isAsked = (approach) => setUp(writing, drawing, approach).questions.some(({ id }) => id === 'timeout r');
    assert.deepEqual([{}, using(['fallback', 'r'])].map(isAsked), [false, true]);
  });

  it('fails only after the calls that come before it', () => {
    assertOutcome('broke', ranking, drawingWith('nightly'), approach);
    assert.equal(textsAt(-1, 'nightly').db, '100/s');
  });
});

describe('a fallback', () => {
  const slow = (allows) =>
    challengeOf(
      [{ ...target('provider', ['outside service'], { seconds: 0.1 }, allows), words: ['twilio'] }],
      [traffic('page', 5, ['provider'], { goals: { errors: 0.01 } })],
      {
        incident: { box: 'provider', fault: 'slow', seconds: 20 },
      },
    );
  const [drawing, guarded] = ['u[Users] --> api[API] --> p[Twilio]', using(['timeout', 'p', '500'], ['fallback', 'p'])];

  it("breaks an operation that can't have one", () =>
    assert.match(play(slow({}), drawing, guarded).fact, /can’t do without Twilio/));

  for (const caller of ['q[[SQS]] --> w[Worker]', 'w[Temporal]'])
    it(`starts after a long timeout behind ${caller}`, () => {
      const challenge = slow({ fallback: true });
      const queued = { ...challenge, traffic: [traffic('page', 5, ['provider'], { goals: { done: 15 } })] };
      const down = { ...queued, seconds: 60, incident: { box: 'provider', fault: 'down', seconds: 40 } };
      const approach = using(['timeout', 'p', '10 s'], ['fallback', 'p']);
      assertOutcome('held', down, `u[Users] --> api[API] --> ${caller} --> p[Twilio]`, approach);
    });

  it('needs the box that stands in', () => {
    const challenge = slow({ fallback: { what: 'a second provider', by: ['outside service'], words: [], unless: [] } });
    assert.match(play(challenge, drawing, guarded).fact, /needs a second provider/);
    const { outcome, notes } = play(challenge, `${drawing}\napi --> q[SendGrid]`, guarded);
    assert.equal(outcome, 'held');
    assert.match(notes.join(' '), /SendGrid answers what Twilio doesn’t/);
  });
});

describe('what the candidate has said', () => {
  const database = target('db', ['database'], { rate: 10 });
  const operations = [traffic('order', 5, ['db']), traffic('import', 30, ['db'], { mayWait: true, goals: {} })];
  const challenge = challengeOf([database], operations);
  const limitFor = (operation) => ({
    answers: { 'servers db': '2' },
    mechanisms: [{ mechanism: 'rate-limit', box: 'api', value: '5', operation }],
  });

  it('limits only the operation that the limit was set for', () => {
    const isLimited = (operation) => setUp(challenge, PLAIN, limitFor(operation)).givens.join().includes('rate limit');
    assert.deepEqual(['import', 'hold'].map(isLimited), [true, false]);
  });

  it('says how much a limit rejects', () =>
    assert.deepEqual(play(challenge, PLAIN, limitFor('import')).remarks, [
      'The design sheds 83% of “import” requests.',
    ]));

  it('takes no limit from a box that is named for the urgent operation', () => {
    const named = challengeOf([database], [{ ...operations[0], words: ['waiting room'] }, operations[1]]);
    const drawing = PLAIN.replace('API', 'Waiting room, admits 5/s');
    const isLimited = (each) => setUp(each, drawing).givens.join().includes('rate limit');
    assert.deepEqual([challenge, named].map(isLimited), [true, false]);
  });

  it('shows in the playback, where rejections that a goal allows are no trouble', () => {
    const { outcome, playback } = play(challenge, PLAIN, limitFor('import'));
    const { boxes } = playback.seconds.at(-1);
    assert.deepEqual([outcome, boxes.filter(({ trouble }) => trouble)], ['held', []]);
    assert.equal(boxes.find(({ id }) => id === 'db').change, 'runs as 2 shards');
  });

  it('shows traffic on every box of a path, and on no other', () => {
    const paths = { order: ['u', 'api', 'db', 'log'] };
    const { playback } = play(challenge, `${PLAIN}\napi --> log[(S3)] & spare[(Redis)]`, {
      ...limitFor('import'),
      paths,
    });
    const texts = Object.fromEntries(playback.seconds.at(-1).boxes.map(({ id, text }) => [id, text]));
    assert.match(texts.log, /^[\d.]+\/s$/);
    assert.equal(texts.spare, undefined);
  });

  it('shows a backlog only in the box where it waits', () => {
    const paths = { order: ['u', 'q', 'w', 'db'], import: ['u', 'q', 'w', 'db'] };
    const answers = { 'servers db': '1', 'rate-limit q': 'none' };
    const { playback } = play(challenge, 'u[Users] --> q[[Kafka]] --> w[Worker] --> db[(PostgreSQL)]', {
      answers,
      paths,
    });
    const queued = playback.seconds.at(-1).boxes.filter(({ details }) => /queued/.test(details));
    assert.deepEqual(
      queued.map(({ id }) => id),
      ['q'],
    );
  });

  it('shows the whole backlog of a queue that is drained slowly', () => {
    const drawing = `${PLAIN}\napi --> q[[Kafka]] --> w[Worker] --> db`;
    const paths = { order: ['u', 'api', 'db'], import: ['u', 'api', 'q', 'w', 'db'] };
    const { playback } = play(challenge, drawing, { answers: { 'servers db': '2', 'rate-limit q': '5' }, paths });
    assert.match(playback.seconds.at(-1).boxes.find(({ id }) => id === 'q').change, /^[67]\d\d queued/);
  });

  it('keeps a hop that leads to an earlier box, and has none for the way back', () => {
    const paths = { order: ['u', 'api', 'db', 'api', 'q', 'w', 'api'] };
    const [{ hops }] = setUp(challenge, `${PLAIN}\napi --> q[[Kafka]] --> w[Worker] --> api`, { paths }).paths;
    assert.deepEqual(
      hops.map(({ from, to }) => `${from} ${to}`),
      ['u api', 'api db', 'api q', 'q w', 'w api'],
    );
  });

  describe('a return to a store, after another box', () => {
    const drawing = `${PLAIN}\napi --> q[[Kafka]] --> w[Worker] --> psp[Stripe]`;
    const approach = { ...limitFor('import'), paths: { order: ['u', 'api', 'db', 'q', 'w', 'psp', 'db'] } };

    it('is kept, and has traffic', () => {
      const [{ hops, undrawn }] = setUp(challenge, `${drawing} & db`, approach).paths;
      assert.deepEqual([hops.at(-1), undrawn], [{ from: 'w', to: 'db', waits: true }, undefined]);
      const { flows } = play(challenge, `${drawing} & db`, approach).playback.seconds.at(-1);
      assert.ok(flows.some(({ from, to, rate }) => from === 'w' && to === 'db' && rate > 0));
    });

    it('is offered as an arrow if it has none', () => {
      const paths = { order: ['q', 'w', 'psp', 'q'] };
      assert.deepEqual(setUp(challenge, drawing, { paths }).paths[0].undrawn, { from: 'w', to: 'q' });
    });
  });
});

describe('a target that is drawn as several boxes', () => {
  const store = target('store', ['database'], { rate: 10 });
  const challenge = challengeOf(
    [store],
    [traffic('put', 25, ['store']), traffic('get', 25, ['store'], { does: 'reads' })],
  );
  const shards = (count) =>
    `u[Users] --> api[API] --> a[(Store A${count})] & b[(Store B${count})] & c[(Store C${count})]`;
  const REPLICA = 'u[Users] --> api[API] --> p[(Postgres primary)] & r[(Postgres replica)]\np -. replication .-> r';
  const pathsIn = (drawing) => setUp(challenge, drawing).paths.map(({ path }) => path.join(' '));

  it('is proposed as a whole', () => assert.deepEqual(pathsIn(shards('')), ['u api a b c', 'u api a b c']));

  it('is written at its primary, and read at its replica', () =>
    assert.deepEqual(pathsIn(REPLICA), ['u api p', 'u api r']));

  it('has the servers of all that a path passes', () => {
    assertOutcome('held', challenge, shards(', 2 shards'));
    const two = ['u', 'api', 'a', 'b'];
    assertOutcome('broke', challenge, shards(', 2 shards'), { paths: { put: two, get: two } });
  });

  it('is asked for one count, and says so', () => {
    const { questions, givens } = setUp(challenge, REPLICA);
    assert.match(questions.at(-1).text, /of Postgres \(2 boxes\) share/);
    assert.match(givens[0], /^Postgres primary and Postgres replica share the load evenly/);
  });
});

describe('a store that is read', () => {
  const challenge = challengeOf(
    [target('store', ['database'], { seconds: 0.1 }), target('recent', ['cache'])],
    [
      traffic('alert', 5, ['recent'], { does: 'reads' }),
      traffic('report', 5, ['store'], { fills: ['recent'], goals: {} }),
    ],
    { incident: { box: 'store', fault: 'slow', seconds: 5 } },
  );
  const drawing =
    'u[Users] --> api[API] --> r[(Redis)] & q[[Kafka]]\nq --> w[Worker] --> db[(PostgreSQL)] & r\nq --> v[Window worker] --> r';
  const factOn = (...more) => play(challenge, drawing, { paths: { report: ['u', 'api', 'q', 'w', 'db', ...more] } });

  it('has to be filled by a path', () => assert.match(factOn().fact, /^Nothing fills Redis/));
  it('is late behind a worker that waits for the slow box', () =>
    assert.match(factOn('r').fact, /through Worker, which also waits/));
  it('is in time behind a worker of its own', () => assert.equal(factOn('v', 'r').outcome, 'held'));

  it('is late for a reader that waits for the slow box', () => {
    const paths = { report: ['u', 'api', 'q', 'w', 'db', 'v', 'r'], alert: ['w', 'r'] };
    assert.match(play(challenge, drawing, { paths }).fact, /^Worker reads Redis, but also waits for PostgreSQL/);
  });
});

describe('a failover', () => {
  const failover = (more) =>
    challengeOf([target('row', ['database'])], [traffic('add', 5, ['row'], { goals: { errors: 0.25 } })], {
      seconds: 90,
      incident: { box: 'row', fault: 'failover', seconds: 60, ...more },
    });
  const synchronous = { answers: { replication: 'synchronous' } };
  const on = (product, more) => [failover(more), PLAIN.replace('PostgreSQL', product), synchronous];

  it('takes as long as in the product, whatever the drawing claims of a managed one', () => {
    assert.match(
      play(...on('RDS PostgreSQL, failover 2 s', { meanwhile: true })).fact,
      /the failover took 60 s\. .* until the failover was over\. “add” requests that succeed: \d+%/,
    );
    assertOutcome('held', ...on('DynamoDB', { meanwhile: true }));
  });

  it('takes the stated time in several zones only if people run the database themselves', () => {
    assertOutcome('broke', ...on('PostgreSQL, Multi-AZ, failover 10 s', { meanwhile: true }));
    assertOutcome('held', ...on('PostgreSQL with Patroni, Multi-AZ, failover 10 s', { meanwhile: true }));
  });

  it('states the seconds that count, and shows only the fault outside them', () => {
    assert.equal(
      setUp(...on('PostgreSQL')).givens[0],
      'The goals count from 76 s, when the failover and its timeouts are over, until 90 s.',
    );
    const { outcome, playback } = play(...on('PostgreSQL'));
    assert.deepEqual([outcome, playback.counted], ['held', [76, 90]]);
    assert.equal(playback.seconds[30].caption, '100% of “add” requests are timing out. Errors only count from 76 s.');
    assert.deepEqual(
      playback.seconds[30].boxes.map(({ trouble }) => trouble?.split(',')[0]),
      [undefined, undefined, 'failing over'],
    );
  });
});
