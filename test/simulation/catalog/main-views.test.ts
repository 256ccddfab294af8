// @tag slow
/** What the main views claim about a run. The transcripts of the topics have them at every moment of every scene. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { MainView } from '#shared/contract/simulation/views/main-view.ts';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { buildSavedSession } from '#simulation/scenario/session.ts';
import { carryOut } from '#simulation/scenario/trial.ts';
import { describeView } from '#webviews/simulation/views/text.ts';
import { shareScale } from '#webviews/simulation/views/share-scale.ts';
import { restoreSession } from '#harness/sessions.ts';

async function viewAfter(text: string) {
  const scene = compileOrThrow(`scenario "a test" ${text}`);
  const played = carryOut(scene, 1);
  const { main } = await restoreSession(buildSavedSession(scene, 1, played)).seek({ step: played.run.steps });
  return v.parse(MainView, main);
}

const wordsAfter = async (text: string) => describeView(await viewAfter(text)).join('\n');

describe('the ring view', () => {
  const grown = (parameters: string) =>
    viewAfter(`system hash-ring { replicas 1, ${parameters} } until 6s view ring at 1ms { admin does "add n6" }`);
  const lengthOf = (arcs) => arcs.reduce((sum, { length }) => sum + length, 0);
  const takersIn = ({ arcs }) => new Set(arcs.filter((arc) => arc.formerOwner !== null).map((arc) => arc.owner));

  it('covers the circle once, and marks only the arcs of a new server as moved', async () => {
    const view = await grown('tokens 4');
    assert.equal(lengthOf(view.arcs), 1);
    assert.deepEqual([...takersIn(view)], [5]);
    assert.equal(view.headline, `${parseInt(view.servers[5].holds)} of 1,000 keys moved`);
  });

  it('shows that the new server has taken exactly what the others gave', async () => {
    const { servers } = await grown('tokens 4');
    const given = servers.reduce((sum, { lost }) => sum + lost, 0);
    assert.deepEqual(
      servers.map(({ gained }) => gained.toFixed(3)),
      [0, 0, 0, 0, 0, given].map((load) => load.toFixed(3)),
    );
    assert.ok(given > 0);
  });

  it('marks five sixths of the circle with modulo hashing', async () => {
    const { arcs } = await grown('strategy hash-modulo-number-of-nodes');
    assert.equal(lengthOf(arcs.filter(({ formerOwner }) => formerOwner !== null)).toFixed(3), '0.833');
  });

  it('keeps the ring while the operator is down', async () => {
    const text =
      'system hash-ring { replicas 1 } until 6s view ring at 1ms { admin does "add n6" wait 5s crash admin }';
    assert.match(await wordsAfter(text), /keys moved .*to n6/);
  });
});

describe('the quorums of a store', () => {
  const after = (read: number, write: number, actions = 'c1 does "write x 1" wait 500ms c3 does "read x"') =>
    wordsAfter(`system replicated-store { store quorum, read-quorum ${read}, write-quorum ${write} }
      until 2s view quorums at 100ms { ${actions} }`);

  it('overlap if R + W > N', async () => assert.match(await after(1, 3), /In both quorums: s3$/m));
  it('can miss each other if R + W = N', async () => assert.match(await after(1, 2), /In both quorums: no replica/));
  it('count on each side only the servers that hold the key', async () => {
    const sidesWith = async (copies: number) =>
      (
        await viewAfter(`system replicated-store { store quorum, regions 5, copies ${copies} } until 1s view quorums
        at 100ms { partition s1, c1 from the rest }`)
      ).sides;
    assert.deepEqual(await sidesWith(5), ['1 of 5 replicas · R = 2, W = 2', '4 of 5 replicas · R = 2, W = 2']);
    assert.deepEqual(await sidesWith(3), ['1 of 3 replicas · R = 2, W = 2', '2 of 3 replicas · R = 2, W = 2']);
  });
  it('aren’t compared if the read came first', async () =>
    assert.doesNotMatch(await after(1, 1, 'c3 does "read x" wait 500ms c1 does "write x 1"'), /In both/));
});

describe('the version vectors of two writes', () => {
  const statusesWith = async (gap: string) => {
    const { rows } = await viewAfter(`system replicated-store { store version-vectors } until 2s view vectors
      at 100ms { c1 does "write x 1" wait ${gap} c3 does "write x 2" }`);
    return rows.map(({ records, result }) => `${records.map(({ text }) => text)} ${result.text}`);
  };

  it('are concurrent if the second replica hasn’t seen the first write', async () =>
    assert.deepEqual(await statusesWith('1ms'), ['1,0,0 ⚠ concurrent', '0,0,1 ⚠ concurrent']));
  it('are ordered if it has', async () =>
    assert.deepEqual(await statusesWith('500ms'), ['1,0,0 replaced', '1,0,1 ✓ newest']));
});

describe('two transactions side by side', () => {
  const CASES = [
    ['two-withdrawals', 'Lost update', 'read-committed', 'snapshot'],
    ['a-report', 'Read skew', 'read-committed', 'snapshot'],
    ['doctors-on-call', 'Write skew', 'snapshot', 'serializable-snapshot'],
    ['one-voucher', 'Phantom', 'row-locks', 'range-locks'],
  ];
  for (const [example, anomaly, weak, strong] of CASES)
    it(`are marked with “${anomaly}” at ${weak}, but not at ${strong}`, async () => {
      const marksAt = async (level: string) => {
        const { rows } = await viewAfter(
          `system isolation { example ${example}, isolation ${level} } until 2s view sequence`,
        );
        return rows.flatMap(({ remark }) => (remark?.tone === 'bad' ? remark.text.split(':')[0] : []));
      };
      assert.deepEqual([await marksAt(weak), await marksAt(strong)], [[anomaly], []]);
    });

  it('put a lost update in numbers', async () =>
    assert.match(
      await wordsAfter('system isolation { example two-withdrawals, isolation read-committed } until 2s view sequence'),
      /balance = 100 − 80[^]*subtracted 160 in all, but balance fell by only 80/,
    ));
});

describe('two storage engines side by side', () => {
  it('both say their average throughput, which a stall lowers only a little', async () => {
    const { cards } = await viewAfter('system storage-engines until 22s view levels at 4s { app does "writes 1000" }');
    const [lsm, btree] = cards
      .filter(({ id }) => id.startsWith('throughput'))
      .map(({ value }) => Number(/avg\. (\d+)/.exec(value.text)[1]));
    assert.ok(lsm < 1000 && lsm > 3 * btree, `${lsm} and ${btree}`);
  });
});

describe('the race of the enactors', () => {
  const endWith = (guard: string) => wordsAfter(`system regional-outage { guard ${guard} } until 1256s view enactors`);

  it('ends without addresses if only the enactor checks', async () =>
    assert.match(await endWith('a-check-at-the-start'), /overwrites plan 21[^]*deleted plan 11/));
  it('ends with a rejection if DNS checks', async () => {
    const words = await endWith('a-check-at-the-write');
    assert.match(words, /rejects plan 11/);
    assert.doesNotMatch(words, /overwrites|no addresses/);
  });
});

describe('the traffic of a design', () => {
  const textOf = (scene: string) => {
    const file = new URL(`../../../exercises/core/topics/${scene}`, import.meta.url);
    return JSON.stringify(readFileSync(file, 'utf8'));
  };
  const partitionsOf = async (design: string) => {
    const { stations } = await viewAfter(`system design ${textOf(design)} until 7s view traffic of db
      at 1s { users does "load 3x" }`);
    return stations[1].parts[0].branches;
  };

  it('puts all writes on one partition if they share a key', async () => {
    const [hot, ...others] = await partitionsOf('data-modeling/scenarios/by-day.mmd');
    assert.match(hot.status.text, /throttled/);
    assert.deepEqual(new Set(others.map(({ load }) => load)), new Set([0]));
  });

  it('keeps every partition in use and below its limit if they don’t', async () => {
    for (const { load } of await partitionsOf('data-modeling/scenarios/by-customer.mmd'))
      assert.ok(load > 0 && load < 1);
  });

  it('counts a request once where it enters a chain of boxes', async () => {
    const words = await wordsAfter(
      `system design ${textOf('what-users-suffer/scenarios/shop.mmd')} until 4s view traffic`,
    );
    const [requests, calls] = [/(\d+) requests\/s/, /(\d+) calls\/s/].map((rate) => Number(rate.exec(words)?.[1]));
    assert.ok(Math.abs(calls - requests) < requests / 4, words);
  });

  it('shows the answers of a box behind the first', async () =>
    assert.match(
      await wordsAfter(`system design ${textOf('what-users-suffer/scenarios/shop.mmd')} until 4s view traffic`),
      /requests\/s. Back: all succeed[^]*calls\/s. Back: all answered/,
    ));

  it('puts a server between the cache and the database that it calls', async () => {
    const { stations } = await viewAfter(
      `system design ${textOf('running-designs/scenarios/shop.mmd')} until 3s view traffic of redis, db`,
    );
    assert.deepEqual(
      stations.map(({ name, wire }) => [name, wire?.isReversed]),
      [
        ['Redis', undefined],
        ['API', true],
        ['PostgreSQL', undefined],
      ],
    );
  });

  it('draws a latency goal only if it applies to all requests', async () => {
    const limitOf = async (design: string) =>
      (await viewAfter(`system design ${textOf(`api-design/scenarios/${design}`)} until 3s view latency`)).chart.limit;
    assert.ok(await limitOf('export-jobs.mmd'));
    assert.ok(!(await limitOf('exports.mmd')));
  });
});

describe('the traffic of a cache', () => {
  it('labels a change of load with the rate of all clients', async () =>
    assert.match(
      await wordsAfter('system caching { load 400 } until 2s view traffic at 1s { c1 does "load 10" }'),
      /210 reads\/s at 1 s/,
    ));

  it('shows the peak of a stampede as a flood, without the hits before it', async () => {
    const peak = (leases) =>
      viewAfter(`system caching { keys 1, load 800, lifetime 10s, leases ${leases} } until 10113ms view traffic`);
    const [, { wire: reads }, { wire: queries }] = (await peak('off')).stations;
    assert.deepEqual(
      [...reads.returned, ...queries.sent].map(({ label }) => label),
      ['80 miss', '80 queries in 0.1 s'],
    );
    assert.deepEqual([queries.isFlood, (await peak('on')).stations[2].wire.isFlood], [true, undefined]);
  });

  it('shows a lasting overload in rates per second', async () =>
    assert.match(
      await wordsAfter('system caching { load 800 } until 9s view traffic at 1s { crash cache wait 1s restart cache }'),
      /^To database: \d{3} queries\/s/m,
    ));

  it('starts at the web servers, which query the database for each miss', async () => {
    const words = await wordsAfter('system caching { keys 1, lifetime 2s } until 3s view traffic');
    assert.match(
      words,
      /^To cache: 400 reads\/s. Back: \d+\/s hit, (\d+)\/s miss\nWeb servers: .*\nTo database: \1 queries/m,
    );
  });
});

describe('the environments of Lambda', () => {
  it('tell a reservation from environments that have started', async () => {
    const cellsAfter = async (steps: string) => {
      const { stations } = await viewAfter(`system lambda { functions 2, rate 120, duration 500ms, initialization 0ms }
        until 8s view traffic at 1s { lambda does "reserve 100" wait 3s ${steps} }`);
      return stations[1].parts[0].cells.slice(0, 5).join();
    };
    assert.equal(await cellsAfter(''), 'active,active,active,reserved,reserved');
    assert.equal(await cellsAfter('app1 does "load 40"'), 'active,idle,idle,reserved,reserved');
  });
});

describe('the servers behind a balancer', () => {
  it('say how many requests their concurrency limit allows', async () =>
    assert.match(await wordsAfter('system balancing { workers 3 } until 2s view traffic'), /limit: 3 requests/));

  it('set a slow server’s requests against what it can finish', async () =>
    assert.match(
      await wordsAfter(
        'system balancing { policy round-robin } until 4s view traffic at 1s { s3 does "service-time 800" }',
      ),
      /s3: slow, 1\d\/s in, 6\/s out, \d+ queued/,
    ));
});

describe('a consumer with its own list', () => {
  it('shows an order that it has handled but not listed, and then the list', async () => {
    const after = (steps: string) =>
      wordsAfter(`system messaging { orders 0, duplicates stopped-by-each-consumer } until 2s view sequence
        at 100ms { producer does "order A" } when handled happens { ${steps} }`);
    assert.match(await after('crash servers that are working'), /A1 handled, not in own list/);
    assert.match(await after('wait 1ms'), /own list: A1/);
  });
});

describe('the writes view of a design', () => {
  const markersAfter = async (arrows: string, fault: string) => {
    const design = `flowchart LR\n users[Users] --> api[API] --> db[(PostgreSQL)]\n ${arrows}
      %% users: 10 requests a second\n %% api: timeout 1 s, no retries\n %% request "save": 100%, writes`;
    const { rows } = await viewAfter(
      `system design ${JSON.stringify(design)} until 15s view writes at 2s { ${fault} }`,
    );
    return rows.flatMap(({ name, markers }) => markers.map(({ text }) => `${name}: ${text.replace(/\d+/, 'N')}`));
  };
  const OUTAGE = 'crash queue\n wait 2s\n restart queue';

  it('marks the writes that a queue has missed for good', async () =>
    assert.deepEqual(await markersAfter('api --> queue[[Queue]] --> worker[Worker]', OUTAGE), [
      'Queue: was down',
      'Queue: ✗ N missing',
    ]));

  it('marks none if the queue catches up', async () =>
    assert.deepEqual(await markersAfter('db --> queue[[Queue]] --> worker[Worker]', OUTAGE), ['Queue: was down']));
});

describe('the replicas of a Kafka partition', () => {
  const statusesAfter = async (faults: string, until: string) => {
    const { rows } = await viewAfter(`system kafka { records 0 } until ${until} view log at 200ms { ${faults} }`);
    return rows.slice(1).map(({ result }) => [result.text, result.detail].filter(Boolean).join(', '));
  };

  it('have no leader between its crash and the election', async () =>
    assert.deepEqual(await statusesAfter('crash b1', '300ms'), ['last leader', 'in sync', 'in sync']));

  it('tell which of those that are out of sync can be elected', async () =>
    assert.deepEqual(await statusesAfter('crash b2\n wait 1s\n partition b3 from the rest', '3s'), [
      '★ leader',
      'out of sync',
      'out of sync, but eligible',
    ]));

  const afterCrash = (lag: string) =>
    wordsAfter(`system kafka { records 0, acks leader-only, replication-lag ${lag} } until 3s view log
      at 100ms { producer does "send" wait 200ms crash b1 }`);

  it('show the ack of a lost record, and the copy that never happened', async () => {
    const words = await afterCrash('800ms');
    assert.match(words, /b1 \(✗ crashed\).*old leader[^]*new leader/);
    assert.match(words, /b1 to producer: 1\. ack, before replication\nb1 to b\d: 2\. crashed, never replicated/);
  });

  it('show only the ack of a record that was replicated in time', async () =>
    assert.deepEqual((await afterCrash('0ms')).match(/^b1 to .*/gm), ['b1 to producer: ack']));
});

