/** The state and the methods of the gallery of simulators. */
import * as v from 'valibot';
import type { PanelContract } from './protocol.ts';
import { MainView } from './views/main-view.ts';

export const SimulatorCard = v.object({ id: v.string(), title: v.string(), about: v.string() });
export type SimulatorCard = v.InferOutput<typeof SimulatorCard>;

/** A moment of a run that shows what the simulator is about. */
export const SimulatorPicture = v.object({ view: MainView, time: v.number() });
export type SimulatorPicture = v.InferOutput<typeof SimulatorPicture>;

export const simulatorsContract = {
  state: v.object({ sections: v.array(v.object({ title: v.string(), simulators: v.array(SimulatorCard) })) }),
  methods: {
    /** Null for a simulation without a main view. */
    picture: { params: v.object({ id: v.string() }), result: v.nullable(SimulatorPicture), isConcurrent: true },
    open: { params: v.object({ id: v.string() }), result: v.null() },
  },
} as const satisfies PanelContract;
export type SimulatorsContract = typeof simulatorsContract;
