/** The learner's written answers. They aren't part of the progress record, because earlier versions write that, too. */
import type { Kept } from '../storage/kept.ts';

export class WrittenAnswers {
  private readonly kept: Kept<string>;
  private readonly onKept: () => void;

  constructor(kept: Kept<string>, onKept = () => {}) {
    this.onKept = onKept;
    this.kept = kept;
  }

  /** Returns the written answer to a question, or an empty string if there is none. */
  of(question: string): string {
    return this.kept.get(question) ?? '';
  }

  async keep(question: string, text: string): Promise<void> {
    await this.kept.update(question, text);
    this.onKept();
  }

  get all(): Readonly<Record<string, string>> {
    return Object.fromEntries(
      this.kept
        .keys()
        .map((question) => [question, this.of(question)] as const)
        .filter(([, text]) => text !== ''),
    );
  }
}
