/** The questions of a topic or a practice set in the question panel. Each answer gets its feedback at once. */
import { UserError } from '#shared/util/user-error.ts';
import { findGapOf, isAboutGap, roundOfGapQuestion } from '#course/mistakes/in-feedback.ts';
import { idOfMistake } from '#course/mistakes/in-interviews.ts';
import { subjectOfPast } from '../../interview-results.ts';
import type * as vscode from 'vscode';
import { dequal } from 'dequal/lite';
import * as v from 'valibot';
import { followUpsOf, isInterviewQuestion } from '#course/pack/interview-questions.ts';
import { exampleKey } from '#course/practice/topic-question.ts';
import { recordMarkedAnswer, recordSolutionRead, type Marker } from '#course/progress/open-answers.ts';
import {
  Answer,
  DrawingFindings,
  Marking,
  Reviewed,
  type ComingBack,
  type Ease,
  type Feedback,
  type QuestionsContract,
  type QuestionsState,
} from '#shared/contract/course/questions.ts';
import { BLANK_QUESTION } from '#shared/contract/interview/any-question.ts';
import type { FigureContract } from '#shared/contract/simulation/figure-methods.ts';
import { briefOf } from '#course/interview/brief.ts';
import type { Marks } from '#course/interview/coverage.ts';
import { chatPrompt, isWritten, type Answered } from '#course/interview/material.ts';
import { metPoints, reviewPrompt, type ReviewRequest } from '#course/interview/review.ts';
import { conditionsOf } from '#course/pack/design-questions/design-questions.ts';
import {
  recordAnswer,
  questionKey,
  recordEase,
  reviewsOf,
  recordStart,
  type ItemKey,
} from '#course/progress/progress.ts';
import { questionStatus } from '#course/progress/question-status.ts';
import { entryFor, type DesignEntry } from '#course/interview/entry.ts';
import type { CoachPage } from '../../coach/page.ts';
import { coachQuestion } from '../../coach/pages.ts';
import { wasCoached } from '../../course/coached.ts';
import { commandId } from '../../commands.ts';
import { buildAnswerDrawing } from '../../designs/beside-answers.ts';
import { SavedTryouts, Tryouts } from '../../designs/tryouts.ts';
import { Disposables } from '../../disposables.ts';
import { AnswerReviewer } from '../../language-model/answer-reviewer.ts';
import { AnswerAssessments } from '../../designs/answer-assessments.ts';
import { hasPersonalGaps, listFinishedRounds } from '../../storage/lists.ts';
import { attachmentKeyOf, digestOfAnswer } from '../../storage/texts.ts';
import type { PanelContent, ShownItem } from '../content.ts';
import { ArgumentAttempts, isArgument } from './argument-attempts.ts';
import { checkFlowAttempt, findLevelAfterFlowQuestion } from './flow-question.ts';
import { hostFigures } from '../figures/methods.ts';
import { judge, type QuestionJudge } from './judge.ts';
import { keyOf, NO_REPLY, OwnAnswers, type QuestionAttempt } from './own-answers.ts';
import { figureState, openInSimulator, questionFigures } from './question-figures.ts';
import { isFinished, questionAt, SavedSet, stateIn, type AskedQuestion, type QuestionSet } from './question-sets.ts';
import type { QuestionsPanelServices } from './services.ts';
import { servePicture } from './solution-picture.ts';
import { titleOf } from '#course/practice/interview.ts';

/** Refers to the question's stored answer, which an import may have replaced by now. */
const StoredAnswer = v.object({ kind: v.literal('text'), digest: v.string() });

/** The state that survives a window reload: the current question, its answer, and the set to which it belongs. */
const Saved = v.object({
  questionId: v.string(),
  answer: v.nullable(v.union([Answer, StoredAnswer])),
  review: v.optional(Reviewed),
  marking: v.optional(Marking),
  findings: v.optional(DrawingFindings),
  tryouts: v.optional(SavedTryouts),
  set: v.optional(SavedSet),
});
type Saved = v.InferOutput<typeof Saved>;

/** @param compose creates a set, or recreates a saved one */
export async function questionSetPanel(
  services: QuestionsPanelServices,
  judgment: QuestionJudge,
  compose: (saved?: SavedSet) => Promise<QuestionSet>,
  before: unknown,
): Promise<PanelContent<QuestionsContract>> {
  const saved = before === undefined ? undefined : v.parse(Saved, before);
  const content = new QuestionsContent(services, compose, judgment, await compose(saved?.set), saved);
  await content.restore(saved);
  return content;
}

