// @tag slow
import assert from 'node:assert/strict';
import { sampleSize } from '#harness/sample.ts';
import { fuzz } from './fuzz.ts';

describe('the compiler of scenarios', () => {
  it('handles any text, and reports mistakes at positions within it', async () => {
    const count = sampleSize(2_000);
    const { compiled } = await fuzz(count, 20_261_124);
    // Some of the texts are still scenarios.
    assert.ok(compiled > 0.025 * count && compiled < 0.95 * count, `${compiled} compile`);
  });
});
