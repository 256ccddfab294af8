import assert from 'node:assert/strict';
import { challengeOf, setUp, target, traffic } from '../challenges/small.ts';
import { duty, judge, openIn } from './shop.ts';

const FIND = duty('find', 'finds the products', { operations: ['browse'], words: ['elasticsearch'] });
const FED = 'u[Users] --> api[API] --> k[Kafka] --> i[Indexer] --> e[Elasticsearch]';
const judged = (drawing, more = {}) => judge(drawing, { responsibilities: [FIND], ...more });
const isAsked = (...input) => openIn(judged(...input)).includes('path browse');

describe('a read', () => {
  it('can’t get its data through a queue that only feeds the store', () =>
    assert.equal(
      judged(FED).questions.find(({ id }) => id === 'path browse').text,
      '"browse" can\'t get its data through Kafka, which only feeds Elasticsearch. Does it have another path there?',
    ));

  it('can’t on a path that the candidate has confirmed, or through a change stream', () => {
    assert.ok(isAsked(FED, { paths: { browse: ['u', 'api', 'k', 'i', 'e'] } }));
    assert.ok(isAsked(FED.replace('Kafka', '(MySQL)')));
  });

  it('can with an arrow of its own', () => assert.ok(!isAsked(`${FED}\napi --> e`)));

  it('can wait its turn in a queue that names it, or that has a way back', () => {
    assert.ok(!isAsked(FED.replace('--> k', '-- browse --> k')));
    assert.ok(!isAsked(`${FED}\ni --> r[[Reply queue]] --> api`));
  });
});

describe('a challenge', () => {
  const obstacleFor = (does, box, drawing = FED) =>
    setUp(
      challengeOf(
        [{ ...target('index', [box]), words: ['elasticsearch', 'indexer'] }],
        [traffic('search', 5, ['index'], { does })],
      ),
      drawing,
    ).obstacle;

  it('runs no read through such a queue', () =>
    assert.match(
      obstacleFor('reads', 'database'),
      /^“search” can’t get its data through Kafka, which only feeds Elasticsearch\./,
    ));

  it('runs a write through it, and a read that a worker answers', () =>
    assert.deepEqual([obstacleFor('writes', 'database'), obstacleFor('reads', 'server')], [undefined, undefined]));
});
