/**
 * Puts messages and changes of state into as few rows as possible. A broadcast shares a row, and so do equal replies
 * and what a message causes where it arrives. Each lifeline keeps the order of its own events.
 */
import type { Arrow, LaneState, Phrase } from '../../../../shared/contract/views/sequence.ts';
import { MILLISECOND, type Micros } from '../../../../engine/sim/time.ts';

/** The words on an arrow or on a lifeline. */
export interface Caption {
  /** A few words. Leave it out for a change of state that has only a remark. */
  readonly text?: string;
  readonly tone?: Phrase['tone'];
  /** What this step means, in a line across the picture. With the tone `bad`, it marks the damage. */
  readonly remark?: Phrase | undefined;
  /** Captions with the same pattern count as repetitions, such as "prepare #3" and "prepare #5". The text by default. */
  readonly pattern?: string;
  /** For a message that may be left out if there is too little room, such as an acknowledgment. */
  readonly isMinor?: boolean;
  /** For a change of state: how the lifeline continues until its next one. `up` by default. */
  readonly state?: LaneState;
}

export interface DraftRow {
  readonly id: number;
  readonly at: Micros;
  caption: Caption | null;
  arrows: Arrow[];
  /** By lane. */
  readonly marks: Map<number, Caption>;
  remark: Phrase | null;
  readonly repeatsFrom?: number;
}

/** A silence that a diagram mentions. Events that are this far apart never share a row. */
export const LONG_SILENCE = 500 * MILLISECOND;

/** How many rows up an event looks for one to share. */
const MAX_LOOKBACK = 6;

interface Flight {
  readonly arrow: Arrow;
  readonly caption: Caption;
  readonly row: DraftRow;
}

/** A sequence diagram under construction. Tell it what happens in order, with lanes by their positions. */
export class SequenceDraft {
  private readonly drafted: DraftRow[] = [];
  private readonly flights = new Map<number, Flight>();
  private now: Micros = 0;
  /** Where the present step has last drawn something. */
  private cursor: { readonly row: DraftRow; readonly lane: number } | null = null;

  get rows(): readonly DraftRow[] {
    return this.drafted.filter((row) => !isEmpty(row));
  }

  /** Begins a step: an event with all that it causes at the same node. */
  beginStep(at: Micros): void {
    this.now = at;
    this.cursor = null;
  }

  send(message: number, way: Pick<Arrow, 'from' | 'to' | 'arrivesAt'>, caption: Caption): void {
    const arrow: Arrow = { ...way, fate: 'in-flight', sentAt: this.now };
    const row = this.rowToLeaveIn(arrow, caption) ?? this.addRow();
    row.caption = caption;
    row.arrows.push(arrow);
    this.flights.set(message, { arrow, caption, row });
    this.cursor = { row, lane: arrow.from };
  }

  /** @param hasEffect whether the receiver does anything about it */
  deliver(message: number, hasEffect = true): void {
    const flight = this.flights.get(message);
    if (!flight) return;
    const row = this.rowToArriveIn(flight, hasEffect);
    flight.arrow.fate = 'arrived';
    this.cursor = { row, lane: flight.arrow.to };
    if (flight.caption.remark) this.remark(flight.caption.remark);
  }

  holdUp(message: number, fate: 'lost' | 'delayed'): void {
    const flight = this.flights.get(message);
    if (flight) flight.arrow.fate = fate;
  }

  mark(lane: number, caption: Caption): void {
    if (caption.text) {
      const row = this.rowToMark(lane, caption) ?? this.addRow();
      row.marks.set(lane, caption);
      this.cursor = { row, lane };
    }
    if (caption.remark) this.remark(caption.remark);
  }

  /** Replaces a mark if it is the last thing on its lane, and was made at this very time. @returns whether it was */
  amend(lane: number, before: Caption, after: Caption): boolean {
    const row = this.drafted.findLast((each) => touches(each, lane));
    if (row?.at !== this.now || row.marks.get(lane) !== before) return false;
    row.marks.set(lane, after);
    this.cursor = { row, lane };
    return true;
  }

