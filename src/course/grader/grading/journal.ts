/** Records what a test does with the learner's code, to tell the story of a failure. */
import { listed } from '../../../shared/util/text.ts';
import type { UnsyncedWrite } from '../realm/life.ts';
import type { LocalEffect } from '../realm/machine.ts';
import type { Settled } from '../realm/task.ts';
import { CallbackRef, decode, MachineRef } from '../realm/wire.ts';
import type { CallEvent, Location, Story } from '../verdict.ts';
import { sequenceOfCalls, type Observed } from './call-sequence.ts';
import {
  subjectOf,
  type Answer,
  type CalledBack,
  type CreatedObject,
  type Entry,
  type JournalCall,
  type Reply,
} from './journal-entry.ts';
import { refrainAt } from './refrain.ts';
import { losing, shown, span, type PlaceOf } from './words.ts';

/** The most sentences of a story. The last ones matter most. */
const MAX_TOLD = 30;
const MAX_KEPT = 2_000;
/** The most crashes, notes and disturbances to tell from before those sentences. The cause is often among them. */
const MAX_CAUSES = 8;
/** The longest sequence of sentences whose repetition is noticed. */
const MAX_REFRAIN = 6;
/** The most callbacks to name in one sentence. Replaying a stream makes dozens. */
const MAX_EFFECTS = 6;
const GAP: Told = { text: '(Some steps are left out.)' };

const hasMachine = (values: readonly unknown[]): boolean => values.some((value) => value instanceof MachineRef);

/** A sentence of a story, with the export or method that it is about. */
interface Told {
  readonly text: string;
  readonly about?: string | undefined;
  /** Whether it stays in a story that is too long. */
  readonly isCause?: boolean;
}

export class Journal {
  private entries: Entry[] = [];
  /** Only the diagram has these. They would crowd out the story. */
  private observed: Observed[] = [];
  private created = new Map<string, number>();
  private readonly several = new Set<string>();
  private isWhole = true;
  /** How many entries were forgotten. */
  private dropped = 0;
  /** The object that has each function of the test, by the function's id; undefined if several have it. */
  private readonly holders = new Map<number, CreatedObject | undefined>();
  private readonly stressed = new Set<Entry | undefined>();
  private stressesNext = false;
  /** Whether the learner's code has the machine's store. */
  private hasStore = false;

  create(className: string, values: readonly unknown[]): CreatedObject {
    const ordinal = (this.created.get(className) ?? 0) + 1;
    this.created.set(className, ordinal);
    if (ordinal > 1) this.several.add(className);
    const object = { className, ordinal };
    this.hasStore ||= hasMachine(values);
    const parts = values.flatMap((value) => [value, ...Object.values(Object(value) as Record<string, unknown>)]);
    for (const part of parts)
      if (part instanceof CallbackRef) this.holders.set(part.id, this.holders.has(part.id) ? undefined : object);
    this.add({ kind: 'created', object, values });
    return object;
  }

  call(call: JournalCall): void {
    this.hasStore ||= hasMachine(call.values);
    this.add({ kind: 'called', call });
  }

  end(call: JournalCall, settled: Settled): void {
    this.add({ kind: 'ended', call, end: () => endOf(settled), isError: settled.kind === 'threw' });
  }

  /** A call returned something that stays in the learner's realm. */
  hold(call: JournalCall, held: unknown): void {
    const value = shown(held);
    this.add({ kind: 'ended', call, end: () => `returns ${value}` });
  }

  /** The learner's code calls a function of the test. */
  callBack(name: string, values: readonly unknown[], id = -1): CalledBack {
    const entry: CalledBack = { kind: 'called back', name, values, object: this.holders.get(id) };
    this.add(entry);
    return entry;
  }

  reply(to: CalledBack, reply: Reply): void {
    to.reply ??= { ...reply, position: this.dropped + this.entries.length };
  }

  observe(effect: LocalEffect): void {
    this.observed.push({ effect, position: this.dropped + this.entries.length });
    if (this.observed.length >= 2 * MAX_KEPT) this.observed = this.observed.slice(-MAX_KEPT);
  }

