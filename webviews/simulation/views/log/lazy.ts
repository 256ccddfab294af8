/** The log view's bundle is fetched when it is first shown. */
import { lazyDiagram } from '../../../kit/lazy-diagram.tsx';
import type { Log } from './log.tsx';

declare global {
  /** Defined once `log.js` has loaded. */
  var LogPicture: typeof Log | undefined;
}

export const LazyLog = lazyDiagram('log', () => globalThis.LogPicture);