interface ShownAnswer {
  readonly given: Answer | null;
  readonly feedback: Feedback;
  readonly marking: Marking | undefined;
  readonly review: Reviewed | undefined;
}

class QuestionsContent implements PanelContent<QuestionsContract> {
  readonly onDidChange: vscode.Event<void>;
  readonly methods: PanelContent<QuestionsContract>['methods'];
  private readonly ownMethods: Omit<QuestionsContent['methods'], keyof FigureContract['methods']> = {
    show: ({ question }) => this.show(question),
    answer: (answer) => this.take(answer).then(() => this.state()),
    judge: ({ marks }) => this.judgeWritten(marks),
    draw: async ({ text, edit }) => {
      const drawing = buildAnswerDrawing(text, edit, this.shown.question);
      this.drawn = drawing.text;
      return drawing;
    },
    runDesign: ({ isWanted }) => {
      this.tryouts.run(isWanted ? this.entries : []);
      return this.state();
    },
    openRun: (result) => this.tryouts.open(this.entries, result),
    copy: () => this.copy(),
    read: ({ model }) => this.read(model),
    connectModel: (way) => this.services.models.connect(way),
    stop: () => {
      this.reader.forget();
      return this.state();
    },
    preview: async () => reviewPrompt(this.request()),
    checkFlow: (attempt) => checkFlowAttempt(this.services.runService, this.shown.question, attempt),
    retry: () => this.retry(),
    rate: ({ ease }) => this.rate(ease),
    more: () => this.more(),
    continue: async () => {
      const level = (await this.isPlanned())
        ? undefined
        : findLevelAfterFlowQuestion(this.services, this.set.questions);
      await (level ? this.services.next.openItem(level.key) : this.services.next.open(this.place));
      return null;
    },
    picture: ({ name }, signal) => servePicture(this.services.runService, this.shown.question, name, signal),
    openDesign: async ({ index }) => {
      if (this.feedback) await this.services.openDesign(this.shown.question, index);
      return null;
    },
    watch: () => openInSimulator(this.services, this.shown),
    help: async (move) => {
      if (isArgument(this.shown)) await this.arguments.take(this.shown, move);
      return this.state();
    },
    watchStep: async ({ step }) => {
      if (isArgument(this.shown)) await this.arguments.watch(this.shown, step);
      return null;
    },
    keepDraft: async ({ id, ...draft }) => {
      const asked = this.find(id);
      if (asked) await this.answers.keepDraft(asked, draft);
      return null;
    },
    keepReply: async ({ id = this.shown.id, followUp, reply }) => {
      const asked = this.find(id);
      const text = asked && isInterviewQuestion(asked.question) && followUpsOf(asked.question)[followUp]?.question;
      if (asked && text) await this.answers.keepReply(asked, text, reply);
      return null;
    },
    keepExample: async ({ id, text }) => {
      const asked = this.find(id);
      if (asked) await this.services.written.keep(exampleKey(asked), text);
      return null;
    },
    acceptOffer: ({ id, kind }) => this.services.next.acceptCheckOffer(id, kind).then(() => this.state()),
    pose: async () => {
      const posed = { ...BLANK_QUESTION, prompt: this.shown.question.prompt.trim() };
      await this.services.openInterview({ interview: 'design', posed });
      return null;
    },
    mock: async () => {
      const { packId, topicId } = this.shown.topic;
      const scenario = { packId, topicId, questionId: this.shown.question.questionId };
      await this.services.openInterview({ interview: 'design', scenario });
      return null;
    },
    retest: async () => {
      const { vscode, documents, course, openInterview } = this.services;
      const past = listFinishedRounds(documents);
      const gap = findGapOf(this.shown.question, past, (await course.catalog()).packs);
      const round = past.find(({ at }) => at === gap?.at);
      if (!gap || !round) throw new UserError(vscode.l10n.t('This gap is closed, so there is nothing left to test.'));
      await openInterview(subjectOfPast(round), String(idOfMistake(gap)));
      return null;
    },
    openList: async () => {
      await this.services.vscode.commands.executeCommand(commandId('interviewQuestions'));
      return null;
    },
  };
  private readonly services: QuestionsPanelServices;
  private readonly compose: () => Promise<QuestionSet>;
  private readonly judgment: QuestionJudge;
  private readonly disposables = new Disposables();
  private readonly changed: vscode.EventEmitter<void>;
  private set: QuestionSet;
  private shown: AskedQuestion;
  private given: Answer | null = null;
  private feedback: Feedback | null = null;
  private marking: Marking | undefined;
  private readonly reader: AnswerReviewer;
  private readonly assessments: AnswerAssessments;
  private readonly tryouts: Tryouts;
  private readonly answers: OwnAnswers;
  private readonly arguments: ArgumentAttempts;
  private readonly figures: ReturnType<typeof hostFigures>;
  private review: Reviewed | undefined;
  /** The drawing that the page has had read last. */
  private drawn: string | undefined;
  private wanted: QuestionsState['goTo'];
  /** The answers shown for the other questions, by question id. They reappear when the learner goes back. */
  private readonly earlier = new Map<string, ShownAnswer>();
  /** The ids of the questions whose answers this panel has shown. */
  private readonly answeredHere = new Set<string>();

