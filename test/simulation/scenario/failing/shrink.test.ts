// @tag slow
import assert from 'node:assert/strict';
import type { Schedule } from '#engine/sim/schedule.ts';
import type { Scene } from '#engine/scene/scene.ts';
import { compileOrThrow } from '#simulation/scenario/compile/compile.ts';
import { buildCounterexample, describeShrinking } from '#simulation/scenario/failing/counterexample.ts';
import { shrinkScene } from '#simulation/scenario/failing/shrink.ts';
import { carryOut } from '#simulation/scenario/trial.ts';
import { examples } from '#harness/expected.ts';
import { replayRun } from '#harness/sessions.ts';

function firstFailing(scene: Scene): number {
  for (let seed = 1; seed <= 300; seed++) if (carryOut(scene, seed).failures.length > 0) return seed;
  throw new Error(`"${scene.title}" does not fail.`);
}

function shrunk(text: string, seed?: number) {
  const scene = compileOrThrow(`scenario "It fails" ${text}`);
  const found = buildCounterexample(scene, { seed: seed ?? firstFailing(scene), position: 0 }, true);
  return { ...found, scene, schedule: found.stored.session.branches[0]!.schedule as Schedule };
}

const kindsIn = (schedule: Schedule) => schedule.map(({ action }) => action.kind);

describe('shrinking of scenarios', () => {
  examples(new URL('./shrink.txt', import.meta.url), async (text) => {
    const found = shrunk(text);
    const { scene, schedule, failure, stored } = found;
    // The shrunk schedule is enough to make it fail.
    const alone = {
      ...scene,
      system: { ...scene.system, undisturbed: true as const },
      faults: null,
      strands: [],
      schedule,
    };
    const whys = carryOut(alone, stored.session.values['seed'] ?? 0).failures.map((each) => each.why);
    assert.deepEqual(whys, [failure.why]);
    assert.equal((await replayRun(found.stored)).deviation, null);
    assert.match(found.shrinking ?? '', /If you leave out anything else, it no longer fails\.$/);
    return [failure.why, kindsIn(schedule).join(', ')];
  });

  it('keeps a repair if its absence alone would break something', () => {
    // The heal comes too late; without it the leader would be missing for another reason.
    const { schedule } = shrunk(
      'system raft { nodes 3 } until 4s at 1ms { partition everyone } at 1s { crash n3 } at 2s { heal } eventually within 1.5s: some server is leader',
    );
    assert.ok(kindsIn(schedule).includes('partition'));
    const { schedule: repaired } = shrunk(
      'system raft { nodes 3 } until 3s at 1s { crash n1 } at 1.5s { restart n1 } finally: number of servers that are leader = occurrences of crash and n1 is not up',
    );
    assert.ok(!kindsIn(repaired).includes('crash') || kindsIn(repaired).includes('restart'), JSON.stringify(repaired));
  });

  it('keeps the repair of a cut link even if the link is cut again for good', () => {
    const { schedule } = shrunk(
      `system raft { nodes 3 } until 3s
      at 1s { cut n1 to n2 } at 1.1s { heal } at 2s { cut n1 to n2 }
      finally: not time of first cut = 1s`,
    );
    assert.deepEqual(kindsIn(schedule), ['cut', 'heal']);
  });

  it("keeps the repair of a random fault beside the scenario's actions", () => {
    const { schedule, shrinking } = shrunk(
      `system raft { nodes 3 } until 3s faults rough from 500ms until 2s
      at 2.5s { c1 does "get x" }
      finally: occurrences of clock = 0 and occurrences of command = 1`,
    );
    assert.match(shrinking ?? '', /own steps are kept/);
    assert.deepEqual(kindsIn(schedule), ['clock', 'clock', 'command']);
  });

  it("keeps the scenario's actions if nothing would happen without them", () => {
    const { schedule, shrinking } = shrunk(
      'system raft { nodes 3 } until 3s faults rough from 500ms until 2s when some server is leader as L { crash L } finally: some server has term >= 50',
    );
    assert.deepEqual(kindsIn(schedule), ['crash']);
    assert.match(shrinking ?? '', /own steps are kept/);
  });

  it('also keeps them if a statement would be impossible otherwise', () => {
    const { schedule, failure, shrinking } = shrunk(
      'system raft { nodes 3 } until 3s faults rough from 500ms until 2s when some server is leader as L { crash L crash L }',
    );
    assert.equal(failure.kind, 'statement');
    assert.deepEqual(kindsIn(schedule), ['crash']);
    assert.match(shrinking ?? '', /own steps are kept/);
  });

  it('shrinks a run that violates a property of the system', async () => {
    const text = 'system raft { nodes 5, flaw forgets-its-vote-in-a-crash } until 10s faults hostile from 0s until 9s';
    const found = shrunk(text, 51);
    assert.equal(found.failure.kind, 'property');
    assert.ok(found.schedule.length < 20, String(found.schedule.length));
    const { session, deviation } = await replayRun(found.stored);
    assert.equal(deviation, null);
    assert.deepEqual((await session.recorded()).violated, [found.failure.what]);
  });

  it("says so if a run can't be shrunk", () => {
    const { shrinking, schedule } = shrunk('system raft { nodes 3 } until 1s every 1us { say "again" }');
    assert.match(shrinking ?? '', /^The run was not shrunk/);
    assert.deepEqual(schedule, []);
    assert.match(
      shrunk('system raft { nodes 3 } until 100ms never: number of nodes > 1').shrinking ?? '',
      /^It fails without any fault or command\./,
    );
  });

  it('keeps the seed of a run that fails without any fault and gets no simpler', async () => {
    const design = `flowchart LR
      users[100 requests/s] --> api[API x2] --> db[(PostgreSQL)]
      api --> queue[[Queue]] --> worker[Worker x4]
      %% goal: done within 1 ms`;
    const scene = compileOrThrow('scenario "It fails" system design until 20s', { design });
    const { shrinking, stored } = buildCounterexample(scene, { seed: 1, position: 0 }, true);
    assert.equal(shrinking, 'It fails without any fault or command.');
    assert.equal(stored.session.values['seed'], 1);
    assert.equal((await replayRun(stored)).deviation, null);
  });

  it('stops when its budget is used up, and says so', () => {
    const scene = compileOrThrow(
      'scenario "Long" system raft { nodes 3 } until 6s faults hostile from 100ms until 6s finally: occurrences of crash < 5',
    );
    const run = carryOut(scene, 1);
    const found = shrinkScene(scene, 1, run, run.failures[0]!, run.run.steps);
    assert.equal(found?.ending, 'cut short');
    assert.equal(found?.tries, 50);
    assert.match(
      describeShrinking(scene, 1, run, found),
      /After 50 runs the search stopped, so there may be more to leave out\.$/,
    );
  });

  it('reports the events that led to a failure', () => {
    const { story } = shrunk(
      'system raft { nodes 3 } until 3s at 1s { crash n1 } at 1.2s { restart n1 } never: occurrences of restart = 1',
    );
    assert.deepEqual(
      story.map(({ text }) => text),
      ['n1 crashes', 'n1 restarts'],
    );
  });

  it("refuses a failure that doesn't exist", () => {
    assert.throws(
      () =>
        buildCounterexample(compileOrThrow('scenario "Goes" system raft until 1ms'), { seed: 1, position: 0 }, true),
      /has 0 failures/,
    );
  });
});
