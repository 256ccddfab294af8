import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { inProject } from '#scripts/lib/project.ts';
import { briefOnPage } from '#course/coach/brief.ts';
import { coachRequests } from '#course/coach/requests.ts';
import { CoachThread, EMPTY_THREAD } from '#course/coach/thread.ts';
import { advanceThread } from '#course/coach/turns.ts';
import { COACH_THREADS } from '#hosts/vscode/storage/threads.ts';
import { RACY, SAFE, SAID, SEAT, translationOf } from '../interview/talk/what-ifs.ts';
import { PAGE, reloaded, talk } from './talk.ts';

const STATED = { do: 'state', design: `So ${SAID}.` };

async function stated() {
  const coach = talk();
  coach.say('Why not just check first?');
  await coach.reply('It depends.', STATED);
  return coach;
}

describe('a design that the coach has stated', () => {
  it('runs once the learner has confirmed it, with a translator who sees neither the page nor the guide', async () => {
    const coach = await stated();
    assert.deepEqual([coach.view().canConfirm, coach.view().attachments[1].design], [true, STATED.design]);
    coach.send({ kind: 'confirm', model: 'stand-in' });
    await coach.reply(SEAT);
    assert.match(coach.requests()[0], /^> So this is how my design works\.$/mu);
    assert.doesNotMatch(coach.requests()[0], /The safe way|The guide\./u);
    await coach.reply(translationOf(RACY));
    await coach.reply('Both read first.', { do: 'show' });
    assert.deepEqual(coach.lines().slice(2), [
      'Yes, run that design.',
      'Cara and Dan both get the seat.',
      'Both read first.',
    ]);
    assert.deepEqual([coach.view().said[3].run.title, coach.view().canConfirm], ['One seat', false]);
    assert.doesNotMatch(coach.view().said[3].run.assumed.join(), /board/u);
  });

  it('can be confirmed in words, whose correction comes after it', async () => {
    const coach = await stated();
    coach.say('Yes, but without the lock.');
    assert.match(coach.requests()[0], /add "confirmed": true/u);
    await coach.reply({ ...SEAT, confirmed: true });
    assert.match(coach.requests()[0], /> So this is how my design works\.\n\n> Yes, but without the lock\./u);
  });

  it("isn't the learner's if they haven't confirmed it", async () => {
    const coach = await stated();
    coach.say('No, forget it.');
    assert.equal(advanceThread(coach.thread(), { kind: 'confirm', model: 'stand-in' }), undefined);
    await coach.reply(SEAT);
    await coach.reply(translationOf(RACY));
    assert.match(coach.thread().awaited.refused.problems[0], /isn't in the candidate's lines/u);
  });
});

describe('a thread with every member', () => {
  it('keeps them all, and both of its runs, through another question and a reload', async () => {
    const coach = await stated();
    coach.send({ kind: 'confirm', model: 'first' });
    for (const reply of [SEAT, translationOf(RACY), 'It breaks.']) await coach.reply(reply);
    for (const title of ['Misread', 'With a condition']) {
      coach.send({ kind: 'say', text: `${title}?`, selection: `About ${title}`, model: 'first' });
      coach.send({ kind: 'sent', tokens: 100, cached: 60, output: 7 });
      for (const reply of [{ ...SEAT, title }, translationOf(SAFE)]) await coach.reply(reply);
      await coach.reply('I see.', title === 'Misread' ? { do: 'drop', because: 'misread', reason: 'No lock.' } : '');
    }
    const before = { ...coach.thread(), shown: 2, draft: 'Half a', title: 'Seats', changedAt: 1, isUnread: true };
    const asked = advanceThread(before, { kind: 'say', text: 'Why?', selection: '', model: 'second' }, 'next');
    const after = reloaded(asked);
    const said = [...before.said, { from: 'candidate', text: 'Why?', sketch: '' }];
    assert.deepEqual(after, { ...before, said, model: 'second', request: 'next', awaited: { kind: 'reply' } });
    assert.deepEqual(
      [...Object.keys(after), 'arrived', 'version'].toSorted(),
      Object.keys(CoachThread.entries).toSorted(),
    );
    assert.deepEqual(
      [after.runs, after.dropped].map((runs) => runs.map(({ title }) => title)),
      [['One seat', 'With a condition'], ['Misread']],
    );
    assert.deepEqual(
      after.said.flatMap(({ selection }) => selection ?? []),
      ['About Misread', 'About With a condition'],
    );
    assert.deepEqual(after.usage, { requests: 2, tokens: 200, cached: 120, output: 14 });
  });
});

