/**
 * The folders in which installers and package managers put each language's programs. An editor keeps the PATH with
 * which it started, so these are the only way to find what has been installed since.
 *
 * A pattern begins at the root, at `~` or at a `$VARIABLE`, and a name may end in `*`. `unix` is for every system but
 * Windows.
 */
type Patterns = Readonly<Record<string, readonly string[]>>;

const condaIn = (...parents: readonly string[]): readonly string[] =>
  parents.flatMap((parent) => ['miniconda3', 'anaconda3', 'miniforge3', 'conda'].map((name) => `${parent}/${name}`));
/** The folders in which the version managers mise and asdf install a language. */
const managed = (...installs: readonly string[]): readonly string[] =>
  ['$MISE_DATA_DIR', '$XDG_DATA_HOME/mise', '~/.local/share/mise', '~/.asdf'].flatMap((root) =>
    installs.map((install) => `${root}/installs/${install}`),
  );
const managedOnWindows = (install: string): readonly string[] =>
  ['$MISE_DATA_DIR', '$LOCALAPPDATA/mise'].map((root) => `${root}/installs/${install}`);
const JDK_VENDORS = ['Eclipse Adoptium', 'Microsoft', 'Java', 'Amazon Corretto', 'Zulu', 'BellSoft'];

export const USUAL_FOLDERS: Readonly<Record<string, Patterns>> = {
  python: {
    win32: [
      '$LOCALAPPDATA/Programs/Python/Python3*',
      '$LOCALAPPDATA/Python/pythoncore-*',
      '$ProgramFiles/Python3*',
      '$SystemDrive/Python3*',
      '~/scoop/apps/python*/current',
      '~/.pyenv/pyenv-win/versions/*',
      ...managedOnWindows('python/*'),
      ...condaIn('~', '$ProgramData'),
    ],
    darwin: [
      '/Library/Frameworks/Python.framework/Versions/*/bin',
      '/opt/homebrew/opt/python@*/libexec/bin',
      '/usr/local/opt/python@*/libexec/bin',
      '/Library/Developer/CommandLineTools/usr/bin',
      '/Applications/Xcode.app/Contents/Developer/usr/bin',
    ],
    unix: [
      '/usr/local/bin',
      '~/.local/bin',
      '~/.pyenv/versions/*/bin',
      ...managed('python/*/bin'),
      ...condaIn('~', '/opt').map((folder) => `${folder}/bin`),
    ],
  },
  java: {
    win32: [
      ...JDK_VENDORS.flatMap((name) => [`$ProgramFiles/${name}/*/bin`, `$LOCALAPPDATA/Programs/${name}/*/bin`]),
      '~/.jdks/*/bin',
      '~/scoop/apps/*/current/bin',
      ...managedOnWindows('java/*/bin'),
    ],
    darwin: [
      '/Library/Java/JavaVirtualMachines/*/Contents/Home/bin',
      '~/Library/Java/JavaVirtualMachines/*/Contents/Home/bin',
      '/opt/homebrew/opt/openjdk*/bin',
      '/usr/local/opt/openjdk*/bin',
    ],
    unix: [
      '/usr/lib/jvm/*/bin',
      '/usr/lib64/jvm/*/bin',
      '~/.sdkman/candidates/java/*/bin',
      '~/.jdks/*/bin',
      ...managed('java/*/bin'),
    ],
  },
  go: {
    win32: ['$ProgramFiles/Go/bin', '~/scoop/apps/go/current/bin', '~/sdk/go*/bin', ...managedOnWindows('go/*/bin')],
    darwin: ['/opt/homebrew/bin'],
    // The go in /snap/bin prints nothing to a child of VS Code's own snap.
    unix: [
      '/usr/local/go/bin',
      '/usr/local/bin',
      '/usr/lib/go-*/bin',
      '/snap/go/current/bin',
      '~/sdk/go*/bin',
      ...managed('go/*/bin', 'golang/*/go/bin'),
    ],
  },
};
