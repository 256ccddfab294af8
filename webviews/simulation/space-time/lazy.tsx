/** The space-time diagram. It is one of the tools, so its bundle is fetched when it is first shown. */
import { lazyComponent } from '../../kit/panel/lazy-component.tsx';
import type { SpaceTime } from './space-time.tsx';

declare global {
  /** The diagram's component, which is defined once `space-time.js` has loaded. */
  var SpaceTimeDiagram: typeof SpaceTime | undefined;
}

export const LazySpaceTime = lazyComponent('space-time', () => globalThis.SpaceTimeDiagram);
