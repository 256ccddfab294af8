import assert from 'node:assert/strict';
import { NOT_RUN } from '#course/coach/what-if/actions.ts';
import { PAGE, talk } from '../talk.ts';

const RUN = { do: 'run', title: 'A crash', from: 'raft', steps: 'crash n1' };
const SEARCH = { do: 'search', title: 'Two leaders', from: 'raft' };
const SCREEN = { type: 'raft', text: 'scenario "So far" system raft', time: 5, stepsTaken: 0 };
const finished = (title: string) => ({ title, text: '', line: 'It ran.', written: '' });

function ask(runs = {}) {
  const coach = talk({ ...PAGE, runs });
  coach.say('What if?');
  return {
    ...coach,
    awaited: () => coach.thread().awaited,
    last: () => coach.thread().said.at(-1),
    /** Attempts a run, which finishes if it has a title. */
    async attempt(title?: string) {
      await coach.reply(RUN);
      coach.send({ kind: 'simulated', result: { account: 'An account.', whatIf: title && finished(title) } });
    },
  };
}

describe("the coach's attempt at a run", () => {
  async function planOf(action: object, runs = {}) {
    const coach = ask(runs);
    await coach.reply(action);
    return coach.awaited().plan ?? /Nothing ran\. (.*)/u.exec(coach.last().text)[1];
  }

  it('begins a new run, with its steps as one text or as lines', async () => {
    const plan = { kind: 'steps', title: 'A crash', from: 'raft', steps: 'crash n1\nwait 1s' };
    for (const steps of [' crash n1\nwait 1s ', ['crash n1', 'wait 1s']])
      assert.deepEqual(await planOf({ ...RUN, steps }, { screen: SCREEN }), plan);
  });

  it("continues the run on the screen, or hears why it can't", async () => {
    const onScreen = { ...RUN, from: 'screen' };
    const plan = { kind: 'steps', title: 'A crash', from: SCREEN, steps: 'crash n1' };
    assert.deepEqual(await planOf(onScreen, { screen: SCREEN }), plan);
    assert.equal(await planOf(onScreen, { screen: 'It has no nodes.' }), 'It has no nodes.');
    assert.equal(await planOf(onScreen), 'They have no run on their screen.');
  });

  it('searches a system of its own, with random walks only on request', async () => {
    const plan = { kind: 'search', title: 'Two leaders', from: 'raft' };
    assert.deepEqual(await planOf(SEARCH), { ...plan, isWalk: false });
    assert.deepEqual(await planOf({ ...SEARCH, walk: true }), { ...plan, isWalk: true });
    assert.match(await planOf({ ...SEARCH, from: 'screen' }, { screen: SCREEN }), /^A search begins with a small/u);
  });

  for (const [member, most] of Object.entries({ title: 120, from: 4_000, steps: 8_000 }))
    it(`has 1 to ${most} characters in "${member}"`, async () => {
      for (const length of [1, most]) assert.ok((await planOf({ ...RUN, [member]: 'x'.repeat(length) })).kind);
      for (const text of [' ', 'x'.repeat(most + 1)])
        assert.match(await planOf({ ...RUN, [member]: text }), new RegExp(member, 'u'));
    });

  it('hears all of its mistakes at once', async () =>
    assert.match(await planOf({ ...RUN, title: '', seed: 2 }), /^title: .* seed: /u));

  it('is stored without its words', async () => {
    const coach = ask();
    await coach.reply('I will run it.', RUN);
    const line = { from: 'interviewer', text: '', sketch: '', action: JSON.stringify(RUN), isAttempt: true };
    assert.deepEqual(coach.last(), line);
  });
});

