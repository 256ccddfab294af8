/** Only one simulation has a timeline of operations to arrange, so its bundle is fetched when it is first shown. */
import { lazyComponent } from '../../kit/panel/lazy-component.tsx';
import type { Arrangement } from './arrangement.tsx';

declare global {
  /** The arrangement's component, which is defined once `arrangement.js` has loaded. */
  var ArrangementPicture: typeof Arrangement | undefined;
}

export const LazyArrangement = lazyComponent('arrangement', () => globalThis.ArrangementPicture);