  /** Marks the last or the next entry as a disturbance, which the story tells however long ago it was. */
  stress(which: 'last' | 'next'): void {
    if (which === 'last') this.stressed.add(this.entries.at(-1));
    else this.stressesNext = true;
  }

  pass(milliseconds: number): void {
    if (milliseconds === 0) return;
    const last = this.entries.at(-1);
    if (last?.kind === 'passed') this.entries.pop();
    const total = milliseconds + (last?.kind === 'passed' ? last.milliseconds : 0);
    this.add({ kind: 'passed', milliseconds: Math.round(total * 1_000) / 1_000 });
  }

  /** @param lost undefined if nothing was ever written */
  crash(lost: readonly UnsyncedWrite[] | undefined): void {
    this.created = new Map();
    const what = `The machine crashes and restarts.${lost || !this.hasStore ? '' : ' Nothing was ever written to the store.'}`;
    this.add({ kind: 'crashed', what, lost: lost ?? [] });
  }

  note(text: string): void {
    this.add({ kind: 'noted', text });
  }

  /** Goes on with what another journal has recorded. */
  append(other: Journal): void {
    const shift = this.dropped + this.entries.length - other.dropped;
    for (const { effect, position } of other.observed) this.observed.push({ effect, position: position + shift });
    for (const entry of other.entries) {
      if (entry.kind === 'called back' && entry.reply)
        entry.reply = { ...entry.reply, position: entry.reply.position + shift };
      this.add(entry);
    }
  }

  /**
   * Undefined if nothing has happened.
   * @param placeOf finds the line of the learner's code that writes a key of the store
   * @param declarationOf finds an export or a method there
   */
  tell(placeOf: PlaceOf = () => undefined, declarationOf?: (name: string) => Location): Story | undefined {
    const all = folded(this.sentences(placeOf));
    if (all.length === 0) return undefined;
    const told = shortened(all);
    return {
      steps: told.map(({ text }) => text),
      ...(declarationOf && { places: told.map(({ about }) => (about === undefined ? null : declarationOf(about))) }),
      isWhole: this.isWhole && all.length <= MAX_TOLD,
    };
  }

  /** The last calls, for a sequence diagram. */
  calls(placeOf: PlaceOf, declarationOf: (name: string) => Location): readonly CallEvent[] {
    return sequenceOfCalls(
      this.entries,
      this.dropped,
      {
        nameOf: (object) => this.nameOf(object),
        sentenceOf: (entry) => this.sentence(entry, placeOf),
        declarationOf,
      },
      this.observed,
    );
  }

  private sentences(placeOf: PlaceOf): readonly Told[] {
    const { entries } = this;
    const told: Told[] = [];
    for (let position = 0; position < entries.length; position++) {
      const entry = entries[position]!;
      if (entry.kind !== 'called') {
        // Passing time matters only if something happens after it.
        if (entry.kind !== 'passed' || position < entries.length - 1)
          told.push({ text: this.sentence(entry, placeOf), about: subjectOf(entry), isCause: this.isCause(entry) });
        continue;
      }
      const effects: string[] = [];
      let isCause = this.isCause(entry);
      for (let next = entries[position + 1]; next?.kind === 'called back'; next = entries[position + 1]) {
        effects.push(callOf(next));
        isCause ||= this.isCause(next);
        position++;
      }
      const calls = effects.length > 0 ? ` calls ${listed(abridged(effects))}` : '';
      const next = entries[position + 1];
      const end = next?.kind === 'ended' && next.call === entry.call ? next.end() : undefined;
      if (end !== undefined) position++;
      const text =
        end === undefined
          ? `${this.wordsOf(entry.call)} begins${calls && ` and${calls}`}.`
          : `${this.wordsOf(entry.call)}${calls && `${calls} and`} ${end}.`;
      told.push({ text, about: subjectOf(entry), isCause });
    }
    return told;
  }

