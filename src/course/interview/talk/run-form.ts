/** A walk-through, a load or an incident as a form: its questions, its paths and its mechanisms. */
import * as v from 'valibot';
import type { ChallengeMove } from '../../../shared/contract/challenge-step.ts';
import {
  SOMETHING_ELSE,
  type AppliedMechanism,
  type Approach,
  type ChallengeOption,
  type ChallengeSetup,
} from '../../../shared/contract/challenge.ts';
import { readDesign } from '../../../design/drawing/reading/read-design.ts';
import { hasNumber, numeralsIn } from '../evidence.ts';
import { tellDrawing } from './drawing.ts';
import { checkScope, hasScope, tellScopes } from './scopes.ts';
import { parseEntries, LooseText, unquoted, type Form } from './translation.ts';

const loose = v.optional(LooseText, '');
const Answer = v.object({ id: v.string(), value: loose, quote: loose });
const Path = v.object({ operation: v.string(), boxes: v.array(v.string()), quote: loose });
const Mechanism = v.object({ id: v.string(), box: loose, value: loose, quote: loose, scope: loose, basis: loose });

/** An entry of a reply: how the candidate sees it, and what it sets. */
interface Entry {
  readonly text: string;
  readonly quote: string;
  /** The entry's number as typed, if it has one. */
  readonly number?: string;
  readonly sets: ChallengeMove | AppliedMechanism;
  /** Whether the form has this entry already. */
  readonly isKnown: boolean;
}

/** Builds a run's form. Returns undefined if the challenge has nothing to set. */
export function formOfRun(shown: ChallengeSetup, approach: Approach, design: string): Form | undefined {
  const setup = { ...shown, mechanisms: shown.sayable ?? shown.mechanisms };
  const { questions, paths, mechanisms } = setup;
  if (questions.length + paths.length + mechanisms.length === 0) return undefined;
  const { boxes } = readDesign(design);
  return {
    task: formatTask(setup, approach, design),
    example: [
      questions.length > 0 && '"answers": [{"id": "…", "value": "…", "quote": "…"}]',
      paths.length > 0 && '"paths": [{"operation": "…", "boxes": ["…"], "quote": "…"}]',
      mechanisms.length > 0 && '"mechanisms": [{"id": "…", "box": "…", "value": "…", "quote": "…"}]',
    ]
      .filter(Boolean)
      .join(', '),
    read(reply, words) {
      const scoped = parseEntries(Mechanism, reply['mechanisms']).map((each) => ({
        each,
        gap: checkScope(each, setup, approach, words),
      }));
      const read = [
        ...parseEntries(Answer, reply['answers']).map((each) => readAnswer(each, setup)),
        ...parseEntries(Path, reply['paths']).map((each) => readPath(each, setup, boxes)),
        ...scoped.flatMap(({ each, gap }) => (gap ? [] : readMechanism(each, setup, approach))),
      ];
      const entries = read
        .filter((each) => typeof each !== 'string')
        .filter(({ isKnown }) => !isKnown)
        .map((entry) => ({ ...entry, quote: words.find(entry.quote) ?? '' }));
      const said = entries.filter(isSaid);
      const leftOut = entries.filter((entry) => !isSaid(entry)).map(({ text }) => text);
      const lines = said.map(({ text, quote }) => ({ text, quote }));
      return {
        question: scoped.find(({ gap }) => gap?.question)?.gap?.question,
        remark: scoped.find(({ gap }) => gap?.remark)?.gap?.remark,
        proposal: said.length > 0 ? { lines, leftOut, isCode: false, moves: movesOf(said, approach) } : undefined,
        problems: [...read.filter((each) => typeof each === 'string'), ...leftOut.map(unquoted)],
      };
    },
  };
}

function formatTask(setup: ChallengeSetup, approach: Approach, design: string): string {
  const { questions, paths, mechanisms } = setup;
  const among = (options: readonly ChallengeOption[]): string =>
    options.flatMap(({ id, label }) => (id === SOMETHING_ELSE ? [] : `"${id}" (${label})`)).join(', ');
  const other = ` Never take the closest one, or name any in "question". For another approach, write "${SOMETHING_ELSE}".`;
  const lists = {
    'Questions for "answers"': questions.map(({ id, text, kind, options, unit, answer }) => {
      const hasOther = kind === 'choice' && options.some((option) => option.id === SOMETHING_ELSE);
      const values =
        kind === 'number' ? `A number${unit ? ` in ${unit}` : ''}.` : `${among(options)}.${hasOther ? other : ''}`;
      return `${id}: ${text} ${values}${answer ? ` So far: "${answer.value}", so don't ask.` : ''}`;
    }),
    'Operations for "paths", each with the ids of the boxes that it passes so far': paths.map(
      ({ operation, path }) => `${operation}: ${path.join(', ')}`,
    ),
    'Mechanisms for "mechanisms"': mechanisms.map(({ id, label, where, boxes, unit }) => {
      const value = unit === undefined ? '' : ` "value" is a number in ${unit}.`;
      return `${id}: ${label}. ${where} ${boxes.map((box) => box.id).join(', ')}.${value}${hasScope(id) ? ` ${tellScopes(setup)}` : ''}`;
    }),
    'The mechanisms that they have so far': approach.mechanisms.map(
      ({ mechanism, box, value = '' }) => `${mechanism} at ${box} ${value}`,
    ),
  };
  return [
    `# The candidate's drawing\n\n${tellDrawing(design)}`,
    `# The situation\n\n${setup.situation}`,
    ...Object.entries(lists)
      .filter(([, items]) => items.length > 0)
      .map(([heading, items]) => [`# ${heading}\n`, ...items.map((item) => `- ${item}`)].join('\n')),
    'Fill in only what the candidate has said, whether or not it would help here. Most entries usually stay out. A number has to be in its quote: leave "value" empty if they named none, and ask for it. If a question has no answer so far, ask it.',
  ].join('\n\n');
}

