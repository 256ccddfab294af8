/** The question panel, for the questions of a topic, a practice set or an assessment. */
import type { QuestionsContract } from '../../../shared/contract/questions.ts';
import type { CourseService } from '../course/course-service.ts';
import type { MissedPrediction } from '../course/missed-predictions.ts';
import type { NextStep } from '../course/next-step.ts';
import type { ProgressService } from '../course/progress-service.ts';
import type { WrittenAnswers } from '../course/written-answers.ts';
import type { VsCode } from '../host.ts';
import type { LanguageModels } from '../language-model/language-models.ts';
import type { RunService } from '../scenario/run-service.ts';
import type { PanelKind } from './content.ts';
import { judgmentWith } from './judge.ts';
import { assessmentOf, questionSet, QuestionsSubject, type AskedQuestion, type SavedSet } from './question-sets.ts';
import type { Found } from './simulation/subject.ts';

export interface QuestionsPanelServices {
  readonly vscode: VsCode;
  readonly course: CourseService;
  readonly progress: ProgressService;
  readonly next: Pick<NextStep, 'title' | 'open'>;
  readonly written: WrittenAnswers;
  readonly models: LanguageModels;
  readonly runService: Pick<RunService, 'create'>;
  /** Opens the run of the scenario with this text. */
  openScenario(text: string, packId: string): Promise<void>;
  /** Opens a design of the question beside its text. */
  openDesign(question: AskedQuestion['question'], index: number): Promise<void>;
  /** Opens a simulation at the moment of the question. */
  openMoment(missed: MissedPrediction): Promise<void>;
  /** Opens a run of the learner's design. */
  openRun(run: Found): Promise<void>;
  choose(): Promise<void>;
}

export function questionsPanel(services: QuestionsPanelServices): PanelKind<QuestionsContract, QuestionsSubject> {
  const { vscode, course, progress, choose } = services;
  return {
    name: 'questions',
    contract: async () => (await import('../../../shared/contract/questions.ts')).questionsContract,
    drawsDiagrams: false,
    subject: QuestionsSubject,
    choose,
    async open(subject, before) {
      const judgment = await judgmentWith(services.runService);
      if ('assessment' in subject) {
        const { AssessmentContent } = await import('./assessment.ts');
        const assessment = assessmentOf(vscode, await course.catalog(), subject.assessment);
        return new AssessmentContent(services, judgment, assessment, before);
      }
      const compose = async (kept?: SavedSet) =>
        questionSet(vscode, await course.catalog(), progress, subject, progress.clock(), kept);
      const { questionSetPanel } = await import('./one-by-one.ts');
      return questionSetPanel(services, judgment, compose, before);
    },
  };
}
