/** Connects an interview's reducer to the editor: to its state, its effects, its runs and its language models. */
import * as v from 'valibot';
import { recordMarkedAnswer } from '#course/progress/open-answers.ts';
import type { InterviewState } from '#shared/contract/interview/interview.ts';
import type { Seniority } from '#shared/contract/course/questions.ts';
import type { Asked } from '#course/interview/answers.ts';
import type { InterviewEffect, InterviewEvent } from '#course/interview/events.ts';
import { Interview } from '#course/interview/interview.ts';
import { migrate } from '#course/interview/legacy/index.ts';
import { step } from '#course/interview/reducer.ts';
import { reviewPrompt, type ReviewRequest } from '#course/interview/review.ts';
import { writtenIn } from '#course/interview/situation.ts';
import type { InterviewContext, InterviewSet, StoredInterview } from '#course/interview/state.ts';
import { summarizeInterview } from '#course/interview/report/summary.ts';
import { chatPrompt } from '#course/interview/material.ts';
import { currentDialogue } from '#course/interview/talk/conversation.ts';
import { beginConversation } from '#course/interview/talk/ends.ts';
import { loadGuide, type Guide } from '#course/interview/talk/guide.ts';
import { currentContext, firstPrompt, requestsFor, tellForAssistant } from '#course/interview/talk/requests.ts';
import type { Pack } from '#course/pack/model.ts';
import type { Opening } from '#shared/contract/interview/talk.ts';
import { viewOfInterview } from '#course/interview/view.ts';
import { interviewGoal, withProjectRehearsed } from '#course/progress/preparation.ts';
import { recordAnswer, questionKey, recordStart } from '#course/progress/progress.ts';
import { DialogueDriver } from '../../conversation/driver.ts';
import { SavedTryouts, Tryouts } from '../../designs/tryouts.ts';
import { Disposables, type Disposable } from '../../disposables.ts';
import { inBackground } from '../../errors.ts';
import { AnswerReviewer } from '../../language-model/answer-reviewer.ts';
import { readSetting } from '../../settings.ts';
import { hasPersonalGaps } from '../../storage/lists.ts';
import { loadJudge } from '../questions/judge.ts';
import type { SavedSet } from '../questions/question-sets.ts';
import { ChallengeRunner } from './challenge-runner.ts';
import { practicedTopics, practiceLater } from './practice.ts';
import { readBackground } from './round-set.ts';
import { RoundState } from './round-state.ts';
import type { InterviewServices } from './services.ts';

/** Guarantees that each event starts from the latest state, and that a result is recorded only once its round is stored. */
export class InterviewSession implements Disposable {
  readonly tryouts: Tryouts;
  readonly reader: AnswerReviewer;
  readonly runner: ChallengeRunner;
  readonly driver: DialogueDriver;
  readonly round: RoundState;
  private readonly services: InterviewServices;
  private readonly set: InterviewSet;
  private readonly packs: readonly Pack[];
  private readonly outcomes = new Map<string, readonly boolean[]>();
  private readonly disposables = new Disposables();

