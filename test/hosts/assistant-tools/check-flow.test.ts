// @tag slow
import assert from 'node:assert/strict';
import { EXAMPLE_FLOW } from '#hosts/assistant-tools/check-flow.ts';
import { localPool } from '#harness/local-pool.ts';
import { call } from './context.ts';

const check = (flow: string, pool: object = localPool()) =>
  call('dsim_check_flow', { flow }, undefined, { pool: () => pool });

describe("an assistant's check of a flow", () => {
  it('finds the race in its own example, and none once the row is locked', async () => {
    const { text, structured } = await check(EXAMPLE_FLOW);
    assert.match(text, /^Unsafe\.[^]*Ben +Writes holder: Ben +\[update seat[^]*Two guests have the same seat\./);
    assert.equal(structured.verdict, 'unsafe');
    assert.equal((await check(EXAMPLE_FLOW.replace('id = 1;', 'id = 1 for update;'))).structured.verdict, 'safe');
  });

  it('names a mistake by its line in the text that was sent', async () => {
    const { text, isError } = await check(EXAMPLE_FLOW.replace('select holder from seat', 'select holder from sofa'));
    assert.ok(isError);
    assert.match(text, /^Nothing was checked.*\nLine 6: .*sofa/);
  });

  it('passes on the notes that limit a pass', async () => {
    const flow = EXAMPLE_FLOW.replace('id = 1;', 'id = 1 for update;\n  if holder = 7 return 500');
    assert.match((await check(flow)).text, /\nNote: Line 7: /);
  });

  it('is undecided if its time is up', async () =>
    assert.equal((await check(EXAMPLE_FLOW, { assess: async () => {}, stop() {} })).structured.verdict, 'undecided'));
});
