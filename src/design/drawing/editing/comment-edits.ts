/** Works out the text edits that state kinds and settings in a flowchart's comments and labels. */
import type { Kind } from '../../run/kinds.ts';
import { CALL_SETTINGS, type SettingName } from '../../run/settings.ts';
import { kindNamed, LEFT_OUT, type Comment } from '../reading/comments.ts';
import { countedBy, TIMES } from '../reading/label-phrases.ts';
import type { DrawingSource } from '../reading/source.ts';
import { idiomIn, settingsUsedBy } from '../reading/statements.ts';
import { formatPhrase, parsePhrase, type Value } from '../reading/values.ts';
import { itemsReplaced, type TextEdit } from './text-edits.ts';

export interface ArrowEnds {
  readonly from: string;
  readonly to: string;
}

/** The id of a box, or the ends of an arrow. */
export type CommentTarget = string | ArrowEnds;

/** A phrase that takes the place of the outdated items of a comment, or else follows them. */
export interface Replacement {
  readonly isOutdated: (item: string) => boolean;
  readonly phrase: string | undefined;
}

export interface CommentEdits {
  readonly edits: readonly TextEdit[];
  /** The lines to add at the end. */
  readonly lines: readonly string[];
}

export function isAbout(comment: Comment, target: CommentTarget): boolean {
  if (typeof target === 'string') return comment.about === 'box' && comment.id === target;
  return comment.about === 'arrow' && comment.from === target.from && comment.to === target.to;
}

/**
 * The edits that replace items in the comments about a box or an arrow.
 * @param names the names of one box or arrow. A new comment gets the first
 */
export function commentEdits(
  { text, comments }: DrawingSource,
  names: readonly [CommentTarget, ...CommentTarget[]],
  replacements: readonly Replacement[],
): CommentEdits {
  const own = comments.filter((comment) => names.some((name) => isAbout(comment, name)));
  const before = own.length > 0 ? own.map(({ items }) => items.map((item) => item.text)) : [[]];
  const after = replacements.reduce(withReplacement, before);
  if (own.length > 0)
    return { edits: own.flatMap((comment, at) => itemsReplaced(text, comment, after[at]!)), lines: [] };
  const [target] = names;
  const subject = typeof target === 'string' ? target : `${target.from} -> ${target.to}`;
  return { edits: [], lines: after[0]!.length > 0 ? [`%% ${subject}: ${after[0]!.join(', ')}`] : [] };
}

/** @param lists the items of each comment */
function withReplacement(lists: readonly string[][], { isOutdated, phrase }: Replacement): string[][] {
  const unplaced = phrase === undefined ? [] : [phrase];
  const replaced = lists.map((items) => items.flatMap((item) => (isOutdated(item) ? unplaced.splice(0) : item)));
  replaced.at(-1)!.push(...unplaced);
  return replaced;
}

/**
 * The replacement that states a box's kind in its comment. Without a kind, the box is left out. Settings that the new
 * kind doesn't have are outdated.
 */
export function kindReplacement(kind: Kind | undefined, former: Kind | undefined): Replacement {
  const used = kind ? settingsUsedBy(kind) : [];
  const isOutdated = (item: string): boolean => {
    if (kindNamed(item) !== undefined) return true;
    if (!kind || idiomIn(item, kind)) return false;
    const name = parsePhrase(item, used)?.name;
    return name === undefined ? former !== undefined && idiomIn(item, former) !== undefined : !used.includes(name);
  };
  return { isOutdated, phrase: kind?.replace(/-(?=\w+$)/, ' ') ?? LEFT_OUT };
}

/** A setting to change. Without a value, we assume the setting again. */
interface Setting {
  readonly setting: SettingName;
  readonly value: Value | undefined;
}

/** A count goes into a label that says "x8", so that the two don't contradict each other. The rest goes into comments. */
export function settingEdits(
  source: DrawingSource,
  id: string,
  kind: Kind | undefined,
  settings: readonly Setting[],
): { readonly edits: readonly TextEdit[]; readonly replacements: readonly Replacement[] } {
  const count = kind && settings.findLast(({ setting }) => setting === countedBy(kind).name);
  const edit = count && countEdit(source, id, kind, count.value);
  const replacements = settings.map(({ setting, value }) =>
    settingReplacement(kind, setting, edit && setting === count.setting ? undefined : value),
  );
  return { edits: edit ? [edit] : [], replacements };
}

/**
 * The replacement that states a setting in a comment, or removes it if there is no value.
 * @param kind undefined for an arrow
 */
export function settingReplacement(kind: Kind | undefined, name: SettingName, value: Value | undefined): Replacement {
  const used = kind ? settingsUsedBy(kind) : CALL_SETTINGS;
  const phrase = value === undefined ? undefined : formatPhrase(name, value);
  return {
    isOutdated: (item) => !kindNamed(item) && parsePhrase(item, used)?.name === name,
    phrase: kind === 'log' && name === 'servers' ? phrase?.replace('server', 'partition') : phrase,
  };
}

/** The edit that changes the count in a box's label, or undefined if the label has no count. */
function countEdit(
  { text, chart }: DrawingSource,
  id: string,
  kind: Kind,
  count: Value | undefined,
): TextEdit | undefined {
  const label = chart.nodes.get(id)!.mentions.findLast((mention) => mention.label)?.label;
  const times = label && TIMES.exec(text.slice(label.start, label.end));
  if (!times) return undefined;
  const before = text.slice(label.start, label.start + times.index);
  const after = text.slice(label.start + times.index + times[0].length, label.end);
  if (count !== undefined) return { ...label, text: before + (Number(count) + countedBy(kind).besides) + after };
  const uncounted = before.replace(/ ?[x×] ?$/i, '') + after.replace(/^ ?[x×] ?/i, '');
  return { ...label, text: uncounted.replace(/ ?\(\)/, '') || id };
}
