/** The state and the methods of the interview panel, which shows its solutions at the end. */
import * as v from 'valibot';
import { PosedQuestion, PosingState } from './any-question.ts';
import { ChallengeMove, ChallengeView } from './challenge-step.ts';
import { DiveOutcome } from './dives.ts';
import { Playback } from './live.ts';
import type { PanelContract } from './protocol.ts';
import { answering, answeringMethods, ConversationState, InterviewReview, Level } from './questions.ts';
import { Report } from './report.ts';
import { Exercise } from './scorecard.ts';
import { SolutionPicture } from './solution-picture.ts';
import { Format, StagesState, StageWork } from './stages.ts';

const MAX_CHARACTERS_OF_A_QUESTION = 500;

export const InterviewState = v.object({
  ...answering,
  interview: InterviewReview,
  /** When an interview without stages ends, in milliseconds since 1970; null once it is over. */
  endsAt: v.nullable(v.number()),
  /** Comes first, and hides the questions. Omitted if the interview is in writing, and once the conversation is over. */
  conversation: v.exactOptional(ConversationState),
  /** Null until the candidate has chosen a format. Omitted if the interview has no stages. */
  stages: v.exactOptional(v.nullable(StagesState)),
  /** The open challenge, which hides the questions. */
  challenge: v.exactOptional(ChallengeView),
  /** Comes first if the candidate brings a question of their own. */
  posing: v.exactOptional(PosingState),
  /** Once a design interview is over. */
  report: v.exactOptional(Report),
  /** In the review. */
  dives: v.exactOptional(v.array(DiveOutcome)),
});
export type InterviewState = v.InferOutput<typeof InterviewState>;

export const interviewContract = {
  state: InterviewState,
  methods: {
    ...answeringMethods(InterviewState),
    begin: { params: Format, result: InterviewState },
    /** Begins with the candidate's own question. */
    pose: { params: PosedQuestion, result: InterviewState },
    /** Asks a clarifying question. */
    ask: {
      params: v.object({ question: v.pipe(v.string(), v.maxLength(MAX_CHARACTERS_OF_A_QUESTION)) }),
      result: InterviewState,
    },
    /** Ends a stage. It is ignored if that is no longer the current one. */
    endStage: { params: StageWork, result: InterviewState },
    /** Goes on after a stage's feedback. */
    goOn: { params: v.null(), result: InterviewState },
    /** A move in a challenge, with the text of the board. It is ignored if `step` is no longer the current one. */
    move: { params: v.object({ step: v.string(), move: ChallengeMove, design: v.string() }), result: InterviewState },
    /** Of the open challenge's latest run. */
    playback: { params: v.null(), result: v.nullable(Playback), isConcurrent: true },
    /** Opens what a "Practice" line of the review refers to. */
    practice: { params: Exercise, result: v.null() },
    /** Repeats the last run of a challenge in the review. */
    replay: { params: v.object({ id: v.string() }), result: SolutionPicture, isConcurrent: true },
    /** Begins the conversation. */
    converse: { params: v.object({ model: v.string(), level: Level }), result: InterviewState },
    /** Without a text and a sketch, asks the interviewer to answer once more. `model` replaces the interviewer. */
    say: {
      params: v.object({ text: v.string(), sketch: v.string(), model: v.optional(v.string()) }),
      result: InterviewState,
    },
    /** Ends the conversation. The challenges follow, and then the review. */
    finish: { params: v.null(), result: InterviewState },
    /** Goes on in writing. */
    write: { params: v.null(), result: InterviewState },
    /** Starts the same scenario over, or another technical round. */
    again: { params: v.null(), result: InterviewState },
    /** Offers the list of interviews. */
    chooseAnother: { params: v.null(), result: v.null() },
  },
} as const satisfies PanelContract;
export type InterviewContract = typeof interviewContract;
