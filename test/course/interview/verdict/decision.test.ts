import assert from 'node:assert/strict';
import { decide, neededOf } from '../../../../src/course/interview/verdict/decision.ts';

/** Twenty points about trade-offs, of which the first is essential. The rest stays unmarked. */
const pointsWith = (met: number, missed: number, source = 'self') =>
  Array.from({ length: 20 }, (_, place) => ({
    text: `Point ${place + 1}.`,
    isEssential: place === 0,
    area: 'trade-offs',
    verdict: place < met ? 'met' : place < met + missed ? 'missed' : null,
    source,
  }));
const estimates = (...rights: (boolean | null)[]) => rights.map((right) => ({ ask: 'Rate', given: '5', right }));
const problem = (id: string, isUnderChange = false) => ({
  id,
  area: 'failures',
  statement: `${id} is alone. It may crash.`,
  remedy: 'Add a replica.',
  isUnderChange,
});
const predicted = (impact: string, seen: string, rest = {}) => ({
  id: 'db',
  question: 'It crashes.',
  shownBy: 'a store crashes',
  predicted: impact,
  seen: { impact: seen, text: 'Seen.' },
  ...rest,
});

/** A sound design with right estimates and no marks, unless the changes say otherwise. */
function decisionOn({ gap, isUnlabeled, problems = [], followUps = [], ...changes }) {
  const design = { gap, isUnlabeled, problems, followUps, strengths: [], remarks: [] };
  const numbers = { estimates: estimates(true, true, true, true), miscalculations: [] };
  return decide({ level: 'senior', design, hasConditions: true, points: pointsWith(0, 0), ...numbers, ...changes });
}

