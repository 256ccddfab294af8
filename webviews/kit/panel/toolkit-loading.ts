/**
 * Fetches the component library after the first frame. As part of the page it would delay that frame, because VS Code
 * hides a page until it has loaded.
 */
import { signal } from '@preact/signals';

/** Whether the library couldn't be loaded. */
export const isToolkitMissing = signal(false);

/** A file comes through VS Code's service worker and the extension host, and either may be busy starting. */
const TRIES = 3;
const PAUSE_MS = 500;

export function loadToolkit(tries = TRIES): void {
  const { nonce, toolkit } = document.body.dataset;
  const script = Object.assign(document.createElement('script'), { nonce, src: toolkit });
  const ended = (): void => {
    if (customElements.get('vscode-button') !== undefined) return;
    if (tries > 1) setTimeout(() => loadToolkit(tries - 1), PAUSE_MS);
    else isToolkitMissing.value = true;
  };
  script.addEventListener('load', ended);
  script.addEventListener('error', ended);
  document.body.append(script);
}
