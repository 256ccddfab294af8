/** The bundle of the drawer's tabs, which `details.tsx` fetches when the drawer first opens. */
import { DetailTabs } from './tabs.tsx';

declare global {
  /** The tabs of the details, which are defined once `details.js` has loaded. */
  var LazyDetailTabs: typeof DetailTabs | undefined;
}

globalThis.LazyDetailTabs = DetailTabs;
