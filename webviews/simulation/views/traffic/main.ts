/** The bundle of the traffic view, which `lazy.ts` fetches. */
import { Traffic } from './traffic.tsx';

globalThis.TrafficPicture = Traffic;
