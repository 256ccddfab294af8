/** The state and the methods of the page that plays one run of a mock that an assistant leads. */
import * as v from 'valibot';
import type { PanelContract } from '../messaging/protocol.ts';
import { SolutionPicture } from '../design/solution-picture.ts';

export const MockRunState = v.object({
  title: v.string(),
  line: v.string(),
  /** The drawing with its statements, as it ran. */
  design: v.string(),
  /** The situation and its limits, and then what we assumed. */
  notes: v.array(v.string()),
  caveat: v.string(),
});

export const mockRunContract = {
  state: MockRunState,
  methods: { picture: { params: v.null(), result: SolutionPicture } },
} as const satisfies PanelContract;
export type MockRunContract = typeof mockRunContract;