describe('a draft', () => {
  const draftAfter = (text: string) =>
    advanceThread(
      { ...EMPTY_THREAD, draft: 'Why? My résumé\n' },
      { kind: 'say', text, selection: '', model: 'stand-in' },
    ).draft;

  it('is deleted once it is sent', () => assert.equal(draftAfter('Why? My résumé\n'), ''));

  it("stays when a starter's question is sent", () => assert.equal(draftAfter('Why?'), 'Why? My résumé\n'));
});

describe("the coach's actions", () => {
  for (const action of [{ do: 'test', id: 'peak' }, { do: 'load' }, { do: 'rerun', run: 1 }, { do: 'end' }])
    it(`don't include "${action.do}"`, async () => {
      const coach = talk();
      coach.say('Run it.');
      await coach.reply('Here goes.', action);
      assert.deepEqual([coach.lines(), coach.thread().awaited], [['Run it.'], { kind: 'reply' }]);
      assert.match(coach.requests()[0], /Your only actions are/u);
    });

  it('pass over a "show" that has no result to show, and keep its words', async () => {
    const coach = talk();
    coach.say('Why?');
    await coach.reply('Both read first.', { do: 'show' });
    assert.deepEqual([coach.lines(), coach.view().awaited], [['Why?', 'Both read first.'], null]);
  });

  it('give each variant its own title, so that a verdict names the design that ran', async () => {
    const coach = talk();
    coach.say(`So ${SAID}.`);
    for (const reply of [SEAT, translationOf(RACY), 'It breaks.']) await coach.reply(reply);
    coach.say('And with a condition?');
    await coach.reply(SEAT);
    assert.match(coach.requests()[0], /Run 1 has this title/u);
    await coach.reply({ ...SEAT, title: 'With a condition' });
    assert.equal(coach.thread().awaited.kind, 'translation');
    assert.doesNotMatch(coach.requests()[0], /What you wrote for the last run/u);
  });
});

describe("the race finder's manual", () => {
  const hasManual = (coach) => coach.requests()[0].includes('# How to run their design');

  it('goes along once the coach asks for it, through the next message, and costs it no attempt', async () => {
    const coach = talk();
    coach.say('Why not a lock?');
    const had = [hasManual(coach)];
    await coach.reply({ do: 'prepare-race' });
    assert.deepEqual([coach.lines(), coach.thread().said.some(({ action }) => action)], [['Why not a lock?'], false]);
    for (const text of ['Really?', 'What is a lease?']) {
      had.push(hasManual(coach));
      await coach.reply('No.');
      coach.say(text);
    }
    assert.deepEqual([...had, hasManual(coach)], [false, true, true, false]);
  });

  it('goes along at once on a page about races, where asking for it again ends', async () => {
    const coach = talk({ ...PAGE, isAboutRaces: true });
    coach.say('Is it safe?');
    assert.ok(hasManual(coach));
    for (let attempt = 0; attempt < 3; attempt++) await coach.reply('No.', { do: 'prepare-race' });
    assert.deepEqual([coach.lines(), coach.view().awaited], [['Is it safe?', 'No.'], null]);
  });
});

