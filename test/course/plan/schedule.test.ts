import assert from 'node:assert/strict';
import { applyAdditions, chooseBaseline, fitOpenTasks } from '#course/plan/baseline.ts';
import { withWanted } from '#course/plan/task.ts';
import { fit, listSlots } from '#course/plan/schedule.ts';
import { NO_PROGRESS } from '#course/progress/progress.ts';

/** "a30" is a lesson of 30 minutes. An ID that begins with "m" is a mock, one with "s" a story, and "qa3" is a question on the lesson "a". */
function task(name: string) {
  const kind = { m: 'mock', s: 'story' }[name[0]];
  const minutes = Number(/\d+/.exec(name));
  if (name[0] === 'q') return { id: name, kind: 'say', topic: name[1], minutes };
  return { id: name, kind: kind ?? 'learn', series: kind, topic: name[0], minutes };
}
const session = (priority: number, tasks: string, extras = '') => ({
  theme: '',
  priority,
  tasks: tasks.split(' ').map(task),
  extras: extras.split(' ').filter(Boolean).map(task),
});
/** This many days take tasks. The dress rehearsal fills the next one, and the last has 30 minutes for stories. */
const period = (days: number, first = 0, room = 50) => ({
  first,
  last: days + 1,
  rehearsalDay: days,
  roomOn: (day) => (day < days ? room : day === days ? 0 : 30),
});
const show = (slots) =>
  [...Map.groupBy(slots, ({ day }) => day)].map(
    ([day, own]) => `${String(day)}: ${own.map((slot) => slot.task.id).join(' ')}`,
  );
const baseline = (sessions, days: number, room?: number) => chooseBaseline(listSlots(sessions), period(days, 0, room));

describe('the baseline of a plan', () => {
  it("has the most important sessions that fit, in their author's order", () =>
    assert.deepEqual(show(baseline([session(3, 'a40'), session(2, 'b40'), session(1, 'c40')], 2)), [
      '0: b40',
      '1: c40',
    ]));

  it('has a session whole or not at all', () =>
    assert.deepEqual(show(baseline([session(1, 'a40'), session(2, 'b40 c40'), session(3, 'd40')], 2)), [
      '0: a40',
      '1: d40',
    ]));

  it('begins another theme only on a day that has 25 minutes left', () => {
    assert.deepEqual(show(baseline([session(1, 'a26'), session(1, 'b5')], 2)), ['0: a26', '1: b5']);
    assert.deepEqual(show(baseline([session(1, 'a25'), session(1, 'b5')], 2)), ['0: a25 b5']);
  });

  it('leaves out the extras that would make a session longer than a day', () =>
    assert.deepEqual(show(baseline([session(1, 'a40', 'b10 c1'), session(2, 'd50')], 2)), ['0: a40 b10', '1: d50']));

  it('keeps a session whose only task is an extra that is longer than a day', () =>
    assert.deepEqual(show(baseline([{ ...session(1, 'a1', 'b60'), tasks: [] }], 1)), ['0: b60']));

  it("measures only the first session against the first day's room", () => {
    const slots = listSlots([session(1, 'a50', 'b10'), session(2, 'c50', 'd10')]);
    const roomOn = (day: number): number => [60, 50, 50][day] ?? 0;
    assert.deepEqual(show(chooseBaseline(slots, { ...period(3), roomOn })), ['0: a50 b10', '1: c50']);
  });

  it('keeps the extras of a session that takes two days anyway', () =>
    assert.deepEqual(show(baseline([session(1, 'a40 b40', 'c10')], 2)), ['0: a40', '1: b40 c10']));

  it('gives a task that is longer than a day a day of its own', () =>
    assert.deepEqual(show(baseline([session(1, 'a5 b90 c5')], 3)), ['0: a5', '1: b90', '2: c5']));

  it('has one mock a day, however long the day is', () =>
    assert.deepEqual(show(baseline([session(1, 'm50'), session(2, 'mm50')], 2, 200)), ['0: m50', '1: mm50']));

  it('gives the day of the dress rehearsal only what fits beside it, and no other mock', () => {
    const roomy = { ...period(1), roomOn: () => 50 };
    const lay = (name: string) => show(chooseBaseline(listSlots([session(1, 'a50'), session(2, name)]), roomy)).at(-1);
    assert.deepEqual(['b50', 'b51', 'm50'].map(lay), ['1: b50', '0: a50', '0: a50']);
  });

  it('begins another theme on a short day if half of it is left', () =>
    assert.deepEqual(
      ['a15', 'a16'].map((first) => show(baseline([session(1, first), session(1, 'b5')], 2, 30)).length),
      [1, 2],
    ));

  it('has no mock without the one before it', () =>
    assert.deepEqual(show(baseline([session(9, 'm50'), session(1, 'mm50'), session(2, 'a50')], 1)), ['0: a50']));

  it('has no part of a session whose mock lacks the one before it', () =>
    assert.deepEqual(show(baseline([session(9, 'm50'), session(1, 'a5 mm45')], 1)), ['0: m50']));

  it('has only stories on the last day, as far as they fit', () =>
    assert.deepEqual(show(baseline([session(2, 's15 ss15 sss15'), session(1, 'a50'), session(3, 'b5')], 1)), [
      '0: a50',
      '2: s15 ss15',
    ]));

  it('moves a question behind its lesson, and has none without it', () => {
    const sessions = [session(1, 'a30 qb3'), session(2, 'b30')];
    assert.deepEqual(
      [show(baseline(sessions, 2)), show(baseline(sessions, 1))],
      [['0: a30', '1: b30 qb3'], ['0: a30']],
    );
  });

  it('keeps a session whose question has a less important lesson, and the question if that lesson fits', () => {
    const sessions = [session(2, 'a30'), session(1, 'b30 qa3')];
    assert.deepEqual(
      [show(baseline(sessions, 2)), show(baseline(sessions, 1))],
      [['0: a30', '1: b30 qa3'], ['0: b30']],
    );
  });

  it('has a task once, in the first session that names it', () =>
    assert.deepEqual(show(baseline([session(1, 'a30'), session(1, 'a30 b30')], 2)), ['0: a30', '1: b30']));
});

