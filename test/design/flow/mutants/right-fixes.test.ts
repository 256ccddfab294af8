// @tag slow
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { withSteps } from '#design/drawing/reading/flow-blocks.ts';
import { examineTask } from '#design/flow/examine.ts';
import { corePack } from '../../../course/pack/loaded.ts';
import { listRaces } from './races.ts';

async function summaryOf(race: string, steps: string): Promise<string> {
  const { effect, answers } = listRaces(await corePack()).find(({ name }) => name === race);
  const { summary, problems } = examineTask(withSteps(answers[0].drawing, steps), effect);
  return [summary, ...problems.map(({ message }) => message)].join(' ');
}

describe('a built-in race', () => {
  for (const [race, fixes] of Object.entries(parse(readFileSync(new URL('right-fixes.yaml', import.meta.url), 'utf8'))))
    for (const [index, steps] of fixes.entries())
      it(`accepts right fix ${index + 1} of ${race}`, async () => assert.match(await summaryOf(race, steps), /^Safe/));

  it('fails a fix in which the refused fan holds the seat', async () => {
    const steps = `hold:
  begin
  select holder from seat where id = 1 for update
  update seat set holder = :user where id = 1
  commit
  if holder is not null return 409`;
    assert.match(await summaryOf('design-scenarios/ticket-booking/same-seat', steps), /somebody else is its holder/);
  });
});
