/** A design interview in which a language model asks the questions. */
import type * as vscode from 'vscode';
import { messageOf } from '../../../shared/contract/errors.ts';
import type { ConversationState, Level, Said } from '../../../shared/contract/questions.ts';
import { Throttle } from '../../../shared/contract/throttle.ts';
import { wrongNumbers } from '../../../course/interview/arithmetic.ts';
import {
  conversationPrompt,
  isInDeepDives,
  situationMessage,
  withoutMark,
  type Situation,
} from '../../../course/interview/briefing.ts';
import {
  candidateMessage,
  fewerTurns,
  NO_EXPERIMENTS,
  PARTS_LEFT_OUT,
  runMessage,
  type SavedConversation,
} from '../../../course/interview/conversation.ts';
import type { WrittenQuestion } from '../../../course/interview/material.ts';
import { Disposables, type Disposable } from '../disposables.ts';
import type { VsCode } from '../host.ts';
import type { Experiments } from './experiments.ts';
import type { LanguageModels } from './language-models.ts';
import type { Prompt } from './tokens.ts';

/** How often the panel updates while the interviewer is speaking. */
const SHOW_EVERY_MS = 80;
/** The most rounds of experiments before the interviewer has to say something. */
const MAX_ROUNDS = 8;

/** What the interviewer can run. */
export interface Runs extends Pick<Experiments, 'tools' | 'carryOut'> {
  situation(): Promise<Situation>;
  /** Gets the conversation as soon as it has changed. */
  keep?(conversation: SavedConversation): void;
}

export class Conversation implements Disposable {
  private readonly vscode: VsCode;
  private readonly models: LanguageModels;
  private readonly runs: Runs;
  private readonly steps: readonly WrittenQuestion[];
  private readonly disposables = new Disposables();
  private readonly changes: Throttle;
  private model: string;
  private level: Level;
  private said: readonly Said[];
  /** The id of the deep dive that the interviewer wants. */
  private probed: string | undefined;
  private answering: AbortController | undefined;
  private problem: string | null = null;

  /** @param steps the scenario and its changes */
  constructor(
    vscode: VsCode,
    models: LanguageModels,
    runs: Runs,
    steps: readonly WrittenQuestion[],
    changed: () => void,
    { model, level, said, probed }: SavedConversation = { model: '', level: 'senior', said: [] },
  ) {
    this.vscode = vscode;
    this.models = models;
    this.runs = runs;
    this.steps = steps;
    this.model = model;
    this.level = level;
    this.said = said;
    this.probed = probed;
    this.changes = this.disposables.add(new Throttle(SHOW_EVERY_MS, changed));
    this.disposables.add(models.onDidChange(changed));
  }

  get state(): ConversationState {
    const models = [...(this.models.names ?? [])];
    const { model, problem } = this;
    return { said: [...this.said], isAnswering: this.answering !== undefined, problem, models, model };
  }

  get saved(): SavedConversation {
    return { model: this.model, level: this.level, said: [...this.said], ...(this.probed && { probed: this.probed }) };
  }

  async preview(level: Level): Promise<string> {
    const situation = await this.runs.situation();
    return `${conversationPrompt(this.steps, level, situation)}\n\n${situationMessage(situation)}`;
  }

  begin(model: string, level: Level): void {
    this.model = model;
    this.level = level;
    const opening = this.steps[0]?.interview?.opening;
    this.said = opening === undefined ? [] : [{ from: 'interviewer', text: opening, sketch: '' }];
    this.runs.keep?.(this.saved);
    if (opening === undefined) void this.listen();
  }

  /** @param model takes over the interview from here on */
  say(text: string, sketch: string, model = this.model): void {
    this.model = model;
    if (text.trim() !== '' || sketch !== '') this.said = [...this.said, { from: 'candidate', text, sketch }];
    this.runs.keep?.(this.saved);
    void this.listen();
  }

  /** Keeps what the interviewer has said so far. */
  stop(): void {
    this.answering?.abort();
    this.answering = undefined;
    this.problem = null;
  }

  dispose(): void {
    this.stop();
    this.disposables.dispose();
  }

