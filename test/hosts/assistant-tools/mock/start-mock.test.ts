import assert from 'node:assert/strict';
import { call, readWhole } from '../context.ts';

async function modeOf(settings: object) {
  const { text } = await call('dsim_start_mock', { question: 'ticket-booking', ...settings });
  return /This is a (\w+) interview/u.exec(text)?.[1];
}

describe("the start of an assistant's mock", () => {
  it('is guided only if the user asks for it', async () =>
    assert.deepEqual([await modeOf({}), await modeOf({ guided: true })], ['mock', 'guided']));

  it('is guided only in a design or a behavioral round', async () =>
    assert.deepEqual(
      [await modeOf({ round: 'behavioral', guided: true }), await modeOf({ round: 'project', guided: true })],
      ['guided', 'mock'],
    ));

  for (const [minutes, lasts, stories] of [
    [10, 10, 1],
    [45, 45, 4],
    [60, 20, 2],
  ])
    it(`asks for ${stories} stories in ${lasts} minutes, if a behavioral round is to last ${minutes}`, async () => {
      const text = await readWhole(await call('dsim_start_mock', { round: 'behavioral', minutes }));
      assert.equal(text.match(/^- Ask: /gmu).length, stories);
      assert.ok(text.includes(`${lasts} of ${lasts} minutes`));
    });

  it('asks about each wanted principle, if no length is given', async () => {
    const principles = ['Ownership', 'Dive Deep', 'Frugality'];
    const text = await readWhole(await call('dsim_start_mock', { round: 'behavioral', principles }));
    assert.equal(text.match(/^- Ask: /gmu).length, 3);
  });

  it("refuses a behavioral round's length for a design", async () =>
    assert.match((await call('dsim_start_mock', { question: 'chat', minutes: 10 })).text, /Choose 35, 45 or 60/u));
});
