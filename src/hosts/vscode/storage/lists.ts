/** The learner's documents of each type, the oldest first. After the first time, listing them reads no file. */
import { PROJECTS, STORIES, type Project, type Story } from '#course/experience/work.ts';
import { listUnfinishedRounds } from '#course/interview/legacy/index.ts';
import { FORMER_ROUNDS } from '#course/interview/legacy/past/index.ts';
import { FINISHED_ROUNDS, isPersonalRound, withFormerRounds, type PastInterview } from '#course/interview/past.ts';
import type { Collection, Documents } from './documents.ts';

export function listFinishedRounds(documents: Documents): PastInterview[] {
  return withFormerRounds(listByAge(documents, FINISHED_ROUNDS), listByAge(documents, FORMER_ROUNDS));
}

/**
 * Whether a round's gaps may cite the learner's stories or project. Those of a round that is gone may, too.
 * @param at when the round began
 */
export function hasPersonalGaps(documents: Documents, at: number): boolean {
  const round = listFinishedRounds(documents).find((each) => each.at === at);
  return !round || isPersonalRound(round);
}

/** The behavioral rounds that an earlier version has left unfinished. */
export function listUnfinishedFormerRounds(documents: Documents): ReturnType<typeof listUnfinishedRounds> {
  return listUnfinishedRounds(listByAge(documents, FORMER_ROUNDS), documents.of(FINISHED_ROUNDS).keys());
}

export function listStories(documents: Documents): Story[] {
  return listByAge(documents, STORIES);
}

export function listProjects(documents: Documents): Project[] {
  return listByAge(documents, PROJECTS);
}

/** All that a plan needs of the documents. */
export function listWork(documents: Documents): { past: PastInterview[]; stories: Story[]; projects: Project[] } {
  return { past: listFinishedRounds(documents), stories: listStories(documents), projects: listProjects(documents) };
}

function listByAge<Value extends { readonly at: number }>(
  documents: Documents,
  collection: Collection<Value>,
): Value[] {
  return documents
    .of(collection)
    .list()
    .toSorted((one, other) => one.at - other.at);
}
