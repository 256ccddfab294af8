/** The ring view's bundle is fetched when it is first shown. */
import { lazyDiagram } from '../../../kit/lazy-diagram.tsx';
import type { Ring } from './ring.tsx';

declare global {
  /** Defined once `ring.js` has loaded. */
  var RingPicture: typeof Ring | undefined;
}

export const LazyRing = lazyDiagram('ring', () => globalThis.RingPicture);