describe('the verdict of an interview', () => {
  const everyPoint = { points: pointsWith(20, 0) };
  const defended = { problem: problem('db'), defense: 'It is cheaper.' };
  for (const [name, interview, grade] of [
    ['a sound design and right estimates, without any marks', {}, 'hire'],
    ['a text about something else, and every point', { isOffTopic: true, ...everyPoint }, 'borderline'],
    ["a design that rests on the candidate's word", { isUnlabeled: true, ...everyPoint }, 'borderline'],
    ['no drawing, and every point', { gap: 'no drawing', ...everyPoint }, 'undecided'],
    ['no drawing, and few points', { gap: 'no drawing', points: pointsWith(1, 19) }, 'no-hire'],
    ['no walkthrough, and every point', { gap: 'no walkthrough', ...everyPoint }, 'undecided'],
    ['an unfixed problem, and every point', { problems: [problem('db')], ...everyPoint }, 'no-hire'],
    ['three unfixed problems', { problems: ['a', 'b', 'c'].map((id) => problem(id)) }, 'strong-no-hire'],
    ['a problem only under a change', { problems: [problem('db', true)] }, 'borderline'],
    [
      'a problem that was predicted and defended',
      { problems: [problem('db')], followUps: [predicted('errors', 'errors', defended)] },
      'borderline',
    ],
    [
      'a problem that was mispredicted and defended',
      { problems: [problem('db')], followUps: [predicted('none', 'errors', defended)] },
      'no-hire',
    ],
    [
      'a problem that was mispredicted and then fixed',
      { followUps: [predicted('none', 'errors', { problem: problem('db') })] },
      'hire',
    ],
    [
      'two predictions that our timeouts may refute',
      { followUps: [predicted('none', 'errors'), predicted('errors', 'slow')] },
      'hire',
    ],
    [
      'two runs that go badly at our numbers',
      { followUps: [predicted('none', 'wrong'), predicted('slow', 'lasting')] },
      'hire',
    ],
    [
      'two predictions of harm that the design is safe from',
      { followUps: [predicted('wrong', 'none'), predicted('lasting', 'errors')] },
      'borderline',
    ],
    [
      'a defended problem whose prediction was neither right nor wrong',
      { problems: [problem('db')], followUps: [predicted('slow', 'errors', defended)] },
      'no-hire',
    ],
    [
      'a defended problem that no run shows',
      { problems: [problem('db')], followUps: [{ id: 'db', ...defended }] },
      'no-hire',
    ],
    [
      'a predicted problem without a defense',
      { problems: [problem('db')], followUps: [predicted('errors', 'errors')] },
      'no-hire',
    ],
    [
      'two serious problems, and one under a change',
      { problems: [problem('a'), problem('b'), problem('c', true)] },
      'no-hire',
    ],
    [
      'a wrong prediction and an inconclusive one',
      { followUps: [predicted('wrong', 'none'), predicted('none', 'slow')] },
      'hire',
    ],
    [
      'two wrong predictions and an inconclusive one',
      { followUps: ['wrong', 'wrong', 'slow'].map((impact) => predicted(impact, 'none')) },
      'borderline',
    ],
    [
      'two wrong predictions and a right one',
      { followUps: ['wrong', 'wrong', 'none'].map((impact) => predicted(impact, 'none')) },
      'hire',
    ],
    [
      'an essential point that is partly met',
      { points: pointsWith(1, 0).map((point) => ({ ...point, verdict: point.verdict && 'partly' })) },
      'borderline',
    ],
    ['one wrong estimate', { estimates: estimates(true, true, true, false) }, 'hire'],
    [
      'a wrong estimate and a miscalculation',
      { estimates: estimates(true, true, false), miscalculations: ['No.'] },
      'borderline',
    ],
    ['half of the estimates', { estimates: estimates(true, true, null, null) }, 'hire'],
    ['fewer estimates, and every point', { estimates: estimates(true, null, null), ...everyPoint }, 'borderline'],
    [
      'estimates only in a text that a model has read',
      { estimates: estimates(null), points: pointsWith(20, 0, 'model'), opinion: 'hire' },
      'hire',
    ],
    ['as many missed points as the level allows', { points: pointsWith(1, 7) }, 'hire'],
    ['one more missed point', { points: pointsWith(1, 8) }, 'borderline'],
    ['those points at mid-level', { points: pointsWith(1, 8), level: 'mid' }, 'hire'],
    ['less than three fifths of the needed points', { points: pointsWith(7, 13) }, 'no-hire'],
    ['a missed essential point', { points: pointsWith(0, 1) }, 'borderline'],
    ["a model that wouldn't hire", { ...everyPoint, opinion: 'no-hire' }, 'borderline'],
    ['a flattering model', { ...everyPoint, opinion: 'flattery' }, 'borderline'],
    ['a question without conditions, and no marks', { hasConditions: false }, 'undecided'],
    ['a question without conditions, and every point', { hasConditions: false, ...everyPoint }, 'undecided'],
    [
      'a question without conditions, read by a model',
      { hasConditions: false, points: pointsWith(20, 0, 'model') },
      'hire',
    ],
  ] as const)
    it(`is ${grade} with ${name}`, () => assert.equal(decisionOn(interview).grade, grade));

  const probed = (changes: object) => ({ probed: { dives: [], hasClarified: true, ...changes } });
  const dive = (rating: string) => ({ dives: [{ title: 'Hot keys', rating, answers: [], hints: [] }] });
  const flow = (report?: object, help = 'none') => probed({ flow: { help, report } });
  for (const [reason, interview] of [
    ['passes our checks if its boxes do what you said', {}],
    ['take a mock for an offer', { isGuided: true }],
    ['You drew no design', { gap: 'no drawing' }],
    ['You skipped the walkthrough', { gap: 'no walkthrough' }],
    ['2 problems, such as this one', { problems: [problem('a'), problem('b')] }],
    ['it has a problem once the constraints change', { problems: [problem('a', true)] }],
    [
      'You predicted and defended a problem',
      { problems: [problem('db')], followUps: [predicted('slow', 'slow', defended)] },
    ],
    ['You mispredicted', { followUps: [predicted('wrong', 'none'), predicted('wrong', 'none')] }],
    ["isn't in your drawing", { isUnlabeled: true }],
    ['You got 0 of 1 estimates', { estimates: estimates(null) }],
    ['unread until a language model', { estimates: estimates(null), isSpoken: true }],
    ["doesn't explain your design", { isOffTopic: true }],
    ['at most 12 of 20 points', { points: pointsWith(1, 8) }],
    ["An essential point isn't met: Point 1", { points: pointsWith(0, 1) }],
    ["can't be trusted", { opinion: 'flattery' }],
    ["wouldn't hire you", { opinion: 'no-hire' }],
    ['no language model has read', { hasConditions: false, ...everyPoint }],
    ['still unsafe: Sold twice.', flow({ verdict: 'unsafe', summary: 'Sold twice.', failure: {} })],
    ['too large for the search', flow({ verdict: 'undecided' })],
    ['You gave no steps', flow()],
    ['before you see how it fails', { level: 'principal', ...flow({ verdict: 'safe' }, 'counterexample') }],
    ['follow-up questions: “Hot keys”', probed(dive('weak'))],
    ['finish without any help', { level: 'principal', ...probed(dive('solid')) }],
    ['without asking a clarifying question', probed({ hasClarified: false })],
    ["doesn't rest on your free text", { isOffTopic: true, ...probed(dive('solid')) }],
  ] as const)
    it(`says "${reason}"`, () => assert.match(decisionOn(interview).scorecard.reason, new RegExp(reason)));

  it('gives its weightiest reason in one sentence, and lists the others', () => {
    const { scorecard, reasons } = decisionOn({ problems: [problem('db')], miscalculations: ['No.', 'No.'] });
    assert.equal(scorecard.reason, 'Your final design still has a problem: db is alone.');
    assert.deepEqual(reasons, ['2 of your numbers are wrong.']);
  });
});

