import assert from 'node:assert/strict';
import { arrowsIn, design, ORDER, READ, run } from '../designs.ts';

/** The requests of the clients who reconnect to `api`. Their calls time out, which puts them into the notes. */
function herdsIn(drawing, requests, settings = {}) {
  const all = { users: { rate: 0, connections: 100, keys: 2 }, api: { timeout: 1_000 }, ...settings };
  const { notes } = run(design(drawing, all, { requests }), 0.3, '0 db crash, 0 api crash, 0.01 api restart');
  return notes.filter(({ note }) => note === 'timed-out').map(({ request }) => request);
}

describe('clients who reconnect to a server', () => {
  it('make the first kind of read that has calls there', () => {
    const local = { ...READ, way: arrowsIn('users -> api') };
    const herds = herdsIn('users -> api -> db', [ORDER, local, READ, READ]);
    assert.deepEqual(new Set(herds.map(({ kind }) => kind)), new Set([2]));
  });

  it('ask for the keys of the users who hold the connections', () => {
    const herds = herdsIn('others:users -> api, users -> api -> db', [READ], { others: { rate: 0, keys: 1e9 } });
    assert.equal(new Set(herds.map(({ key }) => key)).size, 2);
  });
});
