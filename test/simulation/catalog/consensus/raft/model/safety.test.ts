// @tag slow
import { sampleSize } from '#harness/sample.ts';
import { assertSafe } from '../../../models/hunts.ts';
import { hunt } from './campaign.ts';

describe('Raft under faults', () => {
  it('keeps its properties after every event, and makes progress when faults stop, with any options', () =>
    assertSafe(hunt, sampleSize(1_000)));
});
