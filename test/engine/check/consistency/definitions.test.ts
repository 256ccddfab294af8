// @tag second-half
import assert from 'node:assert/strict';
import type { RegisterHistory, RegisterValue } from '#engine/check/consistency/register-history.ts';
import { Random } from '#engine/sim/random.ts';
import { many } from '../kit.ts';
import { compare, COMPARED } from './comparison.ts';
import { allHistories, randomHistory } from './histories.ts';

const REPEATED: readonly RegisterValue[] = [1, 2];
/** The least number of violations to expect from models that few small histories violate. */
const MIN_VIOLATIONS: Readonly<Record<string, number>> = {
  'read-your-writes': 10,
  'monotonic-reads': 5,
  'monotonic-writes': 1,
  'writes-follow-reads': 25,
};

function assertTold(model: string, { held, broken }: ReturnType<typeof compare>): void {
  assert.ok(held > 100 && broken >= (MIN_VIOLATIONS[model] ?? 50), `${model}: ${held} held, ${broken} broken`);
}

describe('consistency models, against their definitions tried over every order', () => {
  for (const model of COMPARED) {
    it(`${model}: all histories of up to four operations by up to three processes on two keys`, () => {
      assertTold(model, compare(model, histories(4)));
    });

    it(`${model}: all histories of up to three operations whose values are 1 and 2, and 400 random ones of five`, () => {
      compare(model, histories(3, REPEATED));
      assertTold(model, compare(model, sampled('repeated', REPEATED)));
    });

    it(`${model}: 400 random histories of five operations, some of unknown outcome`, () => {
      assertTold(model, compare(model, sampled('distinct')));
    });
  }
});

function* histories(most: number, values?: readonly RegisterValue[]): Generator<RegisterHistory> {
  for (let operations = 1; operations <= most; operations++)
    yield* allHistories({ operations, processes: 3, ...(values && { values }) });
}

function sampled(label: string, values?: readonly RegisterValue[]): RegisterHistory[] {
  const space = { operations: 5, processes: 3, ...(values && { values }) };
  return many(400, (seed) => randomHistory(Random.fromSeed(seed).split(label), space));
}
