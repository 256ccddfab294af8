/** Puts messages on queues. */
import type { Environment } from './environment.ts';
import type { Value } from './values.ts';
import { addDeliveries, type Message } from './world.ts';

/** An invariant can tell none, one and several apart. */
const MAX_COUNTED = 2;

interface Publication {
  readonly queue: string;
  readonly isDeduplicated: boolean;
  readonly isRelayed: boolean;
}

/** Publishes a message. Each consumer of the queue gets a copy, with the variables that it reads. */
export function publish(
  env: Environment,
  publication: Publication,
  request: number,
  variables: readonly Value[],
): void {
  const { program, world } = env;
  const { queue, isDeduplicated, isRelayed } = publication;
  const isEarlier = (each: Message): boolean => each.queue === queue && each.request === request;
  if (isDeduplicated && world.log.some(isEarlier)) return;
  const append = (consumer: number, payload: number): void => {
    world.log = [...world.log, { consumer, queue, request, payload, isRelayed, due: 1 }];
  };
  for (const [consumer, { trigger, live, isSingleWriter }] of program.operations.entries()) {
    if (trigger.kind !== 'message' || trigger.queue !== queue) continue;
    const payload = program.slots.numberOfRow(
      variables.map((value, index) => (live[0]!.includes(index) ? value : null)),
    );
    const same = world.log.findIndex(
      (each) => isEarlier(each) && each.consumer === consumer && each.payload === payload,
    );
    // Only a single writer can tell a second message from a second delivery of the first.
    if (same >= 0 && !isSingleWriter) addDeliveries(world, same, 1);
    else append(consumer, payload);
  }
  const counted = world.log.filter((each) => isEarlier(each) && each.consumer < 0).length;
  if (program.facts.has('published') ? counted < MAX_COUNTED : !world.log.some(isEarlier)) append(-1, 0);
}
