import assert from 'node:assert/strict';
import { tellUntested } from '../../../../src/course/interview/report/untested.ts';

const PLANNED = [{ id: 'noon', kind: 'load', traffic: [{ name: 'order' }, { name: 'view' }] }];

describe('what a review says was never tested', () => {
  it('is everything if nothing ran', () =>
    assert.match(
      tellUntested([{ id: 'noon', kind: 'load' }, { kind: 'dive' }], PLANNED).reason,
      /Nothing ran on your drawing/,
    ));

  it('includes load if only an incident ran', () =>
    assert.match(
      tellUntested([{ id: 'noon', kind: 'incident', title: 'Outage', run: {} }], [{ ...PLANNED[0], kind: 'incident' }])
        .title,
      /^Load and races$/,
    ));

  it('is all but the operations and races that ran', () =>
    assert.deepEqual(
      tellUntested(
        [
          { id: 'noon', kind: 'load', run: {} },
          { kind: 'race', title: 'Last seat', flow: {} },
        ],
        PLANNED,
      ),
      { title: 'Outages', reason: 'This interview only tested the load of “order” and “view”, and “Last seat”.' },
    ));
});
