/**
 * Answers that the learner has entered but not submitted, by question. They survive switching to another question and
 * reloading the window. They are kept in the page's layout, except for a written answer that the extension stores itself.
 */
import { effect, signal, untracked, type Signal } from '@preact/signals';
import * as v from 'valibot';
import type { QuestionView } from '#shared/contract/course/questions.ts';
import { createLookSignals, type LookSignals, type Memory } from '../kit/panel/memory.ts';

export type Marks = readonly (boolean | null)[];

export interface AnswerDraft {
  readonly chosen: Signal<readonly number[]>;
  /** The options in their present order. */
  readonly order: Signal<readonly number[]>;
  readonly text: Signal<string>;
  /** The numbers that go with the text, as typed. */
  readonly numbers: Signal<readonly string[]>;
  /** The flowchart beside the text. */
  readonly design: Signal<string>;
  /** For each point of the rubric, whether the answer covers it; null until it is marked. */
  readonly marks: Signal<Marks>;
  /** The marks that were recorded last; null before that. */
  readonly recorded: Signal<Marks | null>;
  /** How many follow-ups the learner is past. */
  readonly followUps: Signal<number>;
  /** The replies that were typed on this page, by the index of the follow-up. The extension stores them. */
  readonly replies: Signal<Readonly<Record<number, string>>>;
}

type KeepWritten = (draft: { readonly id: string; readonly text: string; readonly design: string }) => void;

const index = v.pipe(v.number(), v.integer(), v.minValue(0));
const numbers = v.array(index);
const Look = v.object({
  drafts: v.optional(
    v.record(
      v.string(),
      v.object({
        chosen: numbers,
        order: numbers,
        text: v.string(),
        numbers: v.optional(v.array(v.string()), []),
        design: v.optional(v.string()),
        // Earlier versions kept the index of a sentence.
        marks: v.optional(
          v.array(
            v.nullable(
              v.union([
                v.boolean(),
                v.pipe(
                  index,
                  v.transform(() => true),
                ),
              ]),
            ),
          ),
          [],
        ),
      }),
    ),
    {},
  ),
  tab: v.optional(v.string()),
  pastSearch: v.optional(v.number()),
});

export class Drafts {
  /** The tab that is open on the page of a worked solution. */
  readonly tab: Signal<string | undefined>;
  /** The time of the last search for a follow-up after which the learner has chosen a tab. */
  readonly pastSearch: Signal<number | undefined>;
  private readonly drafts = new Map<string, AnswerDraft>();
  private readonly kept: LookSignals<v.InferOutput<typeof Look>>['drafts'];
  private readonly keepWritten: KeepWritten | undefined;

  /**
   * @param memory restores the entries of an earlier page
   * @param keepWritten stores each change of a written answer with its question
   */
  constructor(memory: Memory, keepWritten?: KeepWritten) {
    this.keepWritten = keepWritten;
    const { drafts, tab, pastSearch } = createLookSignals(Look, memory);
    this.kept = drafts;
    this.tab = tab!;
    this.pastSearch = pastSearch!;
  }

  /** The draft for a question. In a new one, options have the order in which they are shown. */
  of(question: {
    readonly id: string;
    readonly kind?: QuestionView['kind'];
    readonly options: readonly unknown[];
    readonly written: string;
    readonly design?: string;
  }): AnswerDraft {
    const known = this.drafts.get(question.id);
    if (known !== undefined) return known;
    const indexes = [...question.options.keys()];
    const kept = this.kept.peek()[question.id];
    // The question's options may have changed.
    const fits =
      kept !== undefined &&
      kept.order.length === indexes.length &&
      indexes.every((option) => kept.order.includes(option));
    const {
      chosen,
      order,
      text,
      numbers: typed,
      marks,
    } = fits ? kept : { chosen: [], order: indexes, text: question.written, numbers: [], marks: [] };
    const keepWritten = question.kind === 'short-answer' || question.kind === 'design' ? this.keepWritten : undefined;
    const draft = {
      chosen: signal<readonly number[]>(chosen),
      order: signal<readonly number[]>(order),
      text: signal(keepWritten ? question.written : text),
      numbers: signal<readonly string[]>(typed),
      design: signal((fits && !keepWritten ? kept.design : undefined) ?? question.design ?? ''),
      marks: signal<Marks>(marks),
      followUps: signal(0),
      replies: signal({}),
      recorded: signal<Marks | null>(null),
    };
    this.drafts.set(question.id, draft);
    this.keep(question.id, draft, keepWritten);
    return draft;
  }

  /** A text that is no question's answer by itself. */
  textOf(id: string): Signal<string> {
    return this.of({ id, options: [], written: '' }).text;
  }

  /** The first text that an earlier page has left under a matching id; empty if there is none. */
  findText(matches: (id: string) => boolean): string {
    return Object.entries(this.kept.peek()).find(([id, { text }]) => matches(id) && text !== '')?.[1].text ?? '';
  }

  private keep(id: string, draft: AnswerDraft, keepWritten: KeepWritten | undefined): void {
    const readWritten = () => ({ text: draft.text.value, design: draft.design.value });
    const readEntered = () => ({
      chosen: [...draft.chosen.value],
      order: [...draft.order.value],
      numbers: [...draft.numbers.value],
      marks: [...draft.marks.value],
      ...readWritten(),
    });
    if (keepWritten) onChange(readWritten, (written) => keepWritten({ id, ...written }));
    onChange(readEntered, (entered) => {
      this.kept.value = { ...this.kept.peek(), [id]: keepWritten ? { ...entered, text: '', design: '' } : entered };
    });
  }

  /**
   * Prepares a draft for another attempt. Choices start over; an order and a text continue from their present state.
   */
  startOver(draft: AnswerDraft): void {
    draft.chosen.value = [];
    draft.marks.value = [];
    draft.followUps.value = 0;
    draft.replies.value = {};
  }
}

/** Reports each later value of some signals, but not their present one. */
function onChange<Value>(read: () => Value, report: (value: Value) => void): void {
  let isAsItWas = true;
  effect(() => {
    const value = read();
    if (!isAsItWas) untracked(() => report(value));
    isAsItWas = false;
  });
}

/** The same members with `member` added, or removed if it was among them. */
export function toggleMember(members: readonly number[], member: number): readonly number[] {
  return members.includes(member) ? members.filter((other) => other !== member) : [...members, member];
}
