// @tag slow
import assert from 'node:assert/strict';
import { AS_DRAWN } from '#shared/contract/design/challenge.ts';
import { playChallenge } from '#design/checks/challenges/play.ts';

const PLAIN = 'u[Users] --> api[API] --> db[(PostgreSQL)]';
const QUEUED = 'u[Users] --> q[[Kafka]] --> w[Worker] --> db[(PostgreSQL)]';

function play({ box = {}, traffic = {}, drawing = PLAIN, uses = [], answers = {}, ...more }) {
  const store = { id: 'store', ask: 'Which?', by: ['database'], words: [], takes: {}, allows: {}, ...box };
  const order = { name: 'order', does: 'writes', words: [], rate: 40, reaches: ['store'], ...traffic };
  const heading = { title: 'Title', situation: '', numbers: {}, seconds: 30, choices: [], because: {} };
  const mechanisms = uses.map(([mechanism, id, value]) => ({ mechanism, box: id, value }));
  const { playback, ...result } = playChallenge({
    text: `flowchart LR\n${drawing}`,
    challenge: { ...heading, boxes: [store], traffic: [order], ...more },
    variant: 0,
    approach: { ...AS_DRAWN, answers, mechanisms },
  });
  const { seconds } = playback;
  const marks = seconds.flatMap(({ goals }) => goals.map(({ isMet }) => isMet));
  assert.equal(marks.includes(false), result.outcome === 'broke', 'only a run that broke shows a missed goal');
  return { ...result, ...playback, last: seconds.at(-1) };
}

const goalsIn = ({ goals }) => goals.map(({ text, isMet }) => `${{ true: '✓', false: '✗', null: '–' }[isMet]} ${text}`);
const boxesIn = ({ boxes }) =>
  boxes.map(({ id, text, trouble, change }) =>
    [id, text, trouble && `RED ${trouble}`, change].filter(Boolean).join(' '),
  );

const interiorOf = (id, { boxes }) => boxes.find((box) => box.id === id).interior;

