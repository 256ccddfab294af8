/** Completion and snippets for a flow that is already written in shorthand. */
import type { Boxes } from '../boxes.ts';
import { matching, plain, type Completion, type Phrase } from '../phrases.ts';
import { toSnippets, type Snippets } from '../snippets.ts';
import { ACTIONS, TRIGGERS, type Action, type IntendedEffect } from '../../../shared/contract/flow.ts';
import { SEPARATOR } from './flow-text.ts';
import { formatHeading, likelyHeading, type Names } from './step-text.ts';
import { boxesFor, OPTION_MEANINGS, subjectsFor, TRIGGER_MEANINGS, VOCABULARY } from './vocabulary.ts';

export function shorthandCompletions(typed: string, names: Names): readonly Completion[] {
  const part = typed.split(SEPARATOR).at(-1)!.split(/:\s+/).at(-1)!;
  const action = ACTIONS.findLast((each) => part.toLowerCase().startsWith(`${each.toLowerCase()} `));
  const rest = action ? suggestContinuations(action, part.slice(action.length + 1), names) : [];
  return [...rest, ...matching(beginningsFor(names), part)];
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
function suggestContinuations(action: Action, written: string, { boxes, effect }: Names): readonly Completion[] {
  const { preposition, options = [] } = VOCABULARY[action];
  const slots: (readonly Phrase[])[] = [
    subjectsFor(action, effect).map(plain),
    boxesFor(action, boxes).map(({ id }) => ({ text: `${preposition} ${id}`, meaning: boxes.label(id) })),
    ...options.map((option) => [{ text: option, meaning: OPTION_MEANINGS[option] }]),
  ];
  let [rest, open] = [written, slots];
  for (const [index, slot] of slots.entries()) {
    const chosen = slot.find(({ text }) => rest.toLowerCase().startsWith(`${text.toLowerCase()} `));
    if (chosen) [rest, open] = [rest.slice(chosen.text.length + 1), slots.slice(index + 1)];
  }
  return matching(open.flat(), rest);
}

export function shorthandSnippetsFor({ records, calls }: IntendedEffect, boxes: Boxes): Snippets {
  const [record, closing, ordered, copied] = [
    records[0],
    records.find((each) => each.closes),
    records.find((each) => each.ordered),
    records.find((each) => each.copied),
  ];
  const [queue] = boxes.fitting('publish');
  return toSnippets({
    'read and check': record && `read ${record.name}\ncheck ${record.name}`,
    write: record && `write ${record.name}`,
    update: record && record.rule !== 'one per request' && `update ${record.name}`,
    transaction: 'begin\n…\ncommit',
    'claim ID': 'claim ID',
    number: ordered && `number ${ordered.name}`,
    copy: copied && `copy ${copied.name}`,
    call: calls[0] && `call ${calls[0].name}`,
    publish: queue && `publish to ${queue.id}`,
    consumer: queue && `consumer of ${queue.id}:`,
    closer: closing && `closer:\n…\nannounce ${closing.name}`,
    reply: 'reply',
  });
}
