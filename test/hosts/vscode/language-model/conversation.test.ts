import assert from 'node:assert/strict';
import type { ExperimentResult } from '../../../../src/hosts/vscode/language-model/experiments.ts';
import type { Said } from '../../../../src/shared/contract/questions.ts';
import { conversationPrompt } from '../../../../src/course/interview/briefing.ts';
import type { WrittenQuestion } from '../../../../src/course/interview/material.ts';
import { Conversation } from '../../../../src/hosts/vscode/language-model/conversation.ts';
import { LanguageModels } from '../../../../src/hosts/vscode/language-model/language-models.ts';
import { until } from '../../../harness/until.ts';
import { createFake, createMemento, fakeModel, LanguageModelToolCallPart, type FakeMessage } from '../fake.ts';

const step: WrittenQuestion = {
  questionId: 'shop',
  kind: 'design',
  difficulty: 'advanced',
  prompt: 'Design a shop.',
  rubric: ['Asks first'],
  estimates: [],
  turns: [],
  solution: 'Like this.',
  references: [],
  mistakes: [],
  followUps: [],
};

const dives = [{ id: 'races', opening: 'Two at once?' }];
const situation = { minutesLeft: 20, dives, findings: 'The design has one problem.' };

/**
 * @param replies the parts of the model's answers; after these it says "Go on."
 * @param outcomes those of its experiments
 */
async function interview(said: Said[], replies: unknown[][], outcomes: ExperimentResult[], maxInputTokens = 100_000) {
  const { vscode, models } = createFake();
  const sent: FakeMessage[][] = [];
  const tried: unknown[] = [];
  const model = fakeModel((messages) => (sent.push([...messages]), replies.shift() ?? ['Go on.']));
  models.push({ ...model, maxInputTokens });
  const lent = new LanguageModels(vscode, createMemento());
  await lent.listed();
  const experiments = {
    tools: async () => [],
    situation: async () => situation,
    carryOut: async ({ name, input }: { name: string; input: object }) => {
      tried.push([name, input]);
      return outcomes.shift() ?? { text: 'Nothing.', isRun: false };
    },
  };
  const saved = { model: 'stand-in', level: 'senior', said } as const;
  const conversation = new Conversation(vscode, lent, experiments, [step], () => undefined, saved);
  const say = (text: string) => {
    conversation.say(text, '');
    return until(() => !conversation.state.isAnswering && conversation.state, 'the interviewer has spoken');
  };
  return { conversation, sent, tried, say };
}

describe("an interviewer who tries a candidate's proposals", () => {
  const opening: Said = { from: 'interviewer', text: 'We need a shop.', sketch: '' };

  it('gets the real result, and shows the run', async () => {
    const look = new LanguageModelToolCallPart('1', 'dsim_describe_simulation', { simulation: 'calls-under-load' });
    const run = new LanguageModelToolCallPart('2', 'dsim_run_scenario', { scenario: 'retries 3' });
    const { sent, tried, say } = await interview(
      [opening],
      [["Let's try that.", look], [run], ['What do you see?']],
      [
        { text: 'It has retries.', isRun: false },
        { text: 'It ran once.\nMost calls fail.', isRun: true },
      ],
    );
    const { said } = await say("I'd retry three times.");
    assert.deepEqual(tried, [
      ['dsim_describe_simulation', { simulation: 'calls-under-load' }],
      ['dsim_run_scenario', { scenario: 'retries 3' }],
    ]);
    assert.deepEqual(
      said.slice(2).map(({ from, text }) => `${from}: ${text}`),
      ["interviewer: Let's try that.", 'run: It ran once.\nMost calls fail.', 'interviewer: What do you see?'],
    );
    assert.deepEqual(JSON.parse(JSON.stringify(sent[2]?.slice(4))), [
      { role: 2, content: [{ value: "Let's try that." }, { ...look }] },
      { role: 1, content: [{ callId: '1', content: [{ value: 'It has retries.' }] }] },
      { role: 2, content: [{ ...run }] },
      { role: 1, content: [{ callId: '2', content: [{ value: 'It ran once.\nMost calls fail.' }] }] },
    ]);

    await say('A storm.');
    assert.deepEqual(sent[3]?.slice(4, 5), [
      { role: 1, content: '(This ran, and is open beside the interview.)\n| It ran once.\n| Most calls fail.' },
    ]);
  });

  it('gets the time and the findings, and chooses a deep dive with a mark', async () => {
    const { conversation, sent, say } = await interview([opening], [['How long? [', '[races]]']], []);
    assert.equal((await say('I lock the row.')).said.at(-1)?.text, 'How long?');
    assert.equal(conversation.saved.probed, 'races');
    assert.match(sent[0].at(-1).content, /^\(20 minutes are left\.\)[^]*\| The design has one problem\.$/u);
  });

  it('has to say something in the end', async () => {
    const calls = Array.from({ length: 20 }, (_, id) => [
      new LanguageModelToolCallPart(`${id}`, 'dsim_run_scenario', {}),
    ]);
    const { tried, say } = await interview([opening], calls, []);
    assert.deepEqual([(await say('Try it.')).problem, tried.length], [null, 8]);
  });
});

describe('an interview that is longer than its model can read', () => {
  /** A turn of about 500 tokens, known by its first word. */
  const long = (name: string): string => `${name} ${'word '.repeat(400)}`;
  const earlier: Said[] = [
    { from: 'candidate', text: long('first'), sketch: '' },
    { from: 'run', text: long('run'), sketch: '' },
    { from: 'interviewer', text: long('second'), sketch: '' },
  ];

  /** @param turns how many long ones fit beside the instructions */
  async function withRoomFor(turns: number, replies: unknown[][] = []) {
    const room =
      Math.ceil(JSON.stringify(conversationPrompt([step], 'senior', situation)).length / 4) + 200 + 520 * turns;
    const { sent, say } = await interview([...earlier], replies, [{ text: long('result'), isRun: false }], room);
    const nameOf = ({ content }: FakeMessage) => /\w[\w ]{0,12}?(?= word)|\(\w+ \w+/.exec(JSON.stringify(content))?.[0];
    return {
      say,
      sent: () =>
        sent.map((messages) =>
          messages
            .slice(1)
            .map(nameOf)
            .filter((name) => name !== '(20 minutes'),
        ),
    };
  }

  it('goes on without its runs, and then without its oldest turns', async () => {
    const sent = [];
    for (const room of [4, 3, 2]) {
      const talk = await withRoomFor(room);
      const { said, problem } = await talk.say(long('third'));
      assert.deepEqual([said.length, problem], [5, null]);
      sent.push(...talk.sent());
    }
    assert.deepEqual(sent, [
      ['first', '(This ran', 'second', 'third'],
      ['(The interview', 'first', 'second', 'third'],
      ['(The interview', 'second', 'third'],
    ]);
  });

  it("goes on without an experiment whose result doesn't fit", async () => {
    const { sent, say } = await withRoomFor(1, [[new LanguageModelToolCallPart('1', 'dsim_run_scenario', {})]]);
    assert.equal((await say(long('third'))).problem, null);
    assert.deepEqual(sent(), [
      ['(The interview', 'third'],
      ['(The interview', 'third', '(Simulations can'],
    ]);
  });

  it("isn't stuck after an answer that is too long by itself", async () => {
    const { sent, say } = await withRoomFor(1);
    assert.match((await say(long('third').repeat(3))).problem ?? '', /^This is more text than "Stand-in" can read/);
    assert.equal((await say(long('shorter'))).problem, null);
    assert.deepEqual(sent(), [['(The interview', 'shorter']]);
  });
});
