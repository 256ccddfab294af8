/** The interview panel: questions without stages, the deep dive, the review and a conversation. */
import { interviewContract } from '../../../src/shared/contract/interview.ts';
import type { Decision } from '../../../src/shared/contract/questions.ts';
import { arrow, box, DRAWING } from './designs.ts';
import { feedback, question, results } from './questions.ts';

const to = (current: number) => ({ current, answer: null, feedback: null });
const script = (state, steps) => ({
  panel: 'interview',
  contract: interviewContract,
  state: { topicId: 't', title: 'Raft', endsAt: null, ...to(0), ...state },
  results,
  steps,
});

const going = { isOver: false, level: 'mid' as const, missed: [], toJudge: [] };
const over = (changes: Partial<Decision>, rest: object = {}) => ({
  interview: {
    ...going,
    isOver: true,
    decision: {
      level: 'mid',
      grade: 'hire',
      points: null,
      needed: 2,
      of: 3,
      reasons: [],
      ...changes,
    } satisfies Decision,
    ...rest,
  },
});
const result = (headline: string, isFine: boolean) => ({ headline, isFine, details: 'Seen.', hasRun: !isFine });
const runs = { tryouts: [], progress: null, gap: null, canRun: false };
const said = (['interviewer', 'candidate', 'run'] as const).map((from) => ({ from, text: `By ${from}.`, sketch: '' }));
const talk = (changes: object = {}) => ({
  conversation: { said, isAnswering: false, problem: null, models: [{ id: 'A', name: 'Ada' }], model: 'A', ...changes },
});

const brief = {
  load: '9 req/s',
  operations: ['Buy: 9 req/s'],
  goals: ['no order lost'],
  failures: ['a store crashes'],
};
const dive = (id: string, step: object, notice = '') => ({
  walkthrough: {
    id,
    change: '',
    design: 'good',
    drawing: {
      ...DRAWING,
      boxes: ['Fans', 'Till', 'Books'].map((label) => box(label[0], label, 'service')),
      arrows: ['FT', 'TB'].map(([from, to]) => arrow(from, to)),
    },
    links: ['FT', 'TB'].map(([from, to]) => ({ from, to, waits: true })),
    brief,
    sizes: ['Till needs 2 servers.'],
    notice,
    step,
  },
});
const walk = (answer: object | null) =>
  dive('buy', {
    kind: 'walk',
    position: 2,
    total: 2,
    operation: { title: 'Buy: 9 req/s', path: ['F', 'T'], hops: [{ from: 'F', to: 'T' }] },
    questions: [{ id: 'keep', text: 'Who keeps it?', options: [{ id: 'B', label: 'The books' }], answer }],
  });
const followUp = (predicted: string | null, seen: object | null, problem: object) =>
  dive('alone', { kind: 'follow-up', question: 'It crashes?', boxes: ['B'], prediction: { predicted, seen }, problem });
const probing = (id: string, step: object, rest = {}) => ({
  probing: {
    id,
    title: 'Races',
    lines: [],
    step: { question: 'How?', options: [], canHint: false, ...step },
    design: '',
    report: null,
    ...rest,
  },
});
const choice = { kind: 'choice', options: ['A lock', 'A queue'].map((text) => ({ id: text, text })) };
const hidden = { statement: null, remedy: null };
const seen = { impact: 'errors', text: 'All fail.', foresight: 'wrong', hasRun: true };
const scorecard = {
  reason: 'It is alone.',
  areas: [
    { area: 'requirements', rating: null, evidence: [], practice: 'Ask.' },
    {
      area: 'failures',
      rating: 'weak',
      evidence: [{ text: 'Alone.', outcome: 'missed', source: 'checked' }],
      practice: 'Copy.',
      exercise: { kind: 'lesson', topicId: 'replication' },
    },
    {
      area: 'trade-offs',
      rating: 'strong',
      evidence: [{ text: 'Weighs.', outcome: 'met', source: 'self' }],
      practice: 'Go on.',
    },
  ],
  foreseen: ['The cache.'],
  helped: ['The store.'],
  remarks: ['It is slow.'],
};

const report = {
  headline: '2 challenges: 1 held and 1 unsolved.',
  caveat: 'The rest is unread.',
  challenges: [
    { id: 'hot', title: 'The hot row', defining: true, standing: 'unsolved', fact: '94% failed.', hasRun: true },
    { id: 'slow', title: 'The slow bank', defining: false, standing: 'held', fact: 'None failed.', hasRun: false },
  ],
  estimates: [{ ask: 'Writes', given: '7 /s', right: false, because: 'So.' }],
  miscalculations: [],
  expected: 'Splits the row.',
  next: { text: 'Hot keys.', exercise: { kind: 'lesson', topicId: 'sharding' } },
  comparisons: [{ title: 'API', own: 'GET /stuff', model: '<p>POST /orders</p>' }],
};

