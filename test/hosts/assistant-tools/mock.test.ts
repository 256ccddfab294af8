import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import * as v from 'valibot';
import { LinkedMock, LinkedRun, playInput } from '#course/interview/talk/linked.ts';
import { decodeLink } from '#simulation/workers/run-link.ts';
import { contextOn, pool } from '../../course/interview/talk/talked.ts';
import { RACY, SAFE, SEAT, translationOf } from '../../course/interview/talk/what-ifs.ts';
import { open } from '../../course/interview/box-office.ts';
import { expectText } from '#harness/expected.ts';
import { call, readWhole } from './context.ts';
import { CAREFUL, CARELESS, HOLD, linkIn, playWholeMock } from './whole-mock.ts';

const MINUTE = 60_000;
const dataIn = (text: string) => decodeLink(new URL(linkIn(text)).search);
const at = (minutes: number, mocks?) => async (name: string, input: object) => {
  const others = { now: () => minutes * MINUTE, pool: () => ({ ...pool, stop() {} }), mocks };
  return readWhole(await call(name, input, undefined, others));
};

const folderOf = (files: Map<string, string>) => ({
  read: async (name) => files.get(name),
  write: async (name, text) => void files.set(name, text),
});

/** Each mock begins at another time, which identifies it. */
let starts = 1_000;
async function start(settings: object = { question: 'ticket-booking' }, files?: Map<string, string>) {
  const begin = (starts += 100);
  const opening = await at(begin, files && folderOf(files))('dsim_start_mock', settings);
  return { opening, ...goOn(/id is "(.+?)"/u.exec(opening)[1], begin, files) };
}

function goOn(mock: string, begin: number, files?: Map<string, string>) {
  const mocks = files && folderOf(files);
  const verdict = { mock, hire: true, defended: true, summary: 'Good.' };
  return {
    run: (input: object, minutes = 0) => at(begin + minutes, mocks)('dsim_run_mock_test', { mock, ...input }),
    end: (more = {}) => at(begin, mocks)('dsim_end_mock', { ...verdict, ...more }),
    /** Goes on under a time of which this process has nothing in memory, as after a restart of the server. */
    restart() {
      const before = begin * MINUTE;
      const after = (begin + 1) * MINUTE;
      files?.set(`${after}.json`, files.get(`${before}.json`));
      return goOn(mock.replace(`:${before}`, `:${after}`), begin + 1, files);
    },
  };
}

