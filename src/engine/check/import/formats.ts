/** The formats of history files, and how to detect them. */
import { TextError } from './errors.ts';
import { sortByTime, type HistoryEvent } from './events.ts';
import type { PassOver } from './fields.ts';
import { isLogLine, splitLines, readLog } from './jepsen-log.ts';
import { createLocator } from './json.ts';
import { readMaps } from './jepsen-maps.ts';
import { readJson } from './records.ts';

export const HISTORY_FORMATS = ['edn', 'jepsen-log', 'json'] as const;
export type HistoryFormat = (typeof HISTORY_FORMATS)[number];

export interface ReadOptions {
  /** The file's format. If it is omitted, it is detected from the text. */
  readonly format?: HistoryFormat;
}

export interface ReadEvents {
  readonly format: HistoryFormat;
  /** The events, in the order in which they happened. */
  readonly events: readonly HistoryEvent[];
  /** The field by which the events were sorted, if the file has them in another order. */
  readonly reorderedBy: 'index' | 'time' | undefined;
  /** How many items of each kind aren't client operations: faults of the nemesis, comments, other log lines. */
  readonly passedOver: ReadonlyMap<string, number>;
}

const READERS: Readonly<Record<HistoryFormat, (text: string, passOver: PassOver) => HistoryEvent[]>> = {
  edn: readMaps,
  'jepsen-log': readLog,
  json: readJson,
};

/**
 * Reads the events of a text: EDN operation maps (jepsen-maps.ts), Jepsen's log lines (jepsen-log.ts) or JSON
 * (records.ts). Events are in file order unless their indexes say otherwise.
 * @throws TextError with line and column
 */
export function readEvents(text: string, options: ReadOptions = {}): ReadEvents {
  const passedOver = new Map<string, number>();
  const passOver: PassOver = (what, count = 1) => {
    if (count > 0) passedOver.set(what, (passedOver.get(what) ?? 0) + count);
  };
  const untitled = withoutTitle(undoTypesetting(text), passOver);
  const format = options.format ?? detectFormat(untitled);
  return { format, ...sortEvents(READERS[format](untitled, passOver), format), passedOver };
}

/** Matches a one-line string in straight or curly quotes, or a non-breaking space. */
const TYPESET = /"[^"\\\n]*(?:\\.[^"\\\n]*)*"|[“”„]([^“”"\n]*)[“”"]|[\u00A0\u202F]/g;

/** Undoes the line ends, code fences and quotes of word processors and chats. Strings in straight quotes keep their content. */
function undoTypesetting(pasted: string): string {
  const text = pasted.replace(/\r(?!\n)/g, '\n').replace(/^```\w*$/gm, '');
  if (!/[“”„\u00A0\u202F]/.test(text)) return text;
  return text.replace(TYPESET, (found, content?: string) =>
    content !== undefined ? `"${content}"` : found.length === 1 ? ' ' : found,
  );
}

function sortEvents(
  events: readonly HistoryEvent[],
  format: HistoryFormat,
): Pick<ReadEvents, 'events' | 'reorderedBy'> {
  const isDescending = (by: 'index' | 'time') =>
    events.every((event) => event[by] !== undefined) &&
    events.some((event, at) => at > 0 && event[by]! < events[at - 1]![by]!);
  const areIndexed = events.some(({ index }) => index !== undefined);
  if (areIndexed && isDescending('index') && new Set(events.map(({ index }) => index)).size === events.length) {
    return { events: events.toSorted((one, other) => one.index! - other.index!), reorderedBy: 'index' };
  }
  // Jepsen's times are slightly off from the order of events, so file order wins. Other tools that write JSON list one
  // client after another, and only the times give the order.
  if (format === 'json' && !areIndexed && isDescending('time'))
    return { events: sortByTime(events), reorderedBy: 'time' };
  return { events, reorderedBy: undefined };
}

/** Matches the beginning of the operations: a map or an object, after an optional bracket and tag. */
const BEGINNING = /(?:[[(]\s*)?(?:#[\w.]+\s*)?\{\s*(?::[a-z]|"[^"\\\n]{0,99}"\s*:)/;

/** Blanks out a title, a prompt or a definition before the first operation. Positions in the text stay the same. */
function withoutTitle(text: string, passOver: PassOver): string {
  const first = BEGINNING.exec(text);
  const title = text.slice(0, first?.index ?? 0);
  if (!first || /^\s*[[{]/.test(title) || title.trim() === '') return text;
  let lines = 0;
  for (const { content } of splitLines(title)) if (!/^\s*($|;|#_)/.test(content)) lines++;
  if (lines === 0) return text;
  for (const { content } of splitLines(text)) if (isLogLine(content)) return text;
  passOver('lines before the first operation', lines);
  const last = title.lastIndexOf('\n');
  return (
    '\n'.repeat(createLocator(title)(title.length).line - 1) +
    ' '.repeat(title.length - last - 1) +
    text.slice(first.index)
  );
}

/**
 * Detects the format of a history.
 * @throws TextError for an empty text
 */
function detectFormat(text: string): HistoryFormat {
  const start = text.slice(lengthOfAsides(text));
  if (start === '') throw new TextError({ line: 1, column: 1 }, 'there is nothing here.');
  if (/^\[?\s*\{\s*(("[^"\\\n]{0,99}"|['‘]?\w{1,99}['’]?)\s*:|\})/.test(start)) return 'json';
  const first = start.slice(0, start.search(/\r?\n|$/));
  return /^(\{|#|[[(]\s*([{#;\])]|$))/.test(start) && !isLogLine(first) ? 'edn' : 'jepsen-log';
}

/**
 * The length of the white space and comments at the start of a text. One regular expression for all of it would run out
 * of memory if there are many.
 */
function lengthOfAsides(text: string): number {
  const aside = /\s+|;.*/y;
  let length = 0;
  while (aside.test(text)) length = aside.lastIndex;
  return length;
}
