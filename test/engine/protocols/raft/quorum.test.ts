import assert from 'node:assert/strict';
import {
  difference,
  isJoint,
  isMember,
  isQuorum,
  majority,
  membersOf,
  quorumsMeet,
  quorumValue,
  sorted,
} from '../../../../src/engine/protocols/raft/quorum.ts';

const digits = (text: string) => Array.from(text, Number);
/** '012 34' is the joint configuration of the groups 0, 1, 2 and 3, 4. */
const groups = (text: string) => text.split(' ').map(digits);

/** Every set of five servers, and every configuration of one or two of them. */
const SETS = Array.from({ length: 32 }, (_, bits) => digits('01234').filter((server) => (bits >> server) & 1));
const SINGLE = SETS.slice(1).map((group) => [group]);
const ALL = [...SINGLE, ...SINGLE.flatMap((old) => SINGLE.map((next) => [...old, ...next]))];

describe('quorums', () => {
  it('are majorities', () => assert.deepEqual(digits('0123456789').map(majority), digits('1122334455')));

  it('need more than half of every group', () => {
    for (const configuration of ALL)
      for (const servers of SETS) {
        const isMost = (group: number[]) => 2 * group.filter((each) => servers.includes(each)).length > group.length;
        assert.equal(isQuorum(configuration, servers), configuration.every(isMost), configuration.join(' '));
      }
  });

  it("don't exist without members", () => {
    assert.deepEqual([isQuorum([], []), isQuorum([], [0, 1, 2]), isQuorum([[]], [])], [false, false, false]);
    assert.equal(quorumValue([], Int32Array.of(7, 7, 7)), 0);
    assert.deepEqual([quorumsMeet([], [[0]]), quorumsMeet([[0]], [])], [false, false]);
  });

  it('have reached the highest value at which the servers that have it are a quorum', () => {
    for (const values of ['12345', '99123', '77700', '50309', '98171', '98112'].map(digits))
      for (const configuration of ALL) {
        const having = (value: number) => digits('01234').filter((server) => values[server]! >= value);
        const highest = Math.max(...values.filter((value) => isQuorum(configuration, having(value))));
        assert.equal(quorumValue(configuration, Int32Array.from(values)), highest, configuration.join(' '));
      }
  });
});

describe('configurations', () => {
  it('list their members', () => {
    const joint = groups('014 12');
    const members = digits('01234').filter((server) => isMember(joint, server));
    assert.deepEqual([sorted([3, 1, 3, 2]), membersOf(joint), members], groups('123 0124 0124'));
    assert.deepEqual([[], [[0]], [[0], [1]]].map(isJoint), [false, false, true]);
  });

  it('count the servers in which they differ', () => {
    const differs = (one: number[], other: number[]) => (each: number) => one.includes(each) !== other.includes(each);
    for (const one of SETS)
      for (const other of SETS)
        assert.equal(difference(one, other), digits('01234').filter(differs(one, other)).length);
  });

  it('only overlap if every two quorums do, and always for single groups', () => {
    const quorumsOf = (configuration: number[][]) => SETS.filter((servers) => isQuorum(configuration, servers));
    const sample = [...SINGLE, ...ALL.filter((_, place) => place % 23 === 0)];
    for (const one of sample)
      for (const other of sample) {
        const rivals = quorumsOf(other);
        const meet = quorumsOf(one).every((own) => rivals.every((rival) => own.some((each) => rival.includes(each))));
        if (quorumsMeet(one, other) || !(isJoint(one) || isJoint(other)))
          assert.equal(quorumsMeet(one, other), meet, JSON.stringify([one, other]));
      }
  });

  it('overlap with a joint configuration that includes them', () => {
    const joint = groups('012 34');
    for (const group of joint) assert.ok(quorumsMeet([group], joint) && quorumsMeet(joint, [group]));
  });
});
