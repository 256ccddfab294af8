/**
 * A stand-in for the `vscode` module, with as much of it as the extension uses, and a count of what isn't disposed of
 * yet.
 */
import { matchesGlob, posix, win32 } from 'node:path';
import type * as vscode from 'vscode';
import type { VsCode } from '#hosts/vscode/host.ts';

type Listener = (event: unknown) => unknown;

class EventEmitter {
  private readonly listeners = new Set<Listener>();
  private readonly track: (what: string) => { dispose(): void };
  private readonly own: { dispose(): void };

  constructor(track: (what: string) => { dispose(): void }) {
    this.track = track;
    this.own = track('event emitter');
  }

  readonly event = (listener: Listener): { dispose(): void } => {
    this.listeners.add(listener);
    const tracked = this.track('listener');
    return {
      dispose: () => {
        this.listeners.delete(listener);
        tracked.dispose();
      },
    };
  };

  fire(event: unknown): void {
    for (const listener of [...this.listeners]) listener(event);
  }

  dispose(): void {
    this.listeners.clear();
    this.own.dispose();
  }
}

/** On Windows, the URI of `C:\a` has the path `/C:/a`. */
const IS_WINDOWS = process.platform === 'win32';

export class FakeUri {
  readonly scheme: string;
  readonly path: string;
  declare readonly fragment?: string;
  constructor(scheme: string, path: string) {
    this.scheme = scheme;
    this.path = path;
  }
  get authority(): string {
    return '';
  }
  get fsPath(): string {
    return IS_WINDOWS && /^\/[a-z]:/i.test(this.path) ? win32.normalize(this.path.slice(1)) : this.path;
  }
  toString(): string {
    return `${this.scheme}://${this.path}`;
  }
  with(change: { readonly fragment: string }): FakeUri {
    return Object.assign(new FakeUri(this.scheme, this.path), change);
  }
  static file(path: string): FakeUri {
    return new FakeUri('file', IS_WINDOWS ? path.replaceAll('\\', '/').replace(/^(?=[a-z]:)/i, '/') : path);
  }
  static parse(text: string): FakeUri {
    const [, scheme = '', path = ''] = /^([\w-]+):(?:\/\/)?(.*)$/.exec(text) ?? [];
    return new FakeUri(scheme, path);
  }
  static joinPath(base: FakeUri, ...parts: string[]): FakeUri {
    const paths = /^[a-z]:/i.test(base.path) ? win32 : posix;
    return new FakeUri(base.scheme, paths.join(base.path, ...parts).replace(/(?<=.)[/\\]$/, ''));
  }
}

/** A class whose constructor only stores its arguments under these names. */
function withFields(...names: readonly string[]) {
  return function (this: object, ...values: readonly unknown[]): void {
    Object.assign(this, Object.fromEntries(names.map((name, index) => [name, values[index]])));
  };
}

function TestRunRequest(
  this: object,
  ...[include, exclude, profile, continuous, preserveFocus = true]: unknown[]
): void {
  Object.assign(this, { include, exclude, profile, continuous, preserveFocus });
}

class FileSystemError extends Error {
  readonly code = 'FileNotFound';
}

class MarkdownString {
  value = '';
  appendText(text: string): this {
    return this.appendMarkdown(text);
  }
  appendMarkdown(text: string): this {
    this.value += text;
    return this;
  }
}

type Position = Pick<vscode.Position, 'line' | 'character'>;

export class Range {
  readonly start: Position;
  readonly end: Position;

  constructor(...ends: readonly [Position, Position] | readonly [number, number, number, number]) {
    this.start = ends.length === 2 ? ends[0] : { line: ends[0], character: ends[1] };
    this.end = ends.length === 2 ? ends[1] : { line: ends[2], character: ends[3] };
  }

