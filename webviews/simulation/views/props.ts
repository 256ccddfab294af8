import type { ReadonlySignal } from '@preact/signals';

export interface ViewProps<View> {
  readonly view: View;
  /** The picture's virtual time, which also advances between two steps. */
  readonly time: ReadonlySignal<number>;
}
