// @tag slow
/** What people are told about designs in trouble. dsim/design.txt has a healthy one, with the layout around it. */
import { FAILURES, type Conditions } from '#shared/contract/design/conditions.ts';
import { compare } from '#design/report/comparison.ts';
import { buildOverview } from '#design/report/overview.ts';
import { tryOut } from '#design/checks/tryout.ts';
import { whatBreaks } from '#design/report/what-breaks.ts';
import { generalConditions } from '#design/checks/general-conditions.ts';
import { drawn, opened, told, runWithProgress } from '../design/report/told.ts';
import { designOf } from '../design/drawings.ts';
import { transcripts } from './kit/transcript.ts';

function* overview(text: string): Iterable<string> {
  const { meetsGoals, summary, goals, waits, cost, notes } = buildOverview(designOf(text));
  yield* [`\n${meetsGoals ? '✓' : '✗'} ${summary}`, ...notes];
  for (const { title, isMet, seen, replay } of goals)
    yield `  ${isMet ? '✓' : '✗'} ${title}: ${seen} ${replay ? opened(replay) : ''}`;
  for (const { label, text } of waits) yield `  ${label}: ${text}`;
  yield cost.summary;
}

function* breaks(text: string): Iterable<string> {
  yield* overview(text);
  const [{ sizing, limit, failures, unnoticed, notes }, progress] = runWithProgress((report) =>
    whatBreaks(designOf(text), report),
  );
  for (const row of [limit, ...failures]) yield* told(row);
  yield* [sizing, unnoticed, ...notes, progress].filter(Boolean);
}

function* tried(text: string, conditions: Conditions): Iterable<string> {
  const [{ overview, missed, failures }, progress] = runWithProgress((report) => tryOut(text, conditions, report));
  yield `\n${overview.summary}`;
  for (const { when, row, missed: misses } of [{ when: 'nothing fails', row: undefined, missed }, ...failures]) {
    yield `${when}: ${row?.cause ?? ''}`;
    for (const { goal, kind, seen, replay } of misses) yield `  ✗ ${goal} (${kind}): ${seen} At ${replay.at / 1e6} s.`;
  }
  yield progress;
}

const SLOW_STORE = ['users: 10 requests a second', 'db: 1 at a time, 50 ms, writes 50 ms'];
const EVERY_KIND = [
  'users --> cdn --> s3',
  'users --> gateway --> lambda --> dynamodb & elasticsearch & kafka',
  'users --> websocket[WebSocket server] --> sqs',
  'cron[Idle service]',
].join('\n');

const visits: Readonly<Record<string, () => Iterable<string>>> = {
  *queues() {
    const jobs = (...more: string[]) =>
      drawn('users --> queue --> worker', 'users: 10 requests a second', 'request "job": 100%, writes', ...more);
    yield* breaks(jobs('worker: 1 at a time, 80 ms', 'queue: visibility timeout 2 s'));
    yield* breaks(jobs('worker: 2 at a time, 60 ms', 'queue: visibility timeout 2 s', 'goal: "job" done within 3 s'));
    yield* overview(jobs('worker: 1 at a time, 200 ms', 'goal: done within 3 s', 'goal: errors below 1%'));
    yield* breaks(drawn('users --> api -.-> worker', 'users: 5 requests a second', 'api: 2 at a time, 100 ms'));
  },

  *overload() {
    const shop = (...more: string[]) => drawn('users --> api --> db', 'db: 2 at a time, 5 ms, writes 5 ms', ...more);
    yield* breaks(shop('users: 500 requests a second', 'goal: p99 below 200 ms', 'goal: nothing stored twice'));
    yield* overview(shop('users: 80 requests a second', 'api: rate limit 40 a second', 'goal: p99 below 1 s'));
    yield* overview(shop('users: 380 requests a second', 'api: 3 connections', 'goal: p50 of "read" below 5 ms'));
  },

  *caches() {
    const boxes = ['users: 100 requests a second, 300 keys', 'db: 1 at a time, 30 ms, writes 30 ms'];
    const kinds = ['request "browse": 98%', 'request "post": 2%, writes', 'goal: people see their own writes'];
    yield* breaks(drawn('users --> api --> redis & db', ...boxes, ...kinds));
    yield* breaks(drawn('users --> cdn --> api', 'users: 40 requests a second, 200 keys', 'api: 1 at a time, 50 ms'));
  },

  *zones() {
    const zones = ['a', 'b'].map((zone) => `subgraph ${zone} [Zone ${zone.toUpperCase()}]\napi_${zone}[API]\nend`);
    const arrows = ['subgraph east [Region us-east-1]', ...zones, 'end', 'users --> lb --> api_a & api_b --> db'];
    const numbers = ['lb: health check 3 s', 'db: 2 servers, 1 replica, synchronous, failover 5 s'];
    yield* breaks(drawn(arrows.join('\n'), ...SLOW_STORE, ...numbers));
  },

  *costs() {
    const { summary, parts } = buildOverview(designOf(drawn(EVERY_KIND, 'users: 20 requests a second'))).cost;
    yield summary;
    for (const { label, amount, basis, source } of parts) yield `  ${label}: ${amount}, ${basis} (${source ?? '-'})`;
  },

  *comparison() {
    const one = drawn('users --> api --> db', ...SLOW_STORE, 'goal: p99 below 300 ms', 'goal: errors below 1%');
    const other = drawn('users --> api[API x3] --> redis & db', ...SLOW_STORE, 'users: 4 requests a second');
    const [{ meetsGoals, rows, notes }, progress] = runWithProgress((report) =>
      compare(designOf(one), designOf(other), report),
    );
    yield `meets its goals: ${meetsGoals.join(', ')}`;
    for (const { subject, cells, better } of rows) {
      yield subject;
      for (const [side, { text, replay }] of cells.entries())
        yield `  ${side === better ? '★' : '-'} ${text} ${replay ? `At ${replay.at / 1e6} s.` : ''}`;
    }
    yield* [...notes, progress];
  },

  *tryouts() {
    const shop = drawn('users --> lb --> api --> redis & db & queue\nqueue --> worker --> stripe', ...SLOW_STORE);
    yield* tried(shop, {
      load: 4,
      requests: [
        { name: 'browse', share: 1, does: 'reads' },
        { name: 'order', share: 1, does: 'charges' },
      ],
      given: {},
      goals: ['p99 below 2 s', 'nobody charged twice'],
      failures: FAILURES.map((when) => ({ when, meanwhile: ['errors below 5%', 'done within 9 s'] })),
    });
    const overloaded = drawn('users --> api --> db', ...SLOW_STORE, 'users: 30 requests a second');
    yield* tried(overloaded, generalConditions(overloaded));
  },
};

transcripts('./answers', Object.keys(visits), (name) => visits[name]!());
