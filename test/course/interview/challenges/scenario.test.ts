import assert from 'node:assert/strict';
import { agendaOf } from '../../../../src/course/interview/challenges/scenario.ts';
import { boxOffice, open, TEXT } from '../box-office.ts';

const LOAD = { id: 'sale', kind: 'load', numbers: {}, boxes: [], choices: [], traffic: [], estimate: 'rate' };

describe('the agenda of a scenario', () => {
  async function estimatedRateAfter(typed) {
    const context = await boxOffice();
    const [scenario] = context.set.questions;
    const questions = [{ ...scenario, question: { ...scenario.question, challenges: [LOAD] } }];
    const { send, interview } = open({ ...context, set: { ...context.set, questions } });
    send({ kind: 'begin', format: { mode: 'mock', minutes: 45 } });
    for (const stage of ['requirements', 'estimates'])
      send({ kind: 'endStage', work: { stage, text: TEXT, numbers: [typed], design: '' } });
    return agendaOf(interview()).challenges[0].run.estimatedRate;
  }

  it('gives a load the rate that the candidate has estimated, and never the right answer', async () => {
    assert.equal(await estimatedRateAfter('25'), 25);
    assert.equal(await estimatedRateAfter(''), undefined);
  });
});
