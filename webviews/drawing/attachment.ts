/** Lets the whiteboard's Undo and Redo cover a value that a panel keeps beside the drawing. */
import { useSignal } from '@preact/signals';
import type { Attachment } from '../whiteboard/api.ts';

/**
 * @returns the whiteboard's prop, and a function to call before the user changes the value. Consecutive changes with
 * the same key, such as the digits of a number, make one undo step
 */
export function useAttachment<Value>(
  value: Value,
  restore: (value: Value) => void,
): [Attachment, (key?: string) => void] {
  const latest = useSignal<{ step: number; key?: string | undefined }>({ step: 0 });
  const beginStep = (key?: string): void => {
    if (key === undefined || key !== latest.value.key) latest.value = { step: latest.value.step + 1, key };
  };
  const attachment: Attachment = {
    value: JSON.stringify(value),
    step: latest.value.step,
    restore(stored) {
      latest.value = { step: latest.value.step };
      restore(JSON.parse(stored) as Value);
    },
  };
  return [attachment, beginStep];
}
