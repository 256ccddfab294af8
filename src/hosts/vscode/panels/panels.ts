/** The kinds of panels, and how to open them. */
import type * as vscode from 'vscode';
import type { DrillRef } from '#course/pack/design-drills/drill.ts';
import type { Question } from '#course/pack/model.ts';
import type { DesignContract } from '#shared/contract/design/design.ts';
import type { BeforeInterviewContract } from '#shared/contract/interview/before-interview.ts';
import type { DrillListContract } from '#shared/contract/course/drill-list.ts';
import type { ExerciseListContract } from '#shared/contract/course/exercise-list.ts';
import type { DrillContract } from '#shared/contract/course/drill.ts';
import type { ProjectContract, StoriesContract } from '#shared/contract/interview/experience.ts';
import type { GalleryContract } from '#shared/contract/course/gallery.ts';
import type { HomeContract } from '#shared/contract/course/home.ts';
import type { InterviewContract } from '#shared/contract/interview/interview.ts';
import type { LessonContract, LessonLink } from '#shared/contract/course/lesson.ts';
import type { PlotsContract } from '#shared/contract/simulation/plots.ts';
import type { MockListContract } from '#shared/contract/interview/mock-list.ts';
import type { QuestionFilter, QuestionListContract } from '#shared/contract/course/question-list.ts';
import type { QuestionsContract } from '#shared/contract/course/questions.ts';
import type { SimulationContract } from '#shared/contract/simulation/simulation.ts';
import { lessonKey } from '#course/progress/progress.ts';
import type { SummaryContract } from '#shared/contract/course/summary.ts';
import { PROJECTS, STORIES } from '#course/experience/work.ts';
import type { MockOffers } from '../assistants/mock-offers.ts';
import type { Screen } from '../assistants/screen.ts';
import type { Choices } from '../choices.ts';
import { Coach } from '../coach/coach.ts';
import type { PageContent } from '#simulation/html-export/page.ts';
import { inPack, requireComputer, scriptOf } from '../computer.ts';
import { commandId, type CommandArguments } from '../commands.ts';
import type { CourseIndex } from '../course/course-index.ts';
import type { CourseService } from '../course/course-service.ts';
import { quizRef } from '../course/item-commands.ts';
import type { PlanService } from '../course/plan-service.ts';
import type { MissedPrediction } from '../course/missed-predictions.ts';
import type { NextStep } from '../course/next-step.ts';
import type { ProgressService } from '../course/progress-service.ts';
import type { Storage } from '../storage/storage.ts';
import type { WrittenAnswers } from '../course/written-answers.ts';
import type { ItemRef, MarkableRef, ModuleRef, TopicRef } from '../course/refs.ts';
import { designPanel } from '../designs/panel.ts';
import type { DesignSubject } from '../designs/subject.ts';
import { Disposables, type Disposable } from '../disposables.ts';
import type { ExerciseCopies } from '../exercises/copies.ts';
import type { Exercises } from '../exercises/lazy-actions.ts';
import { projectPanel, storiesPanel, type StoriesPart } from '../experience/panels.ts';
import type { ExperienceServices } from '../experience/services.ts';
import { homePanel, type HomeSubject } from '../home/panel.ts';
import type { VsCode } from '../host.ts';
import { readGuide } from '../language-model/guide.ts';
import type { LanguageModels } from '../language-model/language-models.ts';
import type { RunService } from '../scenario/run-service.ts';
import { runLinkBase } from '../sharing/link-base.ts';
import type { LinkTargets } from '../sharing/uri-handler.ts';
import type { FailingRuns } from '../testing/failing-runs.ts';
import { Answers } from './answer-editor/answers.ts';
import type { ClosedPanels } from './closed-panels.ts';
import { beforeInterviewPanel } from './before-interview/kind.ts';
import { drillListPanel } from './drill-list/kind.ts';
import { exerciseListPanel } from './exercise-list/kind.ts';
import { drillPanel } from './drill/kind.ts';
import type { ScenePlace } from './figures/handover.ts';
import { galleryPanel, type GallerySubject } from './gallery/kind.ts';
import { interviewPanel } from './interview/kind.ts';
import type { InterviewServices } from './interview/services.ts';
import { lessonPanel } from './lesson/kind.ts';
import { viewType } from './content.ts';
import { PanelManager } from './manager.ts';
import { closeAllTabs } from './placement.ts';
import type { Mentioned, MentionedServices, Mentions } from './lesson/mentioned.ts';
import { mockListPanel, type MockListSubject } from './mock-list/kind.ts';
import { mockRunPanel } from './mock-run/kind.ts';
import { questionListPanel } from './question-list/kind.ts';
import type { SearchFinding, SimulationSubject } from './simulation/subject.ts';
import { plotsPanel, type PlotsSubject } from './plots/kind.ts';
import type { PracticeScope } from './questions/practice-scope.ts';
import type { InterviewSubject, QuestionsSubject } from './questions/subject.ts';
import {
  isPreview,
  courseOfPreviews,
  learnerOfPreviews,
  onlyPreviews,
  previewable,
  type Previewable,
} from './previews.ts';
import { questionsPanel } from './questions/kind.ts';
import { registerRunEditor } from './run-files/run-editor.ts';
import type { SavedWork } from './saved-work.ts';
import { simulationPanel } from './simulation/kind.ts';
import { summaryPanel } from './summary/kind.ts';