  /** Formats the range with lines and columns that count from 1, as in the editor. */
  toJSON(): string {
    const ends = [this.start, this.end].map(
      ({ line, character }) => `${line + 1}:${character < Number.MAX_SAFE_INTEGER ? character + 1 : 'end'}`,
    );
    return [...new Set(ends)].join('-');
  }
}

class Location {
  readonly uri: FakeUri;
  readonly range: Range;

  constructor(uri: FakeUri, place: Range | Position) {
    this.uri = uri;
    this.range = place instanceof Range ? place : new Range(place, place);
  }
}

class TestMessage {
  message: string;
  expectedOutput: string | undefined;
  actualOutput: string | undefined;
  constructor(message: string) {
    this.message = message;
  }
  static diff(message: string, expected: string, actual: string): TestMessage {
    return Object.assign(new TestMessage(message), { expectedOutput: expected, actualOutput: actual });
  }
}

export class LanguageModelTextPart {
  readonly value: string;
  constructor(value: string) {
    this.value = value;
  }
}

export class LanguageModelError extends Error {
  readonly code: string;
  constructor(message: string, code = 'Unknown', cause?: Error) {
    super(message, { cause });
    this.code = code;
  }
}

class TabInputText {
  readonly uri: vscode.Uri;
  constructor(uri: vscode.Uri) {
    this.uri = uri;
  }
}

class TabInputWebview {
  readonly viewType: string;
  constructor(viewType: string) {
    this.viewType = `mainThreadWebview-${viewType}`;
  }
}

export class CancellationTokenSource {
  private readonly listeners = new Set<(event?: unknown) => unknown>();
  readonly token = {
    isCancellationRequested: false,
    onCancellationRequested: (listener: (event?: unknown) => unknown) => {
      if (this.token.isCancellationRequested) queueMicrotask(listener);
      this.listeners.add(listener);
      return { dispose: () => this.listeners.delete(listener) };
    },
  };
  cancel(): void {
    this.token.isCancellationRequested = true;
    for (const listener of this.listeners) listener();
  }
  dispose(): void {}
}

/** A test controller's items, or those below one. */
class TestItems {
  private readonly items = new Map<string, FakeTestItem>();
  private readonly owner: FakeTestItem | undefined;
  constructor(owner?: FakeTestItem) {
    this.owner = owner;
  }
  get size(): number {
    return this.items.size;
  }
  get(id: string): FakeTestItem | undefined {
    return this.items.get(id);
  }
  add(item: FakeTestItem): void {
    this.items.set(item.id, Object.assign(item, { parent: this.owner }));
  }
  delete(id: string): void {
    this.items.delete(id);
  }
  replace(items: readonly FakeTestItem[]): void {
    this.items.clear();
    for (const item of items) this.add(item);
  }
  [Symbol.iterator](): Iterator<[string, FakeTestItem]> {
    return this.items[Symbol.iterator]();
  }
}

interface FakeTestItem {
  readonly id: string;
}

export interface FakePanel {
  readonly viewType: string;
  title: string;
  active: boolean;
  visible: boolean;
  isPinned: boolean;
  readonly isClosed: boolean;
  /** The requested column. */
  readonly viewColumn: number;
  /** `sent` has the messages to the current page. */
  readonly webview: { html: string; options: unknown; readonly sent: unknown[]; receive(message: unknown): void };
  dispose(): void;
}

export interface FakeMessage {
  readonly role: 1 | 2;
  readonly content: string | readonly unknown[];
}

export interface FakeModel {
  readonly vendor: string;
  readonly id: string;
  readonly name: string;
  readonly maxInputTokens: number;
  countTokens(text: string): Promise<number>;
  sendRequest(messages: readonly FakeMessage[]): Promise<{ readonly stream: AsyncIterable<unknown> }>;
}

