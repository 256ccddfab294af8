// @tag slow
import assert from 'node:assert/strict';
import { collectMistakes, returningQuestions } from '#course/mistakes/record.ts';
import { questionsOf } from '#course/practice/topic-question.ts';
import { topicsOf } from '#course/practice/syllabus.ts';
import { recordPuzzleFailure, hasOnlyPlayed, levelKey } from '#course/progress/levels.ts';
import { puzzlesOf } from '#course/pack/levels.ts';
import { recordAnswer, recordGrade, setItemDone, NO_PROGRESS, questionKey } from '#course/progress/progress.ts';
import { unsafeOf } from '#course/interview/challenges/record.ts';
import { withSteps } from '#design/drawing/reading/flow-blocks.ts';
import { examineTask } from '#design/flow/examine.ts';
import { corePack } from '../pack/loaded.ts';
import { DAY, noon } from '../practice/topics.ts';

const BOOK = `book:
  begin
  insert into booking values (:request_id, 'held') on conflict do nothing
  if rows = 0 return 201
  update inventory set taken = taken + 1 where night in (:arrival, :arrival + 1) and taken < allotment
  if rows < 2 return 409
  commit`;
const PAY = `pay:
  update booking set status = 'confirmed' where id = 'b1' and status != 'expired'
  if rows = 0 return 409
  call stripe charge, idempotency key 'b1'`;
const CHECK_THEN_BOOK = `book:
  select taken from inventory where night = 2
  if taken = 2 return 409
  update inventory set taken = taken + 1 where night in (:arrival, :arrival + 1)
  insert into booking values (:request_id, 'held')`;
const CHARGE_THEN_CONFIRM = `pay:
  call stripe charge, idempotency key 'b1'
  update booking set status = 'confirmed' where id = 'b1' and status != 'expired'`;

