/**
 * Removes what is left of a deleted round outside its own record: the final state of its panel, what was typed into that
 * panel before the next round began there, and its gaps, whose sentences later rounds have recalled.
 */
import * as v from 'valibot';
import { RecalledGap } from '#course/interview/talk/feedback.ts';
import type { Disposable } from '../disposables.ts';
import type { InterviewSubject } from '../panels/questions/subject.ts';
import { deleteVersion, keepVersion, storedVersionsOf } from './earlier-versions.ts';
import { Json } from './json.ts';
import { listRoundCopies } from './legacy/index.ts';
import { covers } from './passages.ts';
import { parseTextId, readText, TEXT_KINDS, type TextRef, type TextStores } from './texts.ts';

export interface InterviewPanels {
  readonly opened: readonly { readonly subject: InterviewSubject; readonly content: { restoreData(): unknown } }[];
  panelFor(subject: InterviewSubject): Disposable | undefined;
}

type IsDeleted = (at: number | string) => boolean;

const Panel = v.object({ saved: v.object({ set: v.object({ since: v.number() }) }) });
const FinishedPanel = v.object({ finished: Panel });

const isInterview = ({ key }: TextRef): boolean => /^interview[/ ]/u.test(key);

/** @param deleted the rounds' keys. An answer that is a copy from a round is only found while that round is stored */
export async function forgetRounds(
  stores: TextStores,
  interviews: InterviewPanels,
  deleted: readonly string[],
): Promise<void> {
  const isDeleted: IsDeleted = (at) => deleted.includes(`interview/${at}`);
  // An open panel would store it all again. Closing it saves its work.
  for (const { subject, content } of interviews.opened) {
    const states = [{ saved: content.restoreData() }, stores.drafts.get(`interview ${JSON.stringify(subject)}`)];
    if (states.some((state) => clean(state, isDeleted) !== state)) interviews.panelFor(subject)?.dispose();
  }
  const copies = deleted.flatMap((key) => listRoundCopies(stores, stores.answers.get(key)));
  const texts = TEXT_KINDS.flatMap((kind) => stores[kind].keys().map((key) => ({ kind, key })));
  const versioned = stores.earlierVersions.keys().flatMap((id) => parseTextId(id) ?? []);
  const isOther = (text: TextRef): boolean => isInterview(text) && !deleted.includes(text.key);
  await Promise.all([
    ...copies.map((key) => stores.answers.update(key, undefined)),
    ...versioned.filter(isOther).map((text) => cleanVersions(stores, text, isDeleted)),
  ]);
  await Promise.all(texts.filter(isOther).map((text) => cleanText(stores, text, isDeleted)));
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
  // A finished round is stored as JSON text.
  const plain = typeof data === 'string' ? v.safeParse(Json, data).output : data;
  const cleaned = JSON.stringify(plain, (key, value: unknown) => {
    if (['recalled', 'repaired', 'repeats'].includes(key) && v.is(v.array(v.unknown()), value))
      return value.filter(isKept);
    // The name of a page's field begins with the time of its round.
    return key.includes('/') && isDeleted(key.slice(0, key.indexOf('/'))) ? undefined : value;
  });
  if (cleaned === JSON.stringify(plain)) return data;
  return typeof data === 'string' ? cleaned : JSON.parse(cleaned);
}
