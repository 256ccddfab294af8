// @tag slow
import assert from 'node:assert/strict';
import { decodeRunLink } from '#simulation/workers/run-link.ts';
import { call } from './context.ts';

describe("an assistant's search of a protocol", () => {
  it('finds what a flaw breaks, and tells the run with a link', async () => {
    const { text, structured } = await call('dsim_search_states', {
      simulation: 'raft',
      parameters: { flaw: 'forgets-its-vote-in-a-crash' },
      bounds: { commands: 0, 'maximal-term': 1 },
    });
    assert.equal(structured.verdict, 'violated');
    assert.match(text, /\nBounds: servers 3, commands 0, maximal-term 1, [^]* crashes\n[^]*\nViolated:\n/);
    assert.equal(decodeRunLink(/run\?(\S+)$/.exec(text)[1]).session.type, 'raft');
  });

  it('is undecided if it was cut short', async () => {
    const report = { outcome: 'undecided', headline: 'The search ran out of time.', details: [] };
    const search = () => ({ ended: Promise.resolve({ report, found: null }) });
    const { structured } = await call('dsim_search_states', { simulation: 'raft' }, undefined, { search });
    assert.equal(structured.verdict, 'undecided');
  });

  it('lists the flaws after a wrong guess, and takes one word as a value', async () => {
    const answer = (flaw: string) => call('dsim_search_states', { simulation: 'raft', parameters: { flaw } });
    assert.match((await answer('other')).text, /There are none, .*votes-for-whoever-asks/);
    assert.match((await answer('none } until 1s')).text, /^parameters\.flaw: A value is one word/);
  });
});
