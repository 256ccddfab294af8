import assert from 'node:assert/strict';
import { partsOf } from './designs.ts';

/** The boxes that hold connections, each with their number. */
function heldIn(drawing, settings = {}) {
  const parts = Object.values(partsOf(drawing, { users: { connections: 100 }, ...settings }));
  return parts.filter(({ clients }) => clients.count > 0).map(({ box, clients }) => `${box.id} ${clients.count}`);
}

describe('the open connections of users', () => {
  it('are divided among the connection servers, past proxies and other servers', () => {
    const drawing = 'users -> lb -> a:connection-server, lb -> b:connection-server, lb -> api';
    assert.deepEqual(heldIn(drawing), ['a 50', 'b 50']);
  });

  it('end at the first servers, even if a connection server is behind those', () => {
    assert.deepEqual(heldIn('users -> lb -> api -> sockets:connection-server, lb -> b:service'), ['api 50', 'b 50']);
  });

  it('end at a connection server that has no limit', () => {
    assert.deepEqual(heldIn('users -> a:connection-server -> api', { a: { connectionLimit: Infinity } }), ['a 100']);
  });

  it('are held by nobody if only managed services are in the way', () => {
    assert.deepEqual(heldIn('users -> gateway -> function -> table'), []);
  });

  it('add up over the groups of users that reach a box', () => {
    const drawing = 'users -> api, others:users -> api, others -> b:service';
    assert.deepEqual(heldIn(drawing, { others: { connections: 30 } }), ['api 115', 'b 15']);
  });

  it('reconnect with the backoff of the users who hold them', () => {
    const settings = { users: { connections: 100, backoff: 7 }, others: { backoff: 8 }, api: { backoff: 9 } };
    assert.equal(partsOf('users -> api, others:users -> api', settings).api.clients.backoff, 7);
  });
});