/** @returns the entry, or what is wrong with it */
function readAnswer({ id, value, quote }: v.InferOutput<typeof Answer>, { questions }: ChallengeSetup): Entry | string {
  const question = questions.find((each) => each.id === id);
  if (!question) return `There is no question "${id}".`;
  const common = {
    quote,
    sets: { kind: 'answer', question: id, value },
    isKnown: question.answer?.value === value,
  } as const;
  // What follows the question mark tells how to use the form.
  const asked = question.text.replace(/(?<=\?).*/u, '');
  if (question.kind === 'number') {
    const text = `${asked} ${withUnit(value, question.unit)}`;
    return { ...common, text, number: value, isKnown: common.isKnown || value === '' };
  }
  const option = question.options.find((each) => each.id === value);
  return option ? { ...common, text: `${asked} ${option.label}` } : `"${value}" is no option of "${id}".`;
}

function readPath(
  { operation, boxes: path, quote }: v.InferOutput<typeof Path>,
  { paths }: ChallengeSetup,
  boxes: readonly ChallengeOption[],
): Entry | string {
  const shown = paths.find((each) => each.operation === operation);
  if (!shown) return `There is no operation "${operation}".`;
  const labels = path.map((id) => boxes.find((box) => box.id === id)?.label);
  if (labels.includes(undefined) || path.length < 2) return `The path of "${operation}" needs ids from the drawing.`;
  return {
    text: `${operation}: ${labels.join(' → ')}`,
    quote,
    sets: { kind: 'route', operation, path },
    isKnown: shown.path.join() === path.join(),
  };
}

function readMechanism(
  { id, box, value, quote }: v.InferOutput<typeof Mechanism>,
  { mechanisms }: ChallengeSetup,
  approach: Approach,
): Entry | string {
  const offer = mechanisms.find((each) => each.id === id);
  const place = offer?.boxes.find((each) => each.id === box);
  if (!offer || !place) return `The mechanism "${id}" isn't listed for "${box}".`;
  const number = offer.unit === undefined || value === '' ? undefined : value;
  const { operation } = offer;
  const amount = number === undefined ? '' : `: ${withUnit(number, offer.unit)}`;
  return {
    text: `${offer.label}${operation === undefined ? '' : ` for “${operation}”`}, ${offer.where.toLowerCase()} ${place.label}${amount}`,
    quote,
    ...(number !== undefined && { number }),
    sets: {
      mechanism: offer.id,
      box,
      ...(operation !== undefined && { operation }),
      ...(number !== undefined && { value: number }),
    },
    isKnown: approach.mechanisms.some((each) => each.mechanism === id && each.box === box && each.value === number),
  };
}

function withUnit(number: string, unit: string | undefined): string {
  return unit !== undefined && /\dk?$/u.test(number) ? `${number} ${unit}` : number;
}

/** A model must not choose a better number. One that is spelled out is left to the candidate's confirmation. */
function isSaid({ quote, number = '' }: Entry): boolean {
  const digitsOf = (text: string): string[] =>
    numeralsIn(text).map((each) => each.replaceAll(/\D/gu, '').replace(/0+$/u, ''));
  const [said, [used]] = [digitsOf(quote), digitsOf(number)];
  return quote !== '' && (used === undefined || (said.length === 0 ? hasNumber(quote) : said.includes(used)));
}

/** A mechanism replaces the same one on the same box. */
function movesOf(entries: readonly Entry[], approach: Approach): ChallengeMove[] {
  const moves = entries.flatMap(({ sets }) => ('kind' in sets ? [sets] : []));
  const added = entries.flatMap(({ sets }) => ('kind' in sets ? [] : [sets]));
  const kept = approach.mechanisms.filter(
    ({ mechanism, box }) => !added.some((each) => each.mechanism === mechanism && each.box === box),
  );
  return added.length === 0 ? moves : [...moves, { kind: 'apply', mechanisms: [...kept, ...added] }];
}
