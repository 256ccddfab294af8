import assert from 'node:assert/strict';
import { covers, fingerprintOf, hasWords, printText, titleOfText } from '#hosts/vscode/storage/passages.ts';

const WHY = 'core/raft/question/why';
const json = JSON.stringify;
const answer = (key: string, value: unknown, attached?: object) => ({ kind: 'answers', key, value, attached });
const draft = (key: string, value: unknown) => ({ kind: 'drafts', key, value });

describe('the passages', () => {
  const attempt = json({ answer: { kind: 'text' }, replies: { 0: { text: 'Then B.' }, 1: { text: ' ' } } });
  const page = { saved: { answer: { kind: 'text', text: 'A' } }, look: { tab: 'list', drafts: [{ design: 'B' }] } };

  for (const [name, text, printed] of [
    ['an answer', answer(WHY, 'A.', { attempt, design: 'LR' }), 'A.\n\n## design\n\nLR\n\n## 0\n\nThen B.\n'],
    ['an answer that looks like a story', answer(WHY, json({ texts: { a: 'A' } })), '{"texts":{"a":"A"}}\n'],
    ['an answer with a damaged attempt', answer(WHY, 'A.', { attempt: '{' }), 'A.\n'],
    ['an answer in an assessment', answer('core/assessments/basics/question/why', '42'), ''],
    ['a story', answer('experience/story/1', json({ texts: { task: 'A' }, marks: ['b'] })), '## task\n\nA\n'],
    [
      'a round',
      answer('interview/1', json({ at: 1, no: null, said: ['A', { text: 'B' }] })),
      '## said\n\nA\n\n## text\n\nB\n',
    ],
    ['an example', answer('example/core/raft/why', 'A.'), 'A.\n'],
    ["a question's draft", draft(`answer ${WHY}`, { text: 'A', design: 'LR', tab: 'list' }), 'A\n\n## design\n\nLR\n'],
    ['a page of questions', draft('questions {}', page), '## text\n\nA\n\n## design\n\nB\n'],
    ['a page of questions that was only looked at', draft('questions {}', { look: { tab: 'list' } }), ''],
    ['any other page', draft('drill {}', { text: 'A', tab: 'list' }), '## text\n\nA\n\n## tab\n\nlist\n'],
    ['finished work', draft('drill {}', { finished: { text: 'A' } }), ''],
    ['a missing text', undefined, ''],
  ] as const)
    it(`of ${name} are ${printed ? 'its words' : 'none'}`, () =>
      assert.deepEqual([printText(text), hasWords(text)], [printed, printed !== '']));

  it('of one text cover those of another if it has each of them in the same field', () => {
    const whole = draft('page', { a: 'A', b: 'B' });
    const parts = [{ b: 'B', a: 'A' }, { b: 'B' }, {}, { a: 'B' }, { a: 'A', c: 'C' }];
    assert.deepEqual(
      parts.map((part) => covers(whole, draft('page', part))),
      [true, true, true, false, false],
    );
  });

  it('are in a fingerprint once each, without their words', () => {
    const fingerprint = fingerprintOf(draft('page', { said: ['Acme', 'Acme', 'Initech'] }));
    assert.deepEqual([fingerprint.length, /Acme/u.test(fingerprint.join())], [2, false]);
  });
});

describe("a text's title", () => {
  it("is a story's title, a system's name or a round's title", () => {
    const texts = [{ title: ' Outage ', name: 'No' }, { name: 'Billing' }, { title: ' ' }, {}].map((each) => ({
      texts: each,
    }));
    assert.deepEqual(
      [...texts, { title: 'Shop' }, { at: 1 }].map((data) => titleOfText({ value: json(data) })),
      ['Outage', 'Billing', undefined, undefined, 'Shop', undefined],
    );
  });
});
