// @tag slow
import { seeds } from '#harness/seeds.ts';
import { assertSafe } from '../../../models/hunts.ts';
import { hunt } from './campaign.ts';

describe('messaging, under faults', () => {
  it('handles every order, once and in order', () => assertSafe(hunt, seeds(200)));
});
