/** Connects one thread of the coach to its store and its driver. */
import type { Shared } from '#shared/contract/course/coach.ts';
import { coachRequests } from '#course/coach/requests.ts';
import { EMPTY_THREAD, THREAD_CONTEXT, type CoachThread } from '#course/coach/thread.ts';
import { advanceThread, type LearnerMove } from '#course/coach/turns.ts';
import { dataOf } from '#course/coach/view.ts';
import type { DriverEvent } from '#course/interview/talk/steps.ts';
import { roundOfGapQuestion } from '#course/mistakes/in-feedback.ts';
import { DialogueDriver } from '../conversation/driver.ts';
import { markCoached } from '../course/coached.ts';
import type { Disposable } from '../disposables.ts';
import { inBackground } from '../errors.ts';
import type { DocumentStore } from '../storage/document-store.ts';
import { hasPersonalGaps } from '../storage/lists.ts';
import { COACH_THREADS } from '../storage/threads.ts';
import { loadMaterial, takeSnapshot, type PageSnapshot } from './material.ts';
import type { PageInView } from './page-tracker.ts';
import type { CoachServices } from './services.ts';
import { askAboutCode, isShared } from './sharing.ts';

/** What a session needs of the coach's view. */
interface SessionViewer {
  /** Called when a request has news. */
  changed(): void;
  /** Called when the learner has chosen whether their code goes along. */
  chose(): void;
  /** Whether the view shows this thread. */
  isShown(): boolean;
}

/**
 * Holds the key of a thread, and no copy of it. Only the learner creates a thread, so a late reply can't bring a deleted
 * one back. Each request reads their consent anew.
 */
export class ThreadSession implements Disposable {
  /** The page as the coach saw it last. A lesson and its scenes share a thread, so it can be any of them. */
  view: PageInView;
  readonly driver: DialogueDriver;
  private readonly services: CoachServices;
  private readonly viewer: SessionViewer;
  private readonly threads: DocumentStore<CoachThread>;
  private readonly key: string;
  /** The page on which the learner made their latest move. */
  private asked: PageInView;
  /** All requests that answer one message have the same brief, because its page may be closed in the meantime. */
  private answering: PageSnapshot | undefined;
  /** The snapshot whose open questions have been marked as coached. */
  private marked: PageSnapshot | undefined;
  /** What the latest request to the model has by the learner's consent. */
  private included: { readonly request: string | null; readonly shared: readonly Shared[] } | undefined;

  constructor(services: CoachServices, view: PageInView, viewer: SessionViewer) {
    this.services = services;
    this.viewer = viewer;
    this.view = this.asked = view;
    this.key = view.page.key;
    this.threads = services.documents.of(COACH_THREADS);
    this.driver = new DialogueDriver(services, {
      read: () => this.threads.read(this.key).value,
      describe: () => ({ model: this.thread.model, context: THREAD_CONTEXT }),
      write: async () => {
        if (this.asked.page.hasCode && (await askAboutCode(services))) viewer.chose();
        const material = await loadMaterial(services, () => this.loadAnswering());
        const hasCode = this.asked.page.hasCode && this.answering?.sharesCode;
        const has = { code: hasCode, progress: material.learner !== '' };
        const shared = (['code', 'progress'] as const).filter((what) => has[what]);
        this.included = { request: this.thread.request, shared };
        const round = roundOfGapQuestion(this.key);
        const isPersonal =
          !material.brief.isAboutCourse || (round !== undefined && hasPersonalGaps(services.documents, round));
        return { prompts: coachRequests(this.thread, material), isPersonal };
      },
      report: (event) => inBackground(services.vscode, this.report(event)),
      changed: () => viewer.changed(),
    });
  }

  get thread(): CoachThread {
    return this.threads.read(this.key).value ?? EMPTY_THREAD;
  }

  /** Changes what counts from the next request on. */
  keep(changes: Partial<Pick<CoachThread, 'model' | 'isUnread'>>): Promise<void> {
    return editThread(this.threads, this.key, (thread) => ({ ...thread, ...changes }));
  }

  /** Carries out what the learner has asked for. */
  take(move: LearnerMove): Promise<void> {
    this.driver.flush();
    this.asked = this.view;
    this.answering = undefined;
    const { title, threadTitle = title } = this.view.page;
    const stamp = { title: threadTitle, changedAt: this.services.progress.clock() };
    return this.driver.drive((request) =>
      editThread(this.threads, this.key, (before) => {
        const thread = advanceThread(before, move, request);
        return thread ? { ...thread, ...stamp } : before;
      }),
    );
  }

  /**
   * Stops a request that has something for which the learner has withdrawn their consent. It may still be waiting to be
   * sent, or be sent again in a shorter version.
   */
  stopUnlessAllowed(): void {
    const { request, shared = [] } = this.included ?? {};
    if (request === this.thread.request && !shared.every((what) => isShared(this.services, what))) this.driver.stop();
  }

  /** The request in which a question would be sent. */
  async preview(text: string, selection: string): Promise<string> {
    const { services, view } = this;
    const move = { kind: 'say', text: text.trim() || '…', selection, page: view.page.title, model: '' } as const;
    const material = await loadMaterial(services, () => takeSnapshot(services, view));
    const [messages = []] = coachRequests(advanceThread(this.thread, move, '')!, material);
    return messages.map((message) => message.text).join('\n\n');
  }

  dispose(): void {
    this.driver.dispose();
  }

  private async report(event: DriverEvent): Promise<void> {
    const { answering, asked } = this;
    const marking = 'text' in event && event.text !== '' && answering && this.markOpenQuestions(answering);
    let added: CoachThread['said'] = [];
    await this.driver.drive((request) =>
      this.threads.update(this.key, (before) => {
        const thread = advanceThread(before, { ...event, brief: answering?.brief }, request) ?? before;
        added = thread.said.slice(before.said.length);
        const hasAnswered = added.length > 0 && !thread.awaited;
        return hasAnswered && !this.viewer.isShown() ? { ...thread, isUnread: true } : thread;
      }),
    );
    if (added.some(({ from, whatIf }) => from === 'run' && whatIf)) await asked.page.ranWhatIf?.();
    for (const { marks } of added) if (marks) await asked.page.mark?.(marks);
    const data = dataOf(added.at(-1));
    if (data) await asked.page.proposals?.arrived?.(data);
    await marking;
  }

  private async markOpenQuestions(snapshot: PageSnapshot): Promise<void> {
    if (this.marked === snapshot || snapshot.open.length === 0) return;
    this.marked = snapshot;
    await markCoached(this.services.progress, snapshot.open);
  }

  private async loadAnswering(): Promise<PageSnapshot> {
    while (this.answering?.sharesCode !== isShared(this.services, 'code'))
      this.answering = await takeSnapshot(this.services, this.asked);
    return this.answering;
  }
}

/** Stores a change that the learner has made. A thread exists only while it has something. */
export async function editThread(
  threads: DocumentStore<CoachThread>,
  key: string,
  change: (thread: CoachThread) => CoachThread,
): Promise<void> {
  const { state, value = EMPTY_THREAD } = threads.reread(key);
  if (state === 'unreadable') return;
  const thread = change(value);
  const isEmpty = thread.said.length === 0 && thread.draft === '' && thread.model === '';
  if (state === 'present') await (isEmpty ? threads.delete(key) : threads.update(key, () => thread));
  else if (!isEmpty) await threads.create(key, thread);
}
