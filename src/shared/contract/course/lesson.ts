/** The state and the methods of the lesson panel. */
import * as v from 'valibot';
import { figureMethods } from '../simulation/figure-methods.ts';
import { continueMethod, NextStep } from './next-step.ts';
import type { PanelContract } from '../messaging/protocol.ts';
import { ScenarioReport } from '../simulation/scenario.ts';
import { Thing } from '../simulation/things.ts';

/** A link that the extension resolves: the kind of target and its id in the pack. */
export const LessonLink = v.object({
  kind: v.picklist(['topic', 'simulation', 'simulator', 'exercise', 'questions', 'question']),
  /** `packId/topicId/itemId`, without the last part for topics and questions. */
  target: v.string(),
});
export type LessonLink = v.InferOutput<typeof LessonLink>;

/** A simulation that can't run, because it is code of a pack and the workspace isn't trusted. */
export const MissingSimulation = v.object({
  title: v.string(),
  /** What the lesson shows instead. */
  picture: v.nullable(v.object({ url: v.string(), alternative: v.string() })),
  /** The links that would open it, as in `LessonLink`. */
  targets: v.array(v.string()),
  /** The scenarios that would run it, by number. */
  scenarios: v.array(v.number()),
});
export type MissingSimulation = v.InferOutput<typeof MissingSimulation>;

/** A core scene that plays in the text, after the first link to it. */
export const LessonFigure = v.object({
  /** The scene's name, as in `LessonLink`. */
  target: v.string(),
  title: v.string(),
});
export type LessonFigure = v.InferOutput<typeof LessonFigure>;

const TermInText = v.object({ text: v.string(), meaning: v.string() });
export type TermInText = v.InferOutput<typeof TermInText>;

export const LessonState = v.object({
  topicId: v.string(),
  title: v.string(),
  difficulty: v.string(),
  objectives: v.array(v.string()),
  references: v.array(v.object({ title: v.string(), url: v.nullable(v.string()) })),
  /**
   * Sanitized HTML, rendered from the pack's Markdown without raw HTML. Mermaid fences become `<div class="diagram"
   * data-diagram="N">`, and dsim fences `<div class="scenario" data-scenario="N">`.
   */
  html: v.string(),
  /** The sources of the diagrams by number, and what a screen reader says instead of each picture. */
  diagrams: v.array(v.object({ source: v.string(), alternative: v.string() })),
  /** The texts of the scenarios by number. */
  scenarios: v.array(v.string()),
  missing: v.array(MissingSimulation),
  figures: v.array(LessonFigure),
  state: v.picklist(['new', 'in-progress', 'done']),
  next: NextStep,
  /** The heading to scroll to, and when the learner requested it, in milliseconds since 1970; null for none. */
  goTo: v.nullable(v.object({ heading: v.string(), askedAt: v.number() })),
});
export type LessonState = v.InferOutput<typeof LessonState>;

const index = v.pipe(v.number(), v.integer(), v.minValue(0));

export const lessonContract = {
  state: LessonState,
  methods: {
    open: { params: LessonLink, result: v.null() },
    /** The things that the text can mention, from the simulation beside it or from the topic's first one. */
    things: { params: v.null(), result: v.array(Thing) },
    /** Points at one of those things in its panel, and opens the simulation if necessary. */
    pointAt: { params: v.object({ name: v.string() }), result: v.null() },
    /** Opens an https link. */
    openExternal: { params: v.object({ url: v.string() }), result: v.null() },
    /** Runs one of the lesson's scenarios. This takes a while and can be cancelled. */
    runScenario: { params: v.object({ scenario: index }), result: ScenarioReport },
    /** Opens a scenario's run in a simulation panel. */
    openScenario: { params: v.object({ scenario: index }), result: v.null() },
    /** Lets the user decide whether to trust the workspace. */
    manageTrust: { params: v.null(), result: v.null() },
    /** Splits each text of a figure at the terms of the glossary. */
    explain: {
      params: v.object({ texts: v.array(v.string()) }),
      result: v.array(v.array(v.union([v.string(), TermInText]))),
      isConcurrent: true,
    },
    ...figureMethods,
    ...continueMethod,
    setDone: { params: v.object({ done: v.boolean() }), result: LessonState },
  },
} as const satisfies PanelContract;
export type LessonContract = typeof lessonContract;
