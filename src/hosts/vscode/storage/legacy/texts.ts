/**
 * Through 0.11.0, an answer was stored under its question, in its attempt and in its page, and each copy had earlier
 * versions of its own. Equal copies merge, and each one that differs becomes a draft or an earlier version. Those
 * releases recorded no deletions, but left an empty text or a finished panel.
 */
import { dequal } from 'dequal/lite';
import * as v from 'valibot';
import { bareAttempt, StoredAttempt } from '../attempts.ts';
import { deletionOf, recordDeletion } from '../deletions.ts';
import { changeVersions, keepVersion, storedVersionsOf } from '../earlier-versions.ts';
import { Json } from '../json.ts';
import { FinishedWork, hasWords } from '../passages.ts';
import {
  attachmentKeyOf,
  ownerOf,
  parseTextId,
  readText,
  writeText,
  type Text,
  type TextRef,
  type TextStores,
} from '../texts.ts';
import { migrateQuestionPage } from './question-pages.ts';
import { isRoundCopy } from './round-copies.ts';

const PAGE_PREFIX = 'questions ';
const Page = v.looseObject({ saved: v.optional(v.unknown()), look: v.optional(v.unknown()) });

/** An answer's text and its drawing were written one after the other. */
const SAME_EDIT_MS = 5_000;

/** The stores have today's form as soon as this is called. It changes nothing that already has that form. */
export async function migrateTexts(stores: TextStores): Promise<void> {
  const answers = stores.answers.keys().map((key) => ({ kind: 'answers', key }) as const);
  const drafts = stores.drafts.keys().map((key) => ({ kind: 'drafts', key }) as const);
  const versioned = stores.earlierVersions.keys().flatMap((id) => parseTextId(id) ?? []);
  await Promise.all([
    ...answers.filter(isAttempt).map((each) => migrateAttempt(stores, ownerOf(each))),
    ...versioned.filter(isAttachment).map((each) => migrateAttachedVersions(stores, each)),
    ...versioned.filter(isPage).map((each) => migratePageVersions(stores, each)),
    ...drafts.filter(isPage).map((each) => migratePage(stores, each)),
    ...[...answers, ...drafts].filter((each) => !isAttachment(each)).map((each) => noteDeletion(stores, each)),
  ]);
}

const isAttachment = (text: TextRef): boolean => ownerOf(text).key !== text.key;
const isAttempt = (text: TextRef): boolean => text.key === attachmentKeyOf(ownerOf(text).key, 'attempt');
const isPage = ({ kind, key }: TextRef): boolean => kind === 'drafts' && key.startsWith(PAGE_PREFIX);

/** Takes the typed answer out of an attempt. Returns undefined if it has none. */
function splitAttempt(stored: unknown): { readonly value: string; readonly attempt: string } | undefined {
  const { success, output } = v.safeParse(StoredAttempt, stored);
  const value = success && output.answer.kind === 'text' && output.answer['text'];
  if (!success || typeof value !== 'string') return undefined;
  return { value, attempt: JSON.stringify({ ...output, answer: { kind: 'text' } }) };
}

async function migrateAttempt(stores: TextStores, answer: TextRef): Promise<void> {
  const { answers } = stores;
  const key = attachmentKeyOf(answer.key, 'attempt');
  const { value, attempt } = splitAttempt(answers.get(key)) ?? {};
  if (attempt === undefined) return;
  const attempted = { ...answer, value, attached: { attempt }, changedAt: answers.changedAt(key) };
  const written = { ...answer, value: answers.get(answer.key), changedAt: answers.changedAt(answer.key) };
  if (written.value === value) return answers.update(key, attempt, attempted.changedAt);
  const isCopy = written.value === undefined || isRoundCopy(stores, answer.key);
  if (isCopy || attempted.changedAt > written.changedAt)
    await Promise.all([!isCopy && keepVersion(stores, written), writeText(stores, attempted, attempted.changedAt)]);
  else
    await Promise.all([keepVersion(stores, attempted), answers.update(key, bareAttempt(attempt), attempted.changedAt)]);
}

async function migrateAttachedVersions(stores: TextStores, attachment: TextRef): Promise<void> {
  const answer = ownerOf(attachment);
  const toVersion = ({ value: stored, changedAt }: Text): Text => {
    if (isAttempt(attachment)) {
      const { value, attempt } = splitAttempt(stored) ?? {};
      return { ...answer, value, attached: { attempt }, changedAt };
    }
    const beside = storedVersionsOf(stores, answer).find((each) => Math.abs(each.changedAt - changedAt) < SAME_EDIT_MS);
    return {
      ...answer,
      value: (beside ?? readText(stores, answer))?.value,
      attached: { design: String(stored) },
      changedAt,
    };
  };
  await Promise.all([
    ...storedVersionsOf(stores, attachment).map((version) => keepVersion(stores, toVersion(version))),
    changeVersions(stores, attachment, () => []),
  ]);
}

async function migratePage(stores: TextStores, ref: TextRef): Promise<void> {
  const page = readText(stores, ref);
  if (!page) return;
  const { value, stored } = withoutAnswers(stores, page, false);
  await Promise.all([stored, !dequal(value, page.value) && writeText(stores, { ...page, value }, page.changedAt)]);
}

async function migratePageVersions(stores: TextStores, ref: TextRef): Promise<void> {
  const migrated = storedVersionsOf(stores, ref).map((page) => ({ page, ...withoutAnswers(stores, page, true) }));
  await Promise.all([
    ...migrated.map(({ stored }) => stored),
    changeVersions(stores, ref, () => migrated.map(({ page, value }) => ({ ...page, value })).filter(hasWords)),
  ]);
}

function withoutAnswers(
  stores: TextStores,
  text: Text,
  isPast: boolean,
): { value: unknown; stored?: Promise<unknown> | undefined } {
  const { key, value, changedAt } = text;
  if (v.is(FinishedWork, value)) {
    const { value: finished, stored } = withoutAnswers(stores, { ...text, value: value.finished }, true);
    return { value: { finished }, stored };
  }
  if (!v.is(Page, value)) return { value };
  const { page, stored } = migrateQuestionPage(stores, value, {
    subject: v.safeParse(Json, key.slice(PAGE_PREFIX.length)).output,
    changedAt,
    isPast,
    // The course isn't loaded yet. The other texts move when their page opens.
    isWritten: (question) => stores.answers.get(question) !== undefined,
  });
  return { value: page, stored };
}

async function noteDeletion(stores: TextStores, text: TextRef): Promise<void> {
  const store = stores[text.kind];
  const value = store.get(text.key);
  const isDeleted = text.kind === 'answers' ? readText(stores, text) === undefined : v.is(FinishedWork, value);
  if (isDeleted && store.damagedText?.(text.key) === undefined && deletionOf(stores, text).at === undefined)
    await recordDeletion(stores, text, { at: store.changedAt(text.key), versions: [] });
}
