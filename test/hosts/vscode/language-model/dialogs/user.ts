/** A user of the editor's dialogs, who gives prepared answers, and closes every dialog after those. */
import { createFake } from '../../fake.ts';

export function createUser() {
  const fake = createFake();
  /** What to type, or the label of an item or a button. */
  const answers: string[] = [];
  /** One line for each dialog, and for each complaint in an input box. */
  const seen: string[] = [];
  /** What each input box and each list that takes text had in it when it opened. */
  const opened: { value?: string; items?: { label: string; description?: string }[] }[] = [];

  function createInput(kind: 'box' | 'list') {
    const on: Record<string, (value?: string) => unknown> = {};
    async function use(): Promise<void> {
      const labels = input.items?.map(({ label }) => label).join(', ');
      seen.push([input.title, input.password && '(hidden)', labels && `[${labels}]`].filter(Boolean).join(' '));
      opened.push({ value: input.value, items: input.items });
      for (;;) {
        if (input.validationMessage) seen.push(`! ${String(input.validationMessage)}`);
        if (answers.length === 0) return void on.hide();
        input.value = answers.shift();
        on.change(input.value);
        input.selectedItems = input.items?.filter(({ label }) => label === input.value);
        await on.accept();
        if (kind === 'list' || !input.validationMessage) return;
      }
    }
    const input: Record<string, never> = {
      onDidAccept: (listener) => (on.accept = listener),
      onDidChangeValue: (listener) => (on.change = listener),
      onDidHide: (listener) => (on.hide = listener),
      show: () => void use(),
      dispose: () => undefined,
    };
    return input;
  }

  const message = async (text: string, options?: { modal?: boolean; detail?: string }) => {
    seen.push([text, options?.detail?.split('\n')[0]].filter(Boolean).join(' / '));
    return options?.modal ? answers.shift() : undefined;
  };
  Object.assign(fake.vscode.window, {
    createInputBox: () => createInput('box'),
    createQuickPick: () => createInput('list'),
    showQuickPick: async (items, { title }) => {
      const choices = items.filter(({ kind }) => kind === undefined);
      const labels = choices.map(({ label }) => label.replace(/^\$\(.*?\) /u, ''));
      seen.push(`${title} [${labels.join(', ')}]`);
      return choices[labels.indexOf(answers.shift())];
    },
    showInformationMessage: message,
    showWarningMessage: message,
    showErrorMessage: message,
  });
  return { ...fake, answers, seen, opened };
}
