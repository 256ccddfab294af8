/** The format of designs/<id>/drills.yaml. */
import * as v from 'valibot';
import { Proof, Run } from '../challenges/schema.ts';
import { IntendedEffect, steps } from '../schema/flow.ts';
import { list, slug, text } from '../schema/parts.ts';

const OwnRun = v.pick(Run, [
  'kind',
  'numbers',
  'seconds',
  'threads',
  'callersRetry',
  'boxes',
  'choices',
  'traffic',
  'incident',
  'spike',
  'because',
  'rulesOut',
]);

const { answers, paths, mechanisms } = Proof.entries;

const design = {
  drawing: v.exactOptional(
    text('A Mermaid flowchart. In a fix, it can also be the lines that leave ("- ") and come ("+ ").', 5_000),
  ),
  answers,
  paths,
  mechanisms,
  steps: v.exactOptional(steps('For a race: the whole flow.')),
};

const Explanation = v.strictObject({
  result: text('What the run shows, in one short sentence.', 120),
  why: text('The reason, which the picture has to bear out.', 400),
});

const Fix = v.strictObject({
  title: text('As a candidate would propose it, without giving away whether it works.', 70),
  formerTitle: v.exactOptional(
    text('The title that it had before, so that a drill that a learner left open keeps it.', 70),
  ),
  holds: v.pipe(v.boolean(), v.description('Whether it works. The pack check runs it.')),
  ...design,
  ...Explanation.entries,
});

const Drill = v.strictObject({
  id: slug('Names the drill; unique in the design question.'),
  challenge: v.exactOptional(
    slug(
      "The challenge that it practices, and that supplies whatever is left out here. A mock's review links that challenge's failure to the drill.",
    ),
  ),
  run: v.exactOptional(
    v.pipe(
      v.strictObject(OwnRun.entries),
      v.description('A load or an incident of its own. Mocks and "dsim design" never play it.'),
    ),
  ),
  flow: v.exactOptional(
    v.pipe(
      IntendedEffect,
      v.description('A race of its own. It needs "given". By default, the design question\'s flow.'),
    ),
  ),
  problem: v.exactOptional(
    text(
      'The standard term under which it is listed, such as "Hot key". A missed drill returns as another with the same term. By default, the challenge\'s "subject".',
      40,
    ),
  ),
  lesson: v.exactOptional(
    slug(
      'The id of the topic that teaches its problem. A plan has the drill after that topic, and a miss counts against the topic.',
    ),
  ),
  title: v.exactOptional(text('What is about to happen, without giving the answer away.', 70)),
  situation: v.exactOptional(
    text(
      'All that a learner needs for a prediction. {name} stands for a number, from the first set of "numbers".',
      600,
    ),
  ),
  goal: v.exactOptional(text('What a fix has to achieve, in one sentence.', 200)),
  given: v.exactOptional(v.pipe(v.strictObject(design), v.description('The plausible design that breaks.'))),
  fails: v.exactOptional(
    text('The id of the box in the drawing that the run has to blame. By default, it may blame any box.'),
  ),
  cause: v.exactOptional(
    v.pipe(Explanation, v.description('Names the cause by its standard term. By default, what the run measured.')),
  ),
  breakHint: v.exactOptional(text('For a race: the idea behind an order that breaks it.', 300)),
  hint: v.exactOptional(text('Points toward the fix.', 400)),
  fixes: v.exactOptional(
    list(
      Fix,
      'Tempting and right changes to the given design, at least one of which holds. Learners see them in a shuffled order.',
      2,
      4,
    ),
  ),
  fix: v.exactOptional(text('The strong answer to "How do you fix it?"', 400)),
  cost: v.exactOptional(text('The strong answer to "What does the fix cost?"', 600)),
});

export const DrillsFile = v.pipe(
  v.strictObject({
    scenario: v.exactOptional(
      text('A short name for the design question, such as "News feed". By default, its title.', 40),
    ),
    drills: list(Drill, 'The drills.', 1, 8),
  }),
  v.title('Drills of a design question'),
  v.description('designs/<id>/drills.yaml: challenges on a given design, which take five to ten minutes each.'),
);
export type DrillsFile = v.InferOutput<typeof DrillsFile>;
export type WrittenDrill = DrillsFile['drills'][number];
