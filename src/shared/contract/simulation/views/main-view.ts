/** The picture that shows a subject's point. A simulation supplies its data, and a scene picks one. */
import * as v from 'valibot';
import { ArchitectureView } from './architecture.ts';
import { BoardView } from './board.ts';
import { ClusterView } from './cluster.ts';
import { LogView } from './log.ts';
import { NetworkView } from './network.ts';
import { RingView } from './ring.ts';
import { SequenceView } from './sequence.ts';
import { TrafficView } from './traffic.ts';
import { WindowsView } from './windows.ts';

export const MainView = v.variant('kind', [
  SequenceView,
  LogView,
  TrafficView,
  ClusterView,
  RingView,
  ArchitectureView,
  NetworkView,
  BoardView,
  WindowsView,
]);
export type MainView = v.InferOutput<typeof MainView>;
