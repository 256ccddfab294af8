/** Follows the dictation of a conversation's answer. Its last words arrive late, when the text box may be gone. */
import { useLayoutEffect } from 'preact/hooks';
import { listenToAnswer } from '../../kit/panel/answer-messages.ts';
import { tellEditor } from '../../kit/panel/bridge.ts';

export const ANSWER_FIELD = 'said';

/** The editor waits about 10 seconds at most for the last words. If it stays silent, the round still has to end. */
const MAX_WAIT_MS = 15_000;

let isDictating = false;
const waiting: (() => void)[] = [];

function finish(): void {
  isDictating = false;
  for (const resolve of waiting.splice(0)) resolve();
}

/** Call it in a component that outlasts the conversation. @param onText gets each new text of the answer */
export function useDictation(onText: (text: string) => void): void {
  useLayoutEffect(
    () =>
      listenToAnswer(ANSWER_FIELD, (message) => {
        if (message.kind !== 'answer') return;
        if (message.text !== undefined) onText(message.text);
        if (message.status === 'listening' || message.status === 'finishing') isDictating = true;
        else finish();
      }),
    [],
  );
}

/** Stops the dictation, and resolves once its last words have arrived. Undefined if there is none. */
export function endDictation(): Promise<void> | undefined {
  if (!isDictating) return undefined;
  tellEditor({ kind: 'answer', wish: 'close', field: ANSWER_FIELD, title: '', text: '' });
  const timer = setTimeout(finish, MAX_WAIT_MS);
  return new Promise<void>((resolve) => waiting.push(resolve)).finally(() => clearTimeout(timer));
}