  /** @param compose creates the next set */
  constructor(
    services: QuestionsPanelServices,
    compose: () => Promise<QuestionSet>,
    judgment: QuestionJudge,
    set: QuestionSet,
    saved: Saved | undefined,
  ) {
    const { vscode, course, progress } = services;
    this.services = services;
    this.compose = compose;
    this.judgment = judgment;
    this.answers = new OwnAnswers(services.written);
    this.arguments = new ArgumentAttempts(services, this.answers, () => this.set);
    this.set = set;
    this.figures = hostFigures(vscode, this.disposables, () => questionFigures(services, () => this.set.questions));
    this.methods = { ...this.ownMethods, ...this.figures.methods };
    this.shown =
      set.questions.find(({ id }) => id === (saved?.questionId ?? set.readsFrom)) ??
      set.questions.find((asked) => stateIn(set, asked, progress.current) !== 'done') ??
      this.question(0);
    this.changed = this.disposables.add(new vscode.EventEmitter<void>());
    this.onDidChange = this.changed.event;
    this.reader = this.disposables.add(new AnswerReviewer(vscode, services.models, () => this.changed.fire()));
    this.assessments = this.disposables.add(new AnswerAssessments(services.runService, () => this.changed.fire()));
    this.tryouts = this.disposables.add(new Tryouts(services, () => this.changed.fire(), saved?.tryouts));
    this.disposables.add(progress.onDidChange(() => this.changed.fire()));
    this.disposables.add(
      services.written.onDidKeep((key) => {
        if (isArgument(this.shown) && key === attachmentKeyOf(keyOf(this.shown), 'attempt')) this.changed.fire();
      }),
    );
    this.disposables.add(course.onDidChange(() => void this.follow()));
  }

  /** The tab of a reader has the name of the answer that they read. */
  get title(): string {
    return this.set.readsFrom === undefined ? this.set.tabTitle : titleOf(this.shown.question);
  }

  /**
   * Authors see their changes with every save. A mixed set stays the same, and so does a topic while its questions
   * contain a mistake.
   */
  private async follow(): Promise<void> {
    const set = this.set.since === null ? await this.compose().catch(() => undefined) : undefined;
    const [first] = set?.questions ?? [];
    if (!set || !first) return;
    const before = this.shown;
    this.set = set;
    this.earlier.clear();
    this.shown = set.questions.find(({ id }) => id === before.id) ?? first;
    if (JSON.stringify(this.shown.question) !== JSON.stringify(before.question)) this.forgetAnswer();
    this.changed.fire();
  }

  /** Grades the answers that were there before the window was reloaded, or before the panel was closed. */
  async restore(saved: Saved | undefined): Promise<void> {
    await this.recallAttempts();
    if (!saved) this.showEarlier();
    else if (saved.questionId === this.shown.id) this.showSaved(saved);
    if (this.given)
      this.feedback = await judge(this.judgment, this.shown.question, this.given, this.shown.topic.packId).catch(
        () => null,
      );
    if (!this.feedback) this.given = null;
    await this.revealToReader();
  }

