// @tag slow
import { seeds } from '#harness/seeds.ts';
import { assertSafe } from '../../../models/hunts.ts';
import { hunt } from './campaign.ts';

describe('failure detectors, under faults', () => {
  it('finally trust everybody again', () => assertSafe(hunt, seeds(300)));
});
