import type { ReadonlySignal } from '@preact/signals';
import type { Touch } from './targets.ts';

export interface ViewProps<View> {
  readonly view: View;
  /** The picture's virtual time, which also advances between two steps. */
  readonly time: ReadonlySignal<number>;
}

export interface PictureProps<View> extends ViewProps<View> {
  /** What a screen reader calls the picture. */
  readonly label: string;
  /** Handles clicks. It is left out for a thumbnail and for the earlier side of a comparison, which take no clicks. */
  readonly touch?: Touch | undefined;
  /** The nodes that the current experiment is about. */
  readonly subject?: readonly number[] | undefined;
}
