/** Picks the order that both the board and its sentence are about. */
import type { OrderId, SagaMessage } from '../../../engine/protocols/saga/messages.ts';
import { isOfMessage, type Envelope, type TraceEvent } from '../../../engine/sim/trace.ts';
import type { TracedMoment } from '../kit/definition.ts';
import { scanner } from '../kit/scan.ts';

/** The order of the latest event that has one; empty before the first. */
export function findFollowedOrder(moment: TracedMoment<SagaMessage>): OrderId {
  return scan(moment).order;
}

function readOrderId({ kind, payload }: TraceEvent): OrderId | undefined {
  if (isOfMessage(kind)) {
    const { type, order } = (payload as Envelope<SagaMessage>).message;
    // A receipt is routine and has no sentence, so the board doesn't turn to its order either.
    return type === 'accepted' ? undefined : order;
  }
  if (kind === 'timer') return /^(?:answer|accepted) (.+)/.exec(String(payload))?.[1];
  return kind === 'note' ? (payload as { readonly order?: OrderId }).order : undefined;
}

const scan = scanner(
  () => ({ order: '' }),
  (state, _, event, trace) => {
    state.order = readOrderId(trace.at(event)) ?? state.order;
  },
);
