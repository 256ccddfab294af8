// @tag slow
import { seeds } from '#harness/seeds.ts';
import { assertSafe } from '../../../models/hunts.ts';
import { hunt } from './campaign.ts';

describe('a transaction in DynamoDB, under faults', () => {
  it('keeps its promises', () => assertSafe(hunt, seeds(200)));
});