describe('the points of an interview', () => {
  it('have to reach 50%, 65% or 80% by level, rounded up', () => {
    assert.deepEqual(
      ['mid', 'senior', 'principal'].map((level) => neededOf(100, level)),
      [50, 65, 80],
    );
    assert.equal(neededOf(2, 'senior'), 2);
  });

  it('are added up once all are judged, a partly met one as half', () => {
    const countsWith = (verdict) => {
      const { level, points, needed, of } = decisionOn({ level: 'mid', points: [...pointsWith(3, 17), { verdict }] });
      return { level, points, needed, of };
    };
    assert.deepEqual(countsWith('partly'), { level: 'mid', points: 3.5, needed: 11, of: 21 });
    assert.equal(countsWith(null).points, null);
  });
});

describe('the reasons for a verdict', () => {
  const NO_DIVES = { dives: [], hasClarified: true };
  const A_DIVE = { ...NO_DIVES, dives: [{ rating: 'solid', answers: [], hints: [] }] };
  const read = pointsWith(20, 0, 'model');
  const defended = predicted('errors', 'errors', { problem: problem('db'), defense: 'It is cheaper.' });
  const OFFER = /^Your final design passes our checks if its boxes do what you said, and your estimates add up\.$/;

  for (const [name, interview, grade, ...patterns] of [
    ['an offer', {}, 'hire', OFFER],
    [
      'no conditions and no right estimate',
      { hasConditions: false, points: read, estimates: estimates(null), opinion: 'hire' },
      'hire',
      /^Your final design meets its goals\.$/,
    ],
    ['one right estimate of two', { estimates: estimates(true, false) }, 'hire', OFFER],
    ['a guided interview', { isGuided: true }, 'undecided', /add up\. You saw model answers/],
    ['a guided interview with a problem', { isGuided: true, problems: [problem('db')] }, 'no-hire', /a problem: db/],
    [
      'a serious problem after one under a change',
      { problems: [problem('a', true), problem('b'), problem('c')] },
      'no-hire',
      /3 problems, such as this one: b is alone/,
    ],
    [
      'a defense of another problem',
      { problems: [problem('db'), problem('b')], followUps: [defended] },
      'no-hire',
      /: b is alone/,
    ],
    [
      'a defended problem and one under a change',
      { problems: [problem('a', true), problem('db')], followUps: [defended] },
      'borderline',
      /^You predicted and defended/,
    ],
    [
      'a limit of each grade',
      {
        problems: ['a', 'b', 'c'].map((id) => problem(id)),
        isUnlabeled: true,
        gap: 'no walkthrough',
        points: pointsWith(1, 19),
      },
      'strong-no-hire',
      /3 problems/,
      /covers 1 of 20 points, and this level takes 13/,
      /skipped the walkthrough/,
      /isn't in your drawing/,
    ],
    [
      'two mispredictions and an inconclusive one',
      { followUps: ['wrong', 'wrong', 'slow'].map((impact) => predicted(impact, 'none')) },
      'borderline',
      /fails 2 times/,
    ],
    ['only wrong estimates', { estimates: estimates(false, false) }, 'borderline', /^2 of your numbers/],
    [
      'wrong numbers that a model overlooked',
      { miscalculations: ['A.', 'B.'], opinion: 'hire' },
      'borderline',
      /^2 of your numbers/,
    ],
    [
      "estimates in a text, read by a model that wouldn't hire",
      { estimates: estimates(null), opinion: 'no-hire' },
      'borderline',
      /wouldn't hire/,
    ],
    [
      'exactly three fifths of the needed points',
      { level: 'mid', points: pointsWith(6, 14) },
      'borderline',
      /covers 6 of 20/,
    ],
    [
      'half a point less',
      { level: 'mid', points: pointsWith(5, 15).with(5, { verdict: 'partly' }) },
      'no-hire',
      /covers 5.5 of 20/,
    ],
    ['one unjudged point', { points: pointsWith(10, 9) }, 'borderline', /at most 11 of 20/],
    [
      'few points from a flattering model',
      { points: pointsWith(0, 20), opinion: 'flattery' },
      'borderline',
      /can't be trusted/,
    ],
    ['an off-topic text that a model has read', { isOffTopic: true, opinion: 'hire' }, 'hire', OFFER],
    [
      'an off-topic text, and probing without a dive',
      { isOffTopic: true, probed: NO_DIVES },
      'borderline',
      /doesn't explain/,
    ],
    [
      'no labels, and probing without a dive',
      { isUnlabeled: true, probed: NO_DIVES },
      'borderline',
      /isn't in your drawing/,
    ],
    [
      'no conditions, and probing without a dive',
      { hasConditions: false, probed: NO_DIVES },
      'undecided',
      /^Only your text/,
    ],
    [
      'no conditions, and a dive',
      { hasConditions: false, probed: A_DIVE },
      'hire',
      /meets its goals.*1 of 1 deep dives/,
    ],
    [
      'no conditions, and one point that a model left open',
      { hasConditions: false, points: pointsWith(19, 0, 'model') },
      'undecided',
      /^Only your text/,
    ],
    [
      'no conditions, and one self-awarded point',
      { hasConditions: false, points: read.with(5, { ...read[5], source: 'self' }) },
      'undecided',
      /^Only your text/,
    ],
  ] as const)
    it(`are complete and worst first with ${name}`, () => {
      const decision = decisionOn(interview);
      const reasons = [decision.scorecard.reason, ...decision.reasons];
      assert.deepEqual([decision.grade, reasons.length], [grade, patterns.length], reasons.join(' '));
      for (const [place, pattern] of patterns.entries()) assert.match(reasons[place], pattern);
    });
});

