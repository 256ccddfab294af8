/** The state and the methods of Home. */
import * as v from 'valibot';
import { figureMethods } from '../simulation/figure-methods.ts';
import type { PanelContract } from '../messaging/protocol.ts';

/** Names something that the extension offers to do. The page can't run any other command. */
const Action = v.string();

/** A line that leads somewhere; its action is null if it doesn't. */
export const HomeLink = v.object({ label: v.string(), detail: v.string(), action: v.nullable(Action) });
export type HomeLink = v.InferOutput<typeof HomeLink>;

/** A topic on the path. The detail says where the learner stands. */
export const PathStop = v.object({
  ...HomeLink.entries,
  /** `missed` is finished, but with answers that are still wrong. */
  state: v.picklist(['new', 'in-progress', 'done', 'missed', 'skipped']),
  isCurrent: v.boolean(),
});
export type PathStop = v.InferOutput<typeof PathStop>;

/** A module's topics. */
export const PathRow = v.object({ title: v.string(), stops: v.array(PathStop) });
export type PathRow = v.InferOutput<typeof PathRow>;

/** A task of the plan. Rows with the same subject form a group. */
export const PlanRow = v.object({
  subject: v.string(),
  /** Why the task is planned, if there is more to say than that it's next. */
  reason: v.string(),
  label: v.string(),
  minutes: v.number(),
  state: v.picklist(['done', 'next', 'open']),
  action: v.nullable(Action),
});
export type PlanRow = v.InferOutput<typeof PlanRow>;

/** A round of the interview, or a module. */
export const StandingRow = v.object({
  title: HomeLink,
  done: v.number(),
  of: v.number(),
  /** The two numbers in words, such as "2 of 4 mocks". */
  count: v.string(),
  /** Whether the numbers count attempts, however they went. */
  isUngraded: v.exactOptional(v.boolean()),
  /** The parts of a sentence, some of which are links. */
  note: v.array(HomeLink),
});
export type StandingRow = v.InferOutput<typeof StandingRow>;

/** Something to aim for. The detail says where the learner stands. */
const Target = v.object({ ...HomeLink.entries, isMet: v.boolean() });

const WelcomeState = v.object({
  /** The two ways to begin. */
  welcome: v.object({
    learn: Action,
    prepare: Action,
    /** The first puzzle, which plays as a figure. */
    level: v.nullable(v.object({ target: v.string(), title: v.string(), open: Action })),
  }),
  /** The ways to practice that a newcomer is offered. */
  shortcuts: v.array(HomeLink),
});
export type WelcomeState = v.InferOutput<typeof WelcomeState>;

/** A pack that an instructor has handed out. */
const ClassCard = v.object({
  title: v.string(),
  detail: v.string(),
  /** The open exercises. A detail says what has become of the student's last attempt. */
  open: v.array(v.object({ ...HomeLink.entries, points: v.string() })),
  passing: v.array(HomeLink),
  /** The action that opens the next step, if that is in this class and no plan offers it. */
  next: v.nullable(Action),
});
export type ClassCard = v.InferOutput<typeof ClassCard>;

/** Home for a student who hasn't asked for a plan. */
const StudentState = v.object({
  welcome: v.null(),
  classes: v.array(ClassCard),
  /** The ways to ask for one. */
  plans: v.array(HomeLink),
});
export type StudentState = v.InferOutput<typeof StudentState>;

const PlanState = v.object({
  welcome: v.null(),
  classes: v.exactOptional(v.array(ClassCard)),
  /** The plan's heading, such as "Day 14 of 21", and what the plan leads to. */
  title: v.string(),
  about: v.string(),
  menu: v.array(HomeLink),
  today: v.object({
    title: v.string(),
    detail: v.string(),
    rows: v.array(PlanRow),
    /** The parts of a sentence about a gap that has appeared since the list was chosen. */
    gap: v.array(HomeLink),
    /**
     * The action that opens the next task. Null once the day is done. Then `more` begins the next day's work, if there
     * is any.
     */
    next: v.nullable(Action),
    more: v.nullable(Action),
    skips: v.array(HomeLink),
  }),
  daysAhead: v.array(v.object({ label: v.string(), rows: v.array(PlanRow) })),
  /** What the plan had on an earlier day and no longer has time for, the most useful first. */
  dropped: v.array(PlanRow),
  /** What else the plan has no time for, in the same order. */
  leftOut: v.array(PlanRow),
  /** Null until there is something to say. */
  standing: v.nullable(
    v.object({
      /** Whether the learner is keeping up, and what the plan has dropped. Empty without a date. */
      pace: v.string(),
      /** The rounds of the interview, or the modules without a date. The others are folded away. */
      rows: v.array(StandingRow),
      folded: v.object({ title: v.string(), rows: v.array(StandingRow) }),
    }),
  ),
  /** The solved exercises, flow questions and puzzles, the latest first. */
  solved: v.array(HomeLink),
  targets: v.array(Target),
});
export type PlanState = v.InferOutput<typeof PlanState>;

export const homeContract = {
  state: v.union([WelcomeState, StudentState, PlanState]),
  methods: { act: { params: v.object({ action: Action }), result: v.null() }, ...figureMethods },
} as const satisfies PanelContract;
export type HomeContract = typeof homeContract;
