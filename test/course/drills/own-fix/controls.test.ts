// @tag slow
/** Goes through every control that the built-in drills offer, and through the settings that they don't offer. */
import assert from 'node:assert/strict';
import { redraw, restate } from '#course/drills/own-fix/edits.ts';
import { listSettings } from '#course/drills/own-fix/settings.ts';
import { isSameRun, tellIdleServers, tellUntestedChanges } from '#course/drills/own-fix/untested-changes.ts';
import { designDrillsOf } from '#course/pack/design-drills/offered.ts';
import { Binding } from '#design/checks/challenges/binding/binding.ts';
import { viewForChallenges } from '#design/drawing/board/view.ts';
import { CALL_SETTINGS, SETTINGS } from '#design/run/settings.ts';
import { applyEdit } from '#hosts/vscode/designs/edits.ts';
import { WAITS } from '#shared/contract/design/fields.ts';
import { listOffered } from '#webviews/whiteboard/offered.ts';
import { corePack } from '../../pack/loaded.ts';

const SAMPLES = { count: '2', rate: '70', duration: '7 s', share: '7%', bytes: '7 kB', bandwidth: '7 Gbps' };

const bind = (drill, design = drill.given) => new Binding({ ...design, challenge: drill.test, variant: 0 });

function fieldsIn(drill, design = drill.given) {
  const { boxes, arrows } = viewForChallenges(design.text);
  const { fields } = listSettings(drill.test, design);
  return [...boxes, ...arrows].flatMap(({ id, from, to, numbers }) => {
    const target = id ?? { from, to };
    const offered = listOffered(numbers, target, fields);
    return numbers.map(({ name }) => {
      const shown = offered.find((each) => each.name === name);
      return { target, name, shown: shown?.value, title: `${drill.drillId}: ${name} of ${id ?? `${from} -> ${to}`}` };
    });
  });
}

function change(drill, { target, name, shown }) {
  const value = SAMPLES[SETTINGS[name].unit] ?? (shown ? 'off' : 'on');
  return redraw(drill, drill.given, applyEdit(drill.given.text, { action: 'set', target, name, value }), {
    target,
    name,
  });
}

describe('the controls of the built-in drills', () => {
  let drills;
  before(async () => (drills = designDrillsOf([await corePack()]).filter(({ test }) => test.kind !== 'race')));
  const changesRun = (drill, design) => !isSameRun(bind(drill), bind(drill, design));

  it('change the run with every field, which then shows its new value', () => {
    for (const drill of drills)
      for (const field of fieldsIn(drill).filter(({ shown }) => shown !== undefined)) {
        const design = change(drill, field);
        assert.ok(changesRun(drill, design), field.title);
        const { shown } = fieldsIn(drill, design).find(({ title }) => title === field.title);
        assert.equal(shown, SAMPLES[SETTINGS[field.name].unit] ?? !field.shown, field.title);
      }
  });

  it('change the run with every arrow whose caller may stop waiting', () => {
    for (const drill of drills)
      for (const { target, name } of listSettings(drill.test, drill.given).fields.offered) {
        if (name !== WAITS) continue;
        const text = applyEdit(drill.given.text, { action: 'connect', ...target, waits: false });
        assert.ok(changesRun(drill, redraw(drill, drill.given, text)), `${drill.drillId}: ${target.to}`);
      }
  });

  it('change the run with every mechanism at each of its boxes, and with every other answer', () => {
    for (const drill of drills) {
      const { approach, mechanisms, questions } = listSettings(drill.test, drill.given);
      const added = mechanisms.flatMap(({ id, boxes }) =>
        boxes.map((box) => ({ mechanisms: [{ mechanism: id, box: box.id, value: '2' }] })),
      );
      const answered = questions.flatMap(({ id, options, answer }) =>
        (options.length > 0 ? options.map((option) => option.id) : ['2'])
          .filter((value) => value !== answer)
          .map((value) => ({ answers: { ...approach.answers, [id]: value } })),
      );
      const idle = [...added, ...answered].filter(
        (each) => !changesRun(drill, restate(drill, drill.given, { ...approach, ...each })),
      );
      assert.deepEqual(idle, [], drill.drillId);
    }
  });

  it('name any other setting that the drawing states for the failing box', () => {
    const silent = drills.flatMap((drill) =>
      fieldsIn(drill)
        .filter(
          ({ target, name, shown }) => target === drill.fails && shown === undefined && !CALL_SETTINGS.includes(name),
        )
        .filter((field) => {
          const design = change(drill, field);
          const both = [bind(drill), bind(drill, design)];
          return (
            design.text !== drill.given.text &&
            [...tellUntestedChanges(...both), ...tellIdleServers(...both)].length === 0
          );
        }),
    );
    assert.deepEqual(
      silent.map(({ title }) => title),
      [],
    );
  });
});
