/** The bundle of the log view, which `lazy.ts` fetches. */
import { Log } from './log.tsx';

globalThis.LogPicture = Log;
