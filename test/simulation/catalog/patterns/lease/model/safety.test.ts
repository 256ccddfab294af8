// @tag slow
import { seeds } from '#harness/seeds.ts';
import { assertSafe } from '../../../models/hunts.ts';
import { hunt } from './campaign.ts';

describe('a lock with leases and fencing, under faults', () => {
  it('loses no update, and finishes all work, in runs with faults', () => assertSafe(hunt, seeds(500)));
});
