/** Places in a text, such as a scenario, a drawing or a file of a pack. */

/** A line and a column, both counted from 1. */
export interface TextPosition {
  readonly line: number;
  readonly column: number;
}

/** A range of a text, as offsets in UTF-16 units. The end is exclusive. */
export interface TextSpan {
  readonly start: number;
  readonly end: number;
}

/** Replaces the span with `text`. */
export interface TextEdit extends TextSpan {
  readonly text: string;
}
