/** The bundle of the pictures that a panel's first frame can do without. They share the board, the chart and D3. */
import { Interleaving } from '../elements/interleaving.tsx';
import { TimeChart } from '../time-chart.tsx';
import { Timing } from '../timing/timing.tsx';
import { Architecture } from './architecture/architecture.tsx';
import { Board } from './board/board.tsx';
import { Log } from './log/log.tsx';
import { Ring } from './ring/ring.tsx';
import { makeTouchable } from './touch.tsx';
import { Traffic } from './traffic/traffic.tsx';
import { Windows } from './windows/windows.tsx';

const views = {
  Architecture,
  Board,
  Interleaving,
  Log: makeTouchable(Log),
  Ring: makeTouchable(Ring),
  TimeChart,
  Timing,
  Traffic: makeTouchable(Traffic),
  Windows: makeTouchable(Windows),
};

declare global {
  /** The views that load on demand, which are defined once `views.js` has loaded. */
  var lazyViews: typeof views | undefined;
}

globalThis.lazyViews = views;