describe('the windows of a streaming job', () => {
  it('say when an outage began and ended', async () => {
    const after = (steps: string) => wordsAfter(`system stream-processing until 9s at 2s { ${steps} }`);
    assert.match(await after('crash job'), /down since 2 s/);
    assert.match(await after('crash job wait 3s restart job'), /down 2–5 s/);
  });

  const afterOutage = (parameters: string) =>
    viewAfter(`system stream-processing { clicks 0, upload-interval 100ms, ${parameters} } until 39s
      at 11s { crash job wait 4s phone1 does "click" wait 10s restart job wait 10s phone1 does "click" }`);
  /** For each part of a bar: its window, its tone, and when its clicks were made and read, in seconds. */
  const partsOf = ({ windows }) =>
    windows.flatMap(({ heading, parts }) =>
      parts.map(
        ({ tone, readings }) =>
          `${heading} ${tone} ${readings.map(({ at, readAt }) => `${Math.floor(10 * at)}→${Math.floor(10 * readAt)}`)}`,
      ),
    );

  it('lead a click of the backlog into the window of the restart with processing time', async () =>
    assert.deepEqual(partsOf(await afterOutage('time processing-time')), ['20 s bad 15→25', '30 s active 35→35']));

  it('lead it back into its own window with event time', async () =>
    assert.deepEqual(partsOf(await afterOutage('time event-time')), ['10 s good 15→25', '30 s active 35→35']));

  it('have one scale when two runs stand side by side', async () => {
    const runWith = (clicks: number) => viewAfter(`system stream-processing { clicks ${clicks} } until 20s`);
    const quiet = await runWith(10);
    const busy = await runWith(120);
    assert.ok(quiet.peak < busy.peak);
    assert.deepEqual(
      shareScale([quiet, busy]).map(({ peak }) => peak),
      [busy.peak, busy.peak],
    );
  });

  it('draw both readings of a click that is billed twice', async () => {
    const view = await viewAfter(`system stream-processing { clicks 0, upload-interval 100ms } until 19s
      at 1s { phone1 does "click" wait 12500ms phone1 does "click" wait 1s crash job wait 2s restart job }`);
    assert.deepEqual(partsOf(view).slice(0, 2), ['0 s good 1→1', '0 s bad 1→16']);
  });
});

describe('the row that a migration follows', () => {
  const after = (parameters: string, steps: string) =>
    wordsAfter(`system migration { release write-both, changes 0, ${parameters} } until 6s at 1s { ${steps} }`);
  const RACE = 'backfill does "copy" wait 500ms customers does "change k9"';

  it('is one that the backfill has overwritten, with its accesses in order', async () => {
    const words = await after('copies replace-the-row', RACE);
    for (const line of ['k9 = v1 to backfill: 1. read v1', 'k9 = v2: 2. write v2', 'backfill to k9 = v1: 3. write v1'])
      assert.ok(words.includes(line), words);
    assert.match(words, /k9 = v1 to k9 = v2: overwrites/);
  });

  it('shows the copy that a table has skipped', async () => {
    const words = await after('copies compare-versions', RACE);
    assert.match(words, /backfill to k9 = v2: 3\. skip v1/);
    assert.doesNotMatch(words, /overwrites|stale/);
  });

  it('shows the second write that a crash has prevented', async () =>
    assert.match(
      await after(
        'new-table complete',
        'customers does "change k3 at app1" wait until sent saved at old > 0 crash app1',
      ),
      /Servers to k3 = v1: missed v2/,
    ));
});
