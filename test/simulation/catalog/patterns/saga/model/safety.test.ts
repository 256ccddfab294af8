// @tag slow
import { seeds } from '#harness/seeds.ts';
import { assertSafe } from '../../../models/hunts.ts';
import { hunt } from './campaign.ts';

describe('a saga, under faults', () => {
  it('charges only for shipped orders, and finishes every order', () => assertSafe(hunt, seeds(500)));
});