describe('the open tasks of a baseline', () => {
  const planned = baseline([session(1, 'a40', 'b10'), session(3, 'c40', 'd10'), session(2, 'e40', 'f10')], 3);
  const keep = (done: string, today: number, progress = NO_PROGRESS) =>
    show(
      fitOpenTasks(
        planned.filter((slot) => !done.includes(slot.task.id)),
        period(3, today),
        progress,
      ),
    );

  it('stay on their days if the learner keeps up, or works ahead', () => {
    assert.deepEqual(keep('a40 b10', 1), ['1: c40 d10', '2: e40 f10']);
    assert.deepEqual(keep('a40 b10 c40 d10', 1), ['2: e40 f10']);
  });

  it('lose an extra of the least important session to a short delay', () =>
    assert.deepEqual(keep('a40', 1), ['1: b10 c40', '2: e40 f10']));

  it('lose the least important session to a lost day, with its extras', () =>
    assert.deepEqual(keep('', 1), ['1: a40 b10', '2: e40 f10']));

  it('keep what the learner has put back last, in place of the least important of the others', () => {
    const once = withWanted(NO_PROGRESS, [task('c40')], 1);
    assert.deepEqual(keep('', 1, once), ['1: a40 b10', '2: f10 c40']);
    assert.deepEqual(keep('', 2, withWanted(once, [task('e40')], 2)), ['2: b10 e40']);
  });
});

describe('a short task that is put back', () => {
  const keep = (sessions, name: string) =>
    show(fitOpenTasks(baseline(sessions, 3), period(3, 1), withWanted(NO_PROGRESS, [task(name)], 1)));

  it('takes the spare time of any day', () =>
    assert.deepEqual(keep([session(1, 'a45'), session(2, 'b25 c25'), session(3, 'd40 e4')], 'e4'), [
      '1: a45 e4',
      '2: b25 c25',
    ]));

  it('keeps its place in the order if it belongs to a series', () =>
    assert.deepEqual(keep([session(1, 'a45'), session(2, 'b25 c25'), session(3, 'd40 m4')], 'm4'), [
      '1: a45',
      '2: b25 m4',
    ]));

  it('takes the place of one task, and not of its whole session', () =>
    assert.deepEqual(keep([session(1, 'a50'), session(2, 'b20 c20 f10'), session(3, 'd40 e4')], 'e4'), [
      '1: a50',
      '2: b20 c20 e4',
    ]));

  it('brings its lesson back too, if it is a question', () =>
    assert.deepEqual(keep([session(1, 'a50'), session(2, 'b50'), session(3, 'd40 qd3')], 'qd3'), [
      '1: a50',
      '2: d40 qd3',
    ]));

  it('never comes after a question on it, if it is a lesson', () => {
    const slots = listSlots([session(1, 'a40 d20 qd5 b40 c20')]);
    const [a, lesson, question, b, c] = slots;
    const laidOut = fit(slots, [[a, b, c], [lesson], [question]], period(3), [lesson]);
    assert.deepEqual(show(laidOut), ['0: a40', '1: b40', '2: c20 d20']);
  });
});

