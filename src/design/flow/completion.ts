/** What can be typed next in a flow's block of comments. */
import { ACTIONS, FLOW_FAULTS, RULES, TRIGGERS, type Action } from '../../shared/contract/flow.ts';
import { flowBlocksIn } from '../drawing/reading/flow-blocks.ts';
import { readDesign } from '../drawing/reading/read-design.ts';
import { Boxes } from './boxes.ts';
import { FLAG_NAMES, isEffectLine, isFaultsLine } from './effect-text.ts';
import { readFlow, SEPARATOR } from './flow-text.ts';
import { compileBlock, hasStatements } from './runnable.ts';
import { wordsFor } from './snippets.ts';
import { formatHeading, likelyHeading, type Names } from './step-text.ts';
import { OPTION_MEANINGS, subjectsFor, TRIGGER_MEANINGS, VOCABULARY } from './vocabulary.ts';

export interface Completion {
  readonly text: string;
  readonly meaning: string;
  /** How many characters before the cursor it replaces. */
  readonly replaces: number;
}

type Phrase = Omit<Completion, 'replaces'>;

/**
 * The completions at a position in a flow.
 * @param line and `column` are the cursor's, from 0
 */
export function completionsAt(text: string, line: number, column: number): readonly Completion[] {
  const lines = text.split('\n');
  const lineOf = (offset: number): number => text.slice(0, offset).split('\n').length - 1;
  const block = flowBlocksIn(text).find(({ firstLine, end }) => firstLine < line && line < lineOf(end));
  const typed = /^\s*%%\s*(.*)$/.exec(lines[line]?.slice(0, column) ?? '')?.[1];
  if (!block || typed === undefined || typed.startsWith('#')) return [];
  if (isEffectLine(typed)) return matching(valuesFor(typed), typed.split(/[:,]/).at(-1)!.trimStart());
  const reading = readDesign(text);
  if (!reading.isDesign) return [];
  const boxes = new Boxes(reading);
  const names = { boxes, effect: readFlow(block, boxes).effect };
  if (hasStatements(block, names.effect, boxes))
    return matching(wordsFor(compileBlock(block, boxes, names.effect).assembly).map(plain), /:?\w*$/.exec(typed)![0]);
  const part = typed.split(SEPARATOR).at(-1)!.split(/:\s+/).at(-1)!;
  const action = ACTIONS.findLast((each) => part.toLowerCase().startsWith(`${each.toLowerCase()} `));
  const rest = action ? continuationsOf(action, part.slice(action.length + 1), names) : [];
  return [...rest, ...matching(beginningsFor(names), part)];
}

function matching(phrases: readonly Phrase[], typed: string): readonly Completion[] {
  const fits = ({ text }: Phrase): boolean => text.toLowerCase().startsWith(typed.toLowerCase());
  return phrases.filter(fits).map((phrase) => ({ ...phrase, replaces: typed.length }));
}

const plain = (text: string): Phrase => ({ text, meaning: '' });

function valuesFor(line: string): readonly Phrase[] {
  if (isFaultsLine(line)) return FLOW_FAULTS.map(plain);
  if (/^record /i.test(line)) return (line.includes(',') ? FLAG_NAMES : RULES).map(plain);
  return /^effect /i.test(line) ? ['exactly once', 'at least once', 'at most once', 'without keys'].map(plain) : [];
}

function beginningsFor({ boxes }: Names): readonly Phrase[] {
  return [
    ...ACTIONS.map((action) => ({ text: action, meaning: VOCABULARY[action].meaning })),
    ...TRIGGERS.map((trigger) => ({
      text: formatHeading(likelyHeading(trigger, boxes)),
      meaning: TRIGGER_MEANINGS[trigger],
    })),
    ...['record', 'effect', 'event:', 'faults:'].map(plain),
  ];
}

/** A step goes on with its record, its box and its options, in that order. Each may be left out. */
function continuationsOf(action: Action, written: string, { boxes, effect }: Names): readonly Completion[] {
  const { preposition, options = [] } = VOCABULARY[action];
  const slots: (readonly Phrase[])[] = [
    subjectsFor(action, effect).map(plain),
    boxes.fitting(action).map(({ id }) => ({ text: `${preposition} ${id}`, meaning: boxes.label(id) })),
    ...options.map((option) => [{ text: option, meaning: OPTION_MEANINGS[option] }]),
  ];
  let [rest, open] = [written, slots];
  for (const [position, slot] of slots.entries()) {
    const chosen = slot.find(({ text }) => rest.toLowerCase().startsWith(`${text.toLowerCase()} `));
    if (chosen) [rest, open] = [rest.slice(chosen.text.length + 1), slots.slice(position + 1)];
  }
  return matching(open.flat(), rest);
}