  /** Lets the interviewer speak. */
  private async listen(): Promise<void> {
    this.stop();
    const answering = new AbortController();
    this.answering = answering;
    try {
      await this.speak(answering.signal);
    } catch (error) {
      if (this.answering === answering) this.problem = messageOf(error);
    }
    if (this.answering !== answering) return;
    this.answering = undefined;
    this.changes.trigger();
  }

  /** Continues until the interviewer has nothing more to try. */
  private async speak(signal: AbortSignal): Promise<void> {
    const { LanguageModelChatMessage, LanguageModelTextPart, LanguageModelToolResultPart } = this.vscode;
    const { said } = this;
    const tried: vscode.LanguageModelChatMessage[] = [];
    const situation = await this.runs.situation();
    const tools = isInDeepDives(situation) ? await this.runs.tools() : [];
    for (let round = 1; round <= MAX_ROUNDS; round++) {
      const before = this.said;
      const { text, calls } = await this.models.ask(this.model, {
        prompts: this.prompts(situation, said, tried, round < MAX_ROUNDS ? tools : []),
        signal,
        onText: (reply) => {
          const { text: spoken, mark = this.probed } = withoutMark(reply);
          this.probed = mark;
          if (spoken !== '') this.add(before, { from: 'interviewer', text: spoken, sketch: '' });
          else this.runs.keep?.(this.saved);
        },
      });
      if (calls.length === 0) return;
      tried.push(
        LanguageModelChatMessage.Assistant([...(text === '' ? [] : [new LanguageModelTextPart(text)]), ...calls]),
      );
      for (const call of calls) {
        const outcome = await this.runs.carryOut(call, signal);
        signal.throwIfAborted();
        if (outcome.isRun) this.add(this.said, { from: 'run', text: outcome.text, sketch: '' });
        tried.push(
          LanguageModelChatMessage.User([
            new LanguageModelToolResultPart(call.callId, [new LanguageModelTextPart(outcome.text)]),
          ]),
        );
      }
    }
  }

  private add(before: readonly Said[], next: Said): void {
    this.said = [...before, next];
    this.runs.keep?.(this.saved);
    this.changes.trigger();
  }

  /**
   * The whole conversation, then shorter ones for models with less room.
   * @param said up to the candidate's last words
   * @param tried the calls of tools since then, and their results
   */
  private *prompts(
    situation: Situation,
    said: readonly Said[],
    tried: readonly vscode.LanguageModelChatMessage[],
    tools: vscode.LanguageModelChatTool[],
  ): Generator<Prompt> {
    const noExperiments = this.vscode.LanguageModelChatMessage.User(NO_EXPERIMENTS);
    for (const messages of this.histories(situation, said)) yield { messages: [...messages, ...tried], tools };
    for (const messages of this.histories(situation, this.said)) yield { messages: [...messages, noExperiments] };
  }

  private *histories(situation: Situation, all: readonly Said[]): Generator<vscode.LanguageModelChatMessage[]> {
    const { LanguageModelChatMessage } = this.vscode;
    const instructions = LanguageModelChatMessage.User(conversationPrompt(this.steps, this.level, situation));
    const leftOut = LanguageModelChatMessage.User(PARTS_LEFT_OUT);
    const now = LanguageModelChatMessage.User(situationMessage(situation));
    // The situation has the findings about the latest drawing.
    const said = all.filter(({ changes }) => changes === undefined);
    for (const turns of fewerTurns(said.map((one) => ({ from: one.from, message: this.messageOf(one) }))))
      yield [
        instructions,
        ...(turns.length < said.length ? [leftOut] : []),
        ...turns.map(({ message }) => message),
        now,
      ];
  }

  private messageOf(one: Said): vscode.LanguageModelChatMessage {
    const { LanguageModelChatMessage } = this.vscode;
    if (one.from === 'interviewer') return LanguageModelChatMessage.Assistant(one.text);
    if (one.from === 'run') return LanguageModelChatMessage.User(runMessage(one));
    return LanguageModelChatMessage.User(candidateMessage(one, wrongNumbers(one.text)));
  }
}
