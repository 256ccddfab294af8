/** The bundle of the windows view, which `lazy.ts` fetches. */
import { Windows } from './windows.tsx';

globalThis.WindowsPicture = Windows;
