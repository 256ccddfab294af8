// @tag slow
/** Short runs off the prepared path, each of which was once told wrongly. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describeNetwork } from '#webviews/simulation/views/network/text.ts';
import { runScenarioText } from '#harness/played.ts';
import { openPreset } from '../../simulators/clicking.ts';

const TIMING =
  'latency-min 20ms, latency-max 20ms, election-timeout-min 300ms, election-timeout-max 600ms, heartbeat-interval 100ms';

const screenOf = ({ telling: { now }, main }) => [now?.title, now?.rule, ...describeNetwork(main)].join('\n');

/** The screen at each step of a scenario. */
async function screensOf(scenario, milliseconds) {
  const { session } = runScenarioText(scenario);
  const screens = [];
  for (let step = 1; ; step++) {
    const view = await session.seek({ step });
    screens.push(screenOf(view));
    if (view.nextTime === null || view.nextTime > milliseconds * 1000) return screens;
  }
}

const play = (system, milliseconds, script) =>
  screensOf(`scenario "S" system ${system} until ${milliseconds}ms view cluster ${script}`, milliseconds);
const raft = (settings, milliseconds, script) =>
  play(`raft { nodes 3, clients 2, ${TIMING}, ${settings} }`, milliseconds, `at 1ms { fire election of n1 } ${script}`);
const multiPaxos = (milliseconds, script) =>
  play(`multi-paxos { nodes 3, ${TIMING} }`, milliseconds, `at 1ms { fire election of s1 } ${script}`);
const paxos = (settings, milliseconds, script) =>
  play(
    `paxos { learners 0, latency-min 60ms, latency-max 60ms, ${settings} }`,
    milliseconds,
    `label p1 "Ana", p2 "Ben" ${script}`,
  );
const RETRIES = 'retry-timeout 400ms, back-off 300ms';

/** Checks that a single screen shows all of these texts. */
function assertShown(screens, ...texts) {
  const candidates = screens.filter((screen) => screen.includes(texts[0]));
  assert.ok(
    candidates.some((screen) => texts.every((text) => screen.includes(text))),
    `No screen has ${JSON.stringify(texts)}. The nearest is:\n${candidates[0] ?? screens.at(-1)}`,
  );
}

function assertNeverShown(screens, text) {
  assert.equal(
    screens.find((screen) => screen.includes(text)),
    undefined,
  );
}

