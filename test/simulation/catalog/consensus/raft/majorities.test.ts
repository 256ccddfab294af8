// @tag slow
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { MajoritiesView } from '#shared/contract/simulation/simulation.ts';
import { RAFT_FLAWS } from '#simulation/catalog/consensus/raft/model/flaws.ts';
import { type Session } from '#harness/sessions.ts';
import { learnerAfter } from '../../sessions.ts';

const SECOND = 1_000_000;
const MANY_AT_ONCE = RAFT_FLAWS.findIndex(({ title }) => title === 'changes servers while a change is under way') + 1;

/** Each description of the majorities that the run shows, without repetitions. */
async function collectMajorities(
  session: Session,
  until: number,
  from = SECOND,
): Promise<readonly (MajoritiesView | null)[]> {
  const told: (MajoritiesView | null)[] = [];
  let view = await session.seek({ time: from });
  while (view.cursor.time < until) {
    view = await session.seek({ step: view.cursor.step + 1 });
    if (JSON.stringify(view.majorities) !== JSON.stringify(told.at(-1))) told.push(view.majorities);
  }
  return told;
}

/** What the panel shows during a change, with one line for each description. */
async function shownDuring(command: string, changes = 0): Promise<readonly string[]> {
  const { session } = await learnerAfter('raft', { nodes: 3, spares: 3, changes }, `go 1; tell c1 ${command}`);
  return (await collectMajorities(session, 3 * SECOND)).map((each) => {
    if (each === null) return '';
    assert.equal(each.apart, null);
    const groups = each.groups.map(({ name, members, majority }) => `${name}: ${majority} of ${members.join()}`);
    return [...groups, each.explanation].join('; ');
  });
}

describe('whose majorities count in Raft', () => {
  it('is shown only while servers use different groups', async () => {
    const [first, ...during] = await shownDuring('add n4');
    assert.equal(first, '');
    assert.equal(during.pop(), '');
    assert.match(during[0]!, /^A: 2 of 0,1,2; B: 3 of 0,1,2,3; /);
    for (const line of during) assert.match(line, /Any two majorities that can decide right now share a server\.$/);
  });

  it('includes both groups in joint consensus', async () => {
    const shown = (await shownDuring('members n4 n5 n6', 1)).filter(Boolean);
    assert.match(shown.join(), /n1 uses A and B together and needs a majority of each\./);
    // The old group keeps its letter until the end.
    for (const line of shown) assert.match(line, /^A: 2 of 0,1,2; B: 2 of 3,4,5; /);
  });

  it('shows two groups without a common server if a second change begins too early', async () => {
    const values = { nodes: 3, spares: 2, clients: 2, flaw: MANY_AT_ONCE };
    // A leader doesn't change members before it has committed an entry of its own term.
    const learner = await learnerAfter('raft', values, 'go 1; tell c1 set x 1; tell c2 set x 1; go 1.5');
    const leader = learner.view.nodes.findIndex(({ role }) => role === 'leader');
    await learner.follow(`part n${leader + 1} n4 n5 c1 c2; tell c1 add n4; go 1.6; tell c2 add n5`);
    const apart = (await collectMajorities(learner.session, 2 * SECOND, 1.5 * SECOND)).findLast(
      (each) => each !== null,
    )!;
    assert.deepEqual(apart.apart, [[0, 1, 2].filter((server) => server !== leader), [leader, 3, 4]]);
    assert.match(apart.explanation, /can decide, and so can .*\. The two majorities share no server/);
  });

  it('never shows such groups if the rules are kept, whatever changes', async () => {
    const command = fc.constantFrom('add n4', 'add n5', 'remove n1', 'remove n2', 'members n1 n2 n4', 'members n4 n5');
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 1000 }),
        fc.constantFrom(0, 1),
        fc.array(command, { minLength: 1, maxLength: 3 }),
        async (seed, changes, commands) => {
          const deeds = commands.map((each, index) => `go ${index + 1}; tell c1 ${each}`).join('; ');
          const { session } = await learnerAfter('raft', { nodes: 3, spares: 2, changes, seed }, deeds);
          for (const each of await collectMajorities(session, (commands.length + 1) * SECOND))
            assert.equal(each?.apart ?? null, null);
        },
      ),
      { numRuns: 10 },
    );
  });
});
