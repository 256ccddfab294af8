/** The bundle of the space-time diagram, which `lazy.tsx` fetches. */
import { SpaceTime } from './space-time.tsx';

globalThis.SpaceTimeDiagram = SpaceTime;
