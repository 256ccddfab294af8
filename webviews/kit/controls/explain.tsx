/** *Explain in Chat*: asks the editor's assistant about what the panel shows. */
import { tellEditor } from '../panel/bridge.ts';
import type { MenuItem } from './menu.tsx';

/**
 * Creates the menu item. Returns undefined where the editor doesn't offer it, as in a saved page.
 * @param prepare is called first, for example to pause a run
 */
export function explainItem(prepare?: () => void): MenuItem | undefined {
  const run = (): void => {
    prepare?.();
    tellEditor({ kind: 'explain' });
  };
  return 'chat' in document.body.dataset ? { label: 'Explain in Chat', run } : undefined;
}

export function ExplainInChat({ class: name }: { readonly class: string }) {
  const item = explainItem();
  return item ? (
    <button type="button" class={name} onClick={item.run}>
      {item.label}
    </button>
  ) : null;
}
