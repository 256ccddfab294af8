/** Says where the clocks stand, and what an outage means for them. */
import { LamportProcess, type Stamped } from './model/lamport-clocks.ts';
import type { Narration, RunMoment } from '../../kit/definition.ts';
import { inWords } from '../../kit/format.ts';
import { findOutage, type Outage } from '../../kit/outages.ts';
import { toNarration } from '../../kit/situation.ts';

const EFFECTS: Readonly<Record<Outage['kind'], string>> = {
  down: 'The clock is on disk, so it won’t run backward after a restart.',
  paused: 'A Lamport clock counts events and not time, so a pause doesn’t move it.',
  'cut off': 'Each side keeps counting its own events. A lost message doesn’t move its receiver’s clock.',
};

export function situationOfClocks(moment: RunMoment<Stamped>): Narration {
  const { nodes } = moment.simulator;
  const ids = [...nodes.keys()];
  const outage = findOutage(moment, ids, ids);
  if (outage) return toNarration(outage.clause, EFFECTS[outage.kind]);
  const clocks = nodes.map(({ life, label }) => `${life instanceof LamportProcess ? life.clock : 0} for ${label}`);
  return toNarration(
    `The clocks stand at ${inWords(clocks, 'and')}`,
    'A cause always has a smaller timestamp than its effect, but a smaller timestamp doesn’t prove that an event came first.',
  );
}
