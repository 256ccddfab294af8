import assert from 'node:assert/strict';
import { Random } from '../../../src/engine/sim/random.ts';
import { NONE } from '../../../webviews/simulation/space-time/columns.ts';
import { History } from '../../../webviews/simulation/space-time/history.ts';
import { destinationOf } from '../../../webviews/simulation/space-time/navigation.ts';
import { spansBetween } from '../../../webviews/simulation/space-time/spans.ts';
import { faultyHistory, historyOf, pageOf } from './histories.ts';

const MESSAGES = `0 start 0; 0 start 1; 10 timer 0 tick; 10 send 0 ^2 >1 @20 ping; 10 duplicate 0 ^3 >1 @30 ping
  20 deliver 1 ^3; 20 send 1 ^5 >0 @40 pong; 20 lose 1 ^6; 25 partition -1; 30 deliver 1 ^4`;

describe('the history of a run in the panel', () => {
  it('knows both ends of each message', () => {
    const { columns } = historyOf(2, MESSAGES);
    const ends = [3, 4, 6].map((send) => columns.endOf(send));
    const otherEnds = [5, 9, 7, 3, 2].map((id) => columns.otherEndOf(id));
    assert.deepEqual({ ends, otherEnds }, { ends: [5, 9, 7], otherEnds: [3, 4, 6, 5, NONE] });
    assert.deepEqual([columns.originOf(4), columns.arrivalOf(4)], [3, 30]);
    assert.deepEqual([columns.targetOf(6), columns.labelOf(6)], [0, 'pong']);
  });

  it('knows when a delayed message arrives, delayed once or more, and where it was lost', () => {
    const history = historyOf(
      2,
      `0 start 0; 10 send 0 ^0 >1 @20 ping; 10 send 0 ^0 >1 @25 ping
      15 delay -1 ^1 @50; 16 delay -1 ^2 @65; 18 delay -1 ^1 @80; 30 drop -1 ^2`,
    );
    const { columns } = history;
    assert.deepEqual(
      [columns.arrivalOf(1), columns.endOf(1), columns.arrivalOf(2), columns.endOf(2)],
      [80, NONE, 65, 6],
    );
    const inFlight = (from: number) => {
      const found: number[] = [];
      history.flights.between(from, from, (send) => found.push(send) > 0);
      return found;
    };
    assert.deepEqual([40, 70].map(inFlight), [[1, 2], [1]]);
    history.append(pageOf('0 deliver 1', { from: 7, origin: 80, causes: [6] }));
    assert.deepEqual([columns.endOf(1), columns.otherEndOf(7)], [7, 1]);
    assert.deepEqual([70, 81].map(inFlight), [[1], []]);
  });

  it('accepts only the next page', () => {
    const history = historyOf(2, MESSAGES);
    assert.throws(() => history.append(pageOf(MESSAGES)), /begins at 0; the next one expected is 10/);
  });

  it('is the same whatever the pages are', () => {
    const [one, other] = [faultyHistory('raft', 5, 1_500, 5_000).history, faultyHistory('raft', 5, 1_500, 1).history];
    assert.deepEqual(one.spans, other.spans);
    for (let id = 0; id < one.columns.length; id++) {
      for (const read of ['timeOf', 'markOf', 'lineOf', 'placeOf', 'labelOf', 'causeOf', 'endOf'] as const)
        assert.equal(one.columns[read](id), other.columns[read](id), `${read}(${id})`);
    }
  });

  it('finds exactly the messages in flight', () => {
    const { columns, flights } = faultyHistory('raft', 6, 3_000, 50).history;
    const random = Random.fromSeed(6);
    const endTime = (send: number): number =>
      columns.endOf(send) === NONE ? Infinity : Math.max(columns.timeOf(columns.endOf(send)), columns.arrivalOf(send));
    for (let sample = 0; sample < 200; sample++) {
      const from = random.integer(columns.until);
      const to = from + random.integer(sample % 2 === 0 ? 5_000 : 2_000_000);
      const found: number[] = [];
      flights.between(from, to, (send) => found.push(send) > 0);
      const all = Array.from({ length: columns.sends.length }, (_, position) => columns.sends.at(position));
      assert.deepEqual(
        found,
        all.filter((send) => columns.timeOf(send) <= to && endTime(send) >= from),
      );
    }
  });

  it('knows how long nodes were down or paused, and the network was cut', () => {
    const events = '0 start 0; 5 pause 0; 8 crash 0; 9 partition -1; 12 restart 0; 15 heal -1; 20 pause 0';
    const [follower, links] = [{ role: 'follower', badge: 'F' }, [{ from: 0, to: 1 }]];
    const { spans } = historyOf(2, events, {
      roles: [follower, { role: '', badge: '' }].map((role, place) => ({ event: 2 * place, node: 0, ...role })),
      cuts: [links, []].map((cut, place) => ({ event: 3 + 2 * place, links: cut })),
    });
    const between = (start: number, end: number) =>
      spansBetween(spans.statuses[0]!, start, end).map(({ status, from, to }) => `${status} ${from} to ${to}`);
    assert.deepEqual(between(0, 40), ['paused 5 to 8', 'crashed 8 to 12', 'paused 20 to Infinity']);
    assert.deepEqual([between(9, 19), between(13, 19)], [['crashed 8 to 12'], []]);
    assert.deepEqual(between(30, 40), ['paused 20 to Infinity']);
    assert.deepEqual([spans.roles[0], spans.cuts], [[{ from: 0, to: 8, ...follower }], [{ from: 9, to: 15, links }]]);
  });

  describe('moving by keyboard', () => {
    const { columns } = historyOf(2, MESSAGES);
    const moves = (way: Parameters<typeof destinationOf>[2], ...starts: number[]) =>
      starts.map((from) => destinationOf(columns, from, way));

    it('visits all events, and stops at the ends', () => {
      assert.deepEqual([...moves('next', NONE, 4, 9), ...moves('previous', 4, 0)], [0, 5, null, 3, null]);
      assert.equal(destinationOf(new History(2).columns, NONE, 'next'), null);
    });

    it('goes along a line, and to the other end of a message', () => {
      assert.deepEqual([...moves('later', 1, 9), ...moves('earlier', 5)], [5, null, 1]);
      assert.deepEqual(moves('other-end', 3, 5, 2), [5, 3, null]);
    });

    it('finds the nearest event in time on the neighboring lines', () => {
      assert.deepEqual([...moves('line-after', 0, 2, 9), ...moves('line-before', 9, 2)], [1, 5, 8, 4, null]);
    });
  });
});
