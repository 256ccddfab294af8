/** A label and a field can state the same setting. These edits change both, so that the two never disagree. */
import type { SettingName } from '../../run/settings.ts';
import { withArrowLabel } from '../board/arrow-labels.ts';
import { phrasesIn, type FoundPhrase } from '../reading/label-phrases.ts';
import { parseFlowchart } from '../reading/parser.ts';
import { readDesign } from '../reading/read-design.ts';
import type { NumberReading } from '../reading/reading.ts';
import { namesIn, type PhraseSubject } from '../reading/statements.ts';
import { formatPhrase, outOfRange, type Value } from '../reading/values.ts';
import type { CommentTarget } from './comment-edits.ts';
import { withLabel, withSetting } from './editing.ts';

export function findNumber(text: string, target: CommentTarget, name: SettingName): NumberReading | undefined {
  const { boxes, arrows } = readDesign(text);
  const owner =
    typeof target === 'string'
      ? boxes.find(({ id }) => id === target)
      : arrows.find(({ arrow }) => arrow?.from === target.from && arrow.to === target.to);
  return owner?.numbers.find((number) => number.name === name);
}

/** Changes a setting in the part of the label that states it, or else in a comment. */
export function withFieldValue(
  text: string,
  target: CommentTarget,
  name: SettingName,
  value: Value | undefined,
): string {
  const commented = withSetting(text, target, name, value);
  const parts = readLabel(text, target).split(', ');
  const index = parts.findIndex((part, at) => {
    const [phrase] = findPhrases(text, target, part);
    const isName = at === 0 && typeof target === 'string';
    return !isName && phrase?.words === part && namesIn(phrase.statement).join() === name;
  });
  if (index < 0) return commented;
  if (value === undefined) return relabel(commented, target, parts.toSpliced(index, 1).join(', '));
  // A count keeps its author's noun, as in "16 shards".
  const part = name === 'servers' ? parts[index]!.replace(/\d[\d,.]*k?/, String(value)) : formatPhrase(name, value);
  const relabeled = relabel(commented, target, parts.with(index, part).join(', '));
  const plain = withSetting(relabeled, target, name, undefined);
  return findNumber(plain, target, name)?.value === value ? plain : relabeled;
}

/** Changes a label. A comment would override a value that the label newly states, so that comment takes the value too. */
export function withStatingLabel(text: string, target: CommentTarget, label: string): string {
  const relabeled = relabel(text, target, label);
  const statedIn = (words: string): [SettingName, Value][] =>
    findPhrases(relabeled, target, words).flatMap(
      ({ statement }) => Object.entries(statement.stated) as [SettingName, Value][],
    );
  const earlier = new Map(statedIn(readLabel(text, target)));
  const overridden = statedIn(label).filter(([name, value]) => {
    const number = findNumber(relabeled, target, name);
    return earlier.get(name) !== value && number?.isStated && number.value !== value && !outOfRange(name, value);
  });
  return overridden.reduce((drawing, [name, value]) => withFieldValue(drawing, target, name, value), relabeled);
}

/** The label of a box, or of an arrow as it is drawn. It is empty if the drawing has neither. */
export function readLabel(text: string, target: CommentTarget): string {
  const { nodes, edges } = parseFlowchart(text);
  if (typeof target === 'string') return nodes.get(target)?.label ?? '';
  return edges.find(({ from, to }) => from === target.from && to === target.to)?.link.label ?? '';
}

export function relabel(text: string, target: CommentTarget, label: string): string {
  return typeof target === 'string'
    ? withLabel(text, target, label)
    : withArrowLabel(text, target.from, target.to, label);
}

function findPhrases(text: string, target: CommentTarget, words: string): readonly FoundPhrase<unknown>[] {
  const subject: PhraseSubject | undefined =
    typeof target === 'string' ? readDesign(text).boxes.find(({ id }) => id === target)?.kind : 'arrow';
  return subject ? phrasesIn(words, [{ subject }]).found : [];
}
