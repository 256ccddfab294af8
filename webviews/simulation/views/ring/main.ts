/** The bundle of the ring view, which `lazy.ts` fetches. */
import { Ring } from './ring.tsx';

globalThis.RingPicture = Ring;
