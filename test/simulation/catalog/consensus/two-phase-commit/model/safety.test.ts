// @tag slow
import { seeds } from '#harness/seeds.ts';
import { assertSafe } from '../../../models/hunts.ts';
import { hunt } from './campaign.ts';

describe('two-phase commit under faults', () => {
  it('decides every transaction, and never in two ways, in faulted runs', () => assertSafe(hunt, seeds(500)));
});
