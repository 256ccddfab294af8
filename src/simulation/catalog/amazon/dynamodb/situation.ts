/** Says how the table stands, from the same second that its picture shows. */
import { budgetOf, unitsOf } from './model/capacity.ts';
import type { DynamoMessage } from './model/messages.ts';
import type { Narration, PicturedMoment } from '../../kit/definition.ts';
import { whole } from '../../kit/format.ts';
import { toNarration } from '../../kit/situation.ts';
import { describeFaults } from '../../kit/zoned-faults.ts';
import { secondsOfClients } from './elements.ts';
import { dynamoParameters } from './parameters.ts';
import { REASONS } from './view.ts';

type Moment = PicturedMoment<DynamoMessage>;

/** Clients are staggered, so the latest second that all of them have finished may be the one before their last. */
const findLatestSecond = ({ simulator }: Moment) => secondsOfClients(simulator.nodes, 2).at(-1);

export function describeSituation(moment: Moment): Narration | undefined {
  const second = findLatestSecond(moment);
  if (!second) return undefined;
  const { sent, served, throttled, reason } = second;
  if (sent === 0)
    return toNarration('The table gets no requests', 'Provisioned capacity is billed whether or not it’s used.');
  if (reason && Math.round(throttled) > 0)
    return toNarration(
      `The table throttles ${whole(throttled)} of ${whole(sent)} req/s`,
      `They fail because ${REASONS[reason]}.`,
    );
  if (Math.round(sent - served) > 0)
    return toNarration(
      `${whole(sent - served)} of ${whole(sent)} req/s get no answer`,
      `${describeFaults(moment) ?? 'They were lost or delayed on the way'}.`,
    );
  const { operation, itemBytes, throughput } = dynamoParameters(moment.values);
  const isBursting = sent * unitsOf(operation, itemBytes) > throughput[budgetOf(operation)];
  return toNarration(
    `The table serves all ${whole(sent)} req/s`,
    isBursting
      ? 'That’s above its provisioned capacity, which only works while there is burst capacity.'
      : 'Every partition has its own throughput limit, whatever the table’s capacity is.',
  );
}
