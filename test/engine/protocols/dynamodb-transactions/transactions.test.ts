import assert from 'node:assert/strict';
import { Application } from '../../../../src/engine/protocols/dynamodb-transactions/client.ts';
import { parseCall } from '../../../../src/engine/protocols/dynamodb-transactions/commands.ts';
import { itemsOn, pendingOn } from '../../../../src/engine/protocols/dynamodb-transactions/item-leader.ts';
import type {
  TransactionMessage,
  TransactionNote,
} from '../../../../src/engine/protocols/dynamodb-transactions/messages.ts';
import { TransactionSafety } from '../../../../src/engine/protocols/dynamodb-transactions/properties.ts';
import {
  transactionSystem,
  type TransactionParameters,
} from '../../../../src/engine/protocols/dynamodb-transactions/system.ts';
import { Run } from '../../../../src/engine/sim/run.ts';
import type { Schedule } from '../../../../src/engine/sim/schedule.ts';
import { SECOND } from '../../../../src/engine/sim/time.ts';
import { transactionParameters } from '../../../../src/simulations/dynamodb-transactions/parameters.ts';
import { crash, notesIn, restart, tell } from '../runs.ts';
import { BUY } from './campaign.ts';

const [APP1, APP2, COORDINATOR, LEADER3] = [0, 1, 2, 5];

interface Options {
  readonly parameters?: Partial<TransactionParameters>;
  readonly seconds?: number;
}

function runOf(schedule: Schedule, { parameters, seconds = 5 }: Options = {}): Run<TransactionMessage> {
  const run = new Run({
    system: transactionSystem({
      ...transactionParameters({}),
      latency: { kind: 'constant', value: 10_000 },
      ...parameters,
    }),
    seed: 1,
    schedule,
    monitor: () => new TransactionSafety(),
  });
  run.advanceUntil(seconds * SECOND);
  return run;
}

const notes = <Kind extends TransactionNote['note']>(run: Run<TransactionMessage>, kind: Kind) =>
  notesIn<TransactionNote, Kind>(run as never, kind);
const answers = (run: Run<TransactionMessage>) => notes(run, 'answered').map(({ by, result }) => `${by}: ${result}`);
const nodesOf = (run: Run<TransactionMessage>) => run.at(run.steps).nodes;
const stored = (run: Run<TransactionMessage>) =>
  Object.fromEntries(
    nodesOf(run).flatMap(({ disk }) => Object.entries(itemsOn(disk)).map(([key, { value }]) => [key, value])),
  );

