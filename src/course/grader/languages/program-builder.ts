/** Puts solutions in other languages into folders of their own, builds them, and says how to start them. */
import { createHash } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { realPath } from '../../../shared/os/real-path.ts';
import { runToEnd, type Ending } from '../../../shared/os/run-to-end.ts';
import type { Job, ProgramCommand } from '../messages.ts';
import type { SourceFile } from '../verdict.ts';
import { entryFor, restore, save } from './build-cache.ts';
import {
  BUILD_MS,
  explainBuildFailure,
  findDiskFault,
  findMissingEntry,
  parseFirstError,
  unableAfter,
  unableToWrite,
  type BuildFailure,
} from './build-failure.ts';
import { findForbidden } from './forbidden.ts';
import { fillCommand, sharedFolderOf, USUAL_START, withSourceList, type Start, type Tools } from './command.ts';
import { DRIVER_PACKAGE } from './java-source.ts';
import { explainImport, type Language } from './language.ts';
import type { Project } from './projects/layout.ts';
import { findProject } from './projects/project.ts';
import { describeLeftOut, explainPrunedFailure } from './pruning.ts';
import { ResidentCompiler } from './resident-compiler.ts';
import type { Variables } from './toolchain-places.ts';
import { findInstallation, type Installation } from './toolchain.ts';

type Built =
  | ({ readonly kind: 'built'; readonly command: ProgramCommand } & Pick<Job, 'entry' | 'sources' | 'leftOut'>)
  | BuildFailure;

/** How many built programs are kept, so that the next run of the same code needs no build. */
const KEPT = 8;
/** The name of the file with a language's empty solution. */
const EMPTY = 'dsim_empty';

export interface BuilderOptions {
  /** Where its folder for programs goes. The default is the temporary folder. */
  readonly parent?: string | undefined;
  /** Where shared builds outlast this process. */
  readonly cache?: string;
  /** The user's present choice of toolchains, as in `findCandidates`. */
  readonly chosen?: (() => Variables) | undefined;
  /** Whether to keep a compiler running for the next build, where the language has one. */
  readonly warm?: boolean;
}

export class ProgramBuilder {
  /** The folder with a folder for each language. */
  private readonly languages: string;
  private readonly parent: string;
  private readonly cache: string | undefined;
  private readonly chosen: () => Variables;
  private readonly built = new Map<string, Promise<Built>>();
  /** How many runs use a program. A class is graded on all cores, and each learner has a program. */
  private readonly uses = new Map<string, number>();
  private readonly prepared = new Map<string, Promise<Ending>>();
  private readonly installations = new Map<string, Promise<Installation>>();
  private readonly warm: boolean;
  /** The resident compiler of the installation that was used last. */
  private resident: { readonly key: string; readonly compiler: ResidentCompiler } | undefined;
  /** Ends the compilers that are running. */
  private readonly disposal = new AbortController();
  private place: Promise<string> | undefined;

  constructor(languages: string, { parent = tmpdir(), cache, chosen = () => ({}), warm = false }: BuilderOptions = {}) {
    this.warm = warm;
    this.cache = cache;
    this.chosen = chosen;
    this.languages = languages;
    this.parent = parent;
    // Each running compiler adds a listener, and a class's submissions are built on all cores.
    setMaxListeners(0, this.disposal.signal);
  }

  /** Builds a program, unless the same code has been built before. Its files stay until it is released. */
  async build(language: Language, files: readonly SourceFile[], start: Start = USUAL_START): Promise<Built> {
    const { pruned, ...project } = findProject(language, files, start.exports ?? []);
    const whole = await this.buildProject(language, project, start);
    if (!pruned || whole.kind !== 'failed' || whole.isTimedOut) return whole;
    const leftOut = describeLeftOut(project, pruned, whole);
    const built = await this.buildProject(language, pruned, start);
    if (built.kind === 'failed') return explainPrunedFailure(built, whole, leftOut);
    if (built.kind === 'unable') return built;
    // Only the driver notices that a method is missing.
    return { ...built, leftOut, command: { ...built.command, env: { ...built.command.env, DSIM_LEFT_OUT: leftOut } } };
  }

