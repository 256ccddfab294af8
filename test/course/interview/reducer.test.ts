import assert from 'node:assert/strict';
import { migrate } from '../../../src/course/interview/migrate.ts';
import { pendingRun } from '../../../src/course/interview/walkthrough/pending-run.ts';
import { tryOut } from '../../../src/simulation/designs/answers/tryout.ts';
import { examineTask } from '../../../src/simulation/flows/examine.ts';
import { boxOffice, DESIGN, open, TEXT } from './box-office.ts';
import { moveOf } from './interviewee.ts';

const MINUTE = 60_000;
const MOCK = { mode: 'mock', minutes: 45 };
const BEFORE_DEPTH = ['requirements', 'estimates', 'api', 'data-model', 'design'];
const SAFE = `${DESIGN}\n%% flow\n%%   update seat in db\n%%   reply\n%% end flow`;

const end = (stage: string) => ({
  kind: 'endStage',
  work: { stage, text: TEXT, numbers: ['40'], endpoints: {}, design: DESIGN },
});

/** What a good candidate, or the host, does next. */
async function nextEvent({ interview, view }) {
  const { phase, walkthrough: round, scenario } = interview();
  const { walkthrough, probing } = view();
  const run = round && pendingRun(round);
  if (run)
    return { kind: 'ran', seen: await run.start({ tryOut: (text, conditions) => tryOut(text, conditions, () => {}) }) };
  if (walkthrough) return { kind: 'move', step: walkthrough.id, move: moveOf(walkthrough, {}) };
  if (probing) {
    const revision = { design: SAFE, report: examineTask(SAFE, scenario.question.conditions.flow) };
    return { kind: 'probe', step: probing.id, move: { kind: probing.step ? 'check' : 'next' }, revision };
  }
  if (phase.kind === 'questions') return { kind: 'answer', answer: { kind: 'text', text: TEXT, numbers: [] } };
  return phase.kind === 'stage' ? end(phase.stage) : { kind: 'goOn' };
}

describe('the reducer of an interview', () => {
  let context;
  beforeEach(async () => void (context = await boxOffice()));

  function begin(format) {
    const mock = open(context);
    mock.send({ kind: 'begin', format });
    return mock;
  }

  const reopen = (mock, later = context) =>
    open(later, migrate(JSON.parse(JSON.stringify(mock.interview().saved)), later));

  /** Stores and reopens the interview after every event. */
  async function play(format) {
    const [phases, effects] = [[], []];
    let mock = begin(format);
    for (; !mock.interview().isFinished; mock = reopen(mock)) {
      mock.send(await nextEvent(mock));
      if (phases.at(-1) !== mock.steps()[0]) phases.push(mock.steps()[0]);
      effects.push(...mock.effects.map(({ kind }) => kind));
    }
    return { phases: phases.join(' '), effects, result: mock.view().report?.headline };
  }

  it('runs a whole mock, and records it once', async () =>
    assert.deepEqual(await play(MOCK), {
      phases: 'estimates api data-model design walkthrough questions probing wrap-up review',
      effects: ['keepText', 'keepText', 'keepText', 'record', 'keepInterview'],
      result: '1 challenge: 1 held.',
    }));

  it('gives feedback after each stage of a guided round, and records no result', async () => {
    const { phases, effects } = await play({ mode: 'guided', minutes: 35 });
    assert.equal(
      phases,
      'feedback estimates feedback api feedback data-model feedback design walkthrough feedback probing feedback wrap-up review',
    );
    assert.ok(!effects.includes('record'));
  });

  it('ends a drill with its feedback', async () =>
    assert.deepEqual(await play({ mode: 'drill', stage: 'design' }), {
      phases: 'feedback',
      effects: [],
      result: undefined,
    }));

  it('ignores a second click, and the events of other phases', () => {
    const { send, interview } = begin(MOCK);
    send(end('requirements'));
    const { state } = interview();
    for (const event of [end('requirements'), { kind: 'mark', marks: [true] }, { kind: 'begin', format: MOCK }])
      send(event);
    assert.equal(interview().state, state);
  });

  for (const [minutes, turns] of [
    [26.9, 1],
    [27, 0],
  ])
    it(`has ${turns === 0 ? 'no ' : ''}room for a change if the design is handed in after ${minutes} minutes`, () => {
      const { send, interview } = begin(MOCK);
      context.now = minutes * MINUTE;
      for (const stage of BEFORE_DEPTH) send(end(stage));
      assert.equal(interview().stages.question.turns.length, turns);
    });

  it('stops the clock while it is closed', () => {
    const mock = begin(MOCK);
    context.now = MINUTE;
    const { send, view } = reopen(mock, { ...context, now: 100 * MINUTE });
    send(end('requirements'));
    assert.equal(view().stages.pace[0].spent, MINUTE);
  });

  it('interrupts a conversation for a drawing', () => {
    const { send, steps } = open({ ...context, hasModel: true });
    const said = [{ from: 'candidate', text: TEXT, sketch: DESIGN }];
    send({ kind: 'talk', conversation: { model: 'any', level: 'mid', said } });
    assert.deepEqual(steps(), ['walkthrough', 'conversation', 'questions', 'probing', 'review']);
  });
});
