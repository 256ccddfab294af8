/** What a lesson's panel shows and does. */
import type * as vscode from 'vscode';
import type { LessonContract, LessonLink, LessonState } from '#shared/contract/course/lesson.ts';
import type { ScenarioReport } from '#shared/contract/simulation/scenario.ts';
import { UserError } from '#shared/util/user-error.ts';
import { folderOf, readText } from '#course/pack/files/files.ts';
import type { Glossary } from '#course/pack/markdown/glossary.ts';
import { setLessonDone } from '#course/progress/lessons.ts';
import { idOf, itemState, lessonKey, recordStart } from '#course/progress/progress.ts';
import { inPack } from '../../computer.ts';
import type { FoundTopic } from '../../course/catalog.ts';
import type { CourseView } from '../../course/course-service.ts';
import type { NextStep } from '../../course/next-step.ts';
import { packFiles } from '../../course/pack-reader.ts';
import type { ProgressService } from '../../course/progress-service.ts';
import type { TopicRef } from '../../course/refs.ts';
import { Disposables } from '../../disposables.ts';
import type { VsCode } from '../../host.ts';
import type { ClosedPanels } from '../closed-panels.ts';
import type { PanelContent } from '../content.ts';
import type { ScenePlace } from '../figures/handover.ts';
import { hostFigures } from '../figures/methods.ts';
import type { Mentions } from './mentioned.ts';
import { missingSimulations } from './missing-simulations.ts';
import type { RefereeThreads } from '../simulation/referee.ts';

export const LARGEST_LESSON = 512 * 1024;

export interface LessonPanelServices {
  readonly vscode: VsCode;
  readonly course: CourseView;
  readonly progress: ProgressService;
  readonly next: Pick<NextStep, 'title' | 'open' | 'openItem'>;
  readonly runService: RefereeThreads;
  readonly closed?: ClosedPanels;
  readonly mentioned: Mentions;
  /** An author's preview has no comments, because the export removes them. */
  readonly isPreview?: boolean;
  /** Opens the target of a lesson's link. @param place from the figure in which it has been playing */
  follow(link: LessonLink, place?: ScenePlace): Promise<void>;
  /** Runs the scenario with this text. @throws UserError with a message for users if it has mistakes */
  runScenario(text: string, packId: string, signal: AbortSignal): Promise<ScenarioReport>;
  /** Opens its run. @throws like `runScenario` */
  openScenario(text: string, packId: string): Promise<void>;
  choose(): Promise<void>;
}

export async function openLesson(
  services: LessonPanelServices,
  ref: TopicRef,
  webview: vscode.Webview,
): Promise<PanelContent<LessonContract>> {
  await services.course.catalog();
  const found = requireLesson(services, ref);
  await services.progress.update((before, now) => recordStart(before, lessonKey(ref), now));
  return lessonContent(services, ref, found, webview);
}

function requireLesson(
  { vscode, course }: LessonPanelServices,
  ref: TopicRef,
): FoundTopic & { readonly lesson: string } {
  const found = course.current.topic(ref);
  const lesson = found?.topic.lesson ?? null;
  if (!found || lesson === null)
    throw new UserError(vscode.l10n.t('No loaded pack has a lesson on the topic "{0}".', ref.topicId));
  return { ...found, lesson };
}