describe('a transaction in DynamoDB', () => {
  it('writes nothing if a condition fails, and names the item', () => {
    const run = runOf([tell(100, APP1, 'put seat ben'), tell(500, APP1, BUY)]);
    assert.deepEqual(answers(run), ['app1: done', 'app1: TransactionCanceledException [ConditionalCheckFailed, None]']);
    assert.deepEqual(stored(run), { seat: 'ben' });
  });

  it('makes single writes of its items fail meanwhile, but no single reads', () => {
    const run = runOf([tell(100, APP1, BUY), tell(105, APP2, 'put seat ben'), tell(105, APP2, 'get seat')]);
    assert.deepEqual(answers(run), ['app2: TransactionConflictException', 'app2: seat nothing', 'app1: done']);
  });

  it('costs twice as much, even if it is cancelled', () => {
    const PUTS = 'put seat anna, put payment anna';
    const answersWith = (write: number, ...commands: readonly string[]) =>
      answers(
        runOf(
          commands.map((command, place) => tell(100 + place, APP1, command)),
          { parameters: { itemBytes: 1_500, throughput: { read: 1, write } } },
        ),
      );
    // Two items of two units each.
    assert.match(answersWith(4, `batch ${PUTS}`).join(), /done/);
    assert.match(answersWith(8, `transact ${PUTS}`).join(), /done/);
    assert.match(answersWith(7, `transact ${PUTS}`).join(), /ProvisionedThroughputExceeded/);
    assert.match(
      answersWith(8, 'transact put seat anna if ben, put payment anna', 'put basket anna').join(),
      /ProvisionedThroughputExceededException/,
    );
  });

  it('is refused as a whole if the table lacks units', () => {
    const run = runOf([tell(100, APP1, BUY)], { parameters: { throughput: { read: 1, write: 3 } } });
    assert.deepEqual(answers(run), [
      'app1: TransactionCanceledException [ProvisionedThroughputExceeded, ProvisionedThroughputExceeded]',
    ]);
    assert.deepEqual(stored(run), {});
  });

  it('is finished after a crash of its coordinator, or of a leader that has accepted it', () => {
    for (const node of [COORDINATOR, LEADER3]) {
      for (let at = 105; at <= 160; at += 5) {
        const run = runOf(
          [tell(100, APP1, BUY), crash(at, node), restart(1_000, node), tell(3_000, APP2, 'put seat ben')],
          { seconds: 6 },
        );
        const written = notes(run, 'wrote').filter(({ task }) => task !== null);
        assert.ok(written.length === 0 || written.length === 2, `a crash of node ${node} after ${at} ms`);
        assert.deepEqual(run.violations, []);
        assert.ok(nodesOf(run).every(({ disk }) => Object.keys(pendingOn(disk)).length === 0));
      }
    }
  });
});

describe('a batch in DynamoDB', () => {
  const parameters = { throughput: { read: 1, write: 3 } };
  const PUTS = tell(100, APP1, 'batch put a 1, put m 2, put z 3, put d 4');

  it('writes as many items as there are units for, and returns the rest', () => {
    const run = runOf([PUTS], { parameters });
    assert.deepEqual(answers(run), ['app1: done, UnprocessedItems: d']);
    assert.deepEqual(stored(run), { a: '1', m: '2', z: '3' });
  });

  it('reads as many items as there are units for, and returns the rest', () => {
    const run = runOf([PUTS, tell(500, APP1, 'batch get z, get a, get m')], { parameters });
    assert.deepEqual(answers(run)[1], 'app1: z 3, UnprocessedKeys: a m');
  });

  it('fails only if it could do nothing at all', () => {
    const run = runOf([PUTS, tell(110, APP2, 'batch put b 1, put c 2')], { parameters });
    assert.deepEqual(answers(run), ['app2: ProvisionedThroughputExceededException', 'app1: done, UnprocessedItems: d']);
  });

  it('returns an item that has a pending transaction', () => {
    const run = runOf([tell(100, APP1, BUY), tell(105, APP2, 'batch put seat ben, put basket ben')]);
    assert.deepEqual(answers(run), ['app2: done, UnprocessedItems: seat', 'app1: done']);
  });
});

describe("an application's command", () => {
  it('is understood with any spacing', () => {
    assert.deepEqual(parseCall('  transact  put seat anna if nothing ,put payment 7 '), {
      mode: 'transaction',
      actions: [
        { op: 'put', key: 'seat', value: 'anna', condition: 'nothing' },
        { op: 'put', key: 'payment', value: '7', condition: null },
      ],
    });
  });

  it('is refused if it makes no sense', () => {
    assert.throws(() => parseCall('put seat'), /understands "get KEY"/);
    assert.throws(() => parseCall('get seat, get payment'), /after "transact" or "batch"/);
    assert.throws(() => parseCall('transact get seat, put payment 7'), /either reads or writes/);
    assert.throws(() => parseCall('batch get seat, get seat'), /only once/);
  });

  it('leaves an application without its old answers after a restart', () => {
    const run = runOf([tell(100, APP1, 'get seat'), crash(101, APP1), restart(102, APP1)]);
    const { life } = nodesOf(run)[APP1]!;
    assert.ok(life instanceof Application && life.state.answer === null);
  });
});
