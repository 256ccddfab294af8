/** The language models that VS Code lends to extensions, from Copilot or any other provider. */
import type * as vscode from 'vscode';
import { later } from '../../../shared/os/platform.ts';
import { UserError } from '../../../shared/util/user-error.ts';
import { Disposables, type Disposable } from '../disposables.ts';
import type { VsCode } from '../host.ts';
import { readSetting, settingId } from '../settings.ts';
import { knownProblem, problemOf } from './problems.ts';
import { TokenCounter, type ChatPrompt } from './tokens.ts';

export interface ModelName {
  /** The model's id with its vendor, because the models of two vendors may have the same id. */
  readonly id: string;
  readonly name: string;
}

export interface ModelRequest {
  /** Versions of the prompt, the fullest first. The model gets the first one that fits its limit. */
  readonly prompts: Iterable<ChatPrompt>;
  /** Aborting it stops the model. */
  readonly signal: AbortSignal;
  /** Called with the input tokens of each request that has ended, unless the model refused it. */
  onSend?(tokens: number): void;
  /** Gets the whole text so far, whenever there is more of it. */
  onText?(text: string): void;
}

/** Calls back once that many milliseconds are over. */
type After = (callback: () => void, milliseconds: number) => unknown;

/** The model that was used last, in the global state. */
const LATEST = 'languageModel';
/** VS Code asks every provider for its models, and one of them may never answer. */
const PATIENCE_MS = 3000;
/** The share of a model's limit that is safe. Providers add text of their own, so they may refuse a longer prompt. */
const SAFE_SHARE = 0.75;
/** Under these vendors, Copilot lists models for the pickers of its agents, and answers every request with nothing. */
const AGENT_VENDORS = ['copilotcli', 'claude-code'];
/** Every plan of Copilot has this model, and the free plans have no other that their users can choose. */
const COPILOT_AUTO = 'copilot::auto';
/** Copilot lists some models again for its own chores, under the same name. Those for dictation reject extensions. */
const COPILOT_ALIAS = /^copilot-(?:utility|dictation)(?:-|$)/u;

export class LanguageModels implements Disposable {
  readonly onDidChange: vscode.Event<void>;
  private readonly vscode: VsCode;
  private readonly choice: Pick<vscode.Memento, 'get' | 'update'>;
  private readonly after: After;
  private readonly disposables = new Disposables();
  private readonly changed: vscode.EventEmitter<void>;
  private listing: Promise<void> | undefined;
  private known: readonly vscode.LanguageModelChat[] | undefined;
  /** Maps each id that earlier versions stored without a vendor to the full id of the model that the user meant. */
  private readonly meant = new Map<string, string>();

  constructor(vscode: VsCode, choice: Pick<vscode.Memento, 'get' | 'update'>, after: After = later) {
    this.vscode = vscode;
    this.after = after;
    this.choice = choice;
    this.changed = this.disposables.add(new vscode.EventEmitter<void>());
    this.onDidChange = this.changed.event;
    this.disposables.add(
      vscode.workspace.onDidChangeConfiguration((event) => {
        if (event.affectsConfiguration(settingId('useLanguageModel'))) this.changed.fire();
      }),
    );
  }

  /**
   * The available models. The one used last comes first, or else Copilot's Auto. Null if the setting turns them off, and until VS Code has
   * listed them; then `onDidChange` fires. Nothing is sent to any of them.
   */
  get names(): readonly ModelName[] | null {
    if (!readSetting(this.vscode, 'useLanguageModel')) return null;
    void this.listed();
    if (this.known === undefined) return null;
    const latest = this.choice.get(LATEST);
    const [first, ...others] = typeof latest === 'string' ? this.modelsWith(latest) : [];
    const preferred = (others.length === 0 && first) || this.modelsWith(COPILOT_AUTO)[0];
    const hasVendors = new Set(this.known.map(({ vendor }) => vendor)).size > 1;
    return this.known
      .toSorted((left, right) => Number(right === preferred) - Number(left === preferred))
      .map((model) => ({ id: fullIdOf(model), name: hasVendors ? `${model.name} (${model.vendor})` : model.name }));
  }

  /**
   * Call it only after the user has agreed to what is sent. VS Code may ask them as well.
   * @throws UserError that says in one sentence why there is no answer
   */
  async ask(id: string, request: ModelRequest): Promise<string> {
    const { l10n } = this.vscode;
    const [only, ...others] = this.names ? this.modelsWith(this.meant.get(id) ?? id) : [];
    if (!only) throw new UserError(l10n.t('This language model is no longer available.'));
    const model = others.length === 0 ? only : await this.askForVendor(id, [only, ...others]);
    const reply = await this.askWithinLimit(model, request);
    if (reply === undefined)
      throw new UserError(
        l10n.t('This is more text than "{0}" can read. Write less, or use a larger model.', model.name),
      );
    if (reply.trim() === '') throw new UserError(l10n.t('The language model gave no answer.'));
    // Copilot lists some models that reject extensions, so only one that has answered is offered first next time.
    await this.choice.update(LATEST, fullIdOf(model));
    return reply;
  }

  dispose(): void {
    this.disposables.dispose();
  }

