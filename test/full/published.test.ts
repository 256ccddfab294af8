import assert from 'node:assert/strict';
import { roundMeasurement } from '../../src/simulation/measurement/published/experiment.ts';
import { experiments } from '../../src/simulation/measurement/published/measurements/all.ts';
import { compare, countMisses, countRows, resultOf } from '../../src/simulation/measurement/published/results.ts';
import { storedResults } from '../../src/simulation/measurement/published/stored.ts';
import { tables } from '../../src/simulation/measurement/published/tables/all.ts';
import { recordCampaign } from '../harness/campaign.ts';

describe('published numbers, in full', () => {
  it('are within their tolerances, and match the stored ones', () => {
    const measured = experiments.map((experiment) => {
      const [full, check] = [experiment.samples.full, experiment.samples.check].map((samples) =>
        roundMeasurement(experiment.measure(samples)),
      );
      return resultOf(experiment, experiment.samples.full, full!, check!.quantities);
    });
    const compared = compare(tables, measured, '');
    const stored = storedResults();
    const changed = measured
      .filter((result, index) => JSON.stringify(result) !== JSON.stringify(stored.experiments[index]))
      .map(({ id }) => id);
    recordCampaign({
      campaign: 'Published numbers: figures within their tolerance',
      count: countRows(compared),
      unit: 'figures',
      // Seeds count from 0 in each experiment, so the largest sample determines the last seed.
      seeds: [0, Math.max(...experiments.filter(({ unit }) => unit !== 'jobs').map(({ samples }) => samples.full)) - 1],
      failures: countMisses(compared),
      remarks: `${experiments.length} experiments; ${changed.length === 0 ? 'all as stored' : `not as stored: ${changed.join('; ')}`}`,
    });
    assert.deepEqual(changed, [], 'run `npm run validate`, and look at what has changed');
    assert.equal(countMisses(compared), 0);
  });
});
