// @tag slow
import { seeds } from '#harness/seeds.ts';
import { assertSafe } from '../../../models/hunts.ts';
import { hunt } from './campaign.ts';

describe('a bank on events, under faults', () => {
  it('keeps every promise, and finally answers everything', () => assertSafe(hunt, seeds(2_000)));
});