  /** Call `open` next. @param changed called when something has changed by itself */
  constructor(
    services: InterviewServices,
    set: InterviewSet,
    packs: readonly Pack[],
    changed: () => void,
    stored?: unknown,
  ) {
    this.services = services;
    this.set = set;
    this.packs = packs;
    this.round = new RoundState(services.documents, set.since ?? 0, (state) => migrate(state, this.context), stored);
    const { tryouts } = v.parse(v.object({ tryouts: v.optional(SavedTryouts) }), stored ?? {});
    this.tryouts = new Tryouts(services, changed, tryouts);
    this.reader = new AnswerReviewer(services.vscode, services.models, changed);
    this.runner = new ChallengeRunner(services.runService, (result) => {
      inBackground(services.vscode, this.apply({ kind: 'ran', result }));
      changed();
    });
    this.driver = new DialogueDriver(services, {
      read: () => {
        const { conversation } = this.round.value;
        return conversation && currentDialogue(conversation);
      },
      describe: () => ({ model: this.round.value.conversation!.model, context: currentContext(this.interview) }),
      write: async (awaited) => ({
        prompts: requestsFor(this.interview, awaited, await this.loadGuide()),
        isPersonal: this.isPersonal,
      }),
      report: (event) => inBackground(services.vscode, this.apply(event)),
      changed,
    });
    let { level } = this.context;
    const levelListener = services.progress.onDidChange(() => {
      if (level === this.context.level) return;
      level = this.context.level;
      changed();
    });
    const roundListener = this.round.onDidChange(() => {
      this.driver.dropOutdated();
      changed();
    });
    for (const each of [this.reader, this.runner, this.tryouts, levelListener, roundListener])
      this.disposables.add(each);
  }

  get interview(): Interview {
    return new Interview(this.round.value, this.context);
  }

  get view(): InterviewState {
    const { interview, triedDesigns } = this;
    return viewOfInterview(interview, {
      activity: this.driver.activity,
      runs: triedDesigns.length > 0 ? this.tryouts.state(triedDesigns) : undefined,
      complaint: this.runner.complaint,
      learnerId: this.services.vscode.env.machineId,
      reader: this.reader.state,
    });
  }

  /** The drawings whose runs an earlier version stored with its review. */
  get triedDesigns(): Parameters<Tryouts['state']>[0] {
    return this.interview.answers.asked.flatMap(({ id, question, isTurn }) => {
      const tried = this.tryouts.saved[id];
      const change = isTurn ? question.prompt.trim() : '';
      return tried ? { id, change, design: tried.design, conditions: undefined } : [];
    });
  }

  /** A state together with what it's about. */
  toSaved(state = this.interview.saved): StoredInterview & { set: SavedSet; tryouts: SavedTryouts } {
    const { since, own, posed } = this.set;
    const questions = this.set.questions.map(({ topic: { packId, topicId }, question: { questionId } }) => ({
      packId,
      topicId,
      questionId,
    }));
    const set = { since: since ?? 0, ...(own !== undefined && { own }), ...(posed && { posed }), questions };
    return { ...state, set, tryouts: this.tryouts.saved };
  }

  async open(): Promise<void> {
    const { answers } = this.interview;
    // A scenario that no longer runs only leaves its question without feedback.
    await Promise.allSettled(
      answers.asked.filter((asked) => answers.to(asked)).map((asked) => this.runScenario(asked)),
    );
    await this.dispatch({ kind: 'open' });
    // Feedback that was arriving before a reload counts as far as it got.
    const { request, arrived: text } = this.round.value.conversation ?? {};
    if (request && text) await this.apply({ kind: 'broke', request, text });
  }

  /** The state changes at once, and the effects follow. */
  dispatch(event: InterviewEvent): Promise<void> {
    this.driver.flush();
    return this.apply(event);
  }

  /** Finds out what happens next, if the question asks that. */
  async runScenario({ id, topic, question }: Asked): Promise<void> {
    if (question.kind !== 'what-happens-next') return;
    const judgment = await loadJudge(this.services.runService);
    const claims = question.outcomes.map(({ claim }) => claim);
    this.outcomes.set(id, await judgment.evaluateClaims(question.scenario, claims, topic.packId));
  }

  /** What a language model would be sent to review a written interview. */
  async previewReview(level: Seniority | null): Promise<string> {
    return reviewPrompt(await this.request(level));
  }

  /** What a language model would be sent first: to lead a conversation, or to judge one that it hasn't led. */
  async previewOpening(opening: Opening): Promise<string> {
    const { interview } = this;
    const guide = await this.loadGuide();
    const next = interview.isFinished ? interview : beginConversation(interview, opening);
    if (next.state.conversation!.said.length === 0) return firstPrompt(next, guide);
    const [messages = []] = requestsFor(next, { kind: interview.isFinished ? 'feedback' : 'reply' }, guide);
    return messages.map(({ text }) => text).join('\n\n');
  }

