/** *Speak*, the button with which an answer is dictated. It also serves the commands that need to know the answer. */
import './speak.css';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { AnswerRequest, AnswerStatus } from '../../../src/shared/contract/messaging/answers.ts';
import { SPEAK_KEY, SYSTEM_DICTATION } from '../accessibility/modifier.ts';
import { listenToAnswer } from '../panel/answer-messages.ts';
import { tellEditor } from '../panel/bridge.ts';
import { Button } from './button.tsx';

interface SpeakProps {
  /** The answer's name, which is unique in the panel. */
  readonly field: string;
  readonly label: string;
  /** The id of the answer's text box. */
  readonly box: string;
  readonly text: string;
  readonly onText: (text: string) => void;
  readonly onStart?: (() => void) | undefined;
  /** Sends the answer, once its final words have arrived. Without it, they only stay in the text box. */
  readonly onSpoken?: (() => void) | undefined;
  /** Whether the answer is code, which gets no button. */
  readonly isCode?: boolean | undefined;
}

/** After this long without a word, the editor probably isn't listening. */
const SILENCE_MS = 10_000;

/** The element that last lost the focus. While the command palette is open, a page has no active element. */
let lastFocused: Element | null = null;
document.addEventListener('focusout', ({ target }) => (lastFocused = target as Element));

export function Speak(props: SpeakProps) {
  const { field, label, box, text, onSpoken, isCode } = props;
  const [status, setStatus] = useState<AnswerStatus>('closed');
  const [isSilent, setSilent] = useState(false);
  const latest = useRef(props);
  latest.current = props;
  /** The texts that the editor has sent, and that the page may still show. They mustn't go back to it. */
  const heard = useRef(new Set<string>());
  const ask = (wish: AnswerRequest['wish']): void => {
    const request: AnswerRequest = { kind: 'answer', wish, field, title: label, text: latest.current.text };
    if (wish === 'speak') latest.current.onStart?.();
    tellEditor(request);
  };
  useLayoutEffect(() => {
    let isOpen = false;
    const stopListening = listenToAnswer(field, (message) => {
      if (message.kind === 'press') return chooseBox() === latest.current.box ? ask(message.wish) : undefined;
      isOpen = hasEditor(message.status);
      setStatus(message.status);
      setSilent(message.status === 'silent');
      if (message.text === undefined) return;
      heard.current.add(message.text);
      latest.current.onText(message.text);
    });
    return () => {
      stopListening();
      setStatus('closed');
      if (isOpen) ask('close');
    };
  }, [field]);
  useLayoutEffect(() => {
    const isEcho = heard.current.has(text);
    if (!isEcho || document.hasFocus()) heard.current.clear();
    if (!isEcho && hasEditor(status)) ask('follow');
  }, [text]);
  useEffect(() => {
    if (status === 'spoken' || status === 'silent') document.getElementById(box)?.focus();
    if (status === 'spoken') onSpoken?.();
    const before = text;
    const timer = status === 'listening' && setTimeout(() => setSilent(latest.current.text === before), SILENCE_MS);
    return () => clearTimeout(timer || undefined);
  }, [status]);
  const isListening = status === 'listening' || status === 'finishing';
  return (
    <span class="speak" data-box={box} data-is-open={hasEditor(status)} hidden={isCode && !isListening}>
      <Button
        appearance={isListening ? 'primary' : 'secondary'}
        title={SPEAK_KEY}
        aria-label={isListening ? undefined : `Speak: ${label}`}
        disabled={status === 'finishing'}
        onClick={() => ask('speak')}
      >
        {!isListening ? 'Speak' : onSpoken ? 'Stop and send' : 'Stop'}
      </Button>
      <span class="muted" role="status">
        {status === 'finishing' && 'Waiting for your last words…'}
        {isSilent && `The editor has no dictation, or it heard nothing. ${SYSTEM_DICTATION}`}
        {!isSilent && status === 'listening' && `Speak now, and then press ${SPEAK_KEY}.`}
      </span>
    </span>
  );
}

function hasEditor(status: AnswerStatus): boolean {
  return status === 'editing' || status === 'listening' || status === 'finishing';
}

/** A command means the answer that has the focus, or else the one that is open in an editor, or else the first. */
function chooseBox(): string | undefined {
  const all = [...document.querySelectorAll<HTMLElement>('.speak')];
  const shown = all.filter(({ dataset }) => document.getElementById(dataset['box']!)?.checkVisibility());
  const focused = document.activeElement === document.body ? lastFocused : document.activeElement;
  const chosen =
    shown.find((each) => each.dataset['box'] === focused?.id || each.contains(focused)) ??
    shown.find(({ dataset }) => dataset['isOpen'] === 'true') ??
    shown.find(({ hidden }) => !hidden);
  return chosen?.dataset['box'];
}
