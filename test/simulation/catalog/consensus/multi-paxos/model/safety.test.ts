// @tag slow
import { seeds } from '#harness/seeds.ts';
import { assertSafe } from '../../../models/hunts.ts';
import { hunt } from './campaign.ts';

describe('Multi-Paxos under faults', () => {
  it('keeps its promises, and makes progress after the faults', () => assertSafe(hunt, seeds(200)));
});
