/** The marks for kinds of events. The shape identifies the kind; color only helps. */
import type { Ink } from './pen.ts';
import type { MarkShape } from './shapes.ts';

export interface EventMark {
  /** The mark's name in the legend. */
  readonly word: string;
  readonly shape: MarkShape;
  readonly ink: Ink;
  /** Whether it is drawn even if there are more events than pixels. */
  readonly outstanding: boolean;
  /** The event's role in the path of a message. Such events are drawn on the message's arrow. */
  readonly way: 'sends' | 'arrives' | 'lost' | null;
}

const mark = (word: string, shape: MarkShape, ink: Ink, outstanding = false): EventMark => ({
  word,
  shape,
  ink,
  outstanding,
  way: null,
});
const ofMessage = (word: string, way: EventMark['way'], shape: MarkShape, ink: Ink): EventMark => ({
  word,
  shape,
  ink,
  outstanding: false,
  way,
});

const FAULT = mark('fault or repair', 'bolt', 'red', true);
const NOTE = mark('note', 'diamond', 'purple');

/** The marks for the kinds of events, in the order of the legend. */
export const MARKS: readonly EventMark[] = [
  mark('start', 'triangle', 'green', true),
  mark('restart', 'triangle-hollow', 'green', true),
  mark('crash', 'cross', 'red', true),
  mark('pause', 'bars', 'amber', true),
  mark('resume', 'play', 'amber', true),
  mark('timer', 'clock', 'text'),
  mark('command', 'square', 'blue'),
  NOTE,
  mark('sync to disk', 'disk', 'muted'),
  FAULT,
  ofMessage('send', 'sends', 'dot', 'text'),
  ofMessage('delivery', 'arrives', 'dot', 'text'),
  ofMessage('loss', 'lost', 'cross', 'red'),
];

const codeOfWord = (word: string): number => MARKS.findIndex((each) => each.word === word);

/** Kinds of events that share another mark. All others count as faults. */
const WORDS: Readonly<Record<string, string>> = {
  sync: 'sync to disk',
  send: 'send',
  duplicate: 'send',
  deliver: 'delivery',
  lose: 'loss',
  blocked: 'loss',
  refused: 'loss',
  drop: 'loss',
};

/** The index in `MARKS` for a kind of event. */
export function markCodeOf(kind: string): number {
  const code = codeOfWord(WORDS[kind] ?? kind);
  return code < 0 ? MARKS.indexOf(FAULT) : code;
}

export function isNote(code: number): boolean {
  return MARKS[code] === NOTE;
}
