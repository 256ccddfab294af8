/** What the store and the network make of a TypeScript solution's values. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { request, resultOf, sourceGrader } from '../support.ts';

const NODE = `import assert from 'node:assert';
export class Node {
  compared = 0;
  changed = [];
  constructor(private context) {}
  onStart() {
    const { id, store } = this.context;
    VALUES.forEach((value, index) => {
      if (id === 0) return this.context.send(1, { index, value });
      store.set('key', value);
      this.compare(index, store.get('key'));
    });
  }
  onMessage(from, { index, value }) { this.compare(index, value); }
  compare(index, value) {
    this.compared++;
    try { assert.deepStrictEqual(value, VALUES[index]); } catch (error) { this.changed.push(error.message); }
  }
  inspect() { return [this.compared, this.changed]; }
}`;

describe('the values of a solution in TypeScript', () => {
  const grader = sourceGrader({ reuse: true });
  after(() => grader.dispose());

  it('come back from the store and from a message', async () => {
    const key = fc.constantFrom('$', 'v', '1', 'kind', 'a"b', '李');
    const anything = fc.anything({ key, maxDepth: 3, withBigInt: true, withDate: true, withMap: true, withSet: true });
    const values = await fc.sample(anything, { seed: 1, numRuns: 100 });
    const trip = `trip: (t) => {
      let seen;
      t.simulate({ nodes: 2, process: 'Node', until: 100, check: ({ inspect }) => void (seen = inspect(1)) });
      t.expect.equal(seen, [200, []], 'Every value comes back as it was.');
    },`;
    const { state, actual } = resultOf(
      await grader.grade(request(`const VALUES = ${fc.stringify(values)};\n${NODE}`, trip)),
      'trip',
    );
    assert.equal(actual ?? state, 'passed');
  });

  it('are named if the code throws after one has lost its class', async () => {
    const code = `class Cart { size() { return 0; } }
      export function copy(store) { store.set('cart', new Cart()); return store.get('cart'); }
      export const size = (store) => copy(store).size();`;
    const verdict = await grader.grade(
      request(
        code,
        `throws: (t) => void t.learner.call('size', t.learner.store),
         differs: (t) => t.expect.equal(t.learner.call('copy', t.learner.store), 1, 'copy'),`,
      ),
    );
    assert.match(resultOf(verdict, 'throws').message, /a stored or sent Cart comes back as a plain .* \(index\.ts:2\)/);
    assert.doesNotMatch(resultOf(verdict, 'differs').message, /Cart/);
  });
});