export interface PanelsServices {
  readonly vscode: VsCode;
  readonly extensionUri: vscode.Uri;
  /** The extension's id, for example `publisher.name`. */
  readonly extensionId: string;
  readonly log: vscode.LogOutputChannel;
  readonly closed: ClosedPanels;
  readonly work: SavedWork;
  readonly storage: Storage;
  lastReset(): number | undefined;
  readonly course: CourseService;
  readonly index: CourseIndex;
  readonly progress: ProgressService;
  readonly next: NextStep;
  readonly plan: PlanService;
  readonly written: WrittenAnswers;
  readonly models: LanguageModels;
  readonly screen: Screen;
  choices(this: void): Promise<Choices>;
  readonly exercises: Exercises;
  readonly copies: ExerciseCopies;
  readonly failingRuns: FailingRuns;
  readonly runService: RunService;
}

export interface Panels extends Disposable {
  readonly home: PanelManager<HomeContract, HomeSubject>;
  readonly gallery: PanelManager<GalleryContract, GallerySubject>;
  readonly simulation: PanelManager<SimulationContract, Previewable<SimulationSubject>>;
  readonly lesson: PanelManager<LessonContract, Previewable<TopicRef>>;
  readonly questions: PanelManager<QuestionsContract, Previewable<QuestionsSubject>>;
  readonly questionList: PanelManager<QuestionListContract, object>;
  readonly summary: PanelManager<SummaryContract, TopicRef>;
  readonly interview: PanelManager<InterviewContract, InterviewSubject>;
  readonly plots: PanelManager<PlotsContract, PlotsSubject>;
  readonly exercise: Exercises['pages'];
  readonly exerciseList: PanelManager<ExerciseListContract, object>;
  readonly design: PanelManager<DesignContract, DesignSubject>;
  readonly mockList: PanelManager<MockListContract, MockListSubject>;
  readonly beforeInterview: PanelManager<BeforeInterviewContract, object>;
  readonly drillList: PanelManager<DrillListContract, object>;
  readonly drill: PanelManager<DrillContract, DrillRef>;
  readonly stories: PanelManager<StoriesContract, object>;
  readonly project: PanelManager<ProjectContract, { at: number }>;
  readonly coach: Coach;
  readonly links: LinkTargets;
  readonly answers: Answers;
  /** Offers what is new in the file of an assistant's mock. */
  offerMock(this: void, file: vscode.Uri): Promise<void>;
  openHome(): Promise<void>;
  openGallery(of: GallerySubject['of']): Promise<void>;
  /** Each opens the given item, or asks the user. */
  openSimulation(ref?: ItemRef, column?: vscode.ViewColumn): Promise<void>;
  openRun(file?: vscode.Uri): Promise<void>;
  openScenario(file?: vscode.Uri): Promise<void>;
  plotScenario(file?: vscode.Uri): Promise<void>;
  drawDesign(): Promise<void>;
  runDesign(file?: vscode.Uri, index?: number): Promise<void>;
  openLesson(ref?: TopicRef, heading?: string): Promise<void>;
  openQuestions(ref?: TopicRef, column?: vscode.ViewColumn, questionId?: string): Promise<void>;
  /** Opens Practice for a scope, or by default for everything. */
  practice(scope?: PracticeScope): Promise<void>;
  /** Opens the solutions of these questions at one of them, or at one of its follow-ups. */
  readAnswers(names: string[], from: string, followUp?: number): Promise<void>;
  /** Opens the list of questions. Without a filter, the page keeps the one that it has. */
  openQuestionList(filter?: QuestionFilter): Promise<void>;
  mockInterview(...planned: CommandArguments['mockInterview']): Promise<void>;
  /** Opens the solution of the given scenario, or by default the list of solutions. */
  openSolutions(name?: string): Promise<void>;
  /** Opens the given drill, or by default the list of drills. */
  openDesignDrill(ref?: DrillRef): Promise<void>;
  takeAssessment(module?: ModuleRef): Promise<void>;
  openStories(part: StoriesPart): Promise<void>;
  openProject(step?: string): Promise<void>;
  /** Opens the story or system that is stored under this key, or else Home. */
  openWork(this: void, key: string): Promise<void>;
  /** Closes every page that shows the learner's data. A design and a plot show a file, so they stay. */
  closeAll(): Promise<void>;
  /** The lesson or simulation whose panel has the focus. */
  activeItem(): MarkableRef | undefined;
}

