import assert from 'node:assert/strict';
import { listGaps, listOpenGaps, recallGaps, tellMemory } from '#course/interview/talk/memory.ts';

/** @param gaps each gap's sentence, or its members */
function roundAt(at: number, gaps: (string | object)[], { round = 'design', feedback = {}, ...others } = {}) {
  const numbered = gaps.map((each, index) => ({ id: index + 1, ...(typeof each === 'string' ? { gap: each } : each) }));
  const conversation = { round, feedback: { text: '', gaps: numbered, ...feedback }, ...others };
  return { at, kind: round === 'full' ? 'design' : round, panel: { conversation } };
}

const habit = (gap: string) => ({ gap, kind: 'habit' });
const correction = (gap: number, isWithdrawn: boolean) => ({ gap, text: '', isWithdrawn });
const statesIn = (...past) => listGaps(past).map(({ gap, state }) => `${gap} ${state}`);

describe('the gaps of past rounds', () => {
  it('are listed with the latest round first, and without the rounds that have no feedback', () => {
    const past = [
      roundAt(1, ['a', 'b']),
      { at: 2, panel: {} },
      { at: 3, panel: { conversation: {} } },
      roundAt(4, ['c']),
    ];
    assert.deepEqual(
      listGaps(past).map(({ gap, interview }) => `${gap}${interview.at}`),
      ['c4', 'a1', 'b1'],
    );
  });

  it('are open until they are withdrawn, retested or dismissed, in that order of precedence', () => {
    const followUps = [1, 2].map((gap) => ({ kind: 'retest', gap, at: 2, outcome: 'meets' }));
    const corrections = [correction(1, true), correction(4, false)];
    const round = roundAt(1, [...'abcd'], { corrections, followUps, dismissed: [1, 2, 3] });
    assert.deepEqual(statesIn(round), ['a withdrawn', 'b repaired', 'c dismissed', 'd open']);
    assert.deepEqual(
      listOpenGaps([round]).map(({ gap }) => gap),
      ['d'],
    );
  });

  it('are repaired by any later round that names them with their own round', () => {
    const repairing = (at: number, ...repaired) => roundAt(at, [], { feedback: { repaired } });
    const later = [repairing(3, { at: 1, gap: 'a' }, { at: 1, gap: 'c' }), repairing(4, { at: 2, gap: 'b' })];
    assert.deepEqual(statesIn(roundAt(1, [...'abc']), roundAt(2, [...'ab']), ...later), [
      'a open',
      'b repaired',
      'a repaired',
      'b open',
      'c repaired',
    ]);
  });

  it('give way to a relapse, even after a repair, unless the relapse is withdrawn', () => {
    const [a, b] = [...'ab'].map((gap) => ({ at: 1, gap }));
    const first = [roundAt(1, [...'ab']), roundAt(2, [], { feedback: { repaired: [a] } })];
    const after = (...corrections) => statesIn(...first, roundAt(3, [{ gap: 'c', repeats: [a, b] }], { corrections }));
    assert.deepEqual(after(correction(1, false)), ['c open', 'a repeated', 'b repeated']);
    assert.deepEqual(after(correction(1, true)), ['c withdrawn', 'a repaired', 'b open']);
  });
});

describe('the gaps that an interviewer recalls', () => {
  const recall = (past, round = 'design'): string =>
    recallGaps(past, round)
      .map(({ gap }) => gap)
      .join(' ');

  it('are open, and name their round', () =>
    assert.deepEqual(recallGaps([roundAt(7, [...'ab'], { dismissed: [1] })], 'design'), [{ gap: 'b', at: 7 }]));

  it('come from the last three rounds that have an open point', () =>
    assert.equal(recall([...[...'abcd'].map((gap, at) => roundAt(at, [gap])), roundAt(4, [habit('h')])]), 'd c b h'));

  it("are six points, with each round's worst before any round's second", () =>
    assert.equal(
      recall(
        [...'abc'].map((name, at) =>
          roundAt(
            at,
            [1, 2, 3].map((rank) => name + rank),
          ),
        ),
      ),
      'c1 b1 a1 c2 b2 a2',
    ));

  it('end with the two latest habits, however old they are', () => {
    const past = [...[...'xyz'].map(habit), ...'abc'].map((gap, at) => roundAt(at, [gap]));
    assert.equal(recall(past), 'c b a z y');
  });

  const story = (gap: string) => ({ gap, principle: 'core/ownership' });
  for (const [round, gap, recalledBy] of [
    ['design', { gap: 'a point' }, 'design full'],
    ['design', habit('a habit'), 'design full'],
    ['behavioral', { gap: 'a point' }, 'behavioral full'],
    ['behavioral', habit('a habit'), 'behavioral full'],
    ['full', { gap: 'a point' }, 'design full'],
    ['full', story("a story's point"), 'behavioral full'],
    ['full', habit('a habit'), 'design behavioral full'],
    ['project', story("a story's point"), 'project'],
  ] as const)
    it(`have ${gap.gap} of a ${round} round only in: ${recalledBy}`, () => {
      const kinds = ['design', 'behavioral', 'full', 'project'];
      assert.equal(kinds.filter((kind) => recall([roundAt(1, [gap], { round })], kind)).join(' '), recalledBy);
    });
});

describe("the interviewer's memory", () => {
  const telling = (...told: string[]) => roundAt(1, [], { round: 'behavioral', feedback: { told } });
  const tell = (known: object, round = 'behavioral', recalled = []): string =>
    tellMemory(recalled, round, { past: [], stories: [], principles: [], ...known });
  const quotesIn = (memory: string): string[] => memory.match(/(?<=^> ).*/gmu);

  it('is empty if there is nothing to remember', () => assert.equal(tell({ past: [telling()] }), ''));

  it('numbers the gaps, and has stories only in a round that asks for them', () => {
    const [known, recalled] = [{ past: [telling('Outage')] }, [{ gap: 'Locks.' }, { gap: 'Numbers.' }]];
    const memory = tell(known, 'design', recalled);
    assert.match(memory, /^# What you know from earlier rounds\n\nTheir gaps in .*\n> 1\. Locks\.\n> 2\. Numbers\.$/u);
    assert.ok(tell(known, 'full', recalled).startsWith(`${memory}\n\nThey told these stories lately.`));
  });

  it("has each of the bank's stories with its id and its principles", () => {
    const principles = ['Ownership', 'Frugality', 'Trust'].map((title) => ({ id: title[0], title }));
    const stories = [
      { at: 7, texts: { title: 'Outage' }, principles: ['T', 'O'] },
      { at: 8, texts: {}, principles: ['of another pack'] },
    ];
    assert.deepEqual(quotesIn(tell({ stories, principles })), [
      '7: Outage (Ownership, Trust)',
      '8: Untitled story (no principle yet)',
    ]);
  });

  it('counts the tellings in the last five rounds with a story, however many others came since', () => {
    const past = [['Forgotten', 'A'], ['A'], ['B', 'A'], ['C'], [], ['B'], ['A', 'Latest'], [], []].map((told) =>
      telling(...told),
    );
    assert.deepEqual(quotesIn(tell({ past })), ['A (3 times)', 'B (2 times)', 'C (1 time)', 'Latest (1 time)']);
  });
});