  /** Resolves once `names` is complete, or when that takes too long. It never rejects. */
  listed(): Promise<void> {
    if (!readSetting(this.vscode, 'useLanguageModel')) return Promise.resolve();
    return (this.listing ??= this.watch());
  }

  private async watch(): Promise<void> {
    // Editors that are built on VS Code may leave out the API, or any part of it.
    const lm: Partial<VsCode['lm']> | undefined = this.vscode.lm;
    const list = async (): Promise<void> => {
      try {
        const models = (await lm?.selectChatModels?.()) ?? [];
        const offered = await Promise.all(models.map(isOffered));
        this.known = models.filter((_, index) => offered[index]);
      } catch {
        this.known ??= [];
      }
      this.changed.fire();
    };
    const watching = lm?.onDidChangeChatModels?.(() => void list());
    if (watching) this.disposables.add(watching);
    await Promise.race([list(), new Promise<void>((resolve) => this.after(resolve, PATIENCE_MS))]);
  }

  /** @param id with or without a vendor */
  private modelsWith(id: string): readonly vscode.LanguageModelChat[] {
    const known = this.known ?? [];
    const exact = known.find((model) => fullIdOf(model) === id);
    return exact ? [exact] : known.filter((model) => model.id === id);
  }

  /** @throws UserError if the user chooses none */
  private async askForVendor(
    id: string,
    models: readonly vscode.LanguageModelChat[],
  ): Promise<vscode.LanguageModelChat> {
    const { window, l10n } = this.vscode;
    const chosen = await window.showQuickPick(
      models.map((model) => ({ label: model.vendor, description: model.name, model })),
      { title: l10n.t('Several providers offer "{0}". Which one gets your text?', id) },
    );
    if (!chosen) throw new UserError(l10n.t('Nothing was sent, because you chose no provider.'));
    this.meant.set(id, fullIdOf(chosen.model));
    return chosen.model;
  }

  /** Sends the fullest prompt that fits the model's limit. Returns undefined if no version of the prompt fits. */
  private async askWithinLimit(model: vscode.LanguageModelChat, request: ModelRequest): Promise<string | undefined> {
    const tokens = new TokenCounter(model);
    // Some providers don't know the limits of their models.
    let limit = model.maxInputTokens > 0 ? model.maxInputTokens : Infinity;
    const safeLimit = limit * SAFE_SHARE;
    let failure: UserError | undefined;
    for (const prompt of request.prompts) {
      if (!(await tokens.fits(prompt, limit))) continue;
      let sent: number | undefined;
      try {
        const count = request.onSend ? await tokens.count(prompt) : 0;
        request.signal.throwIfAborted();
        sent = count;
        const reply = await this.send(model, prompt, request);
        request.onSend?.(sent);
        return reply;
      } catch (error) {
        if (request.signal.aborted && sent !== undefined) request.onSend?.(sent);
        if (request.signal.aborted) throw new this.vscode.CancellationError();
        failure = problemOf(this.vscode, error);
        // No code stands for "too long", so an unexplained failure near the limit gets one try with a shorter prompt.
        if (knownProblem(this.vscode, error) || (await tokens.fits(prompt, safeLimit))) break;
        limit = safeLimit;
      }
    }
    if (failure) throw failure;
    return undefined;
  }

  private async send(
    model: vscode.LanguageModelChat,
    messages: ChatPrompt,
    { signal, onText }: ModelRequest,
  ): Promise<string> {
    const { CancellationTokenSource, LanguageModelTextPart, l10n } = this.vscode;
    const justification = l10n.t('It interviews you and reviews the answers that you send.');
    const source = new CancellationTokenSource();
    const stop = (): void => source.cancel();
    signal.addEventListener('abort', stop);
    let text = '';
    try {
      signal.throwIfAborted();
      const { stream } = await model.sendRequest(messages, { justification }, source.token);
      for await (const part of stream) {
        // Some providers go on after they were stopped.
        signal.throwIfAborted();
        if (!(part instanceof LanguageModelTextPart)) continue;
        text += part.value;
        onText?.(text);
      }
      signal.throwIfAborted();
      return text;
    } finally {
      signal.removeEventListener('abort', stop);
      source.dispose();
    }
  }
}

async function isOffered(
  model: vscode.LanguageModelChat,
  index: number,
  all: readonly vscode.LanguageModelChat[],
): Promise<boolean> {
  // Copilot lists its aliases after the models of the user's plan. If the plan lacks an alias's model, that follows
  // under its own id, and only VS Code itself may use it.
  const isItsAlias = ({ vendor, id, name }: vscode.LanguageModelChat): boolean =>
    vendor === 'copilot' && COPILOT_ALIAS.test(id) && name === model.name;
  if (model.vendor === 'copilot' && all.slice(0, index + 1).some(isItsAlias)) return false;
  // Other extensions offer real models under an agent's vendor name. Unlike Copilot's entries, those count tokens.
  return !AGENT_VENDORS.includes(model.vendor) || (await new TokenCounter(model).countText('Hello')) > 0;
}

/** The separator isn't a slash, because a router's id `acme/large` would then stand for the vendor `acme`. */
function fullIdOf({ vendor, id }: vscode.LanguageModelChat): string {
  return `${vendor}::${id}`;
}
