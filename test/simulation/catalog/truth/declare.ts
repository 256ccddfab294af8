/** Declares the quick sample of an auditor's runs. `test/full/narration.test.ts` is the campaign. */
import assert from 'node:assert/strict';
import { seeds } from '#harness/seeds.ts';
import { sampleSize } from '#harness/sample.ts';
import { auditRun } from './audit.ts';

const RUNS = 20;

export function itIsTrueInFreePlay(auditors) {
  for (const auditor of auditors)
    it(`${auditor.simulator}: shows only what its trace confirms`, async () => {
      for (let seed = 1; seed <= sampleSize(seeds(RUNS)); seed++) {
        const { report } = await auditRun(auditor, seed);
        if (report) assert.fail(report);
      }
    });
}