/** @param reply yields the parts of an answer, as text or as they are, or throws */
export function fakeModel(
  reply: (messages: readonly FakeMessage[]) => AsyncIterable<unknown> | Iterable<unknown>,
  name = 'Stand-in',
): FakeModel {
  return {
    vendor: 'test',
    id: name.toLowerCase(),
    name,
    maxInputTokens: 100_000,
    countTokens: async (text) => Math.ceil(text.length / 4),
    sendRequest: async (messages) => ({
      stream: (async function* () {
        for await (const part of reply(messages))
          yield typeof part === 'string' ? new LanguageModelTextPart(part) : part;
      })(),
    }),
  };
}

export const readGuide = async () => 'The guide.';

type EventName = Extract<
  keyof (VsCode['window'] & VsCode['workspace'] & VsCode['extensions'] & VsCode['lm']),
  `onDid${string}`
>;

export interface Fake {
  readonly vscode: VsCode;
  /** Everything that was registered or created and isn't disposed of yet. */
  readonly alive: () => readonly string[];
  readonly commands: ReadonlyMap<string, (...args: unknown[]) => unknown>;
  readonly panels: readonly FakePanel[];
  readonly serializers: ReadonlyMap<string, vscode.WebviewPanelSerializer>;
  /** The custom editors. */
  readonly editors: ReadonlyMap<string, vscode.CustomReadonlyEditorProvider>;
  readonly tools: ReadonlyMap<string, vscode.LanguageModelTool<object>>;
  /** Messages shown to the user. */
  readonly shown: string[];
  /** A panel, as VS Code hands it to the serializer after a reload. */
  panel(viewType: string, column?: number): FakePanel;
  readonly extensions: { packageJSON: unknown; id: string; extensionPath: string }[];
  readonly settings: Map<string, unknown>;
  /** The language models that VS Code offers. */
  readonly models: FakeModel[];
  /** The content of the file system, by path. */
  readonly files: Map<string, string>;
  /** Documents that were opened in an editor. */
  readonly documents: { readonly language: string; readonly content: string }[];
  /** The user's answers: the paths chosen in dialogs, and the button pressed in messages. */
  readonly answers: { open?: string; save?: string; message?: string };
  /** The extension's item in the status bar. */
  readonly statusBarItem: Partial<vscode.StatusBarItem>;
  /** The button next to the status bar item. It has no command while it is hidden. */
  readonly statusBarButton: Partial<vscode.StatusBarItem>;
  /** The texts that were copied to the clipboard. */
  readonly copied: string[];
  /** The names that were offered for a file to be saved. */
  readonly offered: string[];
  /** The commands that the extension has run, each with its arguments. */
  readonly executed: unknown[][];
  /** The lines of the extension's log. */
  readonly logged: string[];
  /** The providers for editors, by the documents that they are for. */
  readonly providers: {
    readonly pastes: Map<vscode.DocumentPasteEditProvider, unknown>;
    readonly lenses: Map<vscode.CodeLensProvider, unknown>;
    readonly hints: Map<vscode.InlayHintsProvider, unknown>;
    readonly actions: Map<vscode.CodeActionProvider, unknown>;
  };
  readonly fire: (event: EventName, value?: unknown) => void;
  /** Tells the watchers of a file what has happened to it. */
  readonly notices: (what: 'Create' | 'Change' | 'Delete', file: Pick<FakeUri, 'path'>) => void;
}

