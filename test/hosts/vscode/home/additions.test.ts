// @tag slow
import assert from 'node:assert/strict';
import { isRound } from '#course/plan/task.ts';
import { addToPlan } from '#hosts/vscode/home/additions.ts';
import { corePack } from '../../../course/pack/loaded.ts';
import { Learner } from '../learner.ts';

const LOOP = { level: 'senior', rounds: ['design', 'behavioral', 'project', 'coding'], company: 'Amazon' };
const PAXOS = { packId: 'core', topicId: 'paxos' };
const ELECTION = { packId: 'core', topicId: 'raft', itemId: 'raft-election' };

/** A learner who agrees to what a dialog asks, until `agrees` is false. */
async function learnerWith(days?: number, minutes = 60) {
  const learner = Object.assign(new Learner({ kind: 'loaded', pack: await corePack(), problems: [] }), {
    agrees: true,
    details: [],
  });
  learner.vscode.window.showInformationMessage = async (text, options, button) => {
    if (!options?.modal) return void learner.told.push(text);
    learner.details.push(options.detail);
    return learner.agrees ? button : undefined;
  };
  if (days) await learner.prepare(days, minutes, LOOP);
  await learner.home();
  return learner;
}

const pathOf = async (learner) => (await learner.plan.agenda()).plan.path;
const nameOf = ({ kind, label, minutes }) => `${kind}: ${label} (${minutes} min)`;
const ahead = ({ daysAhead }) =>
  daysAhead
    .flatMap(({ rows }) => rows)
    .filter(({ kind }) => kind !== 'Extra drill')
    .map(nameOf);

describe('adding to a plan', () => {
  it('names all that makes room, which is no round, and changes nothing unless the learner agrees', async () => {
    const learner = await learnerWith(21);
    const [home, path] = [await learner.home(), await pathOf(learner)];
    learner.agrees = false;
    await addToPlan(learner.services, PAXOS);
    assert.deepEqual(ahead(await learner.home()), ahead(home));

    learner.agrees = true;
    await addToPlan(learner.services, PAXOS);
    const after = await learner.home();
    const left = ahead(home).filter((name) => !ahead(after).includes(name));
    assert.notDeepEqual(left, []);
    assert.deepEqual(new Set(learner.details[1].split('\n').slice(1)), new Set(left));
    assert.ok(ahead(after).some((name) => name.startsWith('Lesson: Paxos')));
    const roundsIn = (tasks) => tasks.filter(isRound).map(({ id }) => id);
    assert.deepEqual(roundsIn(await pathOf(learner)), roundsIn(path));
    assert.deepEqual([after.today, after.dropped], [home.today, []]);
    assert.match(learner.told.join(), /^Your plan now has “Paxos” (?:on|tomorrow)/);
  });

  it('leaves a learner who keeps up neither behind nor without the addition', async () => {
    const learner = await learnerWith(21);
    for (let day = 0; day < 21; day++) {
      if (day === 3) await addToPlan(learner.services, PAXOS);
      if (day === 6) await addToPlan(learner.services, ELECTION);
      const { isBehind, dropped } = await learner.finishDay();
      assert.deepEqual([day, isBehind, dropped.map(nameOf)], [day, false, []]);
      if (day < 20) learner.sleep();
    }
    const done = (await pathOf(learner)).flatMap(({ id, doneAt }) => (doneAt ? id : []));
    assert.ok(done.includes('core/paxos/lesson/lesson') && done.includes('core/raft/exercise/raft-election'));
  });

  it('moves a visit behind the lesson that a long plan gains', async () => {
    const learner = await learnerWith(32);
    const kinds = async () =>
      (await learner.plan.agenda()).plan.days
        .flat()
        .flatMap(({ kind, topic }) => (topic?.topicId === 's3-inside' && kind !== 'say' ? kind : []));
    assert.deepEqual(await kinds(), ['break']);
    await addToPlan(learner.services, { packId: 'core', topicId: 's3-inside' });
    assert.deepEqual(await kinds(), ['learn', 'break']);
  });

  it('works from a row of what is left out, and from the list of all that is missing', async () => {
    const learner = await learnerWith(21);
    const { leftOut, add } = await learner.home();
    const row = leftOut.find(({ kind }) => kind === 'Lesson');
    await learner.press(row.changes[0].action);
    learner.vscode.window.showQuickPick = async (choices) =>
      choices.find(({ label }) => label.startsWith('Multi-Paxos'));
    await learner.press(add);
    const planned = ahead(await learner.home());
    assert.ok(planned.includes(nameOf(row)) && planned.some((name) => name.startsWith('Lesson: Multi-Paxos')));
  });

  it('says so if the plan already has it, or has no room', async () => {
    const [roomy, full] = [await learnerWith(21), await learnerWith(2)];
    await addToPlan(roomy.services, { packId: 'core', topicId: 'estimation' });
    await addToPlan(full.services, PAXOS);
    assert.match(roomy.told.join(), /^Your plan already has “.+” today\.$/);
    assert.match(full.told.join(), /^No day before your interview has room/);
    assert.deepEqual(full.progress.current.putBackAt, {});
  });

  it('takes nothing from a plan without a date', async () => {
    const learner = await learnerWith();
    const ids = async () => (await pathOf(learner)).map(({ id }) => id);
    const before = await ids();
    const { topic } = learner.catalog.topics.find((each) => each.topic.optional);
    await addToPlan(learner.services, topic);
    const after = await ids();
    assert.deepEqual([learner.details, before.filter((id) => !after.includes(id))], [[], []]);
    assert.ok(after.includes(`core/${topic.topicId}/lesson/lesson`));
  });
});
