import assert from 'node:assert/strict';
import { withWords } from '#course/interview/talk/acting.ts';
import { afterStep, interrupt } from '#course/interview/talk/steps.ts';

const RUN_STEPS = ['translation', 'result', 'check', 'simulation'];

const waitingFor = (kind?: string, arrived?: string) => ({
  said: [],
  runs: [],
  awaited: kind && { kind },
  request: 'a',
  arrived,
});
const step = (dialogue, event: object) => afterStep(dialogue, { request: 'a', ...event }, { board: '' }, withWords);
const tell = ({ said, awaited, request, arrived }) => [
  said.map(({ from, text }) => `${from}: ${text}`),
  awaited?.kind,
  request,
  arrived,
];

describe("an event of a dialogue's request", () => {
  it('changes nothing if it comes from another request, or if nothing is awaited', () => {
    for (const kind of ['arrived', 'broke', 'stopped', 'replied']) {
      assert.equal(step(waitingFor('reply'), { kind, text: 'Yes.', request: 'b' }), undefined);
      assert.equal(step(waitingFor(), { kind, text: 'Yes.' }), undefined);
    }
  });

  it('changes nothing if it delivers another step than the awaited one', () => {
    const events = {
      reply: { kind: 'played', result: 'No.' },
      result: { kind: 'simulated', result: { account: '' } },
      simulation: { kind: 'replied', text: 'Yes.' },
    };
    for (const [awaited, event] of Object.entries(events)) assert.equal(step(waitingFor(awaited), event), undefined);
  });

  it('ends the step with a whole reply, in place of the words that had arrived', () =>
    assert.deepEqual(tell(step(waitingFor('reply', 'Ye'), { kind: 'replied', text: 'Yes.' })), [
      ['interviewer: Yes.'],
      undefined,
      null,
      undefined,
    ]));

  it('has the model reply to a run that has failed, and to the account of a simulation', () => {
    const played = step(waitingFor('result'), { kind: 'played', result: 'Too long.' });
    const simulated = step(waitingFor('simulation'), { kind: 'simulated', result: { account: 'Too long.' } });
    for (const { said, awaited } of [played, simulated])
      assert.deepEqual([said[0].from, said[0].text.includes('Too long.'), awaited], ['note', true, { kind: 'reply' }]);
  });

  for (const kind of ['arrived', 'broke'])
    it(`keeps new text after "${kind}", but only if the learner gets to read it`, () => {
      for (const awaited of ['reply', 'feedback'])
        assert.deepEqual(tell(step(waitingFor(awaited, 'Ye'), { kind, text: 'Yes' })), [[], awaited, 'a', 'Yes']);
      assert.equal(step(waitingFor('reply', 'Yes'), { kind, text: 'Yes' }), undefined);
      assert.equal(step(waitingFor('reply'), { kind, text: '' }), undefined);
      for (const awaited of RUN_STEPS) assert.equal(step(waitingFor(awaited), { kind, text: 'Yes' }), undefined);
    });
});

describe('Stop', () => {
  const stop = (dialogue, text: string) => tell(step(dialogue, { kind: 'stopped', text }));

  it('makes a line of the words so far, without their command', () => {
    for (const arrived of [undefined, 'Ye', 'Yes. {"do": "end"}'])
      assert.deepEqual(stop(waitingFor('reply', arrived), 'Yes. {"do": "end"}'), [
        ['interviewer: Yes.'],
        undefined,
        '',
        undefined,
      ]);
  });

  it('leaves the reply to the learner to ask for again if it has no words yet', () =>
    assert.deepEqual(stop(waitingFor('reply'), '{"do"'), [[], 'reply', '', undefined]));

  for (const awaited of RUN_STEPS)
    it(`gives up a ${awaited}, and leaves a reply to ask for`, () => {
      const [[note, ...others], ...state] = stop(waitingFor(awaited), 'Hidden');
      assert.match(note, /^note: No result\. The candidate went on before it had ended\./u);
      assert.deepEqual([others, ...state], [[], 'reply', '', undefined]);
    });
});

describe('a learner who goes on', () => {
  it('keeps the words of a reply, but not those of the feedback', () =>
    assert.deepEqual(
      ['reply', 'feedback'].map((awaited) => tell(interrupt(waitingFor(awaited, 'Well,')))),
      [
        [['interviewer: Well,'], undefined, null, undefined],
        [[], undefined, null, undefined],
      ],
    ));
});
