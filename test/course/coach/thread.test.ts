import assert from 'node:assert/strict';
import * as v from 'valibot';
import { CoachThread, EMPTY_THREAD, findStatedDesign, questionsOf } from '#course/coach/thread.ts';

const asked = (text: string, more = {}) => ({ from: 'candidate', text, ...more });
const stated = (design?: string) => ({ from: 'interviewer', text: '', design });

describe("a coach's thread", () => {
  it('begins without lines, a model, a draft or usage', () =>
    assert.deepEqual(EMPTY_THREAD, {
      said: [],
      runs: [],
      request: '',
      usage: { requests: 0, tokens: 0 },
      model: '',
      draft: '',
    }));

  it('keeps every member when it is stored', () => {
    const whatIf = { title: 'A crash', text: 'scenario', line: 'It ran.', written: 'crash n1' };
    const flags = ['isRepair', 'bringsRaceManual', 'isConfirmed', 'hasData', 'isAttempt', 'isNotice', 'isRefusal'];
    const line = {
      ...asked('Why?', { sketch: '', action: '{}', run: 1, question: 2, whatIf }),
      ...Object.fromEntries(flags.map((flag) => [flag, true])),
      ...{ selection: 'A lease', page: 'Raft', design: 'I read.', described: ['raft'], hintFor: 'puzzle' },
    };
    const thread = {
      ...{ version: 1, said: [line], runs: [], dropped: [], translation: '{}', shown: 1 },
      ...{ awaited: { kind: 'reply' }, request: 'a', arrived: 'Well,', usage: { requests: 1, tokens: 2 } },
      ...{ model: 'first', draft: 'And', title: 'Raft', changedAt: 5, isUnread: true },
    };
    assert.deepEqual(v.parse(CoachThread, thread), thread);
  });

  it("can't be read if a later version has stored it", () => assert.equal(v.is(CoachThread, { version: 2 }), false));

  it("doesn't count a confirmed design among the learner's messages", () => {
    const said = [asked('Why?'), stated('A'), asked('A', { isConfirmed: true }), asked('Yes.')];
    assert.deepEqual(questionsOf({ said }), [said[0], said[3]]);
  });

  it("has the latest stated design with the number of messages since, until it's confirmed", () => {
    const said = [
      asked('Why?'),
      stated('A'),
      asked('A', { isConfirmed: true }),
      stated('B'),
      asked('No.'),
      stated(),
      asked('Or?'),
      asked('B', { isConfirmed: true }),
    ];
    assert.deepEqual(
      [1, 2, 3, 4, 7, 8].map((length) => findStatedDesign({ said: said.slice(0, length) })),
      [
        undefined,
        { design: 'A', answers: 0 },
        undefined,
        { design: 'B', answers: 0 },
        { design: 'B', answers: 2 },
        undefined,
      ],
    );
  });
});
