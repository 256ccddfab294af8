/** One step or one handler's heading, from text and back to text. */
import {
  ACTIONS,
  STEP_OPTIONS,
  TRIGGERS,
  type Action,
  type Handler,
  type IntendedEffect,
  type FlowStep,
  type StepOption,
} from '../../../shared/contract/flow.ts';
import { UserError } from '../../../shared/util/user-error.ts';
import type { Boxes } from '../boxes.ts';
import { boxesFor, subjectsFor, VOCABULARY } from './vocabulary.ts';

export interface Names {
  readonly boxes: Boxes;
  readonly effect: IntendedEffect;
}

/** The verbs of all actions, the longest first, so that "copy if newer" isn't taken for "copy". */
const VERBS = ACTIONS.flatMap((action) =>
  [action, ...(VOCABULARY[action].synonyms ?? [])].map((verb) => ({ verb: verb.toLowerCase(), action })),
).toSorted((one, other) => other.verb.length - one.verb.length);

/** These qualifiers may also stand at the end: "read seat from db for update". */
const QUALIFIERS = [' for update', ' if unchanged', ' if newer'];

const OPTION_SYNONYMS: Readonly<Partial<Record<StepOption, readonly string[]>>> = {
  'with key': ['with idempotency key'],
  'with fencing token': ['with token'],
  'or retry': ['retry on conflict'],
  'or refuse': ['refuse on conflict'],
};

const PREPOSITION = /(?:^| )(?:from|to|into|in|at|on) /i;

/**
 * Parses one step of a flow.
 * @throws UserError if no step begins like that
 */
export function parseStep(written: string, service: string, names: Names): FlowStep {
  let rest = ` ${normalizeStep(written)} `;
  const taken = (phrase: string): boolean => {
    const at = rest.toLowerCase().indexOf(`${phrase.toLowerCase()} `);
    if (at >= 0) rest = rest.slice(0, at) + rest.slice(at + phrase.length);
    return at >= 0;
  };
  const options = STEP_OPTIONS.filter((option) =>
    [option, ...(OPTION_SYNONYMS[option] ?? [])].some((phrase) => taken(` ${phrase}`)),
  );
  const qualifier = QUALIFIERS.find(taken) ?? '';
  rest = rest.trim().replace(/^\S+/, (first) => first + qualifier);
  const found = VERBS.find(({ verb }) => `${rest.toLowerCase().replaceAll('-', ' ')} `.startsWith(`${verb} `));
  if (!found)
    throw new UserError(
      `"${written}" is no step.`,
      'Begin with a step such as read, check, write, update, call, publish or reply.',
    );
  const { action, verb } = found;
  // A compare-and-set refuses unless it retries, and people say so.
  const stated = options.filter((option) => action !== 'write if unchanged' || option !== 'or refuse');
  return { action, ...parseTargets(action, rest.slice(verb.length).trim(), service, names), options: stated };
}

/** Strips numbering, articles and punctuation. */
function normalizeStep(written: string): string {
  return written
    .replace(/^(?:\d+[.)]|[-*•])\s*/, '')
    .replace(/[(),"]|[.:;]\s*$/g, ' ')
    .replace(/\s(?:the|an?)(?=\s+\S)/g, '')
    .replace(/\s+/g, ' ')
    .trim();
}

/** What a step leaves out is the first record or call, and the likeliest box. */
function parseTargets(
  action: Action,
  rest: string,
  service: string,
  { boxes, effect }: Names,
): Pick<FlowStep, 'subject' | 'box'> {
  const entry = VOCABULARY[action];
  const known = [...effect.records, ...effect.calls].map(({ name }) => name);
  const subjectNamed = (name: string) => known.find((each) => each.toLowerCase() === name.toLowerCase());
  const split = PREPOSITION.exec(rest);
  const isOnlyBox = !split && entry.needs && !subjectNamed(rest) && (!entry.subject || boxes.named(rest));
  const subject = split ? rest.slice(0, split.index) : isOnlyBox ? '' : rest;
  const box = split ? rest.slice(split.index + split[0].length) : isOnlyBox ? rest : '';
  return {
    ...(entry.subject && { subject: subject ? (subjectNamed(subject) ?? subject) : subjectsFor(action, effect)[0] }),
    ...(entry.needs && { box: box ? (boxes.named(box)?.id ?? box) : boxesFor(action, boxes, service)[0]?.id }),
  };
}

export function formatStep({ action, subject, box, options }: FlowStep, nameOf = (id: string): string => id): string {
  const place = box === undefined ? [] : [VOCABULARY[action].preposition, nameOf(box)];
  return [action, subject, ...place, ...options].filter(Boolean).join(' ');
}

export type Heading = Omit<Handler, 'steps'>;

export function formatHeading({ trigger, source, service, isSingleWriter }: Heading): string {
  const words = [trigger, source && `of ${source}`, service && `on ${service}`].filter(Boolean).join(' ');
  return `${words}${isSingleWriter ? ', single writer' : ''}:`;
}

const HEADING = new RegExp(
  `^(${TRIGGERS.join('|')})(?: (?:of|for) (.+?))?(?: (?:on|in) (.+?))?( single writer)?$`,
  'i',
);

/**
 * Parses the heading of a handler. Undefined if the text is no heading. What it leaves out is filled in from the
 * arrows.
 */
export function parseHeading(written: string, boxes: Boxes): Heading | undefined {
  const [, word, source, service, singleWriter] = HEADING.exec(normalizeStep(written)) ?? [];
  const trigger = TRIGGERS.find((each) => each === word?.toLowerCase());
  const idOf = (name: string | undefined): string | undefined => name && (boxes.named(name)?.id ?? name);
  return trigger && { ...likelyHeading(trigger, boxes, idOf(source), idOf(service)), isSingleWriter: !!singleWriter };
}

export function likelyHeading(trigger: Handler['trigger'], boxes: Boxes, from?: string, on?: string): Heading {
  const services = boxes.all.filter(({ kind }) => ['service', 'worker', 'function', 'transcoder'].includes(kind));
  const entry = boxes.entries()[0]?.id;
  if (trigger === 'consumer') {
    const source = from ?? boxes.fitting('publish', entry)[0]?.id ?? '';
    const consumer = boxes.get(source) && boxes.reachedFrom(source).find((id) => services.some((box) => box.id === id));
    return { trigger, source, service: on ?? consumer ?? entry ?? '', isSingleWriter: false };
  }
  if (trigger === 'request' || trigger === 'reader')
    return { trigger, service: on ?? entry ?? '', isSingleWriter: false };
  const store = from ?? boxesFor('save ID', boxes, entry)[0]?.id ?? '';
  const background = services.findLast(({ id }) => id !== entry && boxes.reaches(id, store));
  const service = on ?? background?.id ?? entry ?? '';
  return { trigger, service, ...(trigger === 'reconciler' && { source: store }), isSingleWriter: false };
}
