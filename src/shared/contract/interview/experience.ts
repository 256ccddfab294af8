/** The two panels about a candidate's own work: stories with their rounds, and a system that they built. */
import * as v from 'valibot';
import { DrawingView, DesignEdit } from '../design/design.ts';
import { afterTask, continueMethod } from '../course/next-step.ts';
import type { PanelContract } from '../messaging/protocol.ts';

const text = v.string();
const texts = v.array(text);
const flag = v.boolean();
const number = v.number();
const nothing = v.null();

/** The most characters of one answer, which are about 25 minutes of speech. */
export const LONGEST_ANSWER = 20_000;

const Field = v.object({ id: text, label: text, hint: text, text });
export type Field = v.InferOutput<typeof Field>;

const Reading = v.object({
  models: v.array(v.object({ id: text, name: text })),
  isReading: flag,
  problem: v.nullable(text),
});

/** A language model's feedback, or null if the user wants no language model. */
const FeedbackView = v.nullable(v.object({ ...Reading.entries, text }));
export type FeedbackView = v.InferOutput<typeof FeedbackView>;

function answerMethods<State extends v.GenericSchema>(state: State) {
  return {
    write: { params: v.object({ field: text, text }), result: state },
    /** Opens the field in an editor beside the panel. */
    editBeside: { params: v.object({ field: text }), result: nothing },
    /** All that `review` would send. */
    preview: { params: nothing, result: text },
    /** Puts the same text on the clipboard. */
    copy: { params: nothing, result: nothing },
    /** Asks a language model for a review. It is refused unless `seen` is exactly what is sent. */
    review: { params: v.object({ model: text, seen: text }), result: state },
    stop: { params: nothing, result: state },
    /** Removes the work, after asking the user to confirm. */
    remove: { params: nothing, result: state },
  };
}

/** What both panels can do. */
export interface AnswerContract {
  readonly state: v.GenericSchema;
  readonly methods: ReturnType<typeof answerMethods<v.GenericSchema>>;
}

const Entry = v.object({ at: number, title: text, detail: text });

/** The points that a story should make, with the candidate's ticks. */
const Points = v.array(v.object({ id: text, text, isMarked: flag }));

const BankView = v.object({
  page: v.literal('bank'),
  stories: v.array(Entry),
  rounds: v.array(Entry),
  /** What the principles are called. */
  heading: text,
  principles: v.array(v.object({ id: text, title: text, question: text, stories: texts })),
  /** The name of the round that goes on with a design. */
  fullRound: text,
  ...afterTask,
});
export type BankView = v.InferOutput<typeof BankView>;

const StoryView = v.object({
  page: v.literal('story'),
  at: number,
  title: Field,
  fields: v.array(Field),
  principles: v.array(v.object({ id: text, title: text, evidence: text, isTagged: flag })),
  points: Points,
  /** What an interviewer would ask, going by the ticks. */
  followUps: texts,
  feedback: FeedbackView,
});
export type StoryView = v.InferOutput<typeof StoryView>;

const Exchange = v.object({ question: text, answer: text });

const ExperienceQuestionView = v.object({
  page: v.literal('question'),
  title: text,
  step: number,
  /** Where the round stands, such as `Question 1 of 2`. */
  position: text,
  endsAt: number,
  question: text,
  /** The story and the follow-ups so far. */
  said: v.array(Exchange),
  isFollowUp: flag,
  fields: v.array(Field),
  /** The ticks that choose the follow-ups. There are none if a language model asks them. */
  points: Points,
  /** Stories of the bank to start from. */
  stories: v.array(Entry),
  /** The state of the interviewing model. It is omitted unless a language model asks the follow-ups, or could. */
  interviewer: v.exactOptional(v.object({ ...Reading.entries, isLeading: flag })),
});
export type ExperienceQuestionView = v.InferOutput<typeof ExperienceQuestionView>;

const HandoverView = v.object({ page: v.literal('handover'), title: text, minutes: number });

