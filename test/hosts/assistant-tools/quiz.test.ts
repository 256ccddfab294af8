// @tag slow
import assert from 'node:assert/strict';
import { call } from './context.ts';

const question = (questionId: string, rest: object) => ({
  questionId,
  difficulty: 'beginner',
  prompt: `About ${questionId}?`,
  solution: 'The secret.',
  mistakes: [],
  followUps: [],
  references: [],
  ...rest,
});
const option = (text: string, right: boolean) => ({ text, right, note: `Note on ${text}.` });
const questions = [
  question('draw', { kind: 'design' }),
  question('pick', { kind: 'choice', options: [option('yes', true), option('no', false), option('also', true)] }),
  question('sort', { kind: 'order', items: ['one', 'two', 'three'] }),
  question('count', { kind: 'number', answer: 4, tolerance: 0, unit: 'replicas' }),
  question('tell', { kind: 'short-answer', rubric: ['Names a quorum.'] }),
];
const topics = async () => [{ packId: 'core', topicId: 'leases', title: 'Locks', questions }];
const tool = (name: string, input: object) => call(`dsim_${name}`, input, undefined, { topics });

/** The verdict on the options with these texts, by the letters under which they were asked. */
async function verdictOn(id: string, ...texts: string[]) {
  const { text } = await tool('ask_question', { question: id });
  const letters = texts.map((each) => new RegExp(`^(\\w)\\. ${each}$`, 'm').exec(text)[1].toLowerCase());
  return (await tool('mark_answer', { question: id, answer: letters.join(' and ') })).structured.verdict;
}

describe("an assistant's quiz", () => {
  it('asks the questions of the topic that fits, one after another, without their answers', async () => {
    const { text } = await tool('ask_question', { subject: 'fencing' });
    assert.match(text, /^id: leases\/pick .*\n\nAbout pick\?\n\nA\. [^]*all that apply\.$/);
    assert.doesNotMatch(text, /secret|Note on/);
    assert.match((await tool('ask_question', { asked: ['leases/pick', 'sort'] })).text, /^id: leases\/count /);
    assert.match((await tool('ask_question', { subject: 'zebra' })).text, /^The course has no question about "zebra"/);
  });

  it('marks options by the letters that it has shown', async () => {
    assert.equal(await verdictOn('pick', 'yes', 'also'), 'right');
    assert.equal(await verdictOn('pick', 'yes'), 'partly right');
    assert.equal(await verdictOn('pick', 'no'), 'wrong');
    assert.equal(await verdictOn('sort', 'one', 'two', 'three'), 'right');
    assert.equal(await verdictOn('sort', 'two', 'one', 'three'), 'wrong');
  });

  it('guesses no option from a sentence', async () =>
    assert.match((await tool('mark_answer', { question: 'pick', answer: 'a lock' })).text, /^Pass only the letters/));

  it('marks a number, and explains', async () =>
    assert.match((await tool('mark_answer', { question: 'count', answer: '3' })).text, /^Wrong\.[^]*is 4 [^]*secret/));

  it('leaves a written answer unmarked, with its rubric', async () => {
    const { text, structured } = await tool('mark_answer', { question: 'tell', answer: 'Use a quorum.' });
    assert.equal(structured.verdict, 'not marked');
    assert.match(text, /\n- Names a quorum\./);
  });

  it('never gives the solution of a design', async () =>
    assert.match((await tool('mark_answer', { question: 'draw', answer: 'x' })).text, /^"draw" is answered with a/));
});
