/** Lets a language model read written answers, while the panel stays usable. */
import { messageOf } from '#shared/contract/messaging/errors.ts';
import type { ReaderState } from '#shared/contract/course/questions.ts';
import { UserError } from '#shared/util/user-error.ts';
import { askAgain } from '#course/interview/replies.ts';
import {
  gapsInReview,
  readReview,
  reviewPrompts,
  type ModelReview,
  type ReviewRequest,
} from '#course/interview/review.ts';
import { Disposables, type Disposable } from '../disposables.ts';
import type { VsCode } from '../host.ts';
import type { ModelRequest } from './ask.ts';
import type { LanguageModels } from './language-models.ts';
import { ModelFailure, type ChatPrompt } from './model.ts';

type ReviewOrder = ReviewRequest & Pick<ModelRequest, 'isPersonal'>;

/**
 * Holds the one review that a panel awaits from a language model, or the reason why it failed. A new request stops the
 * one before it, whose reply is dropped, so a review never arrives for other answers than those that it was asked for.
 */
export class AnswerReviewer implements Disposable {
  private readonly vscode: VsCode;
  private readonly models: LanguageModels;
  private readonly changed: () => void;
  private readonly disposables = new Disposables();
  private reading: AbortController | undefined;
  private problem: string | null = null;

  /** @param changed called when the state has changed */
  constructor(vscode: VsCode, models: LanguageModels, changed: () => void) {
    this.vscode = vscode;
    this.models = models;
    this.changed = changed;
    this.disposables.add(models.onDidChange(changed));
  }

  /** The state for the page, or null if the user wants no language model. */
  get state(): ReaderState | null {
    const { names } = this.models;
    return names && { models: [...names], isReading: this.reading !== undefined, problem: this.problem };
  }

  /** @param done gets the review, unless the answers are gone by then */
  read(model: string, request: ReviewOrder, done: (review: ModelReview) => Promise<void>): void {
    this.forget();
    const reading = new AbortController();
    this.reading = reading;
    void this.ask(model, request, reading.signal)
      .then((review) => (this.reading === reading ? done(review) : undefined))
      .catch((error: unknown) => {
        if (this.reading === reading) this.problem = messageOf(error);
      })
      .finally(() => {
        if (this.reading !== reading) return;
        this.reading = undefined;
        this.changed();
      });
  }

  /** Stops reading, for good or because there is something else to read. */
  forget(): void {
    this.reading?.abort();
    this.reading = undefined;
    this.problem = null;
  }

  dispose(): void {
    this.forget();
    this.disposables.dispose();
  }

  /** The model is asked once more for what its first reply lacks. */
  private async ask(model: string, request: ReviewOrder, signal: AbortSignal): Promise<ModelReview> {
    const versions = reviewPrompts(request);
    const { isPersonal = false } = request;
    const replyTo = async (...after: ChatPrompt): Promise<string> => {
      const prompts = versions.map((text): ChatPrompt => [{ role: 'user', text }, ...after]);
      let partial = '';
      const onText = (text: string): void => void (partial = text);
      try {
        return await this.models.ask(model, { prompts, reasoning: 'high', isPersonal, signal, onText });
      } catch (error) {
        // A reply that was cut off still counts if we can tell what it lacks.
        const isCut = error instanceof ModelFailure && error.kind === 'length';
        if (isCut && partial.trim() !== '' && gapsInReview([partial], request).length > 0) return partial;
        throw error;
      }
    };
    const first = await replyTo();
    const replies = [first];
    const gaps = gapsInReview(replies, request);
    try {
      if (gaps.length > 0)
        replies.push(await replyTo({ role: 'assistant', text: first }, { role: 'user', text: askAgain(gaps) }));
    } catch (error) {
      if (!readReview(replies, request)) throw error;
    }
    const review = readReview(replies, request);
    if (!review) throw new UserError(this.vscode.l10n.t("The language model didn't send a usable review."));
    return review;
  }
}
