import assert from 'node:assert/strict';
import { Binding } from '../../../../../src/design/checks/challenges/binding/binding.ts';
import { challengeOf, inputOf, PLAIN, target, traffic } from '../small.ts';

describe('a drawn rate limit', () => {
  const limitsIn = (role, drawing) => {
    const load = challengeOf([target('box', [role], { rate: 50, servers: 1 })], [traffic('order', 100, ['box'])]);
    return new Binding(inputOf(load, drawing)).uses.map(({ mechanism, box, value }) => [mechanism, box.id, value]);
  };
  const named = 'u[Users] --> api["API, throttled to 40/s"] --> db[(PostgreSQL)]';

  it('counts at a target if only its label names it', () =>
    assert.deepEqual(limitsIn('server', named), [['rate-limit', 'api', 40]]));

  it('counts on the way to a target only as a setting, because a label there usually means one for each user', () => {
    assert.deepEqual(limitsIn('database', named), []);
    assert.deepEqual(limitsIn('database', `${PLAIN}\n%% api: rate limit 40/s`), [['rate-limit', 'api', 40]]);
  });
});
