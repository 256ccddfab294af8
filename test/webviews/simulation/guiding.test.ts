import assert from 'node:assert/strict';
import { guideOf } from '../../simulation/catalog/guides.ts';
import { Reader } from './guide-reader.ts';

const [TABLE, FIRST_VERSION] = ['overload-a-table', 'first-version'].map(guideOf);
const [COLD_START, MINORITY, SPLIT_VOTES] = ['cold-start', 'old-leader-returns', 'split-votes'].map(guideOf);

async function at(example, title: string): Promise<Reader> {
  const reader = await Reader.of(example);
  await reader.goTo(example.steps.findIndex((step) => step.title === title));
  assert.equal(reader.reads, title);
  return reader;
}

describe('a guide that is tied to its run', () => {
  it('suggests the command that it asks for, and then Next', async () => {
    const reader = await Reader.of(TABLE);
    const { actions, primary } = reader.place;
    assert.deepEqual([actions.map(({ command }) => command), primary], [['load 1800'], 'send']);
    await reader.doItForMe();
    assert.deepEqual([reader.place.actions, reader.place.primary, reader.view.branches.length], [[], 'next', 1]);
  });

  it('offers to do what the command field can’t', async () => {
    assert.equal((await at(MINORITY, 'Cut the network')).place.primary, 'do');
  });

  it('takes its text away after another command, and keeps that run as a branch', async () => {
    const reader = await Reader.of(TABLE);
    await reader.follow('tell app1 load 4000; go 120');
    assert.deepEqual([reader.reads, reader.place.primary], ['astray: actions', 'return']);
    await reader.next();
    reader.assertSees('Served: 2,800/s; Throttled: 0/s');
    assert.deepEqual(
      [reader.reads, reader.view.branches.length, reader.notice],
      ['Too much for the table', 2, 'The guide continues on another branch. The last run is under Branches.'],
    );
  });

  it('accepts its actions later, in another order, and with the sides of a partition swapped', async () => {
    const reader = await at(MINORITY, 'Cut the network');
    await reader.follow('go 1.6; tell c1 set x 2; part n3 n4 n5');
    assert.deepEqual([reader.reads, reader.place.primary], ['Cut the network', 'next']);
  });

  it('turns the pages while the run plays, but not to a step that goes back in time', async () => {
    const reader = await Reader.of(TABLE);
    await reader.follow('tell app1 load 1800; go 119');
    assert.deepEqual([reader.reads, reader.place.isPast], ['A quiet table', true]);
    await reader.follow('go 200');
    assert.equal(reader.reads, 'The credits are gone');
  });

  it('steps back with the run, and on again', async () => {
    const reader = await at(COLD_START, 'Committed');
    const { step } = reader.view.cursor;
    await reader.seek({ time: 100_000 });
    assert.equal(reader.reads, 'Nobody leads');
    await reader.seek({ step });
    assert.equal(reader.reads, 'Committed');
  });

  it('goes back to the moment before an action, which is then open again', async () => {
    const reader = await at(TABLE, 'Too much for the table');
    await reader.goTo(0);
    assert.deepEqual([reader.view.cursor.time, reader.place.primary], [60_000_000, 'send']);
    await reader.next();
    assert.equal(reader.view.branches.length, 1);
  });

  it('says nothing before its first moment', async () => {
    const reader = await Reader.of(TABLE);
    await reader.seek({ time: 1_000_000 });
    assert.equal(reader.reads, 'astray: early');
  });

  it('begins again when the run starts over', async () => {
    const reader = await at(COLD_START, 'Committed');
    await reader.guiding.startOver();
    assert.deepEqual([reader.reads, reader.view.acted], ['Nobody leads', []]);
  });

  it('says nothing about other parameters, and brings its own back', async () => {
    const reader = await at(COLD_START, 'Committed');
    await reader.guiding.configure({ nodes: 3 });
    assert.equal(reader.reads, 'astray: parameters');
    await reader.goTo(reader.place.at);
    assert.deepEqual([reader.reads, reader.view.nodes.length], ['Nobody leads', 6]);
  });

  it('goes on once the parameters that it asks for are applied', async () => {
    const reader = await Reader.of(FIRST_VERSION);
    assert.deepEqual(reader.place.sets, { writeCapacity: 6000 });
    await reader.doItForMe();
    assert.equal(reader.reads, 'Buy more');
  });

  it('keeps the text of an experiment, whatever happens to the run', async () => {
    const reader = await at(SPLIT_VOTES, 'Repair it');
    await reader.guiding.configure({ nodes: 3 });
    await reader.guiding.startOver();
    assert.deepEqual(
      [reader.reads, reader.view.nodes.filter(({ kind }) => kind === 'server').length],
      ['Repair it', 3],
    );
  });
});

describe('a guide that is only text', () => {
  const steps = [
    { title: 'Before', instruction: 'Crash n1.' },
    { title: 'After a crash', instruction: 'Look.', event: 'crash' },
    { title: 'Later', instruction: 'Look again.', time: 500_000 },
  ];
  const open = () => Reader.of({ type: 'raft', parameters: {}, steps }, steps);

  it('waits for the event of a step', async () => {
    const reader = await open();
    await reader.next();
    assert.deepEqual([reader.reads, reader.notice?.startsWith('First do what this step asks for.')], ['Before', true]);
    await reader.follow('go 0.1; crash n1');
    await reader.next();
    assert.equal(reader.reads, 'After a crash');
  });

  it('goes to a step that has a time, whatever happened to the earlier ones', async () => {
    const reader = await open();
    await reader.goTo(2);
    assert.deepEqual([reader.reads, reader.view.cursor.time], ['Later', 500_000]);
  });
});
