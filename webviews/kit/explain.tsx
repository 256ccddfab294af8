/** *Explain in Chat*: asks the editor's assistant about what the panel shows. */
import { tellEditor } from './bridge.ts';

interface ExplainProps {
  readonly class: string;
  /** Called first, for example to pause a run. */
  readonly onClick?: () => void;
}

/** Nothing where the editor doesn't offer it, as in a saved page. */
export function ExplainInChat({ class: name, onClick }: ExplainProps) {
  if (!('chat' in document.body.dataset)) return null;
  const explain = (): void => {
    onClick?.();
    tellEditor({ kind: 'explain' });
  };
  return (
    <button type="button" class={name} onClick={explain}>
      Explain in Chat
    </button>
  );
}