  private async buildProject(language: Language, project: Project, start: Start): Promise<Built> {
    const tools = await this.toolsOf(language);
    const { problem } = tools.installation;
    if (problem !== undefined) return { kind: 'unable', message: problem };
    if (this.disposal.signal.aborted) return { kind: 'unable', message: 'The build was stopped.' };
    const key = createHash('sha256')
      .update(JSON.stringify([tools, project, start]))
      .digest('hex')
      .slice(0, 16);
    this.uses.set(key, (this.uses.get(key) ?? 0) + 1);
    const building =
      this.built.get(key) ??
      this.buildIn(key, tools, project, start).catch((error: unknown) => unableToWrite(error, this.parent));
    // Puts the program last in the order in which programs are forgotten.
    this.built.delete(key);
    this.built.set(key, building);
    const built = await building;
    if (built.kind === 'unable') {
      // The machine may be fixed by the next run, perhaps with another installation.
      this.built.delete(key);
      this.installations.clear();
    }
    if (built.kind !== 'built') await this.forget(key);
    return built;
  }

  /**
   * Starts a language's runtime without any event, so that none of the learner's code runs.
   * @param isUnstarted whether the system has refused to start this very command
   * @returns what is wrong with the machine, if even that fails
   */
  async findRuntimeFault(
    language: Language,
    command: ProgramCommand,
    isUnstarted = false,
  ): Promise<string | undefined> {
    if (!language.toolchain) return undefined;
    // A driver that is compiled together with the solution needs an empty one.
    const built = language.empty === undefined || isUnstarted ? undefined : await this.buildEmpty(language);
    if (built && built.kind !== 'built') return built.message;
    const ending = await this.run(built?.command ?? command);
    if (built) await this.release(built.command);
    if (ending.failure === undefined) return undefined;
    // An update may have moved the installation.
    this.installations.clear();
    return unableAfter(ending, language).message;
  }

  /** Releases a program's files. Call it once for each program that was built, when that no longer runs. */
  release({ folder }: ProgramCommand): Promise<void> {
    return this.forget(path.basename(folder));
  }

  async dispose(): Promise<void> {
    this.disposal.abort();
    this.resident?.compiler.dispose();
    await this.remove('.');
  }

  private async buildIn(key: string, tools: Tools, project: Project, start: Start): Promise<Built> {
    const { language } = tools;
    const refused = findMissingEntry(language, project) ?? findForbidden(language, project.running);
    if (refused) return refused;
    const { entry, sources, copies, placeDriver = (file) => file } = project;
    const solution = path.join(await this.createPlace(), key);
    const driver = await this.readDriver(language, language.beside ?? []);
    await writeFiles(solution, [...withSourceList(copies, language, language.build), ...driver.map(placeDriver)]);
    const shared = await this.prepare(tools, solution);
    const ending =
      shared?.failure === undefined
        ? await (language.build && this.compile(tools, fillCommand(tools, language.build, solution, project), project))
        : shared;
    if (ending?.failure !== undefined) {
      // Neither a failed shared build nor a timeout says anything about the code, so the next run tries again.
      if (ending === shared || ending.isTimedOut) this.built.delete(key);
      if (ending.isTimedOut) return explainBuildFailure(ending, language, project);
      return (
        findDiskFault(ending, this.parent) ??
        (ending === shared ? unableAfter(ending, language) : this.explainFailure(ending, language, project))
      );
    }
    return { kind: 'built', command: fillCommand(tools, language.run, solution, project, start), entry, sources };
  }

  private async compile(tools: Tools, build: ProgramCommand, project: Project): Promise<Ending> {
    const { compiler } = tools.language;
    if (!compiler || !this.warm || this.disposal.signal.aborted) return this.run(build);
    const folder = path.join(build.folder, `${sharedFolderOf(tools)}-compiler`);
    const command = fillCommand(tools, compiler, folder, project);
    const key = JSON.stringify(command);
    if (this.resident?.key !== key) {
      this.resident?.compiler.dispose();
      this.resident = { key, compiler: new ResidentCompiler(command) };
    }
    return (await this.resident.compiler.run(build)) ?? this.run(build);
  }

  /**
   * Creates the folder for all programs, once. After a failure, the next build tries again. Its path has no links,
   * because Go's stack frames and debugger know a file only by its real path.
   */
  private createPlace(): Promise<string> {
    if (!this.place) {
      this.place = mkdir(this.parent, { recursive: true }).then(() =>
        mkdtemp(path.join(realPath(this.parent), 'dsim-')),
      );
      this.place.catch(() => (this.place = undefined));
    }
    return this.place;
  }

  private readDriver({ id }: Language, names: readonly string[]): Promise<SourceFile[]> {
    return Promise.all(
      names.map(async (name) => ({ path: name, text: await readFile(path.join(this.languages, id, name), 'utf8') })),
    );
  }

  private buildEmpty(language: Language): Promise<Built> {
    return this.build(language, [{ path: EMPTY + language.extension, text: language.empty ?? '' }]);
  }