describe('what is told of Raft', () => {
  it('explains Figure 8 to a learner who clicks through it', async () => {
    const run = await openPreset('raft/raft');
    await run.split(['n1', 'n2', 'Ana']);
    await run.tell('Ana', 'set x 2');
    await run.stepTo('n2', { note: 'appended', first: 2 });
    await run.crash('n1');
    await run.timeOut('n5');
    await run.stepTo('n5', { note: 'leader' });
    await run.split(['n5', 'Ben'], ['n2'], ['n3'], ['n4']);
    await run.tell('Ben', 'set x 3');
    await run.stepTo('n5', { note: 'appended', first: 2 });
    await run.crash('n5');
    await run.restart('n1');
    await run.split(['n1', 'n2', 'n3']);
    await run.elect('n1');
    await run.stepTo('n3', { note: 'appended', first: 2 });
    await run.wait(150);
    assertShown(
      [screenOf(run.view)],
      '3 copies, old term',
      '✓ n1, n2 and n3 (3 of 5)',
      '✗ It’s from term 1',
      'n5 could be elected, and overwrite it',
    );
    await run.crash('n1');
    await run.restart('n5');
    await run.split(['n2', 'n3', 'n4', 'n5']);
    await run.elect('n5');
    await run.stepTo('n3', { note: 'appended', truncated: 1 });
    assertShown([screenOf(run.view)], '✓ n3 deletes the rest, which was never committed');
  });

  it('ticks no copies of an earlier term’s entry on either side of the lesson’s Figure 8', async () => {
    const scenario = readFileSync('exercises/core/topics/raft/scenarios/figure-8.dsim', 'utf8');
    const flawed = await screensOf(scenario, 3600);
    assertShown(flawed, 'The leader commits it anyway', 'Raft forbids counting', '3 copies, old term', 'Switched off');
    assertShown(flawed, '✗ n3 overwrote committed entry 2');
    const correct = await screensOf(
      scenario.replace('clients 2, flaw commits-entries-of-earlier-terms', 'clients 2'),
      3600,
    );
    assertShown(correct, 'Entry 2 waits for one of n1’s own term', '3 copies, old term', 'n5 could be elected');
    assertNeverShown(correct, 'overwrote committed');
  });

  it('keeps an entry committed after its leader crashes, and says why the next leader waits', async () => {
    const screens = await raft(
      '',
      900,
      'at 150ms { c1 does "set x 1" wait until n1 has commit-index = 1 wait 1ms crash n1 fire election of n2 }',
    );
    assertNeverShown(
      screens.filter((screen) => screen.includes('n1: crashed')),
      'not known to be final',
    );
    assertShown(screens, '2 copies, old term', 'An earlier leader committed it, but n2 doesn’t know that');
  });

  it('names the old and the new leader, and keeps the old one stale when the new one crashes', async () => {
    const screens = await raft(
      '',
      1000,
      `at 150ms { partition n1, c1 from the rest c1 does "set x 1" fire election of n2 wait 100ms c2 does "set x 2" wait until n3 has commit-index = 1 crash n2 }`,
    );
    assertShown(screens, 'Two leaders, in different terms: • n2 won term 2; ! n1 still acts as the leader of term 1');
    assertShown(screens, 'n2: crashed', 'n1: ★ stale leader');
    assertNeverShown(screens, 'conflicts with leader n1');
  });

  it('says what a server without the voting rule does, and what that loses', async () => {
    const screens = await raft(
      'flaw votes-for-whoever-asks',
      1200,
      'at 100ms { crash n3 c1 does "set x 1" } at 400ms { restart n3 fire election of n3 c2 does "set x 2" }',
    );
    assertShown(screens, 'It votes anyway', 'election restriction would refuse n3');
    assertShown(screens, 'deletes entry 1, which was committed');
    assertNeverShown(screens, 'never committed');
  });

  it('says whether a restarted server remembers its vote', async () => {
    const script = 'at 100ms { crash n2 restart n2 }';
    assertShown(await raft('', 200, script), '✓ It remembers its vote for n1 in term 1');
    assertShown(
      await raft('flaw forgets-its-vote-in-a-crash', 200, script),
      '✗ It has forgotten its vote for n1 in term 1',
      'never writes its vote to disk',
    );
  });

  it('tells a forced timeout from one that ran out', async () => {
    assertShown(
      await raft('', 200, 'at 170ms { fire election of n2 }'),
      'Its timer was fired early, 9 ms after it heard from n1',
    );
  });

  it('doesn’t say that a leader backs up for a duplicate rejection', async () => {
    const screens = await raft(
      '',
      1200,
      `at 100ms { crash n3 c1 does "set x 1" } at 400ms { fire election of n2 wait 30ms restart n3 wait until mismatch happens copy first AppendEntriesReply from n3 delay first AppendEntriesReply from n3 by 200ms }`,
    );
    assertShown(screens, 'n2 ignores a late rejection');
    assertNeverShown(screens, 'resends its log from entry 2');
  });

  it('gives the real reason for refusing a pre-vote', async () => {
    assertShown(
      await raft('pre-vote on', 500, 'at 350ms { fire election of n3 }'),
      'n1 is the leader of term 1 itself',
      '✗ It is the leader itself',
    );
    assertShown(
      await raft('pre-vote on', 1300, 'at 200ms { crash n1, n3 } at 1200ms { restart n3 fire election of n2 }'),
      'n3 has just restarted',
    );
    const behind = await raft(
      'pre-vote on',
      2100,
      `at 200ms { crash n3, n1 restart n1 } at 510ms { fire election of n2 } at 1s { crash n2 restart n2 } at 1301ms { fire election of n2 } at 2s { restart n3 fire election of n3 }`,
    );
    assertShown(behind, 'n2 is already in term 3');
  });

  it('explains the disruptive server, and how pre-vote stops it', async () => {
    const script = 'at 200ms { partition n3 from the rest } at 1600ms { heal }';
    const disrupted = await raft('', 1800, script);
    assertShown(disrupted, 'n3 is a disruptive server', 'while n1 leads term 1');
    assertShown(disrupted, 'n1 steps down', 'whether or not a server has won that term');
    const calm = await raft('pre-vote on', 1800, script);
    assertShown(calm, 'Pre-vote keeps n3 in term 1');
    assertNeverShown(calm, 'n1 steps down');
  });
});

