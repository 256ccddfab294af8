import assert from 'node:assert/strict';
import { boxOffice, open, TEXT } from '../box-office.ts';

const run = (kind, utilization?) => ({
  id: kind,
  kind,
  numbers: {},
  boxes: [{ id: 'db', utilization }],
  choices: [],
  traffic: [],
});
const dive = (id) => ({ id, kind: 'dive', dive: id });
const RACE = { id: 'race', kind: 'race' };

describe('what the design stage announces', () => {
  async function viewWith(challenges, minutes = 45) {
    const context = await boxOffice();
    const [scenario] = context.set.questions;
    // A flow would add a race.
    const flow = challenges.includes(RACE) ? scenario.question.conditions.flow : undefined;
    const question = { ...scenario.question, challenges, conditions: { ...scenario.question.conditions, flow } };
    const dives = challenges.filter(({ kind }) => kind === 'dive');
    const { send, view } = open({ ...context, set: { ...context.set, dives, questions: [{ ...scenario, question }] } });
    send({ kind: 'begin', format: { mode: 'mock', minutes } });
    for (const stage of ['requirements', 'estimates'])
      send({ kind: 'endStage', work: { stage, text: TEXT, numbers: ['40'], design: '' } });
    return view();
  }
  const outlookWith = async (...args) => (await viewWith(...args)).stages.outlook.join(' ');

  it("has none of the conditions' load, goals and failures, which no challenge runs", async () =>
    assert.equal((await viewWith([run('load')])).questions[0].brief, undefined));

  it("says that a drawing isn't run if only deep dives follow", async () =>
    assert.match(await outlookWith([dive('a')]), /Nothing runs on your drawing/));

  it('announces only the search if only a race follows', async () =>
    assert.match(await outlookWith([RACE]), /Then we'll search your steps for races\.$/));

  it('names only the challenges that fit into the time', async () => {
    const challenges = [run('load'), dive('a'), dive('b'), run('incident')];
    assert.match(await outlookWith(challenges), /put load on it and make a part of it fail/);
    assert.doesNotMatch(await outlookWith(challenges, 35), /make a part of it fail/);
  });

  it('mentions the cost of servers only if too many can fail', async () => {
    assert.match(await outlookWith([run('load', { atLeast: 0.7 })]), /cost money/);
    assert.doesNotMatch(await outlookWith([run('load', { below: 0.9 })]), /cost money/);
  });
});
