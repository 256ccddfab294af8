/**
 * Finds the interviews that have to be deleted together with a system that the learner built. Through 0.9.0, a
 * candidate could defend that system in a design interview. Such an interview has a copy of the system's name, story and
 * drawing, which its answers and runs repeat, so it can only be deleted as a whole. The same holds for today's round
 * about the system, whose transcript and feedback describe it.
 */
import * as v from 'valibot';
import { PROJECTS, type Project } from '#course/experience/work.ts';
import type { VsCode } from '../host.ts';
import { deleteRounds, type DeletionServices, type InterviewPanels } from './deleted-rounds.ts';
import { changeVersions, versionsOf } from './earlier-versions.ts';
import { listFinishedRounds, listProjects } from './lists.ts';
import { FinishedWork } from './passages.ts';

/** The question that such an interview poses. No other question came with a drawing. */
const Posed = v.object({ prompt: v.string(), design: v.pipe(v.string(), v.nonEmpty()) });
type Posed = v.InferOutput<typeof Posed>;

export interface ProjectCopies {
  /** Says which interviews would go. It's empty if there are none. */
  readonly warning: string;
  remove(): Promise<void>;
}

/** @param at the id of the project */
export function findProjectCopies(
  services: DeletionServices & { readonly vscode: VsCode },
  interviews: InterviewPanels,
  at: number,
): ProjectCopies {
  const { vscode, storage: stores } = services;
  const { documents, drafts, closedPanels } = stores;
  const projects = listProjects(documents);
  const scoreOf = (posed: Posed, project: Project): number => {
    const earlier = versionsOf(stores, { kind: 'answers', key: PROJECTS.keyOf(project.at) });
    const versions = [project, ...earlier.flatMap(({ value }) => PROJECTS.read(String(value)) ?? [])];
    return Math.max(...versions.map((version) => countSharedParts(posed, version)));
  };
  // An interview doesn't have its project's id, and the project may have been edited since.
  const isCopy = (posed: Posed): boolean => {
    const scores = projects.map((project) => scoreOf(posed, project));
    const own = scores[projects.findIndex((project) => project.at === at)] ?? 0;
    return own > 0 && own === Math.max(...scores);
  };
  const hasCopy = (data: unknown): boolean => listPosed(data).some(isCopy) || isRoundAbout(data, at);
  const finished = listFinishedRounds(documents).flatMap((round) => (hasCopy(round) ? round.at : []));
  const listDrafts = (): string[] => drafts.keys().filter((key) => hasCopy(drafts.get(key)));
  const unfinished = listDrafts().filter((key) => !v.is(FinishedWork, drafts.get(key)));
  return {
    warning: warnOf(vscode, finished.length + unfinished.length),
    async remove() {
      // An open panel would store its copy again.
      for (const { subject } of interviews.opened) if (hasCopy(subject)) interviews.panelFor(subject)?.dispose();
      const closed = closedPanels.get('closedPanels')?.filter((each) => !hasCopy(each));
      await Promise.all([
        ...listDrafts().flatMap((key) => [
          drafts.update(key, undefined),
          changeVersions(stores, { kind: 'drafts', key }, () => []),
        ]),
        closedPanels.update('closedPanels', closed),
      ]);
      await deleteRounds(services, interviews, finished);
    },
  };
}

function warnOf({ l10n }: VsCode, count: number): string {
  if (count === 0) return '';
  return count === 1
    ? l10n.t('The interview in which you defended this system has a copy of it, and will be deleted too.')
    : l10n.t('The {0} interviews in which you defended this system have copies of it, and will be deleted too.', count);
}

/** The name, each paragraph of the story, and the drawing count as one part each. */
function countSharedParts({ prompt, design }: Posed, { texts }: Project): number {
  const { name = '', story = '', drawing = '' } = texts;
  const lines = new Set(prompt.split('\n').map((line) => line.trim()));
  const parts = [name, ...story.split('\n')].map((part) => part.trim());
  const shared = parts.filter((part) => part !== '' && lines.has(part));
  return shared.length + Number(drawing.trim() === design.trim());
}

/** Whether this is the subject of a round about the project, its draft, or the finished round. */
function isRoundAbout(data: unknown, project: number): boolean {
  const Subject = v.object({ project: v.literal(project) });
  const Panel = v.object({ conversation: Subject });
  const Draft = v.object({ saved: Panel });
  return v.is(v.union([Subject, Draft, v.object({ finished: Draft }), v.object({ panel: Panel })]), data);
}

/** Each release stored the question in other places: in a panel's subject, and in its set of questions. */
function listPosed(data: unknown): Posed[] {
  if (typeof data !== 'object' || data === null) return [];
  return Object.entries(data).flatMap(([key, each]) =>
    key === 'posed' && v.is(Posed, each) ? [each] : listPosed(each),
  );
}