export const interview = script(
  {
    interview: going,
    questions: [
      question('design', {
        design: '',
        brief,
        estimates: ['Writes', 'Reads', 'Size'].map((ask) => ({ ask, unit: '/s' })),
      }),
      question('short-answer'),
    ],
  },
  [
    ['then it has a clock', { endsAt: 61_000 }],
    'click Start with users',
    'click Mermaid text',
    'fill Your design as = bad',
    'fill Your design as = good; fill Your answer = Shard.; fill Reads = 7',
    ['click Answer', { ...to(1), ...walk(null) }],
    ['choose Who keeps it? = The books', walk({ option: 'B', source: 'model' })],
    'click .figure-box[data-box=F]; press ArrowRight Enter ArrowRight Enter; audit',
    ['click Confirm', followUp(null, null, hidden)],
    ["click Users don't notice; audit; click Predict", followUp('none', null, hidden)],
    ['then it has run', followUp('none', seen, { ...hidden, statement: 'Alone.' })],
    'click Watch the run',
    ['click Give me a hint', followUp('none', seen, { statement: 'Alone.', remedy: 'Copy it.' })],
    'audit; fill Or defend = Cheap.; click Keep it',
    'click Fix the drawing; click Mermaid text; fill Your design as = bad',
    ['click Hand it in', dive('unreadable', { kind: 'unreadable', why: 'No arrows.' })],
    ['click Go on without', { walkthrough: undefined, endsAt: 60_000 }],
    [
      'fill Your answer = Yes.; click Compare',
      {
        ...over({}, { toJudge: [0, 1] }),
        endsAt: 0,
        answer: { kind: 'text', text: 'Yes.' },
        feedback: feedback(null, {
          estimates: [true, false, null].map((right) => ({
            ask: `Is ${right}`,
            given: right === null ? null : '7',
            right,
            because: 'So.',
          })),
          mistakes: [{ answer: 'One box', why: 'It fails.', design: { index: 2, outcome: 'It misses.' } }],
        }),
        runs: { ...runs, progress: { done: 1, total: 4, doing: 'Crash' } },
        reader: { models: [{ id: 'A', name: 'Ada' }], isReading: false, problem: null },
      },
    ],
    ['click Cancel', { runs: { ...runs, gap: 'Not run.', canRun: true } }],
    [
      'click Run it',
      {
        runs: {
          ...runs,
          tryouts: [
            { change: '', summary: 'Fine.', results: [result('Goal', true)] },
            {
              change: 'Twice',
              summary: 'Bad.',
              results: [result('Held', true), result('Slow', false)],
            },
          ],
        },
      },
    ],
    'click Twice; click Open the run: Slow; click Run this mistake; click .review-link:last-of-type',
    'choose Position = Principal; click What is sent; click Ask Ada; click Try again; click Another interview',
    [
      'then it is hopeless',
      over({ grade: 'strong-no-hire', reasons: ['It loses data.'] }, { missed: [{ question: 1, lines: ['Retries'] }] }),
    ],
    ['then it has a scorecard', over({ grade: 'no-hire', scorecard })],
    'audit; click Open the lesson',
    ['then it is open', over({ grade: 'borderline' })],
    ['then it is judged', over({ grade: 'no-hire', points: 1.5 }, { record: said })],
    ['then it had no design', { interview: { ...going, isOver: true }, runs: undefined }],
    ['then it had challenges', { report }],
    'audit; click Open the lesson; click Compare answers; audit',
    ['then a model can talk', { report: undefined, interview: going, ...to(0), ...talk({ said: [] }) }],
    ['click Talk with Ada', talk({ isAnswering: true })],
    ['click Stop', talk({ problem: 'No quota.' })],
    'click Try again',
    ['fill Your answer = How many?; click Send', talk({ said: said.slice(0, 2) })],
    'click Let the interviewer answer; click Finish',
    ['then a deep dive begins', { conversation: undefined, ...probing('open', { kind: 'open' }) }],
    ['fill Your answer = One by one.; press Control+Enter', probing('said', choice, { isReading: true })],
    ['then it is read', probing('said', { ...choice, reading: { option: 'A lock', quote: 'One by one.' } })],
    'audit; click No, something else; click A queue',
  ],
);
