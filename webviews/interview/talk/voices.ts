/** The voices that can read the interviewer's replies. Only local ones are used, because any other sends the text away. */
import { useEffect, useState } from 'preact/hooks';
import { withStorage } from '../../kit/panel/local-storage.ts';

/** The joke voices of macOS, which come before most others in its alphabetical list. */
const NOVELTY =
  /^(?:Albert|Bad News|Bahh|Bells|Boing|Bubbles|Cellos|Deranged|Good News|Hysterical|Jester|Organ|Pipe Organ|Superstar|Trinoids|Whisper|Wobble|Zarvox)\b/u;
/** The standard English voices of macOS. Most of its others sound like a synthesizer. */
const STANDARD = /^(?:Samantha|Alex|Daniel|Karen|Moira|Rishi|Tessa)\b/u;

/** Voices belong to the computer, so the choice is kept in its browser, and not with the learner's data. */
const CHOICE = 'distributedSystemsMastery.voice';

export interface Voices {
  readonly all: readonly SpeechSynthesisVoice[];
  readonly chosen: SpeechSynthesisVoice | undefined;
  choose(this: void, name: string): void;
}

export function useVoices(): Voices {
  const [all, setAll] = useState<SpeechSynthesisVoice[]>([]);
  const [name, setName] = useState(() => withStorage((storage) => storage.getItem(CHOICE)));
  useEffect(() => {
    if (!('speechSynthesis' in window)) return undefined;
    // A browser loads its voices after the page.
    const load = (): void => setAll(rankVoices(speechSynthesis.getVoices()));
    load();
    speechSynthesis.addEventListener('voiceschanged', load);
    return () => speechSynthesis.removeEventListener('voiceschanged', load);
  }, []);
  const choose = (next: string): void => {
    setName(next);
    withStorage((storage) => storage.setItem(CHOICE, next));
  };
  return { all, chosen: all.find((voice) => voice.name === name) ?? all[0], choose };
}

/** The English voices if there are any, beginning with the system's default and the standard ones. */
function rankVoices(voices: readonly SpeechSynthesisVoice[]): SpeechSynthesisVoice[] {
  const usable = voices.filter(({ localService, name }) => localService && !NOVELTY.test(name));
  const english = usable.filter(({ lang }) => lang.startsWith('en'));
  const rank = (voice: SpeechSynthesisVoice): number => (voice.default ? 0 : STANDARD.test(voice.name) ? 1 : 2);
  return (english.length > 0 ? english : usable).toSorted((one, other) => rank(one) - rank(other));
}