  private showSaved({ answer, review, marking, findings }: Saved): void {
    const isStored = v.is(StoredAnswer, answer);
    this.given = isStored ? this.findAnswer(this.shown, answer) : answer;
    if (!this.given) return;
    this.answeredHere.add(this.shown.id);
    // Marks and findings don't apply to another text.
    if (isStored && this.given.kind === 'text' && digestOfAnswer(this.given) !== answer.digest)
      return this.showEarlier();
    [this.review, this.marking] = [review, marking];
    if (findings) this.assessments.restore(this.given, findings);
  }

  /** Adds its words to a typed answer. Returns null if the learner has begun another one, so that the draft is shown. */
  private findAnswer(asked: AskedQuestion, answer: QuestionAttempt['answer']): Answer | null {
    if (answer.kind !== 'text') return answer;
    return this.answers.draftOf(asked) ? null : (this.answers.handedIn(asked) ?? null);
  }

  /**
   * A question that is opened by itself or with its topic shows its last answer, until it is due for review. A practice
   * set shows only the answers that were given in it.
   */
  private async recallAttempts(): Promise<void> {
    const { since, listed, readsFrom, questions } = this.set;
    if (readsFrom !== undefined) return;
    const { dueAt } = await import('#course/practice/schedule.ts');
    const { current, clock } = this.services.progress;
    const now = clock();
    for (const asked of questions.filter((each) => isInterviewQuestion(each.question) && !isArgument(each))) {
      const attempt = this.answers.attemptOf(asked);
      const isDue = (dueAt(reviewsOf(current, questionKey(asked.topic, asked.question)), now) ?? Infinity) <= now;
      const isWanted = (since === null || listed === 1) && !isDue;
      if (attempt && (isWanted || attempt.at >= (since ?? Infinity))) await this.recall(asked, attempt);
    }
  }

  private async recall(asked: AskedQuestion, attempt: QuestionAttempt): Promise<void> {
    const { id, topic, question } = asked;
    const given = this.findAnswer(asked, attempt.answer);
    const feedback = given && (await judge(this.judgment, question, given, topic.packId).catch(() => null));
    if (!feedback) return;
    this.answeredHere.add(id);
    const marked = dequal(attempt.rubric, feedback.rubric) ? attempt : undefined;
    this.earlier.set(id, { given, feedback, marking: marked?.marking, review: marked?.review });
  }

  private get replies(): Pick<QuestionsState, 'replies'> {
    const kept = this.given?.kind === 'text' ? this.answers.attemptOf(this.shown)?.replies : undefined;
    const replies = this.feedback?.followUps.map(({ question }) => kept?.[question] ?? NO_REPLY);
    return replies?.some(({ text }) => text !== '') ? { replies } : {};
  }

  /** An argument stays hidden even from a reader, because seeing it counts as help. */
  private async revealToReader(): Promise<void> {
    if (this.set.readsFrom !== undefined && !this.feedback && !isArgument(this.shown))
      await this.take({ kind: 'none' });
  }

  /** The examiner and other pages change an argument's attempt, too, so the answer is derived from it for each use. */
  private followArgument(): Pick<QuestionsState, 'argument' | 'hasModel' | 'connectWays'> {
    const { shown } = this;
    if (!isArgument(shown)) return {};
    const { answer, marking } = this.arguments.asAnswer(shown);
    [this.given, this.marking] = [answer, marking];
    this.feedback = answer && this.judgment.feedbackOn(shown.question, answer);
    const { names, offer } = this.services.models;
    return { argument: this.arguments.view(shown), ...(names?.length && { hasModel: true }), ...offer };
  }