describe('after a race', () => {
  async function raced(design, ...reply) {
    const coach = talk();
    coach.say(`So ${SAID}.`);
    for (const step of [SEAT, translationOf(design)]) await coach.reply(step);
    const isAsked = coach.requests()[0].includes('"repair"');
    await coach.reply(...reply);
    const { canConfirm, canRepair, attachments } = coach.view();
    return { coach, offer: { isAsked, canConfirm, canRepair, isRepair: attachments.at(-1).isRepair } };
  }
  const WITH_REPAIR = ['Add a condition.', { do: 'show', repair: 'I update it only if it is free.' }];

  it('that broke, one click runs the repair that the coach has stated', async () => {
    const { coach, offer } = await raced(RACY, ...WITH_REPAIR);
    assert.deepEqual(offer, { isAsked: true, canConfirm: true, canRepair: false, isRepair: true });
    coach.send({ kind: 'confirm', model: 'stand-in' });
    await coach.reply({ ...SEAT, title: 'With a condition' });
    assert.match(coach.requests()[0], /^> I update it only if it is free\.$/mu);
  });

  it('that broke, the learner can ask for a repair that the coach has left out', async () =>
    assert.deepEqual((await raced(RACY, 'It breaks.')).offer, {
      isAsked: true,
      canConfirm: false,
      canRepair: true,
      isRepair: undefined,
    }));

  it('that held, no repair is offered', async () =>
    assert.deepEqual((await raced(SAFE, ...WITH_REPAIR)).offer, {
      isAsked: false,
      canConfirm: false,
      canRepair: false,
      isRepair: undefined,
    }));
});