describe('what is told of Paxos', () => {
  it('explains a duel', async () => {
    const screens = await paxos(
      'message-time 60ms, retry-timeout 1s, back-off 0s',
      1500,
      'at 1ms { p1 does "pizza" wait 200ms p2 does "sushi" }',
    );
    assertShown(screens, 'Ana begins ballot 3', 'preempt each other forever');
    assertShown(screens, 'Ana and Ben are dueling', '#2 preempted Ana’s #1');
  });

  it('doesn’t let a crashed proposer wait', async () => {
    const screens = await paxos(
      RETRIES,
      800,
      'at 1ms { p1 does "pizza" } at 300ms { p2 does "sushi" wait 1ms drop all prepare to a2, a3 } at 450ms { crash p2 }',
    );
    assertShown(screens, 'Ben waits for a majority');
    assertNeverShown(
      screens.filter((screen) => screen.includes('Ben: crashed')),
      'Ben waits',
    );
  });

  it('counts the one acceptance that a flawed proposer takes for a decision', async () => {
    const screens = await paxos(
      `${RETRIES}, flaw a-proposer-takes-one-acceptance-for-a-decision`,
      400,
      'at 1ms { p1 does "pizza" wait until proposes happens drop all accept to a2, a3 }',
    );
    assertShown(screens, 'Ana assumes that pizza is chosen', '1 accept, needs 2', '✗ Only a1 (1 of 3)');
  });

  it('crosses a phase that timed out, and says that a majority counts in one ballot', async () => {
    const screens = await paxos(
      RETRIES,
      1200,
      `at 1ms { crash a3 p1 does "pizza" wait until proposes happens drop first accept to a2 wait 100ms wait until proposes happens drop first accept to a1 wait 70ms crash p1 p2 does "sushi" }`,
    );
    assertShown(screens, '✗ Phase 2: no acceptance arrived from a2 or a3');
    assertShown(screens, 'Case 2: #1 pizza, #3 pizza', 'no majority has in one ballot');
  });

  it('tells a proposer’s own retry from a rival', async () => {
    const screens = await paxos(
      RETRIES,
      900,
      'at 1ms { p1 does "pizza" wait until proposes happens delay first accept to a1 by 400ms drop first accept to a2 }',
    );
    assertShown(screens, 'Ana’s retry arrives before the earlier request');
    assertNeverShown(screens, 'cuts in');
  });

  it('draws a refused prepare as a prepare', async () => {
    const screens = await paxos(
      RETRIES,
      600,
      'at 1ms { p1 does "pizza" wait 1ms delay first prepare to a3 by 100ms } at 80ms { p2 does "sushi" }',
    );
    assertShown(screens, 'a3 refuses Ana’s prepare', '[Ana: prepare |');
  });
});

describe('what is told of Multi-Paxos', () => {
  it('takes the highest ballot for the leader', async () => {
    const screens = await multiPaxos(500, 'at 200ms { partition s1 from the rest fire election of s2 }');
    assertShown(
      screens.slice(-1),
      's1: ★ stale leader',
      's2: ★ leader',
      's2 took over in ballot #2; ! s1 still acts as the leader of ballot #1',
    );
  });

  it('says that a lagging leader keeps what a promise reports as chosen', async () => {
    const screens = await multiPaxos(
      900,
      'at 100ms { crash s3 c1 does "set x 1" } at 500ms { crash s1 restart s3 fire election of s3 }',
    );
    assertShown(screens, 's3 leads in ballot', 'to be chosen, through slot 1', 'New commands begin at slot 2');
  });
});

describe('a Paxos promise that arrives after the proposal', () => {
  it('is told as changing nothing', async () => {
    const screens = await paxos(
      RETRIES,
      160,
      'at 1ms { p1 does "pizza" } at 70ms { delay first promise from a3 by 20ms }',
    );
    assert.equal(screens.filter((screen) => screen.includes('Ana has already proposed a value')).length, 1);
  });
});
