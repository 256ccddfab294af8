import type { Process } from '../../../engine/sim/process.ts';
import type { UnsyncedWrite } from '../realm/life.ts';

/** A process that runs learner code. It has to be ended with the run. */
export interface EndingProcess extends Process<unknown> {
  end(): void;
  /** @returns wire text */
  show?(): string | undefined;
  /** The writes that a crash would undo, or has undone. */
  unsynced?(): readonly UnsyncedWrite[];
}