  private add(entry: Entry): void {
    this.entries.push(entry);
    if (this.stressesNext) this.stressed.add(entry);
    this.stressesNext = false;
    if (this.entries.length < 2 * MAX_KEPT) return;
    const causes = this.entries.slice(0, -MAX_KEPT).filter((each) => this.isCause(each));
    this.entries = [...causes.slice(-MAX_CAUSES), ...this.entries.slice(-MAX_KEPT)];
    this.dropped += 2 * MAX_KEPT - this.entries.length;
    this.isWhole = false;
  }

  private isCause(entry: Entry): boolean {
    return entry.kind === 'crashed' || entry.kind === 'noted' || this.stressed.has(entry);
  }

  private sentence(entry: Exclude<Entry, { kind: 'called' }>, placeOf: PlaceOf): string {
    switch (entry.kind) {
      case 'created':
        return `${this.nameOf(entry.object)} = new ${entry.object.className}(${listOf(entry.values)})`;
      case 'ended':
        return `${this.wordsOf(entry.call)} ${entry.end()}.`;
      case 'called back':
        return `Your code calls ${callOf(entry)}.`;
      case 'passed': {
        const time = span(entry.milliseconds);
        return `${time} ${time.startsWith('1 ') ? 'passes' : 'pass'}.`;
      }
      case 'crashed':
        return entry.what + losing(entry.lost, placeOf);
      case 'noted':
        return entry.text;
    }
  }

  private wordsOf({ object, name, values }: JournalCall): string {
    return `${object ? `${this.nameOf(object)}.` : ''}${name}(${listOf(values)})`;
  }

  /** The name that a variable for it would have. */
  private nameOf({ className, ordinal }: CreatedObject): string {
    return `${className.slice(0, 1).toLowerCase()}${className.slice(1)}${this.several.has(className) ? ordinal : ''}`;
  }
}

/** The last sentences, after the latest causes from before them. */
function shortened(sentences: readonly Told[]): readonly Told[] {
  const earlier = sentences.slice(0, -MAX_TOLD);
  const causes = [...earlier.keys()].filter((position) => earlier[position]!.isCause).slice(-MAX_CAUSES);
  return [
    ...causes.flatMap((position, index) =>
      (causes[index + 1] ?? earlier.length) === position + 1 ? [earlier[position]!] : [earlier[position]!, GAP],
    ),
    ...sentences.slice(-MAX_TOLD),
  ];
}

/** Tells repeated sequences once. */
function folded(sentences: readonly Told[]): readonly Told[] {
  const texts = sentences.map(({ text }) => text);
  const told: Told[] = [];
  for (let position = 0; position < sentences.length;) {
    const { length, times } = refrainAt(texts, position, MAX_REFRAIN);
    told.push(...sentences.slice(position, position + length));
    if (times > 1)
      told.push({
        text: `${length === 1 ? 'This happens' : `These ${length} things happen`} ${times} times in a row.`,
      });
    position += length * times;
  }
  return told;
}

function abridged(effects: readonly string[]): readonly string[] {
  if (effects.length <= MAX_EFFECTS) return effects;
  return [effects[0]!, `${effects.length - 2} more`, effects.at(-1)!];
}

function endOf(settled: Settled): string {
  if (settled.kind === 'threw') {
    const { name, message } = settled.error.thrown;
    // The sentence around it has its own period.
    return message === '' ? `throws ${name}` : `throws ${name}: ${message.replace(/\.$/, '')}`;
  }
  const value = decode(settled.text);
  return value === undefined ? 'returns' : `returns ${shown(value)}`;
}

/** The name is empty if the test's function has none. */
function callOf({ name, values, answer }: CalledBack): string {
  const end = answer ? ` (${answerOf(answer)})` : '';
  if (name !== '') return `${name}(${listOf(values)})${end}`;
  return `the function that it was given${values.length > 0 ? ` with ${listOf(values)}` : ''}${end}`;
}

function answerOf({ milliseconds, value, error }: Answer): string {
  const time = span(milliseconds);
  if (error !== undefined) return `fails after ${time}: ${error.replace(/\.$/, '')}`;
  return value === undefined ? `takes ${time}` : `returns ${shown(value)} after ${time}`;
}

function listOf(values: readonly unknown[]): string {
  return values.map(shown).join(', ');
}
