// @tag slow
/** What a what-if and an account tell of a run. */
import assert from 'node:assert/strict';
import { runAndRecount } from '#simulation/scenario/account.ts';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { carryOut } from '#simulation/scenario/trial.ts';
import { takeSteps } from '#simulation/what-if/carry-out.ts';
import { runAndRecountWhatIf } from '#simulation/what-if/recount.ts';

const whatIf = (from: string, steps: string) =>
  takeSteps({ title: 'What if', from, steps }, async (scene) => runAndRecountWhatIf(scene, scene.seeds.first));
const eventsOf = (text: string) =>
  runAndRecount(compileOrThrow(`scenario "A run" ${text}`), 1).events.map((line) => `${line.time} ${line.text}`);

describe('a what-if', () => {
  const LATE_ACCEPT = `
    p1 does "x"  wait until proposes happens at p1 within 100ms
    delay all accept from p1 to a1 by 100ms  drop all accept from p1 to a2, a3
    cut p2 to a1  p2 does "y"  wait 15ms  mend p2 to a1
    wait until proposes happens at p2 within 100ms  drop all accept from p2 to a2
    cut a3 to p1  wait until chosen happens at p1 within 2s`;
  const paxos = (flaw: string) => `paxos { learners 0, latency-min 10ms, latency-max 10ms, flaw ${flaw} }`;

  it('has a violated property as its result, and its stored text replays without a failure', async () => {
    const { text, line } = (await whatIf(paxos('accepting-does-not-raise-the-promise'), LATE_ACCEPT)).whatIf;
    assert.match(line, /In this run: .*Two values were chosen/u);
    assert.deepEqual(carryOut(compileOrThrow(text), 1).failures, []);
    assert.match((await whatIf(paxos('none'), LATE_ACCEPT)).whatIf.line, /In this one run, none of the properties/u);
  });

  it("isn't offered if it has missed the event that it waits for, or a step was impossible", async () => {
    const missed = await whatIf('paxos', 'p1 does "x"  wait until prepares happens at p1 within 20ms');
    const impossible = await whatIf('paxos', 'restart a1  wait until a1 is up');
    assert.deepEqual([missed.whatIf, impossible.whatIf], [undefined, undefined]);
    assert.match(missed.account, /gave up on "wait until prepares happens at p1"/u);
    assert.match(impossible.account, /a step was impossible/u);
  });

  it('tells the fields of events, the messages lost on a cut link, and the values behind a wait', async () => {
    const { account } = await whatIf(
      'raft { nodes 3, start with-a-leader }',
      `wait 100ms  cut n1 to n2, n3  wait until some server is leader with term > 1 within 2s as L
       wait until every server has term >= 2 within 1s  wait until L has term = 99 within 1ms`,
    );
    assert.match(account, /votes for .* \[vote: .*why = granted/u);
    assert.match(account, /\[AppendEntries from n1 to n2: .*more of this kind/u);
    assert.match(account, /REACHED: every server has term >= 2 \(term is \d on n1, \d on n2, \d on n3\)/u);
    assert.match(account, /gave up on "wait until L has term = 99" \(term is \d on n[23]\)/u);
  });

  it("says that a node lacks a wait's field, and tells a log without its letters", async () => {
    const { account } = await whatIf('three-phase-commit', 'c does "T1"  wait until c has commits = 1 within 1s');
    assert.match(account, /commits is not there on c/u);
    assert.match(account, /commit T1 \(on disk\)/u);
  });

  it("doesn't report an earlier violation as new", () => {
    const scene = compileOrThrow(`scenario "A run" system ${paxos('accepting-does-not-raise-the-promise')} until 5s
      at 1ms { ${LATE_ACCEPT}  wait 500ms  say "From here."  crash p2  restart p2  wait 1s }`);
    const agreement = runAndRecountWhatIf(scene, 1).violated.filter(({ id }) => id === 'agreement');
    assert.deepEqual(
      agreement.map(({ isEarlier }) => isEarlier),
      [true],
    );
  });

  it('is cut off if it has too many events', async () => {
    const { whatIf: offered, account } = await whatIf('raft', 'wait 600min  wait until n1 is up');
    assert.equal(offered, undefined);
    assert.match(account, /It was cut off/u);
  });

  it("counts the good records that Lambda repeats with a stream's bad one", async () => {
    const { account } = await whatIf(
      'lambda { source from-a-stream, shards 1, rate 100 }',
      `wait 5s  app1 does "send bad"  wait until blocked happens  wait until stream has repeated-records = 0 within 1ms
       wait until stream has repeated-records > 0`,
    );
    assert.match(account, /^The run reached all of its steps/u);
  });
});

describe("a run's account", () => {
  it('has what the scenario says, and the arrival of a delayed message', () => {
    const events = eventsOf(`system paxos { latency-min 10ms, latency-max 10ms } until 1s
      at 100ms { p1 does "x"  delay all prepare to a1 by 300ms  say "It is late." }`);
    assert.ok(events.includes('100000 STORY: It is late.'));
    assert.ok(events.includes('410000 p1 asks a1 to promise ballot 1'));
  });

  it("doesn't fold the event that was waited for", () => {
    const events = (wait: string) =>
      eventsOf(`system raft { start with-a-leader, think-time 20ms } until 5s at 3s { ${wait} }`).filter((line) =>
        /^3\d{6} /u.test(line),
      );
    assert.deepEqual(events('wait 1s'), []);
    assert.match(events('wait until appended happens at n3').join(), /n3/u);
  });
});