describe('the record of mistakes', () => {
  let pack, topics;
  before(async () => void (topics = topicsOf([(pack = await corePack())])));

  const scenario = (id = 'hotel-booking') => questionsOf(topics).find(({ question }) => question.questionId === id);
  const mock = (day, panel, { id, ...rest } = {}) => {
    const { topic, question } = scenario(id);
    const set = { questions: [{ packId: 'core', topicId: topic.topicId, questionId: question.questionId }] };
    return { at: noon + day * DAY, kind: 'design', title: 'Hotel', panel: { set, ...panel }, ...rest };
  };
  const race = (standing, more = {}) => {
    const { id, kind, title, subject } = scenario().question.challenges.find((each) => each.kind === 'race');
    return { challenges: [{ id, kind, title, subject, defining: true, variant: 0, standing, fact: '', ...more }] };
  };
  const BROKEN = { mistake: 'Sold twice.' };
  const open = (past, progress = NO_PROGRESS) => collectMistakes({ progress, past }, [pack]);
  const asked = (past, progress, now) => returningQuestions(open(past, progress), progress, now);

  for (const [steps, store, questionId, advice = /^Store the booking/] of [
    [[CHECK_THEN_BOOK, PAY], 'Postgres', 'saleor-oversells'],
    [[BOOK, CHARGE_THEN_CONFIRM], 'Postgres', 'woocommerce-cancels-paid-order'],
    [[BOOK, PAY.replace(/, idem.*/, '')], 'Postgres', 'key-saved-after-the-charge'],
    [[BOOK.replace('return 201', 'return 409'), PAY], 'Postgres', 'retry-finds-its-own-seat'],
    [[BOOK, PAY], 'Postgres with 1 replica', 'bid-lost-in-a-failover', /^A failover lost a write/],
  ] as const)
    it(`brings a broken race back as the flow question on its bug: ${questionId}`, () => {
      const design = withSteps(
        `flowchart LR\nusers[Users] --> api[API] --> db[(${store})] & stripe[Stripe]\n`,
        steps.join('\n'),
      );
      const report = examineTask(design, scenario().question.conditions.flow);
      const [{ practice, fix }] = open([mock(0, race('unsolved', { ...BROKEN, unsafe: unsafeOf(design, report) }))]);
      assert.deepEqual([report.verdict, practice.question.questionId], ['unsafe', questionId]);
      assert.match(fix, advice);
    });

  it('brings a message that a crash lost back as the flow question on acknowledging too early', () => {
    const { question } = scenario('notifications');
    const steps =
      "notify:\n  insert into notification values (:id, 'sent') on conflict do nothing\n  if rows = 1: call mail email";
    const design = withSteps('flowchart LR\nu[Users] --> api[API] --> db[(Postgres)] & mail[SendGrid]\n', steps);
    const unsafe = unsafeOf(design, examineTask(design, question.conditions.flow));
    const [{ practice }] = open([
      mock(0, race('unsolved', { ...BROKEN, id: 'crash', unsafe }), { id: 'notifications' }),
    ]);
    assert.equal(practice.question.questionId, 'ack-before-the-work');
  });

  for (const [bug, steps, questionId, words] of [
    [
      'lost',
      'if rows = 0 return 200\n  call provider charge, idempotency key :request_id',
      'announce-every-order',
      /doesn't prove/,
    ],
    ['repeated', 'call provider charge', 'key-saved-after-the-charge', /idempotency key/],
  ] as const)
    it(`brings a charge that was ${bug} back as the flow question ${questionId}`, () => {
      const design = withSteps(
        'flowchart LR\nu[Users] --> api[API] --> db[(Postgres)] & provider[Stripe]\n',
        `pay:\n  insert into orders values (:request_id) on conflict do nothing\n  ${steps}`,
      );
      const unsafe = unsafeOf(design, examineTask(design, scenario('slow-payments').question.conditions.flow));
      const panel = race('unsolved', { ...BROKEN, id: 'pay-again', unsafe });
      const [{ practice, fix }] = open([mock(0, panel, { id: 'slow-payments' })]);
      assert.equal(practice.question.questionId, questionId);
      assert.match(fix, words);
    });

  it('brings each wrong count or rate back as the calculation that its challenge names', () => {
    const named = questionsOf(topics).flatMap(({ question: { questionId, challenges = [] } }) =>
      challenges.filter(({ sizing }) => sizing).map((challenge) => ({ questionId, challenge })),
    );
    assert.ok(named.length > 0);
    for (const { questionId, challenge } of named) {
      const panel = race('unsolved', { ...BROKEN, id: challenge.id, kind: challenge.kind, isMiscalculated: true });
      const [{ practice, fix }] = open([mock(0, panel, { id: questionId })]);
      const { topic, question } = practice;
      assert.deepEqual({ fix, practice: { topic: topic.topicId, question: question.questionId } }, challenge.sizing);
      assert.equal(question.kind, 'number', questionId);
    }
  });

  it('leaves the calculation that went wrong out of the fix', () => {
    const [{ fix }] = open([mock(0, race('unsolved', { ...BROKEN, arithmetic: 'It had to do 9.' }))]);
    assert.match(fix, /^Store the booking/);
  });

  it('asks nothing for an incident that names no question, and keeps the topic that it names', () => {
    const panel = race('unsolved', { ...BROKEN, id: 'dies', kind: 'incident', subject: 'Failover' });
    const after = (challenges) =>
      open([mock(0, panel, { challenges })]).map((each) => [each.topic?.topicId, each.practice]);
    assert.deepEqual(after([{ id: 'dies', topic: 'raft' }]), [['raft', undefined]]);
    assert.deepEqual(after([]), [[undefined, undefined]]);
  });

  it('brings each built-in load and incident back as the question that it names', () => {
    const named = questionsOf(topics).flatMap(({ question: { questionId, challenges = [] } }) =>
      challenges.filter(({ practice }) => practice).map((challenge) => ({ questionId, challenge })),
    );
    assert.ok(named.length > 0);
    for (const { questionId, challenge } of named) {
      const panel = race('unsolved', { ...BROKEN, id: challenge.id, kind: challenge.kind });
      const [{ practice }] = open([mock(0, panel, { id: questionId })]);
      assert.deepEqual({ topic: practice.topic.topicId, question: practice.question.questionId }, challenge.practice);
    }
  });

  it('keeps a challenge until it is right the first time, two days later and unguided', () => {
    const after = (...later) => open([mock(0, race('fixed when asked', BROKEN)), ...later]).length;
    const held = race('held');
    assert.deepEqual(
      [after(), after(mock(1, held)), after(mock(2, held, { isGuided: true })), after(mock(2, race('not checked')))],
      [1, 1, 1, 1],
    );
    assert.equal(after(mock(2, held)), 0);
  });

  it("asks a mock's question once, and again only if that goes wrong", () => {
    const past = [mock(0, race('unsolved', BROKEN))];
    const [{ topic, question }] = asked(past, NO_PROGRESS, noon);
    const after = (right, at) =>
      asked(past, recordAnswer(NO_PROGRESS, questionKey(topic, question), right, at), noon + 2);
    assert.deepEqual(
      [after(true, noon - 1), after(true, noon + 1), after(false, noon + 1)].map((each) => each[0]?.mistake.kind),
      ['challenge', undefined, 'question'],
    );
  });

  it('keeps a missed question after a second try, and asks it on the next day', () => {
    const { topic, question } = questionsOf(topics)[1];
    const key = questionKey(topic, question);
    const retried = recordAnswer(recordAnswer(NO_PROGRESS, key, false, noon), key, true, noon + 1);
    assert.deepEqual(
      [open([], retried), asked([], retried, noon + 2), asked([], retried, noon + DAY)].map(({ length }) => length),
      [1, 0, 1],
    );
    assert.deepEqual(open([], recordAnswer(retried, key, true, noon + DAY)), []);
  });

  it('has a wrong estimate, with a calculation to practice, and no empty one', () => {
    const estimating = (numbers) => ({ stages: { asked: [], ended: [{ stage: 'estimates', numbers }] } });
    const [{ kind, practice }, ...others] = open([mock(0, estimating([String(1e15)]))]);
    assert.deepEqual(
      [kind, practice.topic.topicId, practice.question.kind, others],
      ['estimate', 'estimation', 'number', []],
    );
    assert.deepEqual([open([mock(0, estimating([]))]), open([mock(0, estimating(['no number']))])], [[], []]);
  });

  it('has a puzzle from a failed attempt until it is solved, and that leaves a newcomer new', () => {
    const [level] = puzzlesOf(topics);
    const tried = recordPuzzleFailure(NO_PROGRESS, levelKey(level), noon);
    assert.deepEqual(
      open([], tried).map(({ kind, topic, practice }) => [kind, topic, practice]),
      [['puzzle', level.topic, undefined]],
    );
    assert.deepEqual(
      [open([], setItemDone(tried, levelKey(level), true, noon)), hasOnlyPlayed(tried, level)],
      [[], true],
    );
  });

  it('has one mistake for an unsolved exercise that fails several cases', () => {
    const { packId, topicId, exerciseId, cases } = topics.flatMap(({ exercises }) => exercises)[0];
    const key = { kind: 'exercise', packId, topicId, itemId: exerciseId };
    const results = cases.map(({ id }, index) => ({ id, state: index === 0 ? 'passed' : 'failed' }));
    const progress = recordGrade(
      NO_PROGRESS,
      key,
      cases.map(({ id }) => id),
      results,
      noon,
    );
    assert.deepEqual(
      open([], progress).map((each) => [each.kind, each.topic.topicId, each.practice]),
      [['exercise', topicId, undefined]],
    );
  });

  it("skips what it can't read", () =>
    assert.deepEqual(
      open([mock(0, { challenges: [1], stages: null, answers: 2 }), { ...mock(0, {}), panel: null }]),
      [],
    ));
});
