// @tag slow
import { seeds } from '#harness/seeds.ts';
import { assertSafe } from '../../../models/hunts.ts';
import { hunt } from './campaign.ts';

describe('Paxos under faults', () => {
  it('chooses one value, and lets everybody learn it, in runs with faults', () => assertSafe(hunt, seeds(500)));
});
