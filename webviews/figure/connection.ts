/** Stands in for a simulation panel's connection. It passes what the player asks for to that of the figure's panel. */
import { signal } from '@preact/signals';
import * as v from 'valibot';
import { changed, type Change } from '../../src/shared/contract/changes.ts';
import { messageOf } from '../../src/shared/contract/errors.ts';
import { Frame, PlayState } from '../../src/shared/contract/playground.ts';
import { SimulationView, Waypoint, type SimulationContract } from '../../src/shared/contract/simulation.ts';
import type { Panel } from '../kit/panel.tsx';
import type { FigureProps } from './api.ts';
import type { PlayHost } from './playground/model.ts';

/** A scene runs to its end before it is shown, and other figures may be doing the same. */
const TIMEOUT_MS = 120_000;

type Connection = Panel<SimulationContract>;

export async function connectFigure({ target, request }: FigureProps, closing: AbortSignal): Promise<Connection> {
  const options = { signal: closing, timeout: TIMEOUT_MS };
  const state = signal(v.parse(SimulationView, await request('openFigure', { target }, options)));
  const failure = signal<string | null>(null);
  // The extension has validated the whole view.
  const apply = (change: Change | null): SimulationView =>
    (state.value = changed(state.peek(), change) as SimulationView);
  const ask = async (method: string, params: unknown): Promise<unknown> => {
    if (method === 'seek' || method === 'playOn')
      return apply(await request('seekFigure', { target, to: params }, options));
    if (method === 'setDown') return apply(await request('answerFigure', { target, notebook: params }, options));
    if (method !== 'waypoints') throw new Error('This only works in the simulator.');
    const { until } = params as { readonly until: number };
    return v.parse(v.array(Waypoint), await request('figureWaypoints', { target, until }, options));
  };
  const attempt = (method: string, params: unknown): Promise<unknown> => {
    failure.value = null;
    return ask(method, params).catch((error: unknown) => {
      failure.value = messageOf(error);
      return null;
    });
  };
  return {
    state,
    failure,
    request: ask as Connection['request'],
    attempt: attempt as Connection['attempt'],
    look: undefined,
    remember: () => undefined,
  };
}

export function connectPlayground({ target, request }: FigureProps, closing: AbortSignal): PlayHost {
  const options = { signal: closing, timeout: TIMEOUT_MS };
  return {
    play: async (input) => v.parse(PlayState, await request('playFigure', { target, input }, options)),
    frameAt: async (time) => v.parse(Frame, await request('figureFrame', { target, time }, options)),
  };
}