  /** Writes a line across all lanes, under what the present step has drawn. */
  remark(remark: Phrase): void {
    const row = this.cursor?.row;
    if (row?.remark?.text === remark.text) return;
    (row && !row.remark ? row : this.addRow()).remark = remark;
  }

  private rowToLeaveIn(arrow: Arrow, caption: Caption): DraftRow | undefined {
    const last = this.drafted.at(-1);
    const justMarked =
      last?.marks.has(arrow.from) && last.arrows.length === 0 && this.isRecent(last) ? last : undefined;
    const own = this.cursor?.lane === arrow.from ? this.cursor.row : justMarked;
    if (own && !own.remark && (own.arrows.length === 0 || canJoin(own, arrow, caption))) return own;
    return this.rowsOpenTo(arrow.from).find((row) => canJoin(row, arrow, caption));
  }

  private rowToArriveIn({ arrow, caption, row }: Flight, hasEffect: boolean): DraftRow {
    const later = this.drafted.slice(row.id + 1);
    const isSlow = arrow.fate === 'delayed' || this.now - arrow.sentAt >= LONG_SILENCE;
    // The order of equal replies doesn't matter if the receiver ignores the late ones.
    const isSurplus = !hasEffect && row.arrows.some(({ to, fate }) => to === arrow.to && fate === 'arrived');
    const isOvertaken = row.marks.has(arrow.to) || later.some((each) => touches(each, arrow.to));
    if (!isSlow && (isSurplus || !isOvertaken)) return row;

    row.arrows = row.arrows.filter((each) => each !== arrow);
    if (isSlow || later.some((each) => touches(each, arrow.from))) arrow.leftIn = row.id;
    const last = this.drafted.at(-1)!;
    const fitsLast = last !== row && this.isRecent(last) && !last.marks.has(arrow.to) && canJoin(last, arrow, caption);
    const arrival = fitsLast ? last : this.addRow();
    arrival.caption = caption;
    arrival.arrows.push(arrow);
    return arrival;
  }

  private rowToMark(lane: number, { text }: Caption): DraftRow | undefined {
    if (this.cursor?.lane === lane && !this.cursor.row.marks.has(lane)) return this.cursor.row;
    return this.rowsOpenTo(lane).find(
      ({ at, marks }) => at === this.now && [...marks.values()].some((mark) => mark.text === text),
    );
  }

  /** The recent rows below everything that has happened on a lane. */
  private rowsOpenTo(lane: number): readonly DraftRow[] {
    const rows = this.drafted.slice(-MAX_LOOKBACK);
    return rows.slice(rows.findLastIndex((row) => touches(row, lane) || !this.isRecent(row)) + 1);
  }

  private isRecent({ at }: DraftRow): boolean {
    return this.now - at < LONG_SILENCE;
  }

  private addRow(): DraftRow {
    const row = emptyDraftRow(this.drafted.length, this.now);
    this.drafted.push(row);
    return row;
  }
}

export function emptyDraftRow(id: number, at: Micros): DraftRow {
  return { id, at, caption: null, arrows: [], marks: new Map(), remark: null };
}

function isEmpty({ arrows, marks, remark }: DraftRow): boolean {
  return arrows.length === 0 && marks.size === 0 && !remark;
}

/** Whether something happens on a lane in a row. A remark by itself, such as a partition, concerns all lanes. */
function touches({ arrows, marks, remark }: DraftRow, lane: number): boolean {
  if (arrows.length === 0 && marks.size === 0) return remark !== null;
  return marks.has(lane) || arrows.some(({ from, to, fate }) => from === lane || (to === lane && fate === 'arrived'));
}

/** Arrows on one line can only be told apart if they fan out from one lane, or into one. */
function canJoin({ arrows, caption }: DraftRow, arrow: Arrow, { text, tone }: Caption): boolean {
  if (arrows.length === 0 || caption?.text !== text || caption?.tone !== tone) return false;
  const fansOut = arrows.every(({ from, to }) => from === arrow.from && to !== arrow.to);
  const fansIn = arrows.every(({ from, to }) => to === arrow.to && from !== arrow.from);
  return fansOut || fansIn;
}
