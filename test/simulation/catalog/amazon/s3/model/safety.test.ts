// @tag slow
import { seeds } from '#harness/seeds.ts';
import { assertSafe } from '../../../models/hunts.ts';
import { hunt } from './campaign.ts';

describe('an S3 bucket, under faults', () => {
  it('keeps its promises', () => assertSafe(hunt, seeds(60)));
});