describe('a mock that an assistant leads', () => {
  let played;
  before(async () => (played = await playWholeMock(at(0))));

  it('says what ran, who wrote it down, the line to quote and the time', async () => {
    const { broken, fixed, load, ended } = played;
    const withoutAnswer = ended.replace(/(?<=among others\n)[^]*/u, '\n…');
    const text = [broken, fixed, load, withoutAnswer].join('\n\n=====\n\n').replaceAll(/(?<=data=)[\w-]+/gu, '…');
    await expectText(new URL('./mock.txt', import.meta.url), `${text}\n`);
  });

  it('gives the strong answer only at the end, and no promise with the form of a design', async () => {
    const [{ question }] = (await contextOn('ticket-booking')).set.questions;
    const sentence = question.solution.split('\n').find((line) => line.length > 100);
    const telling = Object.keys(played).filter((step) => played[step].includes(sentence));
    assert.deepEqual(telling, ['ended']);
    assert.match(played.started, /\nThe guide\.[^]*"do": "race"[^]*# The brief/u);
    assert.doesNotMatch(played.form, /both get the seat/u);
  });

  it('has a link to each run that gives the same result', async () => {
    const [{ question }] = (await contextOn('ticket-booking')).set.questions;
    for (const text of [played.broken, played.fixed, played.load]) {
      const { run } = await playInput(v.parse(LinkedRun, dataIn(text)), 1, question, pool);
      assert.ok(text.startsWith(`Quote this line to the candidate: "${run.result.line}"`), run.result.line);
    }
  });

  it('ends with a link that records what broke, and the topics to practice', async () => {
    const linked = v.parse(LinkedMock, dataIn(played.ended));
    const mock = open(await contextOn('ticket-booking'));
    const { writtenScenario } = mock.interview();
    const runs = await Promise.all(
      linked.runs.map(async (input, index) => (await playInput(input, index + 1, writtenScenario, pool)).run),
    );
    mock.send({ kind: 'begin', format: linked.format });
    mock.send({ kind: 'ledElsewhere', mock: linked, runs });
    const statuses = mock.view().conversation.said.map(({ run }) => run.outcome);
    assert.deepEqual(statuses, ['broke', 'held', 'broke']);
    assert.deepEqual(
      mock.effects.map(({ kind, topics, isRight }) => [kind, topics ?? isRight]),
      [
        ['practice', ['isolation']],
        ['record', false],
      ],
    );
    assert.equal(mock.view().debrief.feedback, 'You fixed the race, but not the rush.');
  });

  it('lists the design questions, also in place of one that it lacks', async () => {
    const list = await at(0)('dsim_start_mock', {});
    assert.match(list, /^- ticket-booking: Design .*Ticketmaster/mu);
    const { text, isError } = await call('dsim_start_mock', { question: 'a toaster' });
    assert.ok(isError && text.includes(list.split('\n')[0]));
  });

  it('takes a listed alias for a question', async () => {
    for (const question of ['Airbnb', 'booking.com'])
      assert.match((await start({ question })).opening, /id is "[\w-]+\/hotel-booking:/u);
  });

  it('asks about the principles that the user has named, and chooses the other', async () => {
    const { opening, run, end } = await start({ round: 'behavioral', principles: ['Frugality'] });
    assert.equal(opening.match(/^## /gmu).length, 2);
    assert.match(opening, /## Frugality[^]*20 of 20 minutes/u);
    assert.match(await run(HOLD), /this round has no design/u);
    const gap = { gap: 'You gave no numbers.', principle: 'core/frugality', ask: 'How much?', answer: 'A figure.' };
    const { round, principles, feedback } = v.parse(LinkedMock, dataIn(await end({ gaps: [{ ...gap, topic: '' }] })));
    assert.deepEqual([round, principles[0], feedback.gaps], ['behavioral', 'core/frugality', [gap]]);
    assert.match(
      await at(0)('dsim_start_mock', { round: 'full', question: 'chat', principles: ['Zeal'] }),
      /There are: Ownership;/u,
    );
  });

  it('keeps its runs in the folder, makes no link, and has them again after a restart', async () => {
    const files = new Map();
    const first = await start(undefined, files);
    const broken = await first.run({ whatIf: SEAT, design: translationOf(RACY) });
    const { run, end } = first.restart();
    await run({ whatIf: { do: 'rerun', run: 1 }, design: translationOf(SAFE) });
    const ended = await end();
    assert.match(ended, /\n1\. One seat: Cara and Dan.*\n2\. One seat: One fan gets the seat.*\n\n/u);
    assert.doesNotMatch(broken + ended, /vscode:/u);
    const { runs, feedback } = v.parse(LinkedMock, JSON.parse([...files.values()].at(-1)));
    assert.deepEqual([runs.map(({ number }) => number), feedback.text], [[1, 2], 'Good.']);
  });

  it('says that it has lost runs if it was restarted without the folder', async () => {
    const first = await start();
    assert.doesNotMatch(await first.run({ ...HOLD, design: CARELESS }), /are lost/u);
    const { run, end } = first.restart();
    assert.match(await run({ whatIf: { do: 'rerun', run: 1 } }), /are lost/u);
    assert.match(await run({ ...HOLD, design: CAREFUL }), /are lost/u);
    assert.match(await end(), /that ran\n\n1\. .*\nAny earlier runs of this mock are lost/u);
  });

  it('keeps both runs of two calls at once', async () => {
    const { run, end } = await start(undefined, new Map());
    await Promise.all([CARELESS, CAREFUL].map((design) => run({ ...HOLD, design })));
    assert.match(await end(), /that ran\n\n1\. .*\n2\. /u);
  });

  it('keeps its verdict if a test runs after the end, or while it ends', async () => {
    const files = new Map();
    const { run, end } = await start(undefined, files);
    const kept = () => v.parse(LinkedMock, JSON.parse([...files.values()][0]));
    await Promise.all([run({ ...HOLD, design: CARELESS }), end()]);
    assert.deepEqual([kept().runs.length, kept().feedback?.text], [1, 'Good.']);
    await run({ ...HOLD, design: CAREFUL });
    assert.deepEqual([kept().runs.length, kept().feedback?.text], [2, 'Good.']);
  });

  it('corrects a what-if by a rerun of the run that it replaces', async () => {
    const { run, end } = await start();
    await run({ whatIf: SEAT, design: translationOf(RACY) });
    await run({ whatIf: { do: 'rerun', run: 1 }, design: translationOf(SAFE), replaces: 1 });
    assert.match(await end(), /that ran\n\n1\. One seat: One fan gets the seat.*\n\n/u);
  });

  for (const { retried, number } of [
    { retried: { replaces: 1 }, number: 1 },
    { retried: {}, number: 2 },
  ])
    it(`can retry a correction with ${JSON.stringify(retried)}, after its design was refused`, async () => {
      const { run, end } = await start(undefined, new Map());
      const whatIf = { do: 'rerun', run: 1 };
      await run({ whatIf: SEAT, design: translationOf(RACY) });
      assert.match(
        await run({ whatIf, design: translationOf('hold:\n  updat seat'), replaces: 1 }),
        /Change only how/u,
      );
      await run({ whatIf, design: translationOf(SAFE), ...retried });
      assert.match(await end(), new RegExp(`that ran\n\n${number}\\. One seat: One fan gets the seat.*\n\n`, 'u'));
    });

  it("keeps a withdrawn run's number for its correction, which must not replace another run", async () => {
    const { run, end } = await start();
    await run({ whatIf: SEAT, design: translationOf(RACY) });
    await run({ replaces: 1 });
    await run({ ...HOLD, design: CAREFUL });
    await run({ whatIf: SEAT, design: translationOf(SAFE), replaces: 1 });
    assert.match(await end(), /that ran\n\n2\. .*Every promise holds.*\n1\. One seat: One fan gets the seat/u);
  });

  it('says that a recorded mock keeps its verdict, if it is ended again', async () => {
    const files = new Map();
    const { end } = await start(undefined, files);
    await end();
    files.clear();
    const again = await end({ hire: false });
    assert.match(again, /If they have recorded it, it keeps the verdict/u);
    assert.doesNotMatch(again, /is saved|restarted/u);
  });

  it("takes a gap's principle without its pack, or by its title", async () => {
    const { end } = await start({ round: 'behavioral' });
    const gaps = ['ownership', 'Dive Deep'].map((principle) => ({ gap: 'A.', principle, ask: 'B?', answer: 'C.' }));
    const { feedback } = v.parse(LinkedMock, dataIn(await end({ gaps })));
    assert.deepEqual(
      feedback.gaps.map(({ principle }) => principle),
      ['core/ownership', 'core/dive-deep'],
    );
  });

  it('takes placeholders for absent arguments, and refuses a design without a test', async () => {
    const { run } = await start();
    const empty = {
      test: '',
      whatIf: {},
      operations: [],
      faults: null,
      promise: 0,
      design: {},
      board: '',
      replaces: 0,
    };
    assert.equal(await run(empty), '45 of 45 minutes are left.');
    assert.match(await run({ ...empty, test: 'one-seat' }), /Call this tool again with those members/u);
    assert.match(await run({ design: CAREFUL }), /^Nothing ran\. Pass either/u);
  });

  it('says that a run is withdrawn, even if its correction fails', async () => {
    const { run } = await start();
    await run({ ...HOLD, design: CARELESS });
    assert.match(await run({ replaces: 2 }), /^There is no run 2/u);
    assert.match(await run({ test: 'none', replaces: 1 }), /^Run 1 is withdrawn\./u);
  });

  it('tells the time that is left', async () => {
    const { run } = await start();
    assert.equal(await run({}, 44.5), '1 of 45 minutes are left.');
    assert.match(await run({}, 45), /^The time is up/u);
  });

  it('replaces a run that misread the candidate, and counts none that failed', async () => {
    const { run, end } = await start();
    await run({ ...HOLD, design: CARELESS });
    const unquoted = { ...CAREFUL, lines: CAREFUL.lines.map(({ code }) => ({ code })) };
    assert.match(await run({ ...HOLD, design: unquoted }), /^Nothing ran\.\nThe quote for/u);
    await run({ ...HOLD, design: CAREFUL, replaces: 1 });
    assert.match(await end(), /that ran\n\n1\. [^\n]*: Every promise holds[^\n]*\n\n/u);
    assert.match(await run({ replaces: 1 }), /^Run 1 is withdrawn\./u);
    assert.match(await end(), /that ran\n\nNone\./u);
  });

  it("runs a race on the candidate's own tables, with a fix and a link", async () => {
    const { run, end } = await start();
    assert.match(await run({ whatIf: { ...SEAT, fault: 'race' } }), /fault: There is no such member/u);
    assert.match(await run({ whatIf: SEAT }), /table seat \(id primary key, state/u);
    const broken = await run({ whatIf: SEAT, design: translationOf(RACY) });
    const replayed = await playInput(v.parse(LinkedRun, dataIn(broken)), 1, undefined, pool);
    assert.equal(replayed.run.result.line, 'Cara and Dan both get the seat.');
    await run({ whatIf: { do: 'rerun', run: 1 }, design: translationOf(SAFE) });
    await run({ whatIf: SEAT, design: translationOf(RACY), replaces: 1 });
    assert.match(await end(), /\n2\. One seat: One fan gets the seat, even.*\n1\. One seat: Cara and Dan/u);
  });

  it('titles a pass with the faults that struck', async () => {
    const { run, end } = await start();
    await run({ ...HOLD, faults: ['race', 'failover'], design: CAREFUL });
    assert.match(await end(), /\(only "hold", with the fault "race"\): /u);
  });

  it('refuses a run for which it has no room, and keeps all before it', async () => {
    const { run, end } = await start();
    for (let count = 0; count < 20; count++) await run({ ...HOLD, design: CAREFUL });
    assert.match(await run({ ...HOLD, design: CARELESS }), /no room for more/u);
    assert.equal(v.parse(LinkedMock, dataIn(await end())).runs.length, 20);
  });

  it("leaves the earliest runs out of a link that can't hold all, and says so", async () => {
    const { run, end } = await start();
    for (const seed of ['a', 'b', 'c']) {
      const noise = createHash('shake256', { outputLength: 1_500 }).update(seed).digest('hex');
      await run({ ...HOLD, design: CAREFUL, board: `flowchart LR\n  users[Users] --> api[API]\n  %% ${noise}` });
    }
    const ended = await end();
    assert.match(ended, /only for the last 2 runs\./u);
    assert.deepEqual(
      v.parse(LinkedMock, dataIn(ended)).runs.map(({ number }) => number),
      [2, 3],
    );
  });

  it('refuses an id that no start gave', async () => {
    for (const mock of ['ticket-booking', 'ticket-booking:mock:44:senior:0', 'toaster:mock:45:senior:0'])
      assert.match((await call('dsim_run_mock_test', { mock })).text, /^There is no mock/u);
  });
});