  /**
   * Decides whether the code or the toolchain made a build fail. A broken toolchain names no line of the solution, or
   * misses the packages of its own standard library.
   */
  private async explainFailure(ending: Ending, language: Language, project: Project): Promise<Built> {
    const failure = explainBuildFailure(ending, language, project);
    if (failure.kind !== 'failed' || language.empty === undefined) return failure;
    if (project.entry === EMPTY + language.extension) return unableAfter(ending, language);
    const error = parseFirstError(`${ending.stderr}\n${ending.stdout}`, project.sources);
    if (error && explainImport(language, error.message) === error.message) return failure;
    const empty = await this.buildEmpty(language);
    if (empty.kind !== 'built') return empty;
    await this.release(empty.command);
    return failure;
  }

  /** Builds what all solutions in a language share. */
  private prepare(tools: Tools, solution: string): Promise<Ending> | undefined {
    const { prepare } = tools.language;
    if (!prepare) return undefined;
    const shared = path.join(solution, sharedFolderOf(tools));
    let prepared = this.prepared.get(shared);
    if (!prepared) {
      prepared = this.restoreOrBuild(tools, prepare, shared);
      this.prepared.set(shared, prepared);
      void prepared.then(
        ({ failure }) => failure !== undefined && this.prepared.delete(shared),
        () => this.prepared.delete(shared),
      );
    }
    return prepared;
  }

  private async restoreOrBuild(tools: Tools, prepare: readonly string[], shared: string): Promise<Ending> {
    const build = (): Promise<Ending> => this.buildShared(tools, prepare, `${shared}-sources`);
    if (this.cache === undefined) return build();
    const { language, installation, driver } = tools;
    const entry = await entryFor(path.join(this.cache, language.id), driver, [prepare, installation.version]);
    if (await restore(entry, shared)) return { failure: undefined, isTimedOut: false, stdout: '', stderr: '' };
    const ending = await build();
    if (ending.failure === undefined) await save(shared, entry);
    return ending;
  }

  /**
   * Runs the shared build, which only Java has. Its sources get their package here, because the learner's `Dsim.java`
   * has none.
   */
  private async buildShared(tools: Tools, prepare: readonly string[], folder: string): Promise<Ending> {
    const { language } = tools;
    const driver = await this.readDriver(language, await readdir(tools.driver));
    const copies = driver.map((file) => ({ ...file, text: `package ${DRIVER_PACKAGE}; ${file.text}` }));
    await writeFiles(folder, withSourceList(copies, language, prepare));
    const compile = (command: readonly string[]): Promise<Ending> =>
      this.run(fillCommand(tools, command, folder, { entry: language.entry, copies }));
    const ending = await compile(prepare);
    if (ending.failure === undefined || ending.isTimedOut || language.speedUp === undefined) return ending;
    return compile(prepare.filter((argument) => argument !== language.speedUp));
  }

  private run({ file, args, folder, env }: ProgramCommand): Promise<Ending> {
    return runToEnd([file, ...args], { cwd: folder, env, timeout: BUILD_MS, signal: this.disposal.signal });
  }

  private async toolsOf(language: Language): Promise<Tools> {
    const chosen = this.chosen();
    const key = JSON.stringify([language.id, chosen]);
    const finding = this.installations.get(key) ?? findInstallation(language, chosen);
    this.installations.set(key, finding);
    const installation = await finding;
    // A missing toolchain may be installed by the next run.
    if (installation.problem !== undefined) this.installations.delete(key);
    return { language, installation, driver: path.join(this.languages, language.id) };
  }

  /** Ends a use of a program, and deletes the oldest that nobody uses if there are too many. */
  private async forget(key: string): Promise<void> {
    this.uses.set(key, (this.uses.get(key) ?? 0) - 1);
    const oldest = [...this.built.keys()].find((each) => this.uses.get(each) === 0);
    if (this.built.size <= KEPT || oldest === undefined) return;
    this.built.delete(oldest);
    this.uses.delete(oldest);
    await this.remove(oldest);
  }

  /** Deletes a folder of the builder's. If the disk doesn't allow that, grading still goes on. */
  private async remove(folder: string): Promise<void> {
    // A compiler may write one last file.
    const options = { recursive: true, force: true, maxRetries: 3 };
    await this.place?.then((place) => rm(path.join(place, folder), options)).catch(() => undefined);
  }
}

async function writeFiles(folder: string, files: readonly SourceFile[]): Promise<void> {
  await mkdir(folder, { recursive: true });
  for (const { path: file, text } of files) {
    const target = path.join(folder, file);
    await mkdir(path.dirname(target), { recursive: true });
    await writeFile(target, text);
  }
}
