/** The field of a panel's page that is also open in a real editor. The page owns the text, and takes over each edit. */
import type { EditedField } from '../../../../shared/contract/course/questions.ts';
import type { Disposable } from '../../disposables.ts';
import { inBackground } from '../../errors.ts';
import type { VsCode } from '../../host.ts';
import { AnswerEditor } from './answer-editor.ts';

export class FieldEditor implements Disposable {
  private readonly vscode: VsCode;
  private readonly editor: AnswerEditor;
  private readonly changed: () => void;
  private edited: EditedField | undefined;

  /** @param saved is restored, because a hidden page may not have seen the last edits */
  constructor(vscode: VsCode, changed: () => void, saved?: EditedField) {
    this.vscode = vscode;
    this.editor = new AnswerEditor(vscode);
    this.changed = changed;
    this.edited = saved;
  }

  get state(): { edited?: EditedField } {
    return this.edited ? { edited: this.edited } : {};
  }

  async open({ field, title, text }: EditedField & { readonly title: string }): Promise<void> {
    this.edited = { field, text };
    const onChange = (edited: string): void => {
      this.edited = { field, text: edited };
      this.changed();
    };
    await this.editor.open({ id: field, title, text, onChange });
  }

  typed({ field, text }: EditedField): void {
    if (field !== this.edited?.field) return;
    this.edited = { field, text };
    this.editor.update(field, text);
  }

  /** Closes the editor when the field is handed in. */
  close(): void {
    this.edited = undefined;
    inBackground(this.vscode, this.editor.close());
  }

  dispose(): void {
    this.editor.dispose();
  }
}
