/** Panels in which authors see their work as learners do. Nothing they do there changes their own progress. */
import * as v from 'valibot';
import type { LessonLink } from '#shared/contract/course/lesson.ts';
import type { PanelContract } from '#shared/contract/messaging/protocol.ts';
import type { ItemKey } from '#course/progress/progress.ts';
import { Catalog } from '../course/catalog.ts';
import type { CourseService, CourseView } from '../course/course-service.ts';
import { nextStep } from '#course/progress/next-step.ts';
import { DAY_IS_DONE } from '#shared/contract/course/next-step.ts';
import { commandTo } from '../course/item-commands.ts';
import type { NextStep } from '../course/next-step.ts';
import { ProgressService, type SyncedMemento } from '../course/progress-service.ts';
import { writingInMemory, type WrittenAnswers } from '../course/written-answers.ts';
import type { Documents } from '../storage/documents.ts';
import type { VsCode } from '../host.ts';
import type { PanelKind } from './content.ts';
import type { PanelManager } from './manager.ts';

export interface Preview<Subject> {
  readonly preview: Subject;
}

export type Previewable<Subject> = Subject | Preview<Subject>;

/**
 * Extends a kind of panel so that it also opens previews.
 * @param preview the same kind of panel, with the progress of previews
 */
export function previewable<C extends PanelContract, Subject extends object>(
  own: PanelKind<C, Subject>,
  preview: PanelKind<C, Subject>,
): PanelKind<C, Previewable<Subject>> {
  return {
    ...own,
    subject: v.union([v.object({ preview: own.subject }), own.subject]),
    open: (subject, saved, webview) =>
      isPreview(subject) ? preview.open(subject.preview, saved, webview) : own.open(subject, saved, webview),
  };
}

export function isPreview<Subject extends object>(subject: Previewable<Subject>): subject is Preview<Subject> {
  return 'preview' in subject;
}

type Panels<C extends PanelContract, Subject> = Pick<PanelManager<C, Subject>, 'opened' | 'onDidChange' | 'open'>;

/** Shows only the previews among the panels, under the subjects that they preview. */
export function onlyPreviews<C extends PanelContract, Subject extends object>(
  panels: Panels<C, Previewable<Subject>>,
): Panels<C, Subject> {
  return {
    get opened() {
      return panels.opened.flatMap(({ subject, ...panel }) =>
        isPreview(subject) ? [{ ...panel, subject: subject.preview }] : [],
      );
    },
    onDidChange: panels.onDidChange,
    open: (subject, column, part) => panels.open({ preview: subject }, column, part),
  };
}

/** The course without the comments in authors' own packs, because the export removes them. */
export function courseOfPreviews(course: CourseView): CourseView {
  const stripped = new WeakMap<Catalog, Catalog>();
  let comments: typeof import('#authoring/publish/comments.ts') | undefined;
  const strip = (catalog: Catalog): Catalog => {
    if (comments && !stripped.has(catalog)) {
      const { withoutCommentsIn } = comments;
      const results = catalog.results.map((result) =>
        result.kind === 'loaded' && result.pack.origin.kind === 'folder' ? withoutCommentsIn(result) : result,
      );
      stripped.set(catalog, new Catalog(results));
    }
    return stripped.get(catalog) ?? catalog;
  };
  return {
    get current() {
      return strip(course.current);
    },
    // Every panel waits for this before it reads the current course.
    async catalog() {
      comments ??= await import('#authoring/publish/comments.ts');
      return strip(await course.catalog());
    },
    onDidChange: (listener, self, disposables) =>
      course.onDidChange((catalog) => void listener.call(self, strip(catalog)), undefined, disposables),
  };
}

const LINKS = {
  lesson: 'topic',
  simulation: 'simulation',
  exercise: 'exercise',
  question: 'questions',
} as const satisfies Record<ItemKey['kind'], LessonLink['kind']>;

/**
 * The learner of all previews, who begins like a new one, and is forgotten with the window.
 * @param follow opens a preview
 */
export function learnerOfPreviews(
  vscode: VsCode,
  course: Pick<CourseService, 'current'>,
  clock: () => number,
  follow: (link: LessonLink) => Promise<void>,
): {
  readonly progress: ProgressService;
  readonly written: WrittenAnswers;
  readonly documents: Documents;
  readonly next: Pick<NextStep, 'title' | 'open' | 'openItem' | 'taskWith' | 'listCheckOffers' | 'acceptCheckOffer'>;
} {
  const progress = new ProgressService(vscode, inMemory(), clock);
  // An author walks through the pack, whatever their own plan says.
  const nextItem = (): ItemKey | undefined =>
    nextStep(
      progress.current,
      course.current.topics.map(({ topic }) => topic),
    );
  const openItem = ({ kind, packId, topicId, itemId }: ItemKey): Promise<void> =>
    follow({ kind: LINKS[kind], target: `${packId}/${topicId}/${itemId}` });
  return {
    progress,
    ...writingInMemory(),
    next: {
      async title() {
        const item = nextItem();
        return item ? commandTo(vscode, course.current.topic(item)!.topic, item).title : DAY_IS_DONE;
      },
      async open() {
        const item = nextItem();
        if (item) await openItem(item);
        return null;
      },
      taskWith: async () => undefined,
      listCheckOffers: async () => [],
      acceptCheckOffer: async () => undefined,
      openItem,
    },
  };
}

function inMemory(): SyncedMemento {
  const values = new Map<string, unknown>();
  return {
    keys: () => [...values.keys()],
    get: <Value>(key: string, initial?: Value) => (values.get(key) as Value | undefined) ?? initial,
    update: async (key, value) => {
      values.delete(key);
      if (value !== undefined) values.set(key, value);
    },
    setKeysForSync: () => undefined,
  };
}
