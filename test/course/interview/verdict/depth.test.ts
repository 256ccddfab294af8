import assert from 'node:assert/strict';
import { depthEvidence, depthInWords, depthLimits } from '../../../../src/course/interview/verdict/depth.ts';

const dive = (rating: string, changes = {}) => ({
  title: 'Hot keys',
  topic: 'caching',
  rating,
  depth: 3,
  independence: 'asked',
  answers: [],
  hints: [],
  ...changes,
});
const [STRONG, SOLID, WEAK] = ['strong', 'solid', 'weak'].map((rating) => dive(rating));
const safe = (help: string) => ({ help, report: { verdict: 'safe', summary: 'It holds.' } });
const UNSAFE = { help: 'question', report: { verdict: 'unsafe', summary: 'Sold twice.', failure: {} } };

describe('the limits that follow-up questions put on a verdict', () => {
  const limitsOf = (probed, level) => [...depthLimits({ dives: [], hasClarified: true, ...probed }, level)];

  for (const [name, probed, level, grades] of [
    ['no dives', {}, 'principal', []],
    ['a single dive that is weak', { dives: [WEAK] }, 'principal', ['no-hire']],
    ['a strong dive and two weak ones', { dives: [STRONG, WEAK, WEAK] }, 'mid', ['borderline']],
    ['a weak dive one answer short', { dives: [STRONG, dive('weak', { depth: 2 })] }, 'senior', ['borderline']],
    [
      'a finished weak dive and an unfinished solid one',
      { dives: [STRONG, WEAK, { ...SOLID, depth: 2 }] },
      'senior',
      [],
    ],
    ['a solid dive and a weak one', { dives: [SOLID, WEAK] }, 'principal', ['borderline']],
    ['a flow fixed after a question', { flow: safe('question') }, 'principal', []],
    ['a flow that is eventually right', { flow: { report: { verdict: 'eventually right' } } }, 'senior', []],
    [
      'an unsafe flow after its counterexample',
      { flow: { ...UNSAFE, help: 'counterexample' } },
      'principal',
      ['no-hire'],
    ],
    [
      'no flow steps, a weak dive and no clarifying question',
      { flow: {}, dives: [WEAK], hasClarified: false },
      'mid',
      ['no-hire', 'no-hire', 'borderline'],
    ],
  ] as const)
    it(`are ${grades.join(', ') || 'none'} at ${level} level with ${name}`, () =>
      assert.deepEqual(
        limitsOf(probed, level).map(({ grade }) => grade),
        grades,
      ));

  it('name only the weak dives', () => {
    const dives = [dive('weak', { title: 'Retries' }), dive('solid', { title: 'Queues' }), WEAK];
    assert.match(limitsOf({ dives }, 'mid')[0].reason, /questions: “Retries” and “Hot keys”\.$/);
  });
});

describe('what an offer rests on', () => {
  for (const [name, probed, start] of [
    ['the dives that were not weak', { dives: [STRONG, SOLID, WEAK] }, 'Your answers held up in 2 of 3 deep dives.'],
    ['a single dive', { dives: [SOLID] }, 'Your answers held up in 1 of 1 deep dives.'],
    ['a flow without help', { flow: safe('none') }, 'Your flow passed unprompted.'],
    ['a flow after a question', { flow: safe('question') }, "Your flow passed after the interviewer's question."],
    ['a flow after a counterexample', { flow: safe('counterexample') }, 'Your flow passed after you saw how it fails.'],
  ] as const)
    it(`names ${name}`, () =>
      assert.equal(depthInWords({ dives: [], ...probed }), `${start} The verdict doesn't rest on your free text.`));
});