describe("the coach's answer after its attempts", () => {
  for (const [titles, action, shown] of [
    [['First', 'Second'], undefined, 'Second. It ran.'],
    [['First', 'Second'], 'show', 'Second. It ran.'],
    [['First', undefined], 'show', 'First. It ran.'],
    [['First', undefined], undefined, NOT_RUN],
    [['First'], 'drop', NOT_RUN],
    [[undefined], 'show', NOT_RUN],
    [['First', 'Second', 'Third'], 'run', NOT_RUN],
  ] as const)
    it(`ends with "${shown}" after ${titles.map((each) => each ?? 'a failure').join(', ')} and ${action ?? 'no command'}`, async () => {
      const coach = ask();
      for (const title of titles) await coach.attempt(title);
      await coach.reply('The answer.', ...(action ? [{ do: action }] : []));
      assert.deepEqual([coach.lines(), coach.awaited()], [['What if?', 'The answer.', shown], undefined]);
      const kept = coach.thread().said.filter(({ whatIf }) => whatIf);
      assert.deepEqual([kept, coach.last().isNotice], shown === NOT_RUN ? [[], true] : [[coach.last()], undefined]);
    });

  it('leaves the run of an earlier answer, and does not show it again', async () => {
    const coach = ask();
    for (const title of ['First', undefined]) {
      await coach.attempt(title);
      await coach.reply('The answer.', { do: 'show' });
      coach.say('And now?');
    }
    await coach.reply('A definition.');
    const runs = coach.thread().said.filter(({ from }) => from === 'run');
    assert.deepEqual(
      runs.map(({ text, whatIf }) => whatIf?.title ?? text),
      ['First', NOT_RUN],
    );
  });

  it('stays awaited if it drops the run without a word', async () => {
    const coach = ask();
    await coach.reply({ do: 'drop' });
    assert.deepEqual([coach.lines(), coach.awaited()], [['What if?'], { kind: 'reply' }]);
  });
});

describe("the coach's request for a description", () => {
  async function noteAfter(simulation: unknown) {
    const coach = ask();
    await coach.reply({ do: 'describe', simulation });
    assert.deepEqual([coach.awaited(), coach.last().from], [{ kind: 'reply' }, 'note']);
    return [coach.last().described, /^You asked for the description of (.*?)\. If/u.exec(coach.last().text)[1]];
  }

  it('takes the first two names that could be a simulation', async () => {
    assert.deepEqual(await noteAfter('raft'), [['raft'], 'raft']);
    assert.deepEqual(await noteAfter(['a b', 's3', 7, 'my/own', 'raft']), [['s3', 'my/own'], 's3 and my/own']);
    assert.deepEqual(await noteAfter(undefined), [[], 'no "simulation"']);
  });

  it("doesn't count attempts at a run", async () => {
    const coach = ask();
    await coach.attempt();
    await coach.reply({ do: 'describe', simulation: 'raft' });
    assert.deepEqual(coach.last().described, ['raft']);
  });

  it('marks a later answer as not run, whereas a plain answer needs no mark', async () => {
    const [plain, described] = [ask(), ask()];
    await described.reply({ do: 'describe', simulation: 'raft' });
    for (const coach of [plain, described]) await coach.reply('In words.');
    assert.deepEqual([plain.last().text, described.last().text], ['In words.', NOT_RUN]);
  });

  it('can be made twice for each message', async () => {
    const coach = ask();
    for (const words of ['One.', 'Two.', 'Three.']) await coach.reply(words, { do: 'describe', simulation: 'raft' });
    assert.deepEqual([coach.lines(), coach.awaited()], [['What if?', 'Three.', NOT_RUN], undefined]);
    coach.say('And now?');
    await coach.reply({ do: 'describe', simulation: 'paxos' });
    assert.deepEqual(coach.last().described, ['paxos']);
  });
});

describe('an unsolved puzzle', () => {
  for (const action of [RUN, SEARCH, { do: 'describe', simulation: 'raft' }])
    it(`gets a hint before "${action.do}"`, async () => {
      const coach = ask({ puzzle: 'a' });
      await coach.reply('I will run it.', action);
      const [, refused, note] = coach.thread().said;
      assert.deepEqual(refused, { from: 'interviewer', text: '', sketch: '', action: JSON.stringify(action) });
      assert.deepEqual([note.from, coach.awaited()], ['note', { kind: 'reply' }]);
      assert.match(note.text, /this puzzle gets a hint first/u);
    });

  it('can be run after a hint with words, but no other puzzle can', async () => {
    const coach = ask({ puzzle: 'a' });
    await coach.reply({ do: 'hint' });
    assert.deepEqual(coach.lines(), ['What if?']);
    await coach.reply('Look at n2.', { do: 'hint' });
    assert.deepEqual(coach.lines(), ['What if?', 'Look at n2.']);
    for (const [puzzle, awaited] of Object.entries({ a: 'simulation', b: 'reply' })) {
      const later = talk({ ...PAGE, runs: { puzzle } }, coach.thread());
      later.say('Run it.');
      await later.reply(RUN);
      assert.equal(later.thread().awaited.kind, awaited);
    }
  });
});
