import { faultOf, harms, type FaultAction, type Wording } from '../../../src/engine/sim/faults.ts';
import { examples } from '../examples.ts';
import { actionOf } from './script.ts';

const WORDS: Wording = { node: (node) => `e${node}`, duration: (time) => `${time} µs`, quality: () => 'badly' };

describe('the catalog of faults', () => {
  examples(
    `
    names and tells each fault, and knows what ends it
      crash e1
        → crash e1 | e1 crashes | e1 stops at once and loses its memory and its timers. Messages to it are lost until it
        restarts. | restart 1, of restart
      pause e1
        → pause e1 | e1 pauses | e1 freezes, as in a long garbage collection. Time passes without it, and its messages
        and timers wait. | resume 1, of resume,crash
      slow e1 5
        → slow e1 | e1 slows down | From now on e1 needs 5 µs for each message and timer, and the next ones wait in
        line. To the others it looks half dead. | slow 0 1, of slow
      slow-disk e1 5
        → slow down e1's disk | e1's disk slows down | From now on e1 waits 5 µs for each sync. As long as it writes
        nothing, it looks healthy. | slow-disk 0 1, of slow-disk
      clock e1 -5 7
        → set e1's clock | e1's clock is 5 µs behind and gains 7 µs a second | e1's clock no longer shows the true time.
        Its timers fire early. | clock 1 0 0, of clock
      clock e1 5 0
        → set e1's clock | e1's clock is 5 µs ahead | e1's clock no longer shows the true time. | clock 1 0 0, of clock
      clock e1 0 -7
        → set e1's clock | e1's clock loses 7 µs a second | e1's clock no longer shows the true time. Its timers fire
        late. | clock 1 0 0, of clock
      cut e1 e2
        → cut e1 → e2 | Link e1 → e2 is cut | Messages e1 → e2 are lost. The other direction is not affected. | mend 1
        2, of mend,heal,partition
      partition e0+e1 e2
        → partition {e0, e1} and {e2} | Partition: {e0, e1} and {e2} | The network splits into {e0, e1} and {e2}.
        Messages within a group get through. Messages between groups are lost. | heal, of mend,heal,partition
      link e1 e2 slow
        → change link e1 → e2 | Link e1 → e2 changes | This applies to messages e1 → e2 sent from now on: badly. The
        other direction is not affected. | link 1 2 null, of link,network
      network slow
        → change the network | The whole network changes | This applies to messages sent from now on, on every link:
        badly. | network null, of link,network
      corrupt-disk e1 → damage e1's disk | e1's disk is damaged | e1's disk is empty, so nothing was damaged. | for good
    knows which settings are repairs
      slow e1 0 → e1 at full speed | e1 is at full speed again | e1 handles each message and timer at once.
      slow-disk e1 0
        → e1's disk at full speed | e1's disk is fast again | The syncs that e1 starts from now on are fast.
      clock e1 0 0
        → set e1's clock | e1's clock is right again | e1's clock shows the true time and runs at the right speed.
      link e1 e2
        → change link e1 → e2 | Link e1 → e2 recovers | Messages e1 → e2 sent from now on travel as they did at the
        start.
      network
        → restore the network | The network recovers | On every link, messages sent from now on travel as they did at
        the start.
    `,
    (text) => {
      const action = actionOf(text) as FaultAction;
      const fault = faultOf(action.kind);
      const told = `${fault.name(action, WORDS)} | ${fault.tell({ ...action, record: null }, WORDS).join(' | ')}`;
      if (!harms(action)) return told;
      const repair = fault.lasts?.repair(action);
      return `${told} | ${repair ? `${Object.values(repair).map(String).join(' ')}, of ${fault.lasts!.until.join()}` : 'for good'}`;
    },
  );
});
