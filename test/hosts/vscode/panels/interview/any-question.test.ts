// @tag slow
import assert from 'node:assert/strict';
import { listFinishedRounds } from '#hosts/vscode/storage/lists.ts';
import { samplePack } from '../../../../course/pack/deep-dives/sample.ts';
import { learnerWith, signal } from '../kinds.ts';

const DESIGN = 'flowchart LR\n  users --> api[API] --> db[(PostgreSQL)]\n  api --> pay[Stripe]';
const BLANK = { prompt: '', load: '', p99: '', dives: [], minutes: 45, design: '' };
const POSED = { prompt: 'Design a kiosk. It sells tea.', minutes: 45 };

describe('an interview about any question', () => {
  const subject = { interview: 'design', posed: BLANK };
  let learner, panel;
  beforeEach(async () => {
    learner = await learnerWith(samplePack({}, { defaults: { rate: 100, jobs: 'jobs' } }));
    panel = await learner.open(subject);
  });
  afterEach(() => panel.dispose());

  const endStages = async (...stages: string[]) => {
    for (const stage of stages) await panel.methods.endStage({ stage, text: 'So.', numbers: [], design: DESIGN });
  };
  const move = async (made: object) =>
    panel.methods.move({ step: (await panel.state()).challenge.id, move: made, design: DESIGN });
  const finishWithoutDives = async () => {
    await endStages('requirements', 'estimates', 'design');
    await move({ kind: 'pass' });
    await endStages('wrap-up');
  };

  it('offers its deep dives after the design, and asks the chosen one', async () => {
    await panel.methods.pose(POSED);
    await endStages('requirements', 'estimates');
    assert.equal((await panel.state()).challenge, undefined);
    await endStages('design');
    panel = await learner.open(subject, JSON.parse(JSON.stringify(panel.restoreData())));
    const [first] = (await panel.state()).challenge.task.step.options;
    await assert.rejects(move({ kind: 'pick', id: 'unknown' }), /doesn't answer/);
    await move({ kind: 'pick', id: first.id });
    assert.equal((await panel.state()).challenge.title, first.text);
  });

  it('stays at its form until it has a question', async () => {
    await assert.rejects(panel.methods.pose({ ...POSED, prompt: ' ' }), /no question yet/);
    assert.ok((await panel.state()).posing);
  });

  it('has the stages, and keeps its prompt after a reload', async () => {
    await panel.methods.pose(POSED);
    panel = await learner.open(subject, JSON.parse(JSON.stringify(panel.restoreData())));
    const { posing, stages, questions } = await panel.state();
    assert.deepEqual([posing, stages.stage], [undefined, 'requirements']);
    assert.match(questions[0].prompt, /It sells tea/);
  });

  it('tests nothing, and ends with the whiteboard and the nearest solution', async () => {
    await panel.methods.pose({ ...POSED, prompt: 'Design a mail sender.' });
    await finishWithoutDives();
    const { report, unlisted } = await panel.state();
    await panel.methods.runOnWhiteboard(null);
    await panel.methods.readNearest(null);
    assert.deepEqual([report.tests, typeof unlisted.nearest, learner.opened[0]], [[], 'string', DESIGN]);
    assert.match(learner.opened[1], /\/mail$/);
    assert.equal(listFinishedRounds(learner.documents)[0].title, 'Design a mail sender');
    assert.equal((await panel.methods.again(null)).posing.prompt, 'Design a mail sender.');
  });

  it('offers the list of solutions if a scenario only shares a word with the question', async () => {
    await panel.methods.pose({ ...POSED, prompt: 'Design an elevator for a tall tower. Its janitor gets a mail.' });
    await finishWithoutDives();
    await panel.methods.readNearest(null);
    assert.deepEqual([(await panel.state()).unlisted, learner.opened], [{ nearest: null }, ['the list of solutions']]);
  });

  it('keeps the incidents that 0.9.0 has stored, without their replays', async () => {
    const approach = { answers: {}, paths: {}, mechanisms: [] };
    const result = { outcome: 'held', fact: 'Fast.', notes: [], costs: [] };
    const broken = {
      id: 'failover',
      kind: 'incident',
      title: 'PostgreSQL loses a node',
      subject: 'Failover',
      variant: 0,
      standing: 'unsolved',
      fact: 'Lost.',
      run: { text: DESIGN, approach },
    };
    panel = await learner.open(subject, {
      version: 5,
      set: { since: 1, posed: { ...BLANK, ...POSED, load: '200', p99: '500 ms', design: DESIGN }, questions: [] },
      steps: [{ kind: 'challenges' }, { kind: 'review' }],
      answers: { '1/own': { kind: 'text', text: 'Tea.', numbers: [], design: DESIGN } },
      design: DESIGN,
      challenges: [broken],
      open: {
        kind: 'trial',
        id: 'slow-dependency',
        variant: 0,
        approach,
        isHinted: false,
        attempts: [{ text: DESIGN, approach, result }],
      },
    });
    await move({ kind: 'pass' });
    const { report, answer } = await panel.state();
    assert.deepEqual(
      report.tests.map(({ paragraphs, hasRun }) => [...paragraphs, hasRun]),
      [
        ['Lost.', false],
        ['It held, but was only a demonstration. Fast.', false],
      ],
    );
    assert.deepEqual([answer.design, report.takeaways[0].replay], [DESIGN, undefined]);
    await assert.rejects(panel.methods.replay({ id: 'failover' }, signal), /can't be repeated/);
  });
});