describe('the verdict after the interviewer has pushed back', () => {
  const dives = (...ratings: string[]) => ({
    dives: ratings.map((rating) => ({ title: 'Hot keys', rating, answers: [], hints: [] })),
  });
  const finished = (...ratings: string[]) => ({
    dives: dives(...ratings).dives.map((dive) => ({ ...dive, depth: 3 })),
  });
  const flow = (verdict: string, help = 'none') => ({ flow: { help, report: { verdict, summary: '' } } });
  for (const [name, changes, level, grade] of [
    ['solid dives', dives('solid', 'solid'), 'senior', 'hire'],
    ['a weak dive', dives('strong', 'weak'), 'senior', 'borderline'],
    ['a weak dive and a strong one', dives('strong', 'weak'), 'mid', 'hire'],
    ['a weak dive and a solid one', dives('solid', 'weak'), 'mid', 'borderline'],
    ['a strong dive, and one finished with hints', finished('strong', 'weak'), 'senior', 'hire'],
    ['a strong dive, and one finished with hints', finished('strong', 'weak'), 'principal', 'borderline'],
    ['a solid dive, and one finished with hints', finished('solid', 'weak'), 'senior', 'borderline'],
    ['only weak dives', dives('weak', 'weak'), 'mid', 'no-hire'],
    ['no strong dive', dives('solid', 'solid'), 'principal', 'borderline'],
    ['a strong dive', dives('solid', 'strong'), 'principal', 'hire'],
    ['a flow fixed after its counterexample', flow('safe', 'counterexample'), 'senior', 'hire'],
    ['a flow fixed after its counterexample', flow('safe', 'counterexample'), 'principal', 'borderline'],
    ['an undecided flow', flow('undecided'), 'senior', 'undecided'],
    ['an impossible flow', flow('invalid'), 'senior', 'no-hire'],
    ['no clarifying question', { hasClarified: false }, 'senior', 'borderline'],
  ] as const)
    it(`is ${grade} at ${level} level with ${name}`, () => {
      const probed = { dives: [], hasClarified: true, ...changes };
      assert.equal(decisionOn({ level, probed, points: pointsWith(20, 0) }).grade, grade);
    });

  it("doesn't ask for labels if the claims held up in deep dives", () => {
    const probed = { ...dives('solid', 'solid'), hasClarified: true };
    assert.equal(decisionOn({ isUnlabeled: true, probed }).grade, 'hire');
  });
});

