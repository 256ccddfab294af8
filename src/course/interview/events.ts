/** What can happen to an interview, and what it asks its host to do. */
import type { ChallengeMove, TrialResult } from '../../shared/contract/challenge-step.ts';
import type { Answer, Level } from '../../shared/contract/questions.ts';
import type { Format, StageWork } from '../../shared/contract/stages.ts';
import type { Asked } from './answers.ts';
import type { SavedConversation } from './conversation.ts';
import type { Marks } from './coverage.ts';
import type { Review } from './review.ts';

export type InterviewEvent =
  /** The first event of a new or a stored interview. */
  | { kind: 'open' }
  | { kind: 'show'; question: number }
  | { kind: 'begin'; format: Format }
  | { kind: 'ask'; question: string }
  | { kind: 'endStage'; work: StageWork }
  | { kind: 'goOn' }
  | { kind: 'answer'; answer: Answer }
  | { kind: 'talk'; conversation: SavedConversation }
  | { kind: 'finish' }
  | { kind: 'write' }
  | { kind: 'move'; step: string; move: ChallengeMove; design: string }
  /** The run of a challenge has ended, or its thread has failed. */
  | { kind: 'ran'; result: TrialResult | undefined }
  | { kind: 'mark'; marks: Marks }
  // What a language model has replied:
  | { kind: 'diveRead'; reply: string }
  | { kind: 'reviewed'; review: Review; level: Level | null; practice: string[] };

export type Effect =
  | { kind: 'keepText'; asked: Asked; text: string }
  /** `isRight` is null for an answer that still has to be marked. */
  | { kind: 'record'; asked: Asked; isRight: boolean | null }
  | { kind: 'keepInterview' }
  /** Leads to `diveRead`. */
  | { kind: 'readDive'; model: string; prompt: string }
  /** Leads to `reviewed`. */
  | { kind: 'review'; model: string; level: Level };
