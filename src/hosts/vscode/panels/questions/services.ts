import type { CourseView } from '../../course/course-service.ts';
import type { MissedPrediction } from '../../course/missed-predictions.ts';
import type { NextStep } from '../../course/next-step.ts';
import type { ProgressService } from '../../course/progress-service.ts';
import type { ItemRef } from '../../course/refs.ts';
import type { WrittenAnswers } from '../../course/written-answers.ts';
import type { VsCode } from '../../host.ts';
import type { LanguageModels } from '../../language-model/language-models.ts';
import type { RunService } from '../../scenario/run-service.ts';
import type { Documents } from '../../storage/documents.ts';
import type { Kept } from '../../storage/kept.ts';
import type { AskedQuestion } from './question-sets.ts';
import type { InterviewSubject } from './subject.ts';
import type { SearchFinding } from '../simulation/subject.ts';

/** What a panel of questions needs from the rest of the extension. */
export interface QuestionsPanelServices {
  readonly vscode: VsCode;
  readonly course: CourseView;
  readonly progress: ProgressService;
  readonly next: Pick<NextStep, 'title' | 'open' | 'openItem' | 'taskWith' | 'listCheckOffers' | 'acceptCheckOffer'>;
  readonly written: WrittenAnswers;
  readonly documents: Documents;
  readonly lastReset: Kept<number>;
  readonly models: LanguageModels;
  readonly runService: Pick<RunService, 'create'>;
  /** Opens the run of the scenario with this text. */
  openScenario(text: string, packId: string): Promise<void>;
  /** Opens a design of the question beside its text. */
  openDesign(question: AskedQuestion['question'], index: number): Promise<void>;
  /** @param gap the sentence of a finished round's gap, which its interviewer then asks about */
  openInterview(subject: InterviewSubject, gap?: string): Promise<void>;
  /** Opens a simulation at the moment of the question. */
  openMoment(missed: MissedPrediction): Promise<void>;
  /** Opens a scene of the course over the page, which stays open. */
  openScene(scene: ItemRef): Promise<void>;
  /** Opens a run of the learner's design. */
  openRun(run: SearchFinding): Promise<void>;
  choose(): Promise<void>;
}