export function createFake(): Fake {
  const living = new Map<object, string>();
  const track = (what: string): { dispose(): void } => {
    const handle = { dispose: () => void living.delete(handle) };
    living.set(handle, what);
    return handle;
  };
  const listeners = new Map<Listener, string>();
  const on = (event: string) => (listener: Listener) => registered(listeners, (value) => listener(value), event);
  const events = (...names: readonly EventName[]) => Object.fromEntries(names.map((name) => [name, on(name)]));
  const fire = (event: string, value?: unknown): void => {
    for (const [listener, awaited] of [...listeners]) if (awaited === event) listener(value);
  };
  const registered = <Key, Value>(all: Map<Key, Value>, key: Key, value: Value): { dispose(): void } => {
    const tracked = track(`registration ${JSON.stringify(value)}`);
    all.set(key, value);
    return { dispose: () => (all.delete(key), tracked.dispose()) };
  };
  const watchers = new Map<string, { readonly pattern: string; readonly events: readonly string[] }>();
  let watched = 0;
  const providers: Fake['providers'] = { lenses: new Map(), hints: new Map(), actions: new Map(), pastes: new Map() };
  const provide = (all: Map<object, unknown>) => (selector: unknown, provider: object) =>
    registered(all, provider, selector);
  const executed: unknown[][] = [];
  const logged: string[] = [];
  const commands = new Map<string, (...args: unknown[]) => unknown>();
  const panels: FakePanel[] = [];
  const serializers = new Map<string, vscode.WebviewPanelSerializer>();
  const editors = new Map<string, vscode.CustomReadonlyEditorProvider>();
  const tools = new Map<string, vscode.LanguageModelTool<object>>();
  const shown: string[] = [];
  const extensions: Fake['extensions'] = [];
  const models: FakeModel[] = [];
  const settings = new Map<string, unknown>();
  const files = new Map<string, string>();
  const documents: Fake['documents'] = [];
  const answers: Fake['answers'] = {};
  const offered: string[] = [];
  const statusBarItem: Partial<vscode.StatusBarItem> = {};
  const statusBarButton: Partial<vscode.StatusBarItem> = {};
  const copied: string[] = [];

  const panel = (viewType: string, viewColumn = 1): FakePanel => {
    // VS Code itself ends what belongs to a panel; these are not counted.
    const messages = new Set<Listener>();
    const closing = new Set<() => void>();
    let title = '';
    let html = '';
    let isClosed = false;
    const checkOpen = (): void => {
      if (isClosed) throw new Error('Webview is disposed');
    };
    const created = {
      viewType,
      get title() {
        return title;
      },
      set title(text: string) {
        checkOpen();
        title = text;
      },
      active: true,
      visible: true,
      isPinned: false,
      get isClosed() {
        return isClosed;
      },
      viewColumn,
      webview: {
        get html() {
          return html;
        },
        set html(text: string) {
          checkOpen();
          html = text;
          created.webview.sent.length = 0;
        },
        options: {},
        cspSource: 'https://webview.example',
        sent: [] as unknown[],
        asWebviewUri: (uri: FakeUri) => `https://webview.example${uri.path}`,
        postMessage: async (message: unknown) => {
          created.webview.sent.push(message);
          return true;
        },
        onDidReceiveMessage: (listener: Listener) => {
          messages.add(listener);
          return { dispose: () => messages.delete(listener) };
        },
        receive: (message: unknown) => messages.forEach((listener) => listener(message)),
      },
      reveal: () => undefined,
      onDidChangeViewState: () => ({ dispose() {} }),
      onDidDispose: (listener: () => void) => {
        closing.add(listener);
        return { dispose: () => closing.delete(listener) };
      },
      dispose: () => {
        isClosed = true;
        [...closing].forEach((listener) => listener());
      },
    };
    panels.push(created);
    return created;
  };

  const logAs =
    (level: string) =>
    (...words: readonly (string | Error)[]) =>
      void logged.push([`${level}:`, ...words].join(' '));
  const log = {
    ...Object.fromEntries(['debug', 'info', 'warn', 'error'].map((level) => [level, logAs(level)])),
    show: () => void shown.push('the log'),
  };
  const show = async (text: string, ...buttons: unknown[]): Promise<string | undefined> => {
    shown.push(text);
    // By default, the learner agrees to send their stories to a model.
    return answers.message ?? (buttons.includes('Send') ? 'Send' : undefined);
  };
  const vscode = {
    EventEmitter: class extends EventEmitter {
      constructor() {
        super(track);
      }
    },
    Uri: FakeUri,
    FileSystemError,
    FileType: { File: 1, Directory: 2 },
    TreeItem: withFields('label', 'collapsibleState'),
    ThemeIcon: withFields('id', 'color'),
    ThemeColor: withFields('id'),
    MarkdownString,
    Position: withFields('line', 'character'),
    Range,
    Location,
    RelativePattern: withFields('base', 'pattern'),
    Diagnostic: withFields('range', 'message', 'severity'),
    DiagnosticSeverity: { Error: 0, Warning: 1, Information: 2 },
    CodeLens: withFields('range', 'command'),
    InlayHint: withFields('position', 'label'),
    TestMessage,
    TestMessageStackFrame: withFields('label', 'uri', 'position'),
    TestRunRequest,
    TestTag: withFields('id'),
    ConfigurationTarget: { Global: 1 },
    TabInputWebview,
    TabInputText,
    CancellationError: class extends Error {
      name = 'Canceled';
    },
    QuickPickItemKind: { Separator: -1, Default: 0 },
    ProgressLocation: { Window: 10, Notification: 15 },
    StatusBarAlignment: { Left: 1, Right: 2 },
    TextEditorRevealType: { InCenter: 1, InCenterIfOutsideViewport: 2, AtTop: 3 },
    ViewColumn: { Active: -1, Beside: -2 },
    UIKind: { Desktop: 1, Web: 2 },
    TreeItemCollapsibleState: { None: 0, Collapsed: 1, Expanded: 2 },
    TextDocumentSaveReason: { Manual: 1, AfterDelay: 2 },
    TestRunProfileKind: { Run: 1, Debug: 2, Coverage: 3 },
    env: {
      language: 'en',
      uriScheme: 'vscode',
      uiKind: 1,
      clipboard: { writeText: async (text: string) => void copied.push(text) },
    },
    l10n: {
      t: (text: string, ...values: unknown[]) =>
        text.replace(/\{(\d+)\}/g, (_, index: string) => String(values[Number(index)])),
    },
    commands: {
      registerCommand: (id: string, handler: (...args: unknown[]) => unknown) => {
        commands.set(id, handler);
        return track(`command ${id}`);
      },
      executeCommand: async (...command: unknown[]) => void executed.push(command),
      getCommands: async () => [...commands.keys()],
    },
    window: {
      createOutputChannel: () => ({ ...log, ...track('output channel') }),
      registerFileDecorationProvider: () => track('badges'),
      createTreeView: () => ({ ...track('tree view'), ...events('onDidChangeVisibility') }),
      ...events(
        'onDidChangeActiveTerminal',
        'onDidChangeActiveTextEditor',
        'onDidChangeVisibleTextEditors',
        'onDidStartTerminalShellExecution',
        'onDidChangeWindowState',
      ),
      state: { focused: true },
      visibleTextEditors: [],
      createTextEditorDecorationType: () => ({ dispose() {} }),
      tabGroups: {
        get all() {
          const open = panels.filter(({ isClosed }) => !isClosed);
          const columns = Math.max(1, ...open.map(({ viewColumn }) => viewColumn));
          return Array.from({ length: columns }, (_, index) => ({
            viewColumn: index + 1,
            tabs: open
              .filter(({ viewColumn }) => Math.max(1, viewColumn) === index + 1)
              .map(({ title, isPinned, viewType, visible }) => ({
                label: title,
                isActive: visible,
                isPinned,
                input: new TabInputWebview(viewType),
              })),
          }));
        },
        activeTabGroup: { viewColumn: 1 },
        onDidChangeTabs: on('onDidChangeTabs'),
        onDidChangeTabGroups: on('onDidChangeTabGroups'),
      },
      createStatusBarItem: (id: string) =>
        Object.assign(id === 'result' ? statusBarItem : statusBarButton, {
          ...track('status bar item'),
          show: no,
          hide: () => (id === 'result' ? delete statusBarItem.text : delete statusBarButton.command),
        }),
      registerWebviewPanelSerializer: (viewType: string, serializer: vscode.WebviewPanelSerializer) => {
        serializers.set(viewType, serializer);
        return track('serializer');
      },
      registerCustomEditorProvider: (viewType: string, provider: vscode.CustomReadonlyEditorProvider) => {
        editors.set(viewType, provider);
        return track('custom editor');
      },
      registerUriHandler: () => track('URI handler'),
      createWebviewPanel: (viewType: string, _title: string, column: number | { viewColumn: number }) =>
        panel(viewType, typeof column === 'number' ? column : column.viewColumn),

      showErrorMessage: show,
      showWarningMessage: show,
      showInformationMessage: show,
      showOpenDialog: async () => (answers.open === undefined ? undefined : [FakeUri.file(answers.open)]),
      showSaveDialog: async ({ defaultUri }: { defaultUri: FakeUri }) => {
        offered.push(defaultUri.path.split('/').at(-1) ?? '');
        return answers.save === undefined ? undefined : FakeUri.file(answers.save);
      },
      withProgress: async (_: unknown, task: (progress: unknown, token: unknown) => Promise<unknown>) =>
        task({ report: no }, new CancellationTokenSource().token),
      showTextDocument: async (document: Fake['documents'][number]) => void documents.push(document),
    },
    ExtensionMode: { Production: 1, Development: 2, Test: 3 },
    debug: events('onDidChangeActiveStackItem'),
    workspace: {
      isTrusted: true,

      workspaceFolders: undefined,
      textDocuments: [],
      findFiles: async () => [],
      decode: async (bytes: Uint8Array) => new TextDecoder().decode(bytes),
      getConfiguration: (section: string) => ({
        get: (name: string, fallback: unknown) => settings.get(`${section}.${name}`) ?? fallback,
      }),
      ...events(
        'onDidChangeConfiguration',
        'onDidGrantWorkspaceTrust',
        'onDidChangeWorkspaceFolders',
        'onDidRenameFiles',
      ),
      ...events('onDidOpenTextDocument', 'onDidChangeTextDocument', 'onDidSaveTextDocument', 'onDidCloseTextDocument'),
      ...events('onWillSaveTextDocument'),
      createFileSystemWatcher: (wanted: string | { base: FakeUri; pattern: string }, ...ignored: boolean[]) => {
        const id = `watcher ${++watched}`;
        const pattern = typeof wanted === 'string' ? wanted : `${wanted.base.path}/${wanted.pattern}`;
        const kinds = ['Create', 'Change', 'Delete'];
        return {
          ...registered(watchers, id, { pattern, events: kinds.filter((_, index) => !ignored[index]) }),
          ...Object.fromEntries(kinds.map((kind) => [`onDid${kind}`, on(`${id} ${kind}`)])),
        };
      },
      registerFileSystemProvider: (scheme: string) => track(`files of ${scheme}`),
      registerTextDocumentContentProvider: (scheme: string) => track(`documents of ${scheme}`),
      openTextDocument: async (document: Fake['documents'][number]) => document,
      fs: {
        stat: async ({ path }: FakeUri) => {
          if (files.has(path)) return { type: 1 };
          if ([...files.keys()].some((file) => file.startsWith(`${path}/`))) return { type: 2 };
          throw new FileSystemError(path);
        },
        readDirectory: async ({ path }: FakeUri) => {
          const below = [...files.keys()].filter((file) => file.startsWith(`${path}/`));
          const parts = below.map((file) => file.slice(path.length + 1).split('/'));
          return [...new Map(parts.map(([name, ...rest]) => [name, rest.length === 0 ? 1 : 2]))];
        },
        readFile: async ({ path }: FakeUri) => {
          const text = files.get(path);
          if (text === undefined) throw new Error(`There is no file ${path}.`);
          return new TextEncoder().encode(text);
        },
        writeFile: async ({ path }: FakeUri, content: Uint8Array) =>
          void files.set(path, new TextDecoder().decode(content)),
        createDirectory: async () => undefined,
      },
      asRelativePath: (uri: FakeUri) => uri.path,
    },
    lm: {
      selectChatModels: async () => models,
      ...events('onDidChangeChatModels'),
      registerTool: (name: string, tool: vscode.LanguageModelTool<object>) => {
        tools.set(name, tool);
        return track('tool');
      },
    },
    LanguageModelChatMessage: {
      User: (content: unknown) => ({ role: 1, content }),
      Assistant: (content: unknown) => ({ role: 2, content }),
    },
    LanguageModelError,
    LanguageModelTextPart,
    LanguageModelToolResult: withFields('content'),
    CancellationTokenSource,
    DocumentDropOrPasteEditKind: { Empty: { append: (...parts: string[]) => parts.join('.') } },
    DocumentPasteEdit: withFields('insertText', 'title', 'kind'),
    languages: {
      registerDocumentPasteEditProvider: provide(providers.pastes),
      createDiagnosticCollection: () => ({ ...track('diagnostics'), clear: no, set: no, has: no, delete: no }),
      registerCodeActionsProvider: provide(providers.actions),
      registerCodeLensProvider: provide(providers.lenses),
      registerCompletionItemProvider: provide(new Map()),
      registerInlayHintsProvider: provide(providers.hints),
    },
    extensions: {
      get all() {
        return extensions;
      },
      ...events('onDidChange'),
      getExtension: no,
    },
    tests: {
      createTestController: () => ({
        ...track('test controller'),
        items: new TestItems(),
        invalidateTestResults: no,
        createRunProfile: (label: string, kind: number, runHandler: unknown, isDefault: boolean) => ({
          label,
          kind,
          runHandler,
          isDefault,
        }),
        createTestItem: (id: string, label: string, uri: unknown) => {
          const item = { id, label, uri };
          return Object.assign(item, { children: new TestItems(item) });
        },
      }),
    },
  };
  return {
    vscode: vscode as unknown as VsCode,
    alive: () => [...living.values()],
    commands,
    panels,
    serializers,
    editors,
    tools,
    shown,
    models,
    panel,
    extensions,
    settings,
    files,
    documents,
    answers,
    offered,
    statusBarItem,
    statusBarButton,
    copied,
    executed,
    logged,
    providers,
    fire,
    notices(what, file) {
      for (const [id, { pattern, events: awaited }] of [...watchers])
        if (awaited.includes(what) && matchesGlob(file.path, pattern)) fire(`${id} ${what}`, file);
    },
  };
}

function no(): undefined {
  return undefined;
}

/** A fake global state that starts with only these values. */
export function createMemento(initial: Readonly<Record<string, unknown>> = {}) {
  const values = new Map(Object.entries(initial));
  const keysForSync: string[] = [];
  return {
    values,
    keysForSync,
    get: (key: string) => values.get(key),
    update: async (key: string, value: unknown) => {
      if (value === undefined) values.delete(key);
      else values.set(key, value);
    },
    keys: () => [...values.keys()],
    setKeysForSync: (keys: readonly string[]) => void keysForSync.splice(0, Infinity, ...keys),
  };
}

/** A fake secret storage, which starts empty. */
export function createSecrets() {
  const values = new Map<string, string>();
  const listeners = new Set<(event: { key: string }) => unknown>();
  const changed = async (key: string): Promise<void> => listeners.forEach((listener) => listener({ key }));
  return {
    values,
    get: async (key: string) => values.get(key),
    store: (key: string, value: string) => (values.set(key, value), changed(key)),
    delete: (key: string) => (values.delete(key), changed(key)),
    onDidChange(listener: (event: { key: string }) => unknown) {
      listeners.add(listener);
      return { dispose: () => void listeners.delete(listener) };
    },
  };
}
