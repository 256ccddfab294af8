// @tag slow
import { seeds } from '#harness/seeds.ts';
import { assertSafe } from '../../../models/hunts.ts';
import { hunt } from './campaign.ts';

describe('a change of the ring, under faults', () => {
  it('never leaves an owner without its copies, and always ends', () => assertSafe(hunt, seeds(60)));
});
