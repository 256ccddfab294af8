/**
 * Deletes rounds with all that they have left outside their own records: their results in the progress, the answers to
 * their gaps, the final state of their panels, and the sentences of their gaps, which later rounds have recalled.
 */
import * as v from 'valibot';
import { FORMER_ROUNDS } from '#course/interview/legacy/past/index.ts';
import { FINISHED_ROUNDS } from '#course/interview/past.ts';
import { RecalledGap } from '#course/interview/talk/feedback.ts';
import { isQuestionOf, withdrawRound } from '#course/interview/withdrawal.ts';
import type { ProgressService } from '../course/progress-service.ts';
import type { Disposable } from '../disposables.ts';
import type { InterviewSubject } from '../panels/questions/subject.ts';
import { deleteVersion, keepVersion, storedVersionsOf } from './earlier-versions.ts';
import { deleteGapAnswers } from './gap-answers.ts';
import { Json } from './json.ts';
import { listRoundCopies } from './legacy/index.ts';
import { listFinishedRounds } from './lists.ts';
import { covers } from './passages.ts';
import type { Storage } from './storage.ts';
import { readText, type TextRef, type TextStores, listTexts } from './texts.ts';

export interface InterviewPanels {
  readonly opened: readonly { readonly subject: InterviewSubject; readonly content: { restoreData(): unknown } }[];
  panelFor(subject: InterviewSubject): Disposable | undefined;
}

export interface DeletionServices {
  readonly storage: Storage;
  readonly progress: Pick<ProgressService, 'update'>;
}

type IsDeleted = (at: number | string) => boolean;

const Panel = v.object({ saved: v.object({ set: v.object({ since: v.number() }) }) });
const FinishedPanel = v.object({ finished: Panel });

/** @param times when each round began. It may be unreadable */
export async function deleteRounds(
  { storage, progress }: DeletionServices,
  interviews: InterviewPanels,
  times: readonly number[],
): Promise<void> {
  const { answers, documents } = storage;
  const all = listFinishedRounds(documents);
  const deleted = all
    .filter(({ at }) => times.includes(at))
    .map((round) => ({ round, changedAt: answers.changedAt(FINISHED_ROUNDS.keyOf(round.at)) }));
  const others = all.filter(({ at }) => !times.includes(at));
  const former = documents.of(FORMER_ROUNDS);
  const keys = times.map(FINISHED_ROUNDS.keyOf);
  // Nothing is awaited between closing the panels and deleting the records, so no one can open a round in between.
  await Promise.all([
    removeCopies(storage, interviews, keys),
    ...keys.map((key) => documents.of(FINISHED_ROUNDS).delete(key)),
    ...former.list().flatMap(({ at }) => (times.includes(at) ? former.delete(FORMER_ROUNDS.keyOf(at)) : [])),
    progress.update((before) =>
      deleted.reduce((current, { round, changedAt }) => withdrawRound(current, round, changedAt, others), before),
    ),
  ]);
  await deleteGapAnswers(storage, (question) => deleted.some(({ round }) => isQuestionOf(round, others, question)));
}

/** @param deleted the rounds' keys. An answer that is a copy from a round is only found while that round is stored */
async function removeCopies(stores: Storage, interviews: InterviewPanels, deleted: readonly string[]): Promise<void> {
  const isDeleted: IsDeleted = (at) => deleted.includes(`interview/${at}`);
  // An open panel would store it all again. Closing it saves its work.
  for (const { subject, content } of interviews.opened) {
    const states = [{ saved: content.restoreData() }, stores.drafts.get(`interview ${JSON.stringify(subject)}`)];
    const isAffected = isDeleted(subject.past ?? '') || states.some((state) => clean(state, isDeleted) !== state);
    if (isAffected) interviews.panelFor(subject)?.dispose();
  }
  const copies = deleted.flatMap((key) => listRoundCopies(stores, stores.answers.get(key)));
  const untouched = new Set([...deleted, ...stores.documents.of(FINISHED_ROUNDS).listUnreadable()]);
  const texts = listTexts(stores).filter(({ key }) => /^interview[/ ]/u.test(key) && !untouched.has(key));
  await Promise.all([
    ...copies.map((key) => stores.answers.update(key, undefined)),
    ...texts.map((text) => cleanVersions(stores, text, isDeleted)),
  ]);
  await Promise.all(texts.map((text) => cleanText(stores, text, isDeleted)));
}

async function cleanText(stores: TextStores, ref: TextRef, isDeleted: IsDeleted): Promise<void> {
  const before = readText(stores, ref);
  const value = clean(before?.value, isDeleted);
  if (!before || value === before.value) return;
  // Another computer still has the text as it was, and would send it back as an earlier version.
  await Promise.all([
    stores[ref.kind].update(ref.key, value),
    !covers({ ...ref, value }, before) && deleteVersion(stores, before),
  ]);
}

async function cleanVersions(stores: TextStores, ref: TextRef, isDeleted: IsDeleted): Promise<void> {
  for (const version of storedVersionsOf(stores, ref)) {
    const value = clean(version.value, isDeleted);
    if (value === version.value) continue;
    await deleteVersion(stores, version);
    await keepVersion(stores, { ...version, value });
  }
}

/** Returns the same value if it has nothing of the deleted rounds. */
function clean(data: unknown, isDeleted: IsDeleted): unknown {
  const panel = v.is(FinishedPanel, data) ? data.finished : data;
  // Without any state, a restored tab would fall back on the copy that VS Code has kept.
  if (v.is(Panel, panel) && isDeleted(panel.saved.set.since)) return { finished: {} };
  const isKept = (gap: unknown): boolean => !v.is(RecalledGap, gap) || !isDeleted(gap.at);
  // A finished round is stored as JSON text. Any other value comes out of the parser as it is.
  const plain = v.safeParse(Json, data).output;
  const cleaned = JSON.stringify(plain, (key, value: unknown) => {
    if (['recalled', 'repaired', 'repeats'].includes(key) && v.is(v.array(v.unknown()), value))
      return value.filter(isKept);
    // The name of a page's field begins with the time of its round.
    return key.includes('/') && isDeleted(key.slice(0, key.indexOf('/'))) ? undefined : value;
  });
  if (cleaned === JSON.stringify(plain)) return data;
  return typeof data === 'string' ? cleaned : JSON.parse(cleaned);
}