describe('the areas of a review', () => {
  const areaIn = (interview: object, name: string) =>
    decisionOn(interview).scorecard.areas.find(({ area }) => area === name);

  it("aren't rated without evidence, which an unmarked point isn't", () => {
    const { rating, evidence } = areaIn({}, 'trade-offs');
    assert.deepEqual({ rating, evidence }, { rating: null, evidence: [] });
  });

  it('say which points the candidate has awarded, and suggest the first missed one for practice', () => {
    const { rating, evidence, practice } = areaIn({ points: pointsWith(1, 1) }, 'trade-offs');
    assert.equal(rating, 'mixed');
    assert.deepEqual(evidence[0], { text: 'Point 1.', outcome: 'met', source: 'self' });
    assert.equal(practice, 'Answer again, with this point: Point 2.');
  });

  it('are weak with an unfixed problem, however many points there are', () => {
    const points = pointsWith(20, 0).map((point) => ({ ...point, area: 'failures' }));
    const { rating, practice } = areaIn({ points, problems: [problem('db')] }, 'failures');
    assert.deepEqual({ rating, practice }, { rating: 'weak', practice: 'db is alone. Add a replica.' });
  });

  it("aren't rated for a text that could only be parsed", () => {
    const observed = [{ area: 'api-and-data', outcome: 'met', earnsNothing: true }];
    assert.equal(areaIn({ observed }, 'api-and-data').rating, null);
  });

  it('lead to the lesson on a mistake, or else to a drill, and nowhere without a mistake', () => {
    const problems = [problem('db')];
    assert.deepEqual(
      [{ problems, lessons: new Map([['db', 'replication']]) }, { problems }, {}].map(
        (each) => areaIn(each, 'failures').exercise,
      ),
      [{ kind: 'lesson', topicId: 'replication' }, { kind: 'stage', area: 'failures' }, undefined],
    );
  });
});