  async state(): Promise<QuestionsState> {
    const { vscode, progress } = this.services;
    const { title, questions, since, listed } = this.set;
    const isPractice = since !== null;
    const argued = this.followArgument();
    const views = questions.map((asked) => {
      const { id, topic, question, why } = asked;
      const { text = '', design = '' } = this.prefill(asked) ?? {};
      const learner = { id: vscode.env.machineId, written: text };
      return {
        ...this.judgment.questionView(question, stateIn(this.set, asked, progress.current), learner),
        id,
        topic: isPractice || listed ? topic.title : '',
        ...(question.kind === 'design' && {
          design,
          ...(question.title !== undefined && { title: question.title }),
          brief: briefOf(conditionsOf(question)),
        }),
        ...(why !== undefined && { why }),
        ...(isAboutGap(question) && this.services.models.names?.length && { canRetest: true as const }),
        moment: progress.missed.find(topic, question)?.simulation ?? '',
      };
    });
    const { topic } = this.shown;
    const reader = this.written().length > 0 && this.reader.state;
    const { findings, entries } = this;
    const status = this.feedback && questionStatus(progress.current, topic, this.shown.question);
    return {
      topicId: topic.topicId,
      title,
      questions: views,
      isPractice,
      assessment: null,
      current: questions.indexOf(this.shown),
      answer: this.given,
      feedback: this.feedback,
      ...argued,
      ...(findings && { findings }),
      ...(entries.length > 0 && { runs: this.tryouts.state(entries) }),
      ...(reader && { reader, ...this.services.models.offer }),
      ...(this.review && { review: this.review }),
      ...(this.marking && isInterviewQuestion(this.shown.question) && { marking: this.marking }),
      ...(status && { status }),
      ...this.replies,
      ...(this.wanted && { goTo: this.wanted }),
      ...this.example(),
      ...(listed !== undefined && { listed: { hasMore: listed > questions.length } }),
      ...(await figureState(this.services, this.shown)),
      ...(this.set.notice !== undefined && { notice: this.set.notice }),
      ...(this.set.isQuickCheck && this.isFinished() && { checkOffers: await this.services.next.listCheckOffers() }),
      ...(this.feedback && this.given?.kind !== 'none' && this.isCoached(this.shown) && { isCoached: true }),
      comingBack: await this.comingBack(),
      next: await this.nextTitle(),
    };
  }

  /** What a question's form begins with. Neither a practice set nor an argument gives an earlier answer away. */
  private prefill(asked: AskedQuestion): { readonly text: string; readonly design?: string } | undefined {
    if (!isWritten(asked.question)) return undefined;
    const isHidden = isArgument(asked) || (this.set.since !== null && !this.answeredHere.has(asked.id));
    return this.answers.draftOf(asked) ?? (isHidden ? undefined : this.answers.handedIn(asked));
  }

  /** A page may still name a question as an earlier set did, whose ids begin with another time. */
  private find(id: string): AskedQuestion | undefined {
    return this.set.questions.find((asked) => id === asked.id || id.endsWith(`/${keyOf(asked)}`));
  }

  private example(): Pick<QuestionsState, 'example'> {
    const { question } = this.shown;
    if (!isInterviewQuestion(question) || question.experience === undefined) return {};
    return { example: { ask: question.experience, text: this.services.written.of(exampleKey(this.shown)) } };
  }

  /** Outside the plan, a solution or a single question leads back to its list, and a level to the next one. */
  private async nextTitle(): Promise<string | null> {
    const { questions, listed, readsFrom } = this.set;
    const level = findLevelAfterFlowQuestion(this.services, questions);
    if ((listed === 1 || readsFrom !== undefined || level) && !(await this.isPlanned())) return level?.title ?? null;
    return this.services.next.title(this.place);
  }

  private async isPlanned(): Promise<boolean> {
    const { topic, question } = this.shown;
    return (await this.services.next.taskWith(questionKey(topic, question))) !== undefined;
  }

  /** The learner judges a written answer after seeing the solution. */
  private async comingBack(): Promise<ComingBack | null> {
    if (!this.feedback || (this.feedback.correct === null && !this.marking && !this.review)) return null;
    const [{ comingBack }, { interviewAhead, isPracticed }] = await Promise.all([
      import('#course/practice/schedule.ts'),
      import('#course/practice/choose.ts'),
    ]);
    const { topic, question } = this.shown;
    if (!isPracticed(question)) return null;
    const { current, clock } = this.services.progress;
    const now = clock();
    return comingBack(reviewsOf(current, questionKey(topic, question)), now, interviewAhead(current, now));
  }

  /** The next set replaces a finished one, unless an interview question is shown: its follow-ups come after the marks. */
  restoreData(): Saved | undefined {
    const { since, questions } = this.set;
    const { findings, given } = this;
    const shown = {
      questionId: this.shown.id,
      answer: given?.kind === 'text' ? { kind: given.kind, digest: digestOfAnswer(given) } : given,
      ...(this.review && { review: this.review }),
      ...(this.marking && { marking: this.marking }),
      ...(findings && !findings.isChecking && { findings }),
      ...(this.entries.length > 0 && { tryouts: this.tryouts.saved }),
    };
    if (since === null) return shown;
    if (this.isFinished() && !isInterviewQuestion(this.shown.question)) return undefined;
    return {
      ...shown,
      set: {
        since,
        questions: questions.map(({ topic: { packId, topicId }, question: { questionId }, why }) => ({
          packId,
          topicId,
          questionId,
          ...(why !== undefined && { why }),
        })),
      },
    };
  }

