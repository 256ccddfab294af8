import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { hasMoment } from '../../../webviews/simulation/guide-place.ts';
import { createSession } from '../../harness/sessions.ts';
import { Reader } from '../../webviews/simulation/guide-reader.ts';
import { GUIDES, tiedSteps } from './guides.ts';

/** By the names of guides and the titles of their steps. */
type Visits = Readonly<
  Record<string, Readonly<Record<string, { readonly sees?: string; readonly besides?: string | number }>>>
>;
const visits = parse(readFileSync(new URL('guides.yaml', import.meta.url), 'utf8')) as Visits;

describe('guides', () => {
  it('have the same steps as the list of what learners see', () => {
    for (const [name, steps] of Object.entries(visits)) {
      const titles = GUIDES.find((guide) => guide.id === name)?.steps.map(({ title }) => title) ?? [];
      for (const title of Object.keys(steps)) assert.ok(titles.includes(title), `${name}: ${title}`);
    }
  });

  for (const { id: name, ...example } of GUIDES) {
    describe(name, () => {
      let steps;
      before(async () => (steps = await tiedSteps(example, createSession(example.type, example.parameters))));

      function assertIsTrue(reader: Reader, at: number): void {
        const { title, instruction } = steps[at];
        assert.equal(reader.reads, title);
        const { sees, besides = '' } = visits[name]?.[title] ?? {};
        if (sees !== undefined) reader.assertSees(sees);
        // A step without a moment of its own says what to do next, and what happens then.
        if (hasMoment(steps[at])) reader.assertShowsNumbersOf(instruction, `${besides}`);
      }

      it('is true for a learner who presses only Next', async () => {
        const reader = await Reader.of(example, steps);
        for (const at of steps.keys()) {
          assertIsTrue(reader, at);
          await reader.next();
        }
      });

      it('is true for a learner who accepts each prefilled value', async () => {
        const reader = await Reader.of(example, steps);
        for (const [at, { title, tie }] of steps.entries()) {
          assertIsTrue(reader, at);
          for (const action of reader.place.actions) await reader.perform(action);
          if (tie.sets) await reader.guiding.configure(reader.place.sets);
          if (tie.sets && !tie.isFree) continue;
          assert.deepEqual([reader.reads, reader.place.primary], [title, 'next']);
          await reader.next();
        }
      });

      it('steps back for a learner who rewinds', async () => {
        const reader = await Reader.of(example, steps);
        for (const [at, { title, tie }] of [...steps.entries()].reverse()) {
          if (tie.isFree) continue;
          await reader.goTo(at);
          assertIsTrue(reader, at);
          if (tie.begins.step === 0) continue;
          await reader.seek({ step: tie.begins.step - 1 });
          assert.ok(reader.place.at < at || reader.place.astray !== null, `“${title}” is shown before it is true.`);
        }
      });
    });
  }
});