export function createPanels({
  vscode,
  extensionUri,
  extensionId,
  log,
  closed,
  work,
  storage,
  lastReset,
  course,
  index,
  progress,
  next,
  plan,
  written,
  models,
  screen,
  choices,
  exercises,
  copies,
  failingRuns,
  runService,
}: PanelsServices): Panels {
  const { Active, Beside } = vscode.ViewColumn;
  const onDidOpen = async (subject: object): Promise<void> => {
    const showsOwnCode = 'learner' in subject || 'program' in subject;
    if (!showsOwnCode) await exercises.leaveDesk();
  };
  const { documents } = storage;
  const answers = new Answers(vscode, storage.knowsDictation);
  const trackTyping = async (panel: string, storesLook: boolean) =>
    (await import('./typing-records.ts')).trackTyping(storage, panel, storesLook);
  const environment = { vscode, extensionUri, log, closed, lastReset, screen, answers, onDidOpen, trackTyping };
  const services = { vscode, course, progress, next };
  const searchScript = scriptOf(vscode, extensionUri, 'search-worker');
  const measuringScript = scriptOf(vscode, extensionUri, 'measuring-worker');
  const savePage = async (title: string, content: PageContent): Promise<void> => {
    requireComputer(vscode, vscode.l10n.t('Saving a page'));
    const folder = vscode.Uri.joinPath(extensionUri, 'dist').fsPath;
    await (await import('./run-files/save-page.ts')).savePage(vscode, folder, title, content);
  };
  const linkBase = runLinkBase(vscode, extensionId);
  const disposables = new Disposables();

  const openSimulation = async (ref?: ItemRef, column: vscode.ViewColumn = Active): Promise<void> => {
    const chosen = ref ?? (await (await choices()).simulation());
    if (chosen) await simulation.open(chosen, column);
  };
  const openRun = async (file?: vscode.Uri): Promise<void> => {
    const chosen = file ?? (await (await import('./run-files/run-files.ts')).chooseRunFile(vscode));
    if (chosen) await simulation.open({ run: chosen.toString() }, Active);
  };
  const openScenario = async (file?: vscode.Uri): Promise<void> => {
    const { chooseAndAllowScenario } = await import('../scenario/open.ts');
    await simulation.open({ scenarioFile: await chooseAndAllowScenario({ vscode, runService }, file) }, Beside);
  };
  const plotScenario = async (file?: vscode.Uri): Promise<void> => {
    const { chooseAndAllowScenario } = await import('../scenario/open.ts');
    await plots.open({ scenario: await chooseAndAllowScenario({ vscode, runService }, file) }, Beside);
  };
  const drawDesign = async (): Promise<void> => {
    const { newDesign } = await import('../designs/gallery.ts');
    const questions = (await course.catalog()).topics.flatMap(({ topic }) => topic.questions);
    await design.open(await newDesign(vscode, questions), Active);
  };
  const runDesign = async (file?: vscode.Uri, index?: number): Promise<void> => {
    const { chooseDesign } = await import('../designs/choose.ts');
    await design.open(await chooseDesign(vscode, file, index), Active);
  };
  /** Texts in a pack may name its own simulations. */
  const packFile = (packId: string | undefined): vscode.Uri | undefined => {
    const pack = course.current.packs.find((each) => each.packId === packId);
    return pack && inPack(vscode, pack, 'pack.json');
  };
  const lessonScenarios = {
    runScenario: async (text: string, packId: string, signal: AbortSignal) =>
      (await import('../scenario/report.ts')).reportOnScenario(vscode, runService, text, signal, packFile(packId)),
    openScenario: async (text: string, packId?: string) =>
      simulation.open(
        {
          scenario: await (
            await import('../scenario/open.ts')
          ).playScenario({ vscode, runService }, text, packFile(packId)),
        },
        Beside,
      ),
  };
  /** All lessons share a column. In the column of a simulation, a lesson would be hidden by whatever its links open. */
  const openLesson = async (ref?: TopicRef, heading?: string): Promise<void> => {
    const chosen = ref ?? (await (await choices()).lesson());
    if (chosen) await lesson.open(chosen, lesson.column ?? Active, heading);
  };
  const openQuestions = async (
    ref?: TopicRef,
    column: vscode.ViewColumn = Active,
    questionId?: string,
  ): Promise<void> => {
    const chosen = ref ?? (await (await choices()).questions());
    if (chosen) await questions.open(chosen, column, questionId);
  };
  const practice = (scope?: PracticeScope): Promise<void> => questions.open({ practice: scope ?? null }, Active);
  const readAnswers: Panels['readAnswers'] = (reading, from, followUp) =>
    questions.open({ reading, from }, Active, followUp === undefined ? undefined : `${from}#${followUp}`);
  const openQuestionList = (filter?: QuestionFilter): Promise<void> =>
    questionList.open({}, Active, filter && JSON.stringify(filter));
  const mockInterview = (): Promise<void> => mockList.open({}, Active);
  const openSolutions: Panels['openSolutions'] = (name) =>
    name === undefined ? mockList.open({ solutions: true }, Active) : readAnswers([name], name);
  const openMoment = ({ question, simulation: title, session }: MissedPrediction): Promise<void> =>
    simulation.open(
      { found: { title, headline: question, details: [vscode.l10n.t('Play on to see what happens.')], session } },
      Beside,
    );
  const takeAssessment = async (module?: ModuleRef): Promise<void> => {
    const assessment = module ?? (await (await choices()).assessment(progress.current));
    if (assessment) await questions.open({ assessment }, Active);
  };
  /**
   * Links of a lesson open next to it, except for other lessons, which replace it. Whatever opens from a previewed
   * lesson is a preview as well.
   */
  const follow = async ({ kind, target }: LessonLink, inPreview: boolean, place?: ScenePlace): Promise<void> => {
    const [packId = '', topicId = '', itemId = ''] = target.split('/');
    const topic = { packId, topicId };
    const item = { ...topic, itemId };
    const shown = <Subject extends object>(subject: Subject): Previewable<Subject> =>
      inPreview ? { preview: subject } : subject;
    switch (kind) {
      case 'topic':
        return lesson.open(shown(topic), lesson.column ?? Active);
      case 'simulation':
        // Beside the lesson, the simulator would be smaller than the figure.
        return simulation.open(shown(item), place ? (lesson.column ?? Active) : lesson.nextColumn, place);
      case 'simulator':
        return simulation.open({ freePlay: target }, lesson.column ?? Active);
      case 'exercise':
        return inPreview ? exercises.preview(item) : exercises.open(item);
      case 'question':
        return questions.open(shown({ practice: { questions: [target] } }), lesson.column ?? Active);
      case 'questions': {
        // A lesson leads to the quiz that the plan and the tree have, and not to what goes deeper. An author's
        // preview has all of the topic's questions.
        const found = inPreview ? undefined : course.current.topic(topic)?.topic;
        return questions.open(shown(found ? quizRef(found) : topic), lesson.nextColumn);
      }
    }
  };

  const ofPreviews = learnerOfPreviews(vscode, course, progress.clock, (link) => follow(link, true));
  disposables.add(ofPreviews.progress);
  const previewedCourse = courseOfPreviews(course);
  const simulationServices = {
    ...services,
    searchScript,
    measuringScript,
    linkBase,
    savePage,
    copies,
    failingRuns,
    runService,
    choose: () => openSimulation(),
  };
  const simulation: Panels['simulation'] = disposables.add(
    new PanelManager(
      environment,
      previewable(
        simulationPanel({ ...simulationServices, open: (subject) => simulation.open(subject, 'aside') }),
        simulationPanel({
          ...simulationServices,
          ...ofPreviews,
          open: (subject) => simulation.open({ preview: subject }, 'aside'),
        }),
      ),
    ),
  );
  disposables.add(registerRunEditor(vscode, simulation));
  const mentionedIn = (simulations: MentionedServices['simulations']): Mentions => {
    let mentioned: Promise<Mentioned> | undefined;
    const load = (): Promise<Mentioned> =>
      (mentioned ??= import('./lesson/mentioned.ts').then(
        (loaded) => new loaded.Mentioned({ vscode, course, simulations, column: () => lesson.nextColumn }),
      ));
    return {
      onDidChange: simulations.onDidChange,
      thingsOf: async (topic, hasFigures) => (await load()).thingsOf(topic, hasFigures),
      pointAt: async (topic, name) => (await load()).pointAt(topic, name),
    };
  };
  const lessonServices = { ...services, ...lessonScenarios, runService, choose: () => openLesson() };
  const lesson: Panels['lesson'] = disposables.add(
    new PanelManager(
      environment,
      previewable(
        lessonPanel({
          ...lessonServices,
          closed,
          follow: (link, place) => follow(link, false, place),
          mentioned: mentionedIn(simulation),
        }),
        lessonPanel({
          ...lessonServices,
          ...ofPreviews,
          course: previewedCourse,
          isPreview: true,
          follow: (link, place) => follow(link, true, place),
          mentioned: mentionedIn(onlyPreviews(simulation)),
        }),
      ),
    ),
  );
  const questionsServices = {
    ...services,
    runService,
    written,
    documents,
    models,
    openScenario: lessonScenarios.openScenario,
    openMoment,
    lastReset: storage.lastReset,
    openScene: (scene: ItemRef) => simulation.open(scene, 'over'),
    openDesign: async (question: Question, index: number) => {
      const { copyQuestionDesign } = await import('../designs/of-question.ts');
      await design.open(await copyQuestionDesign(vscode, storage.designCopies, question, index), Active);
    },
    // A drawing needs the editor's whole width.
    openRun: (found: SearchFinding) => simulation.open({ found }, questions.column ?? Active),
    openInterview: (subject: InterviewSubject, gap?: string) => interview.open(subject, Active, gap),
    choose: () => openQuestions(),
  };
  const interviewServices: InterviewServices = {
    ...questionsServices,
    searchScript,
    index,
    openSolutions,
    openDrawing: async (content) => {
      const document = await vscode.workspace.openTextDocument({
        language: 'markdown',
        content: `\`\`\`mermaid\n${content.trimEnd()}\n\`\`\`\n`,
      });
      await vscode.window.showTextDocument(document);
      await design.open({ file: document.uri.toString(), index: 0 }, Active);
    },
    readGuide: (file) => readGuide(vscode, extensionUri, file),
    practiceQuestion: (name) => practice({ questions: [name] }),
    openStory: (at): Promise<void> => stories.open({}, Active, String(at)),
    deleteRound: async (at): Promise<void> =>
      (await import('../storage/deleted-rounds.ts')).deleteRounds({ storage, progress }, interview, [at]),
    openRun: (found) => simulation.open({ found }, interview.column ?? Active),
    openLesson: (topic) => lesson.open(topic, interview.nextColumn),
    openQuestion: (ref, questionId) => openQuestions(ref, Active, questionId),
    openDrill: (ref) => openDesignDrill(ref),
    setUpAssistant: async () => vscode.commands.executeCommand(commandId('setUpAssistant')),
    choose: mockInterview,
  };
  const interview: Panels['interview'] = disposables.add(
    new PanelManager({ ...environment, work }, interviewPanel(interviewServices)),
  );
  const mockRun = disposables.add(new PanelManager(environment, mockRunPanel(interviewServices)));
  const links: LinkTargets = {
    openRun: (subject) => simulation.open(subject, Active),
    openMockRun: (query) => mockRun.open({ query }, Active),
    recordMock: async (query) => (await import('./interview/record.ts')).recordLinkedMock(interviewServices, query),
  };
  let offers: MockOffers | undefined;
  const offerMock = async (file: vscode.Uri): Promise<void> => {
    const { MockOffers } = await import('../assistants/mock-offers.ts');
    await (offers ??= new MockOffers(interviewServices, (run) => mockRun.open({ run }, Active))).offer(file);
  };
  const questions: Panels['questions'] = disposables.add(
    new PanelManager(
      { ...environment, work, successor: interview },
      previewable(
        questionsPanel(questionsServices),
        questionsPanel({
          ...questionsServices,
          ...ofPreviews,
          course: previewedCourse,
          openScene: (preview) => simulation.open({ preview }, 'over'),
        }),
      ),
    ),
  );
  const questionList: Panels['questionList'] = disposables.add(
    new PanelManager(
      environment,
      questionListPanel({
        ...services,
        index,
        readAnswers,
        written,
        documents,
        onDidChangeInterviews: plan.onDidChange,
        openQuestions: (subject) => questions.open(subject, Active),
        openInterview: (subject) => interview.open(subject, Active),
        choose: () => openQuestionList(),
      }),
    ),
  );
  const mockList: Panels['mockList'] = disposables.add(
    new PanelManager(
      environment,
      mockListPanel({
        ...services,
        index,
        documents,
        deleteRound: (at) => interviewServices.deleteRound(at),
        models,
        work,
        onDidChangeInterviews: plan.onDidChange,
        openInterview: (subject) => interview.open(subject, Active),
        readAnswers,
        close: () => mockList.close(({ solutions }) => !solutions),
        choose: mockInterview,
      }),
    ),
  );
  // A menu passes its own context, which names no drill.
  const openDesignDrill = (ref?: DrillRef): Promise<void> =>
    ref?.drillId === undefined ? drillList.open({}, Active) : drill.open(ref, Active);
  const drillServices = { ...services, runService, openDrill: openDesignDrill, choose: () => openDesignDrill() };
  const drill: Panels['drill'] = disposables.add(new PanelManager({ ...environment, work }, drillPanel(drillServices)));
  const beforeInterview = disposables.add(
    new PanelManager(environment, beforeInterviewPanel({ ...services, documents })),
  );
  const drillList: Panels['drillList'] = disposables.add(
    new PanelManager(environment, drillListPanel({ ...drillServices, openRace: (ref) => openQuestions(ref) })),
  );
  const exerciseList: Panels['exerciseList'] = disposables.add(
    new PanelManager(
      environment,
      exerciseListPanel({
        ...services,
        copies,
        judge: exercises.judge,
        openExercise: exercises.open,
        choose: () => exerciseList.open({}, Active),
      }),
    ),
  );
  const plots: Panels['plots'] = disposables.add(
    new PanelManager(
      environment,
      plotsPanel({
        vscode,
        runService,
        choose: () => plotScenario(),
        openRun: (scenario) => simulation.open({ scenario }, Beside),
      }),
    ),
  );
  const design: Panels['design'] = disposables.add(
    new PanelManager(
      environment,
      designPanel({
        vscode,
        course,
        runService,
        savePage,
        choose: () => runDesign(),
        openRun: (found) => simulation.open({ found }, design.column ?? Active),
        openLesson: (topic) => lesson.open(topic, design.nextColumn),
      }),
    ),
  );
  const openStories = (part: StoriesPart): Promise<void> => stories.open({}, Active, part);
  const openProject = async (step?: string): Promise<void> => {
    const at = await (
      await import('../experience/choices.ts')
    ).chooseProject({ vscode, documents }, progress.clock(), step);
    if (at === undefined) return;
    await (step === 'rehearsal'
      ? interview.open({ interview: 'project', project: at }, Active)
      : project.open({ at }, Active, step));
  };
  const experience: ExperienceServices = {
    ...services,
    written,
    documents,
    runService,
    openInterview: (subject) => interview.open(subject, Active),
    findProjectCopies: async (at) =>
      (await import('../storage/project-copies.ts')).findProjectCopies({ vscode, storage, progress }, interview, at),
    models,
    forgetThread: (key) => coach.forget(key),
    openRun: (found) => simulation.open({ found }, project.nextColumn),
    choose: mockInterview,
  };
  const stories: Panels['stories'] = disposables.add(new PanelManager(environment, storiesPanel(experience)));
  const project: Panels['project'] = disposables.add(new PanelManager(environment, projectPanel(experience)));

  const openHome = (): Promise<void> => home.open({}, Active);
  const home: Panels['home'] = disposables.add(
    new PanelManager(
      environment,
      homePanel({
        ...services,
        documents,
        work,
        plan,
        closed,
        copies,
        judge: exercises.judge,
        runService,
        openLevel: (level, place) => simulation.open(level, Active, place),
        models,
        openInterview: (subject, gap) => interview.open(subject, Active, gap),
        choose: openHome,
      }),
    ),
  );

  const openGallery = (of: GallerySubject['of']): Promise<void> => gallery.open({ of }, Active);
  const gallery: Panels['gallery'] = disposables.add(
    new PanelManager(
      environment,
      galleryPanel({ ...services, open: (subject) => simulation.open(subject, Active), choose: openHome }),
    ),
  );

  const summary = disposables.add(new PanelManager(environment, summaryPanel({ ...services, plan, choose: openHome })));
  const openWork = async (key: string): Promise<void> => {
    const at = Number(key.slice(key.lastIndexOf('/') + 1));
    if (key === STORIES.keyOf(at)) return interviewServices.openStory(at);
    return key === PROJECTS.keyOf(at) ? project.open({ at }, Active) : openHome();
  };
  const { screen: _, ...unwatched } = environment;
  const coach = disposables.add(
    new Coach(unwatched, {
      ...interviewServices,
      openWhatIf: (scenario) => simulation.open({ scenario }, 'over'),
      screen,
      plan,
      sharing: storage.sharing,
      openWork,
    }),
  );
  const steps = [lesson, simulation, questions, summary, exercises.pages, stories, project, drill];
  next.leave = () => {
    // Moving on from a topic's page leaves that topic, and not what the learner has open from others.
    const topic = steps.map(({ activeSubject }) => topicOf(activeSubject)).find(Boolean);
    const isLeft = (subject: object): boolean => topic === undefined || topicOf(subject) === topic;
    const closers = steps.map((manager) => manager.leave(isLeft));
    return () => closers.forEach((close) => close());
  };

  const activeItem = (): MarkableRef | undefined => {
    const shown = simulation.activeSubject;
    if (shown) return 'packId' in shown ? { kind: 'simulation', ...shown } : undefined;
    const read = lesson.activeSubject;
    return read && !isPreview(read) ? lessonKey(read) : undefined;
  };

  return {
    home,
    coach,
    links,
    answers,
    offerMock,
    openHome,
    gallery,
    openGallery,
    simulation,
    lesson,
    questions,
    interview,
    plots,
    exercise: exercises.pages,
    exerciseList,
    design,
    stories,
    project,
    openSimulation,
    openRun,
    openScenario,
    plotScenario,
    drawDesign,
    runDesign,
    openLesson,
    openQuestions,
    practice,
    readAnswers,
    openQuestionList,
    questionList,
    mockList,
    beforeInterview,
    drillList,
    drill,
    openDesignDrill,
    openSolutions,
    summary,
    async mockInterview(planned) {
      // A menu passes its own context, which names no interview.
      if (planned && 'questionId' in planned) await interview.open({ interview: 'design', scenario: planned }, Active);
      else if (planned && 'round' in planned) await interview.open({ interview: planned.round }, Active);
      else await mockInterview();
    },
    takeAssessment,
    openStories,
    openProject,
    openWork,
    async closeAll() {
      for (const manager of [
        ...steps,
        interview,
        home,
        gallery,
        questionList,
        mockList,
        drillList,
        exerciseList,
        beforeInterview,
        coach,
      ])
        manager.closeAll();
      await closeAllTabs(vscode, [viewType('design'), viewType('plots')]);
    },
    activeItem,
    dispose: () => disposables.dispose(),
  };
}

function topicOf(subject: object | undefined): unknown {
  return subject && 'topicId' in subject ? subject.topicId : undefined;
}