describe('the playback of a challenge', () => {
  it('ends with the numbers of the result, for every goal that was missed', () => {
    const { fact, last } = play({
      box: { takes: { rate: 20, servers: 1 } },
      traffic: { goals: { errors: 0.01, p99: 1, done: 2, rate: 30 } },
    });
    // The playback counts the errors, and the result counts the requests that succeed.
    const asInResult = (text) => text.replace('p99', '').replace(/\d+(?=% errors)/, (errors) => 100 - errors);
    assert.deepEqual(
      last.goals.map(({ text, isMet }) => [isMet, fact.includes(/[\d.]+(%| s)?(?!\d? \d)/.exec(asInResult(text))[0])]),
      Array.from({ length: 4 }, () => [false, true]),
      `${fact} ${goalsIn(last).join(', ')}`,
    );
  });

  it('shows the work that an overloaded box does, and its backlog in the same unit', () => {
    const { last } = play({
      box: { takes: { rate: 40, servers: 1 } },
      traffic: { work: { store: 3 }, goals: { done: 2 } },
    });
    assert.match(boxesIn(last).at(-1), /^db 100% · 40 ops\/s RED 2\.[45]k queued, gets 120\/s$/);
  });

  it('shows stated rates that add up, and no alarm for a rate limit that does its job', () => {
    const { last } = play({
      box: { takes: { rate: 20, servers: 1 }, utilization: { below: 0.9 } },
      traffic: { mayWait: true, goals: { rate: 12 } },
      uses: [['rate-limit', 'api', '15']],
    });
    assert.deepEqual(boxesIn(last), ['u 40/s', 'api 15/s rejects 25/s', 'db 75% · 15/s']);
    assert.deepEqual(goalsIn(last), ['✓ 15 req/s completed, 63% shed', '✓ 75% utilization']);
    assert.equal(last.caption, '63% of “order” requests are rejected by the rate limit.');
  });

  it('marks the cause that the result names', () => {
    const limited = play({ traffic: { goals: { errors: 0.01 } }, uses: [['rate-limit', 'api', '15']] });
    assert.match(limited.fact, /^The rate limit at API let through only 15 req\/s/);
    assert.equal(boxesIn(limited.last)[1], 'api 15/s RED rate limit too low rejects 25/s');
    const paced = play({ traffic: { goals: { done: 3 } }, drawing: QUEUED, uses: [['rate-limit', 'q', '15']] });
    assert.match(paced.fact, /^Work arrived at Kafka faster than it was taken out\. The backlog grew to 7\d0\./);
    assert.match(boxesIn(paced.last).join(), /^u 40\/s,q 40\/s RED 7\d0 queued,w 15\/s,db 15\/s$/);
  });

  it('holds up only the hot key’s requests at a box that has no other limit', () => {
    const { fact, last } = play({ box: { takes: { keyRate: 10 } }, traffic: { hot: 0.5, goals: { done: 2 } } });
    assert.match(fact, /^The hot key in PostgreSQL could take only/);
    assert.match(boxesIn(last).at(-1), /^db 100% · 30\/s RED hot key, 300 queued$/);
  });

  it('names the backlog that gives the wait, if divided by the limit that it names', () => {
    const factWith = (takes, hot) =>
      play({ box: { takes: { servers: 1, ...takes } }, traffic: { hot, goals: { done: 2 } } }).fact;
    assert.match(
      factWith({ keyRate: 10, rate: 100 }, 0.5),
      /only 10 requests a second.* With 6[01]0 requests queued, 300 of them for the hot key, a new one faced a wait of 30 s/,
    );
    for (const [takes, hot] of [
      [{ keyRate: 10, rate: 100 }, 1],
      [{ keyRate: 10 }, 1],
      [{ keyRate: 100, rate: 10 }, 0.5],
    ])
      assert.match(
        factWith(takes, hot),
        /only 10 requests a second.* With 9(\d)0 requests queued, a new one faced a wait of 9\1 s/,
      );
  });

  it('calls the nodes of a database shards if they share its writes', () => {
    const remarkOn = (does) =>
      play({
        box: { takes: { rate: 10 } },
        traffic: { does, goals: { errors: 0.01 } },
        drawing: PLAIN.replace('PostgreSQL', 'PostgreSQL, 2 replicas'),
        answers: { 'servers db': '8' },
      }).last.boxes.at(-1).change;
    assert.deepEqual(['writes', 'reads'].map(remarkOn), ['runs as 8 shards', 'runs as 8 nodes']);
  });

  it('judges a burst’s utilization only once its window is over', () => {
    const { fact, seconds } = play({
      box: { takes: { rate: 100 }, utilization: { atLeast: 0.75 } },
      traffic: { rate: 1000, seconds: 1, goals: { done: 10 } },
      answers: { 'servers db': '3' },
    });
    assert.match(fact, /averaged 33% over the first 10 s/);
    assert.deepEqual(
      [1, 9].map((second) => goalsIn(seconds[second]).at(-1)),
      ['– 100% average utilization over the first 10 s', '✗ 33% average utilization over the first 10 s'],
    );
  });

  it('doesn’t round a value onto its goal', () =>
    assert.match(
      play({ box: { takes: { rate: 42.2, servers: 1 }, utilization: { below: 0.95 } }, traffic: { goals: {} } }).fact,
      /was just under 95%\.$/,
    ));

  it('shows a lost write, and the calls that wait for a failover', () => {
    const { seconds, last } = play({
      traffic: { goals: { kept: true } },
      incident: { box: 'store', fault: 'failover', seconds: 5 },
      answers: { replication: 'asynchronous' },
    });
    assert.deepEqual([...goalsIn(seconds[0]), ...goalsIn(last)], ['– no write lost', '✗ lost a write']);
    assert.match(boxesIn(seconds[7]).at(-1), /^db RED failing over \d+ calls open$/);
  });

  it('tells of no failover where there is no replica', () => {
    const incident = { box: 'store', fault: 'failover', seconds: 5 };
    const { fact, last } = play({ traffic: { goals: { kept: true } }, incident, answers: { replication: 'none' } });
    assert.equal(
      fact,
      'The only node of PostgreSQL failed. There was no replica to take over, so confirmed writes were lost.',
    );
    assert.match(boxesIn(last).at(-1), /^db RED down, no replica$/);
  });

  it('keeps a consumer’s backlog in its queue, which fills up, and still blames the store', () => {
    const box = { takes: { rate: 20, servers: 1 } };
    const { seconds, last, culprit, backedUp } = play({ box, traffic: { goals: { done: 2 } }, drawing: QUEUED });
    assert.match(boxesIn(last).join(), /^u 40\/s,q 40\/s 6\d0 queued,w 20\/s,db 100% · 20\/s RED at its limit$/);
    assert.deepEqual({ culprit, backedUp }, { culprit: 'db', backedUp: ['q'] });
    const filled = [14, 29].map((at) => interiorOf('q', seconds[at]).cells.filter((state) => state === 'waiting'));
    assert.deepEqual(
      filled.map(({ length }) => length),
      [6, 12],
    );
  });

  it('keeps the messages in the queue while the store behind it is down', () => {
    const incident = { box: 'store', fault: 'down', seconds: 10 };
    const { seconds } = play({ traffic: { goals: { done: 2 } }, drawing: QUEUED, incident });
    assert.match(boxesIn(seconds[13]).join(), /,q 40\/s 3\d0 queued,.*,db RED down calls time out$/);
  });

  it('shows which nodes have a hot key', () => {
    const hot = {
      box: { takes: { keyRate: 15 }, allows: { split: 4 } },
      traffic: { hot: 1, goals: { done: 2 } },
      drawing: `${PLAIN}\n%% db: 4 servers`,
    };
    assert.deepEqual(interiorOf('db', play(hot).last).cells, ['hot', 'idle', 'idle', 'idle']);
    assert.equal(interiorOf('db', play({ ...hot, uses: [['split', 'db', '3']] }).last).caption, '3 busy, 1 idle');
  });

  it('shows the standby before, during and after a failover', () => {
    const incident = { box: 'store', fault: 'failover', seconds: 5 };
    const { seconds } = play({ traffic: { goals: {} }, incident, answers: { replication: 'synchronous' } });
    assert.deepEqual(
      [4, 9, 10].map((at) => interiorOf('db', seconds[at]).rows.map(({ text }) => text)),
      [
        ['Zone A: primary', 'Zone B: standby'],
        ['Zone A: primary lost', 'Zone B: taking over'],
        ['Zone A: primary lost', 'Zone B: new primary'],
      ],
    );
  });

  it('shows a full bulkhead with the same figures in every second of the steady state, and what it sheds', () => {
    const withBulkhead = (size) =>
      play({
        box: { takes: { seconds: 0.1 } },
        traffic: { mayWait: true, goals: { rate: 2 } },
        incident: { box: 'store', fault: 'slow', seconds: 5 },
        threads: 400,
        uses: [
          ['timeout', 'db', '9 s'],
          ['bulkhead', 'db', size],
        ],
      });
    const { seconds, shed } = withBulkhead('20');
    assert.deepEqual(
      [...new Set(seconds.slice(10).flatMap((second) => [...boxesIn(second), second.caption]))],
      [
        'u 40/s',
        'api 5% · 40/s rejects 36/s',
        'db 4.1/s RED slow 20 calls open',
        '90% of “order” requests are rejected by the bulkhead.',
      ],
    );
    assert.deepEqual([shed, withBulkhead('300').shed], ['90% of “order” requests', undefined]);
  });

  it('spreads a tier over its boxes', () => {
    const { last } = play({
      box: { takes: { rate: 10 } },
      traffic: { goals: { errors: 0.01 } },
      drawing: 'u[Users] --> api[API] --> a[(Store A)] & b[(Store B)]',
      answers: { 'servers a': '8' },
    });
    assert.deepEqual(boxesIn(last).slice(2), ['a 50% · 20/s runs as 8 shards in all', 'b 50% · 20/s']);
    const [whole, ...halves] = last.flows;
    assert.deepEqual(
      halves.map(({ to, rate }) => `${to} ${(rate / whole.rate).toFixed(1)}`),
      ['a 0.5', 'b 0.5'],
    );
  });
});
