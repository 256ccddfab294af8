import assert from 'node:assert/strict';
import { parseCondition } from '../../../exercises/core/topics/dynamodb-consistency/exercises/conditional-counter/tests/conditions.ts';
import {
  applyUpdate,
  parseUpdate,
} from '../../../exercises/core/topics/dynamodb-consistency/exercises/conditional-counter/tests/updates.ts';

const item = { n: 2, text: 'abc', set: new Set(['a']), list: [1, 2, 3], map: { 'a-1': 1 } };
const placeholders = {
  ExpressionAttributeNames: { '#k': 'a-1' },
  ExpressionAttributeValues: { ':1': 1, ':2': 2, ':a': 'a', ':set': new Set(['a']), ':list': [9], ':SS': 'SS' },
};
const holds = (text: string) => parseCondition(text, placeholders)(item);
const update = (text: string) => applyUpdate(parseUpdate(text, placeholders), item);

describe("the box office's DynamoDB expressions", () => {
  for (const [condition, expected] of Object.entries({
    'n = :2 OR n = :1 AND n = :1': true,
    '(n = :2 or n = :1) and n = :1': false,
    'NOT n = :1 AND n = :1': false,
    'n BETWEEN :1 AND :2 AND n IN (:1, :2)': true,
    'n > :2 OR n < :2 OR n >= :a': false,
    'missing <> :1': true,
    'missing <= :1 OR missing = missing OR attribute_exists(constructor)': false,
    'map.#k = list[0] AND size(list) > :2 AND set = :set': true,
    'contains(text, :a) AND contains(set, :a) AND contains(list, :2)': true,
    'begins_with(text, :a) AND attribute_type(set, :SS) AND attribute_not_exists(map.b)': true,
  }))
    it(`${condition} is ${expected}`, () => assert.equal(holds(condition), expected));

  for (const [expression, changed] of Object.entries({
    'SET n=n-:1, old = n': { n: 1, old: 2 },
    'set v = if_not_exists(v, :1) + :2 add n :1': { v: 3, n: 3 },
    'SET list = list_append(:list, list), map.#k = :2': { list: [9, 1, 2, 3], map: { 'a-1': 2 } },
    'REMOVE list[0], list[1], map.#k': { list: [3], map: {} },
  }))
    it(expression, () => assert.deepEqual(update(expression), { ...item, ...changed }));

  it('remove a set that has become empty', () => assert.ok(!('set' in update('DELETE set :set'))));

  it('say what is wrong', () => {
    assert.throws(() => holds('n > 0'), /a placeholder such as :n, but found “0”/);
    assert.throws(() => holds('n - :1 > :1'), /no arithmetic/);
    assert.throws(() => holds('n = :2 OR n = :x'), /:x isn’t among/);
    assert.throws(() => update('SET missing.a = :1'), /should hold a doesn’t exist/);
    assert.throws(() => update('SET v = v + :1'), /Use if_not_exists/);
    assert.throws(() => update('SET map = :1, map.a = :1'), /two actions change map.a/);
  });
});