const ReviewView = v.object({
  page: v.literal('review'),
  title: text,
  answers: v.array(
    v.object({
      question: text,
      principle: text,
      length: text,
      said: v.array(Exchange),
      /** What a language model has heard, if one led the round. */
      findings: v.array(
        v.object({ title: text, outcome: v.picklist(['told', 'when-asked', 'missing', 'retracted']), finding: text }),
      ),
      points: Points,
      isInBank: flag,
    }),
  ),
  feedback: FeedbackView,
});
export type ReviewView = v.InferOutput<typeof ReviewView>;

const StoriesState = v.variant('page', [
  BankView,
  v.object({ ...StoryView.entries, ...afterTask }),
  ExperienceQuestionView,
  HandoverView,
  v.object({ ...ReviewView.entries, ...afterTask }),
]);
export type StoriesState = v.InferOutput<typeof StoriesState>;

const storiesAfter = <Params extends v.GenericSchema>(params: Params) => ({ params, result: StoriesState });

export const storiesContract = {
  state: StoriesState,
  methods: {
    ...answerMethods(StoriesState),
    ...continueMethod,
    showBank: storiesAfter(nothing),
    showStory: storiesAfter(v.object({ at: number })),
    showRound: storiesAfter(v.object({ at: number })),
    newStory: storiesAfter(v.object({ principle: v.nullable(text) })),
    tag: storiesAfter(v.object({ principle: text, isTagged: flag })),
    /** Resumes an unfinished round of this kind, if there is one. */
    begin: storiesAfter(v.object({ withDesign: flag })),
    /** Fills in the answer with a story of the bank. */
    retell: storiesAfter(v.object({ at: number })),
    /** Goes to the next question. `step` is the one that is answered, so a double click skips none. */
    next: storiesAfter(v.object({ step: number })),
    /** What `lead` would send first. */
    previewFollowUp: { params: nothing, result: text },
    /**
     * Goes to the next question, and lets a language model ask from there on. The request is refused unless `seen` is
     * exactly what is sent.
     */
    lead: storiesAfter(v.object({ step: number, model: text, seen: text })),
    /** Goes to the next question, and continues without the language model. */
    dismiss: storiesAfter(v.object({ step: number })),
    handOver: storiesAfter(v.object({ toDesign: flag })),
    mark: storiesAfter(v.object({ point: text, isMarked: flag })),
    addToBank: storiesAfter(v.object({ question: number })),
  },
} as const satisfies PanelContract;
export type StoriesContract = typeof storiesContract;

const Asked = v.object({ field: Field, followUp: v.nullable(text) });

const ProjectState = v.object({
  ...afterTask,
  /** The step that the plan has opened, and when. */
  goTo: v.exactOptional(v.object({ step: text, askedAt: number })),
  name: Field,
  story: Asked,
  drawing: DrawingView,
  load: Field,
  goals: Field,
  questions: v.array(Asked),
  /** What is running now. */
  progress: v.nullable(text),
  complaint: v.nullable(text),
  probed: v.nullable(
    v.object({
      summary: text,
      /** `isMet` is null if the run hasn't tested the goal. */
      goals: v.array(v.object({ title: text, isMet: v.nullable(flag), seen: text })),
      notes: texts,
      spots: v.array(v.object({ id: text, field: Field, evidence: text, hasRun: flag })),
      isOutdated: flag,
    }),
  ),
  brief: v.object({
    title: text,
    sections: v.array(v.object({ heading: text, text })),
    verdict: text,
    spots: v.array(v.object({ title: text, evidence: text, answer: text })),
    open: texts,
  }),
  feedback: FeedbackView,
});
export type ProjectState = v.InferOutput<typeof ProjectState>;

export const projectContract = {
  state: ProjectState,
  methods: {
    ...answerMethods(ProjectState),
    ...continueMethod,
    /** The candidate has answered every question aloud. */
    rehearsed: { params: nothing, result: ProjectState },
    draw: { params: DesignEdit, result: ProjectState },
    run: { params: nothing, result: ProjectState },
    cancel: { params: nothing, result: ProjectState },
    openRun: { params: v.object({ spot: text }), result: nothing },
    /** Asks for a file, and saves the brief to it. */
    saveBrief: { params: nothing, result: nothing },
  },
} as const satisfies PanelContract;
export type ProjectContract = typeof projectContract;
