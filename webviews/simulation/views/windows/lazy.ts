/** The windows view's bundle is fetched when it is first shown. */
import { lazyDiagram } from '../../../kit/lazy-diagram.tsx';
import type { Windows } from './windows.tsx';

declare global {
  /** Defined once `windows.js` has loaded. */
  var WindowsPicture: typeof Windows | undefined;
}

export const LazyWindows = lazyDiagram('windows', () => globalThis.WindowsPicture);
