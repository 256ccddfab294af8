import type { Fault, Grading } from 'dsim/grading';
import { ALL, command, run, type Check, type Moment, type Run, type Server } from './cluster.ts';
import { failAtCause } from './missteps.ts';
import { safety } from './safety.ts';
import { explainStall } from './stalls.ts';

/**
 * A run that is told step by step. To find out what comes next, it is run again from the beginning with the faults so
 * far: the same seed gives the same run.
 */
export class Story {
  now = 0;
  private readonly t: Grading;
  private readonly servers: number;
  private readonly sync: Run['sync'];
  private readonly faults: Fault[] = [];

  constructor(t: Grading, servers = ALL.length, sync?: Run['sync']) {
    this.t = t;
    this.servers = servers;
    this.sync = sync;
  }

  /** Copies the story, so that the copy can go on differently. */
  copy(t: Grading): Story {
    const copy = new Story(t, this.servers, this.sync);
    copy.add(this.faults);
    copy.now = this.now;
    return copy;
  }

  /** Adds faults or commands right after what happened last. */
  then(
    ...kinds: readonly (
      | { readonly groups: readonly (readonly number[])[] }
      | { readonly command: string; readonly to: readonly number[] }
      | 'heal'
    )[]
  ): void {
    this.now++;
    for (const each of kinds) {
      if (each === 'heal') this.faults.push({ at: this.now, kind: 'heal' });
      else if ('groups' in each)
        this.faults.push({ at: this.now, kind: 'heal' }, { at: this.now, kind: 'partition', groups: each.groups });
      else this.faults.push(...command(this.now, each.command, each.to));
    }
  }

  add(faults: readonly Fault[]): void {
    this.faults.push(...faults);
    this.now = Math.max(this.now, ...faults.map(({ at }) => at));
  }

  /**
   * Advances to the first moment at which a server matches `isMeant`.
   * @param patience how long to wait. The default allows for some elections without a winner.
   */
  until(what: string, isMeant: (server: Server, up: readonly Server[]) => boolean, patience = 2_000): Server {
    const found = this.find(isMeant, patience);
    if (found) return found;
    // A broken rule says more than the stall that follows from it.
    const check = safety(this.t, this.servers);
    let last: Moment | undefined;
    this.tell((moment) => check((last = moment)), patience);
    const { up, trace } = last!;
    return failAtCause(
      this.t,
      trace,
      `The cluster is stuck. This hasn’t happened within ${patience / 1000} seconds: ${what}.`,
      explainStall(up, trace),
    );
  }

  /** Works like `until`, but returns undefined instead of failing if no server matches. */
  find(isMeant: (server: Server, up: readonly Server[]) => boolean, patience = 2_000): Server | undefined {
    const from = this.now;
    let found: Server | undefined;
    const { servers, faults, sync } = this;
    run(this.t, { servers, sync, until: from + patience, isOver: () => found !== undefined, faults }, ({ up, now }) => {
      if (now <= from) return;
      found = up.find((server) => isMeant(server, up));
      if (found) this.now = now;
    });
    return found;
  }

  /** Runs and checks the whole story, and `after` more milliseconds. */
  tell(check: Check, after = 1_000): void {
    const { now, servers, faults, sync } = this;
    run(this.t, { servers, sync, until: now + after, faults }, check);
  }

  /** Runs the whole story, but checks only the second half of the time after it. */
  tellEnd(check: Check, after: number): void {
    const { now, servers, faults } = this;
    run(this.t, { servers, from: now + after / 2, until: now + after, faults }, check);
  }
}
