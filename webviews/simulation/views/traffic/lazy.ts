/** The traffic view's bundle is fetched when it is first shown. */
import { lazyDiagram } from '../../../kit/lazy-diagram.tsx';
import type { Traffic } from './traffic.tsx';

declare global {
  /** Defined once `traffic.js` has loaded. */
  var TrafficPicture: typeof Traffic | undefined;
}

export const LazyTraffic = lazyDiagram('traffic', () => globalThis.TrafficPicture);
