/**
 * The only file besides `button.tsx` that knows the component library. The library is archived, and a successor would
 * replace only these two.
 *
 * It is a separate script that `toolkit-loading.ts` fetches after a panel's first frame. Until then, the style sheet
 * makes buttons look the same.
 */
import { provideVSCodeDesignSystem, vsCodeButton, type Button } from '@vscode/webview-ui-toolkit';
import type { HTMLAttributes } from 'preact';

provideVSCodeDesignSystem().register(vsCodeButton());

// The library ignores a `type` that a button had before it was loaded.
for (const button of document.querySelectorAll<Button>('vscode-button'))
  button.type = button.getAttribute('type') as Button['type'];

/**
 * These are set as properties, because the library doesn't pass the attribute `aria-disabled` on to the control with
 * the focus.
 */
type Own = 'appearance' | 'ariaDisabled' | 'disabled' | 'type';

declare module 'preact' {
  namespace JSX {
    interface IntrinsicElements {
      'vscode-button': Omit<HTMLAttributes<HTMLElement>, Own | 'ref'> & Partial<Pick<Button, Own>>;
    }
  }
}
