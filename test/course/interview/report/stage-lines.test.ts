import assert from 'node:assert/strict';
import { headlineOfMock } from '../../../../src/course/interview/past.ts';
import { listStageLines } from '../../../../src/course/interview/report/stage-lines.ts';
import { summarizeInterview } from '../../../../src/course/interview/report/summary.ts';
import { boxOffice, DESIGN, open } from '../box-office.ts';

describe("the lines for a mock's stages", () => {
  /** Writes the same text in every stage, and skips the challenges. */
  async function finish({ text = 'Fine words.', number = '40', isSpoken = false } = {}) {
    const mock = open({ ...(await boxOffice()), hasModel: true });
    mock.send({ kind: 'begin', format: { mode: 'mock', minutes: 35 } });
    if (isSpoken) mock.send({ kind: 'converse', model: 'stand-in', level: 'senior' });
    while (!mock.interview().isFinished) {
      const work = { stage: mock.steps()[0], text, numbers: isSpoken ? [] : [number], design: DESIGN };
      const step = mock.view().challenge?.id;
      if (step) mock.send({ kind: 'move', step, move: { kind: 'next' }, design: DESIGN });
      else mock.send({ kind: 'endStage', work, notes: { api: text, 'data-model': text } });
    }
    return mock;
  }

  const told = (interview) =>
    Object.fromEntries(listStageLines(interview).map(({ name, tone, facts }) => [name, `${tone}: ${facts.join()}`]));

  it('are green only for what was checked, however much was written', async () => {
    const green = listStageLines((await finish()).interview()).filter(({ tone }) => tone === 'good');
    assert.deepEqual(green, [{ name: 'Estimates', tone: 'good', facts: ['1 right'] }]);
  });

  it('count a wrong estimate, which the record keeps for the lists', async () => {
    const interview = (await finish({ number: '4000' })).interview();
    assert.deepEqual([told(interview).Estimates, interview.saved.wrongEstimates], ['failed: 1 wrong', 1]);
  });

  it('tell a skipped stage from one that may have been said aloud', async () => {
    const lineIn = async (isSpoken) => told((await finish({ text: '', isSpoken })).interview()).API;
    assert.deepEqual([await lineIn(true), await lineIn(false)], ['failed: Skipped', undefined]);
  });

  it('name each test, and are green only for one that held at once', async () => {
    const standings = ['held', 'fixed when asked', 'unsolved', 'not checked'];
    const challenges = standings.map((standing) => ({ kind: 'load', title: standing, standing }));
    const lines = told((await finish()).interview().with({ challenges }));
    assert.deepEqual(
      standings.map((title) => lines[title]),
      ['good: Held', 'mixed: Broke, then held', 'failed: Still breaks', 'unchecked: Not tested'],
    );
  });

  it("don't count an assumption as a right estimate", async () => {
    const interview = (await finish()).interview();
    const lineFor = (...estimates) =>
      told(Object.create(interview, { answers: { value: { numbers: () => ({ estimates, miscalculations: [] }) } } }))
        .Estimates;
    const assumed = { right: true, isAssumed: true };
    assert.deepEqual(
      [lineFor({ right: true }, assumed), lineFor(assumed), lineFor({ right: true }, { right: null })],
      ['good: 1 right, 1 assumed', 'unchecked: 1 assumed', 'mixed: 1 right, 1 missing'],
    );
  });

  it('give the jobs no tick, and count what is wrong with them', async () => {
    const interview = (await finish()).interview();
    const {
      jobs: [job],
    } = interview.state.walked;
    const flaw = { id: '', headline: '', details: '', followUp: '', remedy: '' };
    const lineFor = (standing, ...flaws) =>
      told(interview.with({ walked: { jobs: [{ ...job, standing }], flaws } })).Design;
    assert.deepEqual(
      [lineFor('drawn'), lineFor('unusual'), lineFor('open'), lineFor('missing', flaw)],
      ['unchecked: 1 job, by your word', 'mixed: 1 unusual choice', 'mixed: 1 job left open', 'failed: 1 flaw'],
    );
  });

  it('give no partial credit for asking none of the key questions', async () => {
    const interview = (await finish()).interview();
    const value = [{ essential: true }];
    const stages = Object.create(interview.stages, { facts: { value }, unasked: { value }, forgotten: { value } });
    assert.equal(
      told(Object.create(interview, { stages: { value: stages } })).Requirements,
      'failed: 0 of 1 key question',
    );
  });

  it('stand under the headline that the lists show, and the practice for its first gap', async () => {
    const { interview, view } = await finish({ text: '', number: '' });
    const panel = JSON.parse(JSON.stringify(interview().saved));
    const { summary, practice } = view().report;
    assert.match(summary, /^You skipped the requirements and the estimates/);
    assert.equal(`${headlineOfMock({ ...summarizeInterview(interview()), panel })}.`, summary);
    assert.deepEqual(practice.exercise, { kind: 'lesson', topicId: 'core/design-scenarios' });
  });

  for (const [markedBy, result, standing, tone] of [
    ['model', 'unaided', 'held', 'good'],
    ['self', 'unaided', 'held', 'unchecked'],
    ['self', 'unaided', 'fixed with a hint', 'mixed'],
    ['self', 'missed', 'unsolved', 'failed'],
  ])
    it(`call a deep dive ${tone} that is "${standing}" by the marks of: ${markedBy}`, async () => {
      const challenges = [{ kind: 'dive', standing, dive: { markedBy, answers: [{ result }] } }];
      assert.match(told((await finish()).interview().with({ challenges }))['Deep dives'], new RegExp(`^${tone}:`));
    });
});