  isUnderWay(): boolean {
    const { current } = this.services.progress;
    return (
      this.set.since !== null &&
      !this.isFinished() &&
      this.set.questions.some((asked) => stateIn(this.set, asked, current) !== 'new')
    );
  }

  isFinished(): boolean {
    return isFinished(this.set, this.services.progress.current);
  }

  async askedAgain(): Promise<void> {
    const first = this.set.questions.findIndex(({ id }) => id === this.set.readsFrom);
    if (first < 0 && (!this.isFinished() || this.set.isQuickCheck)) return;
    await (first < 0 ? this.more() : this.show(first));
    this.changed.fire();
  }

  async coach(): Promise<CoachPage> {
    const { shown } = this;
    const examination = isArgument(shown) && this.arguments.examine(shown);
    if (examination) return (await import('../../coach/examiner.ts')).coachArgument(this.services, examination);
    const { question, topic } = shown;
    const page = coachQuestion(keyOf(shown), 'title' in question ? titleOf(question) : topic.title, async () => {
      if (this.shown !== shown) return { question, answer: null, feedback: null };
      const draft = { ...this.prefill(shown), ...(this.drawn !== undefined && { design: this.drawn }) };
      return { question, draft, ...(await this.state()) };
    });
    return { ...page, listOpen: () => (this.shown === shown && !this.feedback ? [questionKey(topic, question)] : []) };
  }

  async identifyItem(): Promise<ShownItem> {
    const { id, topic } = this.shown;
    const { title, packId } = topic;
    return { id: keyOf(this.shown), title, packId, run: await this.figures.share(id) };
  }

  /** @param part a question's id. `ID#0` is its first follow-up */
  goTo(part: string): void {
    const [questionId, followUp] = part.split('#');
    const asked = this.set.questions.find(({ id }) => id === questionId);
    if (asked === undefined) return;
    if (asked !== this.shown) this.turnTo(asked);
    if (followUp !== undefined) this.wanted = { followUp: Number(followUp), askedAt: this.services.progress.clock() };
    this.changed.fire();
  }

  dispose(): void {
    this.disposables.dispose();
  }

  /** The question that is shown, or undefined if the set's questions may come from several topics. */
  private get place(): ItemKey | undefined {
    return this.set.since === null && !this.set.listed ? questionKey(this.shown.topic, this.shown.question) : undefined;
  }

  /** The findings on the drawing of the answer that is shown. */
  private get findings(): DrawingFindings | undefined {
    return this.given ? this.assessments.current(this.given, this.shown.question) : undefined;
  }

  /** The design of the answer that is shown, if it is one to a design question. */
  private get entries(): readonly DesignEntry[] {
    const { given, shown } = this;
    const entry = given?.kind === 'text' && entryFor(shown.id, given.design ?? '', shown.question);
    return entry ? [entry] : [];
  }

  private async more(): Promise<QuestionsState> {
    this.set = await this.compose();
    await this.recallAttempts();
    return this.show(0);
  }

  private async show(index: number): Promise<QuestionsState> {
    this.turnTo(this.question(index));
    await this.revealToReader();
    return this.state();
  }

  private turnTo(asked: AskedQuestion): void {
    const { given, feedback, marking, review } = this;
    if (feedback) this.earlier.set(this.shown.id, { given, feedback, marking, review });
    else this.earlier.delete(this.shown.id);
    this.shown = asked;
    this.forgetAnswer();
    this.showEarlier();
  }

  private showEarlier(): void {
    const before = this.earlier.get(this.shown.id);
    if (before) ({ given: this.given, feedback: this.feedback, marking: this.marking, review: this.review } = before);
  }

