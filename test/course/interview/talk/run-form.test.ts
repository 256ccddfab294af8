import assert from 'node:assert/strict';
import { AS_DRAWN } from '../../../../src/shared/contract/challenge.ts';
import { Words } from '../../../../src/course/interview/quotes.ts';
import { formOfRun } from '../../../../src/course/interview/talk/run-form.ts';

const DESIGN = 'flowchart LR\n  users[Users] --> api[API] --> db[(MySQL)] & cache[(Redis)]';
const STORES = [
  { id: 'db', label: 'MySQL' },
  { id: 'cache', label: 'Redis' },
];
const SETUP = {
  questions: [
    { id: 'decides', kind: 'box', text: 'Which box decides?', options: STORES },
    { id: 'limit', kind: 'number', text: 'What limit?', options: [] },
  ],
  paths: [{ operation: 'buy', path: ['users', 'api', 'db'] }],
  mechanisms: [{ id: 'split', label: 'Split the key', where: 'In', boxes: STORES, unit: 'keys' }],
};
const WORDS = new Words(['Redis decides who wins. I admit 2k a second, and split it over forty rows or a few more.']);
const read = (reply, approach = AS_DRAWN) => formOfRun(SETUP, approach, DESIGN).read(reply, WORDS);
const split = (value, quote) => ({ mechanisms: [{ id: 'split', box: 'db', value, quote }] });

describe("a language model's entries for a load", () => {
  it('become moves, and are shown with their words', () => {
    const quote = 'Redis decides who wins';
    const { proposal, problems } = read({
      answers: [{ id: 'decides', value: 'cache', quote }],
      paths: [{ operation: 'buy', boxes: ['users', 'api', 'cache'], quote }],
      ...split(40, 'over forty rows'),
    });
    assert.deepEqual(
      proposal.lines.map(({ text }) => text),
      ['Which box decides? Redis', 'buy: Users → API → Redis', 'Split the key, in MySQL: 40 keys'],
    );
    assert.deepEqual([proposal.moves.map(({ kind }) => kind), problems], [['answer', 'route', 'apply'], []]);
  });

  for (const [name, value, quote, isTaken] of [
    ['that was said in another form', '2,000', 'admit 2k a second', true],
    ["that differs from its quote's", '500', 'admit 2k a second', false],
    ['whose quote has none', '500', 'or a few more', false],
    ['with an invented quote', '500', 'I admit 500 a second', false],
  ] as const)
    it(`${isTaken ? 'may' : "can't"} have a number ${name}`, () => {
      const { proposal, problems } = read({ answers: [{ id: 'limit', value, quote }] });
      assert.deepEqual([proposal !== undefined, problems.length], [isTaken, isTaken ? 0 : 1]);
    });

  it('are refused with ids that the form lacks', () => {
    const quote = 'Redis decides who wins';
    const { proposal, problems } = read({
      answers: [{ id: 'decides', value: 'kafka', quote }],
      paths: [{ operation: 'buy', boxes: ['users', 'kafka'], quote }],
      mechanisms: [{ id: 'split', box: 'api', quote }],
    });
    assert.deepEqual([proposal, problems.length], [undefined, 3]);
  });

  it('need no confirmation if the form has them already', () =>
    assert.deepEqual(read({ paths: [{ operation: 'buy', boxes: ['users', 'api', 'db'] }] }), {
      question: undefined,
      remark: undefined,
      proposal: undefined,
      problems: [],
    }));

  it('replace the same mechanism on the same box, and keep the others', () => {
    const mechanisms = ['db', 'cache'].map((box) => ({ mechanism: 'split', box, value: '2' }));
    const [move] = read(split('40', 'over forty rows'), { ...AS_DRAWN, mechanisms }).proposal.moves;
    assert.deepEqual(move.mechanisms, [mechanisms[1], { ...mechanisms[0], value: '40' }]);
  });
});
