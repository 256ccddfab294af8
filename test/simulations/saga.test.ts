import assert from 'node:assert/strict';
import { createSession } from '../harness/sessions.ts';

describe('the simulation of a saga', () => {
  it('shows every order of a customer, however many there are', async () => {
    const { elements } = await createSession('saga', { customers: 1, orders: 10 }).seek({ time: 20_000_000 });
    assert.deepEqual(
      elements.operations.map(({ label }) => label),
      Array.from({ length: 10 }, (_, place) => `order c1-${place + 1}`),
    );
  });
});