function lessonContent(
  services: LessonPanelServices,
  ref: TopicRef,
  { pack, topic }: FoundTopic,
  webview: vscode.Webview,
): PanelContent<LessonContract> {
  const { vscode, course, progress, next, mentioned, follow, runScenario, openScenario } = services;
  const disposables = new Disposables();
  const changed = disposables.add(new vscode.EventEmitter<void>());
  // Authors see their changes with every save.
  disposables.add(course.onDidChange((catalog) => (catalog.topic(ref) ? changed.fire() : undefined)));
  disposables.add(progress.onDidChange(() => changed.fire()));
  disposables.add(mentioned.onDidChange(() => changed.fire()));
  disposables.add(vscode.workspace.onDidGrantWorkspaceTrust(() => changed.fire()));
  const figures = hostFigures(vscode, disposables, async () =>
    (await import('../figures/of-lesson.ts')).lessonFigures(services, ref),
  );
  let scenarios: readonly string[] = [];
  let hasFigures = false;
  let goTo: LessonState['goTo'] = null;
  const state = async (): Promise<LessonState> => {
    const shown = await lessonState(services, ref, webview);
    ({ scenarios } = shown);
    hasFigures = shown.figures.length > 0;
    return { ...shown, goTo };
  };
  const scenario = (index: number): string => {
    const text = scenarios[index];
    if (text === undefined) throw new UserError(vscode.l10n.t('The lesson no longer has this scenario.'));
    return text;
  };
  return {
    title: topic.title,
    onDidChange: changed.event,
    resourceRoots: [inPack(vscode, pack)],
    state,
    methods: {
      async open(link) {
        await follow(link, await figures.handOver(link.target));
        return null;
      },
      things: async () => [...(await mentioned.thingsOf(ref, hasFigures))],
      async pointAt({ name }) {
        await mentioned.pointAt(ref, name);
        return null;
      },
      async openExternal({ url }) {
        await openExternal(vscode, url);
        return null;
      },
      runScenario: (which, signal) => runScenario(scenario(which.scenario), ref.packId, signal),
      async openScenario(which) {
        await openScenario(scenario(which.scenario), ref.packId);
        return null;
      },
      ...figures.methods,
      async explain({ texts }) {
        const glossary = await loadGlossary(course, ref);
        return texts.map((text) =>
          glossary
            .explain(text, new Set())
            .map((piece) => (typeof piece === 'string' ? piece : { text: piece.text, meaning: piece.term.meaning })),
        );
      },
      async manageTrust() {
        await vscode.commands.executeCommand('workbench.trust.manage');
        return null;
      },
      continue: () => next.open(ref),
      async setDone({ done }) {
        await progress.update((before, now) => setLessonDone(before, requireLesson(services, ref).topic, done, now));
        return state();
      },
    },
    coach: async () =>
      (await import('../../coach/pages.ts')).coachLesson(
        requireLesson(services, ref).topic,
        () => readLesson(services, ref),
        figures,
        progress,
      ),
    restoreData: () => undefined,
    identifyItem: async () => ({
      id: idOf(lessonKey(ref)),
      title: topic.title,
      packId: ref.packId,
      run: await figures.share(),
    }),
    goTo(heading) {
      goTo = { heading, askedAt: progress.clock() };
      changed.fire();
    },
    dispose: () => disposables.dispose(),
  };
}

async function lessonState(
  services: LessonPanelServices,
  ref: TopicRef,
  webview: vscode.Webview,
): Promise<Omit<LessonState, 'goTo'>> {
  const { vscode, course, progress, next } = services;
  const { pack, topic, lesson } = requireLesson(services, ref);
  const [source, { renderLesson }, glossary, { listLessonFigures }] = await Promise.all([
    readLesson(services, ref),
    import('#course/pack/markdown/markdown.ts'),
    loadGlossary(course, ref),
    import('../figures/of-lesson.ts'),
  ]);
  const imageUrl = (path: string): string => webview.asWebviewUri(inPack(vscode, pack, path)).toString();
  const rendered = renderLesson(source, {
    packId: pack.packId,
    topicId: topic.topicId,
    folder: folderOf(lesson),
    glossary,
    imageUrl,
  });
  return {
    topicId: topic.topicId,
    title: topic.title,
    difficulty: topic.difficulty,
    objectives: [...topic.objectives],
    references: topic.references.map(({ title, url }) => ({ title, url: url ?? null })),
    html: rendered.html,
    diagrams: rendered.diagrams.map(({ source, alternative }) => ({ source, alternative })),
    scenarios: rendered.scenarios.map(({ source }) => source),
    missing: await missingSimulations(vscode, course, { pack, topic }, rendered, imageUrl),
    figures: await listLessonFigures(vscode, { pack, topic }, rendered),
    state: itemState(progress.current, lessonKey(ref)),
    next: await next.title(ref),
  };
}

/** The lesson's Markdown, with the answers that it includes. */
async function readLesson(services: LessonPanelServices, ref: TopicRef): Promise<string> {
  const { pack, topic, lesson } = requireLesson(services, ref);
  const [files, { withSpokenAnswers }] = await Promise.all([
    packFiles(pack),
    import('#course/pack/markdown/spoken-answers.ts'),
  ]);
  const all = services.course.current.topics.map((found) => found.topic);
  const source = withSpokenAnswers(await readText(files, lesson, LARGEST_LESSON), topic, all);
  return services.isPreview ? (await import('#authoring/publish/comments.ts')).withoutComments(source) : source;
}

async function loadGlossary(course: CourseView, topic: TopicRef): Promise<Glossary> {
  const { Glossary } = await import('#course/pack/markdown/glossary.ts');
  return new Glossary(course.current.glossary(topic));
}

/** VS Code asks before it opens an address that the user hasn't trusted. */
async function openExternal(vscode: VsCode, url: string): Promise<void> {
  const uri = vscode.Uri.parse(url, true);
  if (uri.scheme !== 'https')
    throw new UserError(vscode.l10n.t('Only https addresses can be opened, and "{0}" isn\'t one.', url));
  await vscode.env.openExternal(uri);
}