describe('the evidence of a flow', () => {
  const evidenceOf = (flow, drill?) => [...depthEvidence({ flow, drill, dives: [] })][0];

  for (const [flow, outcome, text] of [
    [safe('none'), 'met', 'Your flow passed unprompted. It holds.'],
    [safe('question'), 'partly', "Your flow passed after the interviewer's question. It holds."],
    [safe('counterexample'), 'partly', 'Your flow passed after you saw how it fails. It holds.'],
    [UNSAFE, 'missed', 'Your flow is still unsafe: Sold twice.'],
    [{ report: { verdict: 'invalid' } }, 'missed', 'You gave no steps that we could check for the critical operation.'],
  ] as const)
    it(`is ${outcome} with "${text}"`, () => {
      const { isDecisive = false, ...evidence } = evidenceOf(flow);
      assert.deepEqual(
        [evidence.area, evidence.source, evidence.outcome, evidence.text, isDecisive],
        ['failures', 'checked', outcome, text, outcome === 'missed'],
      );
    });

  it('leads to the drill for the first mistake, even after a fix', () => {
    const { practice, exercise } = evidenceOf({ ...safe('question'), mistake: 'Lost.' }, { kind: 'drill' });
    assert.deepEqual([practice, exercise], ['Your flow allowed this: Lost.', { kind: 'drill' }]);
  });

  it('asks for steps if there was no mistake', () =>
    assert.equal(evidenceOf({}).practice, 'Give the steps of the critical write.'));
});

describe('the evidence of a deep dive', () => {
  const textOf = (changes) => [...depthEvidence({ dives: [dive('solid', changes)] })][0].text;

  it('follows its rating, and is decisive only if that is weak', () =>
    assert.deepEqual(
      [...depthEvidence({ dives: [STRONG, SOLID, WEAK] })].map(({ outcome, isDecisive }) => `${outcome} ${isDecisive}`),
      ['met false', 'partly false', 'missed true'],
    ));

  it("counts as a checked trade-off, and leads to the topic's lesson", () => {
    const [{ area, source, exercise }] = depthEvidence({ dives: [SOLID] });
    assert.deepEqual([area, source, exercise], ['trade-offs', 'checked', { kind: 'lesson', topicId: 'caching' }]);
  });

  it('has something to practice only after a mistake', () =>
    assert.deepEqual(
      [...depthEvidence({ dives: [WEAK, dive('solid', { mistake: 'No.' })] })].map(({ practice }) => practice),
      [undefined, 'Hot keys: No.'],
    ));

  for (const [independence, hints, words, help] of [
    ['unprompted', [], 'you needed no help', ''],
    ['asked', [], 'you solved it when asked', ''],
    ['hinted', ['A.'], 'you solved it with help', ', and had a hint'],
    ['unsolved', ['A.', 'B.'], 'it stayed unsolved', ', and had 2 hints'],
  ] as const)
    it(`says "${words}${help}"`, () =>
      assert.equal(
        textOf({ independence, hints }),
        `Hot keys: ${words}. You answered 0 of 0 follow-up questions unaided${help}.`,
      ));

  for (const [result, said, ending] of [
    ['missed', ['Wrong'], '“Wrong”'],
    ['hinted', ['Wrong', 'Right'], '“Wrong”'],
    ['hinted', ['Right'], 'unaided.'],
    ['missed', [], 'unaided.'],
  ] as const)
    it(`quotes no right answer of a weak dive: ${result} after ${said.length} attempts`, () => {
      const answers = [
        { result, said },
        { result: 'unaided', said: ['Right'] },
      ];
      assert.ok(textOf({ rating: 'weak', answers }).endsWith(ending));
    });

  it("counts the unaided answers and quotes the last, in the candidate's own words if there are any", () => {
    const answers = ['unaided', 'unaided', 'hinted'].map((result, n) => ({
      result,
      question: `Q${n}`,
      said: [`A${n}`],
    }));
    assert.match(textOf({ answers }), /2 of 3 follow-up questions unaided\. Asked “Q1” you answered “A1”$/);
    assert.match(textOf({ answers: [{ ...answers[0], quote: 'Mine' }] }), /you answered “Mine”$/);
  });
});