  private async take(answer: Answer): Promise<void> {
    const asked = this.shown;
    const feedback = await judge(this.judgment, asked.question, answer, asked.topic.packId);
    if (isArgument(asked)) return this.arguments.answer(asked, answer);
    const { correct } = feedback;
    const key = questionKey(asked.topic, asked.question);
    if (this.shown === asked) {
      this.given = answer;
      this.feedback = feedback;
      this.tryouts.run(this.entries);
    }
    const attempt = { at: this.services.progress.clock(), answer, rubric: feedback.rubric, replies: {} };
    if (answer.kind === 'text') this.answeredHere.add(asked.id);
    if (answer.kind !== 'none') await this.answers.keepAsEarlierVersion(asked);
    await Promise.all([
      answer.kind === 'text' && this.answers.handIn(asked, answer),
      answer.kind !== 'none' && isInterviewQuestion(asked.question) && this.answers.keepAttempt(asked, attempt),
    ]);
    await this.services.progress.update((before, now) => {
      if (correct !== null) return recordAnswer(before, key, correct && !this.isCoached(asked), now);
      return recordSolutionRead(answer.kind === 'none' ? before : recordStart(before, key, now), key, now);
    });
  }

  private isCoached({ topic, question }: AskedQuestion): boolean {
    return wasCoached(this.services.progress, questionKey(topic, question));
  }

  private async judgeWritten(marks: Marks): Promise<QuestionsState> {
    await this.recordCovered(this.judgment.coveredBy(this.shown.question, this.given, marks), 'self');
    return this.state();
  }

  /** @param covered the points of the rubric that the answer covers */
  private async recordCovered(covered: readonly number[], by: Marker): Promise<void> {
    const { shown, review, feedback } = this;
    if (isArgument(shown)) return this.arguments.take(shown, { kind: 'tick', made: covered });
    const { topic, question } = shown;
    const findings = this.given && (await this.assessments.final(this.given, question));
    const right = this.judgment.isCovered(question, covered) && !findings?.problems.length;
    await this.services.progress.update((before, now) =>
      recordMarkedAnswer(before, questionKey(topic, question), right && !this.isCoached(shown), by, now),
    );
    const marking = { covered: [...covered], isRight: right, isSelfAssessed: by === 'self' };
    if (this.shown.question === question) this.marking = marking;
    await this.answers.amend(shown, () => ({ marking, review, rubric: feedback?.rubric ?? [] }));
  }

  private async copy(): Promise<null> {
    await this.services.vscode.env.clipboard.writeText(chatPrompt(this.written()));
    return null;
  }

  private read(model: string): Promise<QuestionsState> {
    const round = roundOfGapQuestion(keyOf(this.shown));
    const isPersonal = round !== undefined && hasPersonalGaps(this.services.documents, round);
    this.reader.read(model, { ...this.request(), isPersonal }, async ({ points: [points = []], summary }) => {
      this.review = { points: [...points], summary, practice: [] };
      await this.recordCovered(metPoints(points), 'model');
    });
    return this.state();
  }

  private request(): ReviewRequest {
    return { answers: this.written(), level: null, topics: [] };
  }

  /** The answer that is shown, if it is a written one. */
  private written(): Answered[] {
    const { question } = this.shown;
    if (!isWritten(question) || isArgument(this.shown) || this.given?.kind !== 'text' || !this.feedback) return [];
    const { wrongNumbers } = this.feedback;
    const { findings, entries } = this;
    return [
      {
        question,
        answer: this.given.text,
        numbers: [],
        wrongNumbers,
        ...(entries[0]?.design && { design: entries[0].design }),
        ...(findings?.problems.length && { happened: findings.problems.join('\n') }),
      },
    ];
  }

  private async rate(ease: Ease): Promise<QuestionsState> {
    const { topic, question } = this.shown;
    await this.services.progress.update((before, now) => recordEase(before, questionKey(topic, question), ease, now));
    return this.state();
  }

  private async retry(): Promise<QuestionsState> {
    if (isArgument(this.shown)) await this.arguments.restart(this.shown);
    this.forgetAnswer();
    return this.state();
  }

  private forgetAnswer(): void {
    this.wanted = undefined;
    this.drawn = undefined;
    this.given = null;
    this.feedback = null;
    this.marking = undefined;
    this.review = undefined;
    this.reader.forget();
    this.tryouts.cancel();
  }

  private question(index: number): AskedQuestion {
    return questionAt(this.services.vscode, this.set.questions, index);
  }
}
