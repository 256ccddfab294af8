/** Whether an answer is given aloud or typed. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { AnswerDraft } from '../drafts.ts';

/** A draft opens as typed. After a choice, the first control in the element of `form` gets the focus. */
export function useWay(draft: AnswerDraft) {
  const [way, setWay] = useState<'aloud' | 'typed'>();
  const form = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => way && form.current?.querySelector<HTMLElement>('textarea, vscode-button')?.focus(), [way]);
  const [hasDraft] = useState(draft.text.value !== '');
  return { way, setWay, form, isTyped: way === 'typed' || hasDraft, isBlank: draft.text.value.trim() === '' };
}
