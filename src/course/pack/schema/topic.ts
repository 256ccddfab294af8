/** The schema of `topic.json`. */
import * as v from 'valibot';
import { Card } from '../../../shared/contract/cards.ts';
import { list, Reference, slug, text, difficulty, schemaReference } from './parts.ts';

const Step = v.strictObject({
  title: text('What this step is about, in a few words.', 100),
  instruction: text('What to do in the simulation and what to look at.', 2000),
  time: v.exactOptional(
    v.pipe(
      v.number(),
      v.integer(),
      v.minValue(0),
      v.description('Where the simulation is when the step begins, in microseconds: Next goes there.'),
    ),
  ),
  event: v.exactOptional(
    v.pipe(
      v.string(),
      v.minLength(1),
      v.description(
        'For a moment whose time depends on what the learner does: Next goes to the first event of this name after the step before. The names are those that *Find* offers in the simulation, such as "crash" or "becomes-leader".',
      ),
    ),
  ),
  shows: v.exactOptional(
    text('A condition in the scenario language that must hold when the step begins, such as: n1 is leader', 1000),
  ),
  do: v.exactOptional(
    text('What the step asks for, as actions and waits in the scenario language, such as: crash n1', 1000),
  ),
  set: v.exactOptional(
    v.pipe(
      v.record(v.string(), v.union([v.number(), v.string()])),
      v.description('The parameters that the step asks for, written like those of the example.'),
    ),
  ),
  explore: v.exactOptional(
    v.pipe(v.boolean(), v.description('The step invites experiments, so it stays whatever happens to the run.')),
  ),
});

const cards = v.exactOptional(
  list(
    Card,
    'The cards of the panel that belong to the point, such as "operations" or "chart:Latency". The others stay under Details. Without it, all are shown.',
    0,
    30,
  ),
);

const Example = v.strictObject({
  id: slug('Names the simulation; unique in the topic. A lesson links to it as simulation:<id>.'),
  type: slug('Which simulation it is, such as "raft".'),
  title: text('What the learner reads.', 100),
  description: text('What this simulation shows.', 1000),
  parameters: v.optional(
    v.pipe(
      v.record(v.string(), v.union([v.number(), v.string()])),
      v.description(
        'Values that differ from the initial ones. Choices are written by name, durations in microseconds, probabilities from 0 to 1.',
      ),
    ),
    {},
  ),
  steps: list(Step, 'What the learner is led through, in order.', 1, 30),
  cards,
});

const Scene = v.strictObject({
  id: slug(
    'Names the scene and its file, scenarios/<id>.dsim; unique among the simulations of the topic. A lesson links to it as simulation:<id>.',
  ),
  title: text('What the learner reads.', 100),
  description: text('What this scene shows.', 1000),
  cards,
  puzzle: v.exactOptional(
    v.pipe(v.boolean(), v.description('Whether its scenario has a puzzle: a goal, and moves for the learner.')),
  ),
  difficulty: v.exactOptional(
    v.pipe(
      difficulty,
      v.description('Where a puzzle stands on the map: "beginner" is a warm-up. Left out, it is its topic\'s.'),
    ),
  ),
  replaces: v.exactOptional(
    list(
      slug('The id of an example or a scene that the topic no longer has.'),
      'Retired simulations of this topic. Links to them open this scene, and their progress counts for it.',
      1,
    ),
  ),
});

const TopicCore = v.pipe(
  v.strictObject({
    simulations: v.exactOptional(
      list(
        slug('The id of an example or a scene.'),
        'In the order of the path. By default, the first three scenes.',
        0,
      ),
    ),
    exercises: v.exactOptional(
      list(slug('The id of an exercise.'), 'By default all. Listed ones are required for mastery.', 0),
    ),
    questions: v.exactOptional(
      list(slug('The id of a question.'), 'In the order of the path. By default, the first three.', 0),
    ),
  }),
  v.description('What the path leads through after the lesson. The rest is under "Go deeper".'),
);

export const TopicFile = v.pipe(
  v.strictObject({
    $schema: schemaReference,
    id: slug("Names the topic; the same as its folder's name."),
    title: text('What the learner reads.', 100),
    summary: text('What the topic is about, in a sentence.', 500),
    difficulty,
    prerequisites: list(slug('The id of a topic of this pack.'), 'Topics of this pack to learn first.', 0),
    objectives: list(text('What the learner can do afterwards.'), 'What the learner can do afterwards.', 1, 20),
    symptoms: v.exactOptional(
      list(
        text('A problem, as an engineer would describe it without knowing its name.', 200),
        'Problems that the topic explains. The search finds the topic by them.',
        1,
        50,
      ),
    ),
    references: list(Reference, 'Papers, books and documents that the topic rests on.', 0, 50),
    optional: v.exactOptional(
      v.pipe(
        v.boolean(),
        v.description("Whether the path passes the topic by, and the course targets don't count it."),
      ),
    ),
    core: v.exactOptional(TopicCore),
    examples: v.optional(list(Example, 'Simulations that the topic offers, in order.', 0, 50), []),
    scenes: v.optional(
      list(Scene, 'Scenarios that are told step by step in the simulation panel, in order.', 0, 50),
      [],
    ),
    exercises: v.optional(list(slug('The name of a folder in exercises/.'), 'Coding exercises, in order.', 0), []),
    designs: v.optional(
      list(slug('The name of a folder in designs/.'), 'Design questions, in order, after those of questions.yaml.', 0),
      [],
    ),
  }),
  v.title('Topic'),
  v.description(
    'topic.json: a topic of a course pack. Its lesson is lesson.md and its questions are questions.yaml beside it.',
  ),
);
export type TopicFile = v.InferOutput<typeof TopicFile>;