describe('an addition to a baseline', () => {
  /** @param additions each task's name, and the day on which it's added */
  function add(sessions, ...additions: [string, number][]) {
    const slots = listSlots(sessions);
    const progress = additions.reduce((before, [name, day]) => withWanted(before, [task(name)], day + 1), NO_PROGRESS);
    return show(applyAdditions(chooseBaseline(slots, period(3)), slots, progress, (at) => period(3, at)));
  }
  const sessions = [session(4, 'a50'), session(3, 'b50'), session(2, 'c50'), session(5, 'd50'), session(6, 'e50 m50')];

  it('takes the place of the least important task on a later day', () =>
    assert.deepEqual(add(sessions, ['d50', 0]), ['0: a50', '1: d50', '2: c50']));

  it('goes before the usual tasks, and after a later addition', () => {
    assert.deepEqual(add(sessions, ['d50', 0], ['e50', 1]), ['0: a50', '1: d50', '2: e50']);
    assert.deepEqual(add(sessions, ['e50', 0], ['d50', 1]), ['0: a50', '1: e50', '2: d50']);
  });

  it("changes nothing if it's planned already, belongs to a series, or comes too late", () => {
    for (const addition of [
      ['b50', 0],
      ['m50', 0],
      ['d50', 2],
    ])
      assert.deepEqual(add(sessions, addition), ['0: a50', '1: b50', '2: c50']);
  });

  it('changes nothing if its task was done before, and needs no room for work that was done ahead', () => {
    const after = (done: string, doneAt: number) => {
      const slots = listSlots(sessions).map((slot) =>
        slot.task.id === done ? { ...slot, task: { ...slot.task, doneAt } } : slot,
      );
      const progress = withWanted(NO_PROGRESS, [task('d50')], 1);
      return show(applyAdditions(chooseBaseline(slots, period(3)), slots, progress, (at) => period(3, at))).slice(1);
    };
    assert.deepEqual(
      [after('d50', 0), after('d50', 1), after('c50', 0)],
      [
        ['1: b50', '2: c50'],
        ['1: d50', '2: c50'],
        ['1: b50', '2: c50 d50'],
      ],
    );
  });

  it('takes the place of an extra first, and that of a round last', () => {
    const full = [session(1, 'a50'), session(2, 'b30', 'c20'), session(3, 'm50'), session(9, 'd20'), session(9, 'e50')];
    assert.deepEqual(add(full, ['d20', 0]), ['0: a50', '1: b30 d20', '2: m50']);
    assert.deepEqual(add(full, ['e50', 0]), ['0: a50', '1: e50', '2: m50']);
  });
});

describe('a hands-on task before its lesson', () => {
  const exercise = { id: 'x10', kind: 'build', topic: 'b', minutes: 10 };
  const sessions = [{ ...session(1, 'a30'), tasks: [task('a30'), exercise] }, session(2, 'b30')];
  const lay = (days: number, teachesFirst: boolean) =>
    show(chooseBaseline(listSlots(sessions), { ...period(days), teachesFirst }));

  it('waits for it only in a plan that teaches first, and that has it', () =>
    assert.deepEqual(
      [lay(2, true), lay(2, false), lay(1, true)],
      [['0: a30', '1: b30 x10'], ['0: a30 x10', '1: b30'], ['0: a30 x10']],
    ));
});

describe("a baseline's rank", () => {
  it('overrides the priority of a whole session', () => {
    const slots = listSlots([session(1, 'a25 b25'), session(2, 'c50'), session(3, 'd25 e25')]);
    const rank = ({ id }) => ({ b25: 1, e25: -1 })[id] ?? 0;
    assert.deepEqual(
      [1, 2].map((days) => show(chooseBaseline(slots, period(days), rank))),
      [['0: d25 e25'], ['0: c50', '1: d25 e25']],
    );
  });
});

describe('a task that may leave the order', () => {
  const onLesson = (id: string, kind: string) => ({
    id,
    kind,
    topic: 'b',
    minutes: 10,
    items: [{ itemId: 'exercise' }],
  });
  /** Each lesson leaves 10 minutes of its day, unless it says otherwise. The last one fills the last day. */
  function place(lessons: string, added: object[], changes = {}) {
    const slots = listSlots([{ ...session(1, 'a1'), tasks: [...lessons.split(' ').map(task), ...added] }]);
    const movable = slots.slice(-added.length);
    return show(fit(slots, [slots.slice(0, -added.length), movable], { ...period(4), ...changes }, movable));
  }

  it('ends the earliest day that has room for all of it', () =>
    assert.deepEqual(place('a41 b40 c40 d50', [task('e10')]), ['0: a41', '1: b40 e10', '2: c40', '3: d50']));

  for (const kind of ['quiz', 'build'])
    it(`doesn't come before its lesson if it's a ${kind}`, () =>
      assert.deepEqual(place('a40 b40 c40 d50', [onLesson('x', kind)]), ['0: a40', '1: b40 x', '2: c40', '3: d50']));

  it('comes no earlier than its first half', () => {
    const [first, second] = [
      ['first', 20],
      ['second', 10],
    ].map(([id, minutes]) => ({ ...onLesson(id, 'build'), topic: 'z', minutes }));
    assert.deepEqual(place('a40 b30 c40 d50', [first, second]), ['0: a40', '1: b30 first', '2: c40 second', '3: d50']);
  });

  it('takes neither the last day nor a day that has passed', () =>
    assert.deepEqual(place('b50 c50 d50', [task('e10')], { first: 1 }), ['1: b50', '2: c50', '3: d50']));
});
