// @tag slow
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { NO_EFFECT } from '#design/flow/effect-text.ts';
import { examineTask } from '#design/flow/examine.ts';
import { drawingWith } from './flows.ts';

const filesOf = (id, name) => globSync(`exercises/core/topics/*/designs/${id}/${name}`);
const read = (file) => parse(readFileSync(file, 'utf8'));

function summaryOf(id, store, steps) {
  const { flow } = read(filesOf(id, 'question.yaml')[0]).conditions;
  const drawing = `flowchart LR\nusers[Users] --> api[API] --> ${store}\n`;
  return examineTask(drawingWith([], 'none', steps, drawing), { ...NO_EFFECT, ...flow }).summary;
}

const DYNAMODB = 'db[(DynamoDB)] & provider[Stripe] & index[(Elasticsearch)]';
const REDIS = 'r[(Redis)]';
const DURABLE = 'r[(Sorted set)]\n%% r: in-memory store, 1 replica, synchronous replication';
const PROFILES = `${DURABLE}\nusers --> pages[Profile service] --> profiles[(MongoDB)]`;
const CLAIM = 'ok = set claim :user nx\nif ok return 200\nowner = get claim\nif owner != :user return 409';
const ADD_ONCE = 'report on api:\n  atomic:\n    added = sadd seen :request_id\n    if added: zincrby score 1 1';
const TAKE = 'update bucket set taken = 1 where id = 1 and taken = 0\nif rows = 0 return 429';

describe("a scenario's race", () => {
  it('always has invariants, sentences that state them, and flows that test them', () => {
    const races = filesOf('*', 'challenges.yaml').filter((file) => readFileSync(file, 'utf8').includes('kind: race'));
    assert.ok(races.length > 0);
    for (const file of races) {
      const { given, plain, tests } = read(file.replace('challenges.yaml', 'question.yaml')).conditions.flow;
      assert.ok(given && plain && tests.fail.length > 0 && tests.pass.length > 0, file);
    }
  });

  for (const [id, steps] of Object.entries(read('test/design/flow/dynamodb-answers.yaml')))
    it(`${id} can be answered in DynamoDB's calls`, () => assert.match(summaryOf(id, DYNAMODB, steps), /^Safe/));

  for (const [id, store, steps, expected] of [
    ['rate-limiter', REDIS, 'n = incr used\nif n > 1 return 429', /^Safe .* without faults\.$/],
    ['rate-limiter', REDIS, 'set tokens 1\nadmit:\n  n = decr tokens\n  if n < 0 return 429', /^Safe/],
    ['rate-limiter', REDIS, 'n = get used\nif n = 1 return 429\nincr used', /both get the last token/],
    ['rate-limiter', 'db[(TiDB)]', TAKE, /^Undecided: TiDB .* label with "PostgreSQL" or "MySQL"/],
    ['rate-limiter', 'db[(MySQL)]', TAKE, /^Safe/],
    ['ride-matching', REDIS, CLAIM, /^Safe .* two faults \(crash with retry\)\.$/],
    ['ride-matching', REDIS, CLAIM.replace('nx', 'nx ex 30'), /both get the nearest driver/],
    ['ride-matching', REDIS, 'if not setnx claim :user return 409', /^Both riders are refused/],
    ['ride-matching', REDIS, 'update driver with key\nreply', /^"update driver with key" isn't a statement/],
    ['login-across-borders', REDIS, CLAIM, /both log in/],
    ['login-across-borders', DURABLE, CLAIM, /^Safe/],
    ['leaderboard', DURABLE, 'redis zincrby score 1 p1', /more points than they earned/],
    ['leaderboard', DURABLE, ADD_ONCE, /^Safe/],
    ['leaderboard', DURABLE.replace('Sorted', 'Redis sorted'), ADD_ONCE, /^Undecided: .* Even with WAIT/],
    ['leaderboard', PROFILES, ADD_ONCE, /^Safe/],
    ['leaderboard', REDIS, ADD_ONCE, /^An accepted result is missing/],
    ['leaderboard', DURABLE, 'n = zscore score 1\nif n = 0 return 409', /^Only one of the two/],
    ['leaderboard', REDIS, 'zincrby board 1 p1', /no sorted set "board"\. Use "score"/],
    ['leaderboard', REDIS, 'zincrby score 1', /is incomplete\. .* zincrby KEY VALUE NAME/],
    ['leaderboard', REDIS, 'del score', /is a sorted set/],
    ['product-catalog', REDIS, 'return 200', /^No search index can keep/],
  ])
    it(`${id}, ${store}: ${steps}`.replace(/\n */g, ' ⏎ '), () => assert.match(summaryOf(id, store, steps), expected));
});
