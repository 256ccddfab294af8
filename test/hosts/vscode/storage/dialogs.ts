/** An editor that records its dialogs, answers them from a list, and has its files in memory. */
import { createFake, FakeUri } from '../fake.ts';

/** @param answers for the dialogs, in order: a button, a file's name, or the index of a choice */
export function withDialogs(...answers: (string | number | undefined)[]) {
  const { vscode } = createFake();
  const [shown, files] = [[] as string[], new Map<string, string>()];
  const message =
    (kind: string) =>
    async (text: string, ...rest) => {
      shown.push(
        `${kind}: ${[text, ...rest.map((each) => each.detail ?? `[${each}]`)].join(' ')}${rest[0]?.modal ? ' (modal)' : ''}`,
      );
      return rest.length > 0 ? answers.shift() : undefined;
    };
  const file =
    (kind: string) =>
    async ({ defaultUri, openLabel, filters }) => {
      shown.push(`${kind}: ${openLabel ?? defaultUri.path} ${JSON.stringify(filters)}`);
      const name = answers.shift();
      const uri = name && new FakeUri('memory', `/folder/${name}`);
      return uri && kind === 'open' ? [uri] : uri;
    };
  const window = {
    showInformationMessage: message('information'),
    showWarningMessage: message('warning'),
    showErrorMessage: message('error'),
    showSaveDialog: file('save'),
    showOpenDialog: file('open'),
    async showQuickPick(choices, { placeHolder }) {
      shown.push(
        placeHolder,
        ...choices.map(({ label, description, detail }) => `  ${label} | ${description} | ${detail}`),
      );
      return choices[answers.shift()];
    },
  };
  const nameOf = ({ path }): string => path.replace('/folder/', '');
  const fs = {
    writeFile: async (uri, bytes) => void files.set(nameOf(uri), new TextDecoder().decode(bytes)),
    readFile: async (uri) => new TextEncoder().encode(files.get(nameOf(uri))),
    readDirectory: async ({ path }) => (shown.push(`lists ${path}`), []),
  };
  const workspace = { fs, workspaceFolders: [{ uri: new FakeUri('memory', '/workspace') }] };
  return { vscode: { ...vscode, window, workspace }, shown, files, answers };
}
