/** Keeps the course loaded. It reads all packs, and reads them again when something that they depend on changes. */
import type * as vscode from 'vscode';
import type { PackResult } from '#course/pack/model.ts';
import { isInside } from '#shared/os/same-file.ts';
import { Debounce } from '../debounce.ts';
import { Disposables, type Disposable } from '../disposables.ts';
import type { VsCode } from '../host.ts';
import { settingId } from '../settings.ts';
import { Catalog } from './catalog.ts';
import { packPlaces, type PackPlaces } from './pack-sources.ts';

/**
 * Reads the packs in these places. Unreadable packs become faulty results. It rejects only if the reader itself can't
 * be loaded.
 */
export type PackReader = (places: PackPlaces) => Promise<readonly PackResult[]>;

/** What a page needs in order to show the course. */
export type CourseView = Pick<CourseService, 'current' | 'catalog' | 'onDidChange'>;

const QUIET_MS = 150;

export class CourseService implements Disposable {
  readonly onDidChange: vscode.Event<Catalog>;
  private readonly vscode: VsCode;
  private readonly extension: Pick<vscode.ExtensionContext, 'extensionPath'>;
  private readonly read: PackReader;
  private readonly changed: vscode.EventEmitter<Catalog>;
  private readonly disposables = new Disposables();
  private readonly debounce: Debounce;
  private watchers = new Disposables();
  private watched = '';
  private lastCatalog = new Catalog([]);
  private loading: Promise<Catalog> | undefined;
  private loaded = false;
  private stale = false;

  /** @param onFailure called if loading fails while nobody is waiting for it */
  constructor(
    vscode: VsCode,
    extension: Pick<vscode.ExtensionContext, 'extensionPath'>,
    read: PackReader,
    onFailure: (error: unknown) => void,
  ) {
    this.vscode = vscode;
    this.extension = extension;
    this.read = read;
    this.changed = this.disposables.add(new vscode.EventEmitter<Catalog>());
    this.onDidChange = this.changed.event;
    this.debounce = this.disposables.add(new Debounce(QUIET_MS, () => void this.reload().catch(onFailure)));
    // VS Code fires this twice, the first time with the old list. Reading the packs once more does no harm.
    this.disposables.add(vscode.extensions.onDidChange(() => (this.loaded || this.loading) && this.debounce.trigger()));
    this.disposables.add(
      vscode.workspace.onDidChangeConfiguration((event) => {
        if (event.affectsConfiguration(settingId('packFolders'))) this.debounce.trigger();
      }),
    );
  }

  /** The last loaded course; empty before the first load. */
  get current(): Catalog {
    return this.lastCatalog;
  }

  /** Returns the course, and loads it first if necessary. */
  catalog(): Promise<Catalog> {
    return this.loading ?? (this.loaded ? Promise.resolve(this.lastCatalog) : this.reload());
  }

  /** Reads everything again. A call during a load causes one more load after it. */
  reload(): Promise<Catalog> {
    if (this.loading) this.stale = true;
    this.loading ??= this.load();
    return this.loading;
  }

  dispose(): void {
    this.watchers.dispose();
    this.disposables.dispose();
  }

  private async load(): Promise<Catalog> {
    try {
      do {
        this.stale = false;
        const places = packPlaces(this.vscode, this.extension);
        this.watch(places);
        this.lastCatalog = new Catalog(await this.read(places));
      } while (this.stale);
    } finally {
      this.loading = undefined;
    }
    this.loaded = true;
    this.changed.fire(this.lastCatalog);
    return this.lastCatalog;
  }

  /** Only the user's own folders are watched. Other packs change only when their extension is updated. */
  private watch({ places }: PackPlaces): void {
    const folders = places.flatMap(({ origin }) => (origin.kind === 'folder' ? [origin.folder] : []));
    const key = JSON.stringify(folders);
    if (key === this.watched) return;
    this.watched = key;
    this.watchers.dispose();
    this.watchers = new Disposables();
    const { workspace, RelativePattern, Uri } = this.vscode;
    for (const folder of folders) {
      const watcher = this.watchers.add(
        workspace.createFileSystemWatcher(new RelativePattern(Uri.file(folder), '**/*')),
      );
      for (const event of [watcher.onDidCreate, watcher.onDidChange, watcher.onDidDelete]) {
        this.watchers.add(event(() => this.debounce.trigger()));
      }
    }
    if (folders.length === 0) return;
    // A watcher can miss a new folder, such as an exercise's first hidden tests, and never says so.
    const isInPack = (uri: vscode.Uri): boolean => folders.some((folder) => isInside(folder, uri));
    this.watchers.add(workspace.onDidSaveTextDocument(({ uri }) => isInPack(uri) && this.debounce.trigger()));
  }
}
