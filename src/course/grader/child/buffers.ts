/** Counts typed arrays and other buffers against the memory limit. V8's own limit covers only its heap. */
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { RealmProgram } from '../realm/runtime.ts';

const MEGABYTE = 1024 * 1024;
/**
 * Measuring memory takes as long as an event, so after this many events, it happens only at intervals of this many.
 * Sampling by the clock would make a grade depend on the machine.
 */
const EVENTS = 100;
/** With fewer buffers than this share of the limit, V8's own limit decides. */
const NEGLIGIBLE = 1 / 10;

/** Calls `onOver` if heap and buffers together exceed the limit after an event. @param limit in megabytes */
export function withBuffersCounted(program: RealmProgram, limit: number, onOver: () => void): RealmProgram {
  const isOver = (): boolean => {
    // The external memory includes the buffers, and is much faster to read.
    if (getHeapStatistics().external_memory <= NEGLIGIBLE * limit * MEGABYTE) return false;
    const { heapUsed, arrayBuffers, external } = process.memoryUsage();
    // Electron reports no `arrayBuffers`. V8's count of all memory outside its heap includes them.
    const buffers = arrayBuffers || external;
    return buffers > NEGLIGIBLE * limit * MEGABYTE && heapUsed + buffers > limit * MEGABYTE;
  };
  let events = 0;
  return {
    ...program,
    start(host) {
      const runtime = program.start(host);
      return {
        ...runtime,
        drain() {
          runtime.drain();
          events++;
          if ((events > EVENTS && events % EVENTS !== 0) || !isOver()) return;
          collectGarbage();
          if (isOver()) onOver();
        },
      };
    },
  };
}

function collectGarbage(): void {
  // The collector is exposed only for a moment, or learners' code would get the function too.
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  setFlagsFromString('--no-expose-gc');
  // Buffers are freed in the background, and the second collection waits for that.
  collect();
  collect();
}