  /** The finished interview as a prompt for any assistant. */
  async promptForAssistant(): Promise<string> {
    const { interview } = this;
    if (interview.isSpoken) return tellForAssistant(interview, await this.loadGuide());
    const written = chatPrompt(writtenIn(interview));
    const said = interview.state.conversation?.said.filter(({ question }) => question !== undefined) ?? [];
    if (said.length === 0) return written;
    // A round with stories went on as a written mock, which has only its design.
    const stories = interview.withConversation({ round: 'behavioral', said });
    const aboutStories = tellForAssistant(stories, await loadGuide('behavioral', this.services.readGuide));
    return `${aboutStories}\n\n# The design, in writing\n\n${written}`;
  }

  /** Has a language model review the interview. */
  async read(model: string, level: Seniority | null): Promise<void> {
    if (this.interview.phase.kind === 'review')
      this.reader.read(model, { ...(await this.request(level)), isPersonal: this.isPersonal }, async (review) => {
        const practice = await practiceLater(this.services, review.practice);
        await this.dispatch({ kind: 'reviewed', review, level, practice });
      });
  }

  dispose(): void {
    this.disposables.dispose();
    this.driver.dispose();
  }

  private get context(): InterviewContext {
    const { vscode, progress, models } = this.services;
    const { level } = interviewGoal(progress.current);
    return {
      set: this.set,
      now: progress.clock(),
      level,
      hasModel: Boolean(models.names?.length),
      requests: readSetting(vscode, 'requestsPerMock'),
      outcomes: this.outcomes,
      readBackground: () => readBackground(this.services, this.packs),
    };
  }

  /** Whether its requests may have the learner's stories or project, which a design round gets with a recalled gap. */
  private get isPersonal(): boolean {
    const { recalled = [] } = this.round.value.conversation ?? {};
    return this.set.round !== 'design' || recalled.some(({ at }) => hasPersonalGaps(this.services.documents, at));
  }

  private apply(event: InterviewEvent): Promise<void> {
    return this.driver.drive(async (request) => {
      this.round.refresh();
      if (this.round.isGone) return;
      const before = this.interview;
      const { state, effects } = step(before.state, event, before.context, request);
      if (state === before.state) return;
      const after = new Interview(state, before.context);
      // A look at a finished round leaves it as it was stored, also by an earlier version.
      const isLook = before.isFinished && (event.kind === 'open' || event.kind === 'show');
      const panel = after.isFinished && !isLook && this.toSaved(before.isFinished ? state : after.saved);
      const stored = this.round.set(state, panel ? { ...summarizeInterview(after), panel } : undefined);
      this.runner.update(after);
      if (await stored) for (const effect of effects) await this.carryOut(effect);
    });
  }

  private loadGuide(): Promise<Guide> {
    return loadGuide(this.set.round, this.services.readGuide);
  }

  private async carryOut(effect: InterviewEffect): Promise<void> {
    const { progress } = this.services;
    if (effect.kind === 'practice') await practiceLater(this.services, effect.topics);
    else if (effect.kind === 'rehearsed') await progress.update(withProjectRehearsed);
    else if (this.set.own === undefined) {
      const key = questionKey(effect.asked.topic, effect.asked.question);
      await progress.update((before, now) => {
        const { isRight, markedBy } = effect;
        if (isRight === null) return recordStart(before, key, now);
        return markedBy
          ? recordMarkedAnswer(before, key, isRight, markedBy, now)
          : recordAnswer(before, key, isRight, now);
      });
    }
  }

  private async request(level: Seniority | null): Promise<ReviewRequest> {
    return { answers: writtenIn(this.interview), level, topics: await practicedTopics(this.services) };
  }
}