describe('data that a brief asks for', () => {
  const check = ({ title }) => (title === 'Good' ? undefined : 'The title is bad.');
  const brief = { ...PAGE, isAboutCourse: false, data: { format: 'End with a story.', check } };

  it('becomes a proposal once it passes the check, and nothing runs', async () => {
    const coach = talk(brief);
    coach.say('My résumé');
    assert.doesNotMatch(coach.requests()[0], /How to run/u);
    await coach.reply('Here.', SEAT);
    assert.match(coach.requests()[0], /End with a story\.[^]*The title is bad\./u);
    await coach.reply('Here it is.', { do: 'story', title: 'Good' });
    assert.deepEqual(coach.lines(), ['My résumé', 'Here it is.']);
    assert.deepEqual(coach.view().attachments[1].proposal, { title: 'Good' });
  });

  it('is given up after three attempts, which leaves the words, and says why the draft is missing', async () => {
    const coach = talk(brief);
    coach.say('My résumé');
    for (const words of ['One.', 'Two.', 'Three.']) await coach.reply(words, { do: 'story', title: 'Bad' });
    const { attachments, awaited } = coach.view();
    assert.deepEqual(
      [coach.lines().slice(0, 2), attachments[1].proposal, awaited],
      [['My résumé', 'Three.'], undefined, null],
    );
    assert.match(coach.lines()[2], /^The coach's draft was left out[^]*\nThe coach was told: ./u);
  });
});

describe('a request about a thread with every kind of line', () => {
  const said = [
    { from: 'candidate', text: 'First?', selection: 'Passage one' },
    { from: 'interviewer', text: 'It depends.', action: '{"do":"state"}' },
    { from: 'candidate', text: 'Second?' },
    { from: 'interviewer', text: '' },
    { from: 'note', text: 'Send it again.' },
    { from: 'interviewer', text: 'Like this.' },
    { from: 'candidate', text: 'The stated design', isConfirmed: true },
    { from: 'candidate', text: 'Third?', selection: 'Passage two' },
    { from: 'run', text: 'No result.' },
  ];
  const requestWith = () =>
    coachRequests({ ...EMPTY_THREAD, said }, { brief: PAGE, guide: '', learner: '', course: undefined }).next().value;

  it('gives each line its role, and the mark of who wrote it', () =>
    assert.deepEqual(
      requestWith()
        .slice(2, -1)
        .map(({ role, text }) => `${role}: ${text}`),
      [
        'user: > First?\n(They have selected this passage:)\n» Passage one',
        'assistant: It depends.\n{"do":"state"}',
        'user: > Second?',
        'user: (Send it again.)',
        'assistant: Like this.',
        'user: (They confirm the design that you stated, so the translator gets it as their words.)',
        'user: > Third?\n(They have selected this passage:)\n» Passage two',
        'user: | No result.',
      ],
    ));
});

describe('a request for a model with less room', () => {
  it('loses old turns and then the end of the page, but never the first message or the last', async () => {
    const coach = talk(briefOnPage('They read.', [['Its text', `${'word '.repeat(2_000)}The end.`]]));
    for (const text of ['First', 'Second']) {
      coach.say(text);
      await coach.reply('Yes.');
    }
    coach.say('Third');
    const kept = coach.requests().map((request) => request.match(/(?<=^> )\w+|The end|The rest is left out/gmu).join());
    assert.deepEqual(
      [...new Set(kept)],
      ['The end,First,Second,Third', 'The end,First,Third', 'The rest is left out,First,Third'],
    );
  });
});

describe('a thread that version 0.12.0 has stored', () => {
  it('opens with all of its lines, its run and its draft, and goes on', async () => {
    const coach = talk(
      PAGE,
      COACH_THREADS.read(readFileSync(inProject('test/fixtures/interview/thread-0.12.0.json'), 'utf8')),
    );
    coach.send({ kind: 'askAgain', model: 'stand-in' });
    await coach.reply('A lock can expire.');
    assert.deepEqual(coach.lines(), [
      'Why not just check first?',
      'It depends.',
      'Yes, run that design.',
      'Cara and Dan both get the seat.',
      'Both read first.',
      'And with a lock?',
      'A lock can expire.',
    ]);
    const { said, attachments } = coach.view();
    assert.deepEqual(
      [attachments[0].selection, attachments[1].design, said[3].run.title, coach.thread().draft],
      ['a conditional update', STATED.design, 'One seat', 'Half a'],
    );
  });
});

describe("the learner's move", () => {
  const QUESTION = { kind: 'say', text: ' Why? ', selection: '', model: 'first' };
  const move = (...events) =>
    events.reduce((thread, event, index) => thread && advanceThread(thread, event, `request ${index}`), EMPTY_THREAD);

  it('adds a question, with its selection and its page if it has them', () => {
    const { said, model, awaited, request } = move(QUESTION, {
      ...QUESTION,
      selection: 'A lease',
      page: 'Raft',
      model: 'second',
    });
    const line = { from: 'candidate', text: 'Why?', sketch: '' };
    assert.deepEqual(said, [line, { ...line, selection: 'A lease', page: 'Raft' }]);
    assert.deepEqual([model, awaited, request], ['second', { kind: 'reply' }, 'request 1']);
  });

  it('changes nothing without words, a design to confirm or a reply to ask for', () => {
    for (const event of [{ ...QUESTION, text: ' ' }, { kind: 'confirm' }, { kind: 'askAgain' }])
      assert.equal(move(event), undefined);
  });

  it('confirms a design only before another message', () => {
    const stated = [
      QUESTION,
      { kind: 'replied', request: 'request 0', text: '{"do": "state", "design": "I read."}', brief: PAGE },
    ];
    const { said, model } = move(...stated, { kind: 'confirm', model: 'second' });
    assert.deepEqual(
      [said.at(-1), model],
      [{ from: 'candidate', text: 'Yes, run that design.', sketch: '' }, 'second'],
    );
    assert.equal(move(...stated, QUESTION, { kind: 'confirm' }), undefined);
  });

  it('asks again with the chosen model, and each request counts', () => {
    const sent = { kind: 'sent', tokens: 10 };
    const { model, request, usage } = move(QUESTION, sent, { kind: 'askAgain', model: 'second' }, sent);
    assert.deepEqual([model, request, usage], ['second', 'request 2', { requests: 2, tokens: 20 }]);
  });
});
