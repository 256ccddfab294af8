/** Counts the tokens of a request, because a model refuses one that exceeds its limit. */
import type * as vscode from 'vscode';

export type ChatPrompt = vscode.LanguageModelChatMessage[];

/** Providers wrap each message in a few tokens of their own. */
const TOKENS_AROUND = 8;
/** An estimate for providers that can't count. English has about four characters in a token. */
const CHARACTERS_IN_TOKEN = 3;

/** Counts each message once, however many versions of a prompt contain it. */
export class TokenCounter {
  private readonly model: Pick<vscode.LanguageModelChat, 'countTokens'>;
  private readonly counted = new Map<string, number>();

  constructor(model: Pick<vscode.LanguageModelChat, 'countTokens'>) {
    this.model = model;
  }

  async fits(prompt: ChatPrompt, limit: number): Promise<boolean> {
    // No token is shorter than a byte, so most prompts fit without a question to the provider.
    const bytes = textsOf(prompt).reduce((sum, text) => sum + new TextEncoder().encode(text).length + TOKENS_AROUND, 0);
    return bytes <= limit || (await this.count(prompt)) <= limit;
  }

  async count(prompt: ChatPrompt): Promise<number> {
    let tokens = 0;
    for (const text of textsOf(prompt)) {
      const own = this.counted.get(text) ?? (await this.countText(text));
      this.counted.set(text, own);
      tokens += own + TOKENS_AROUND;
    }
    return tokens;
  }

  async countText(text: string): Promise<number> {
    try {
      return await this.model.countTokens(text);
    } catch {
      return Math.ceil(text.length / CHARACTERS_IN_TOKEN);
    }
  }
}

/** Returns the contents of a prompt's messages as JSON, because they are lists of parts. */
function textsOf(prompt: ChatPrompt): string[] {
  return prompt.map(({ content }) => JSON.stringify(content));
}
