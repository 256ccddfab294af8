// @tag slow
import assert from 'node:assert/strict';
import { sampleSize } from '#harness/sample.ts';
import { fuzzServices } from './fuzz.ts';

describe('the language server', () => {
  it('answers every request about any text, with positions within the text', async () => {
    const { formatted, fixes } = await fuzzServices(sampleSize(600), 20_261_124);
    assert.ok(formatted > 0 && fixes > sampleSize(100), `${formatted} formatted, ${fixes} fixes`);
  });
});
