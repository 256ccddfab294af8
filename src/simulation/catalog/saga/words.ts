/** The dictionary of a saga: one entry for each message, note, timer and role. */
import type { Reference } from '../../../shared/contract/simulation.ts';
import { Customer } from '../../../engine/protocols/saga/customer.ts';
import { readable } from '../../../engine/protocols/saga/ledger.ts';
import type { Action, Refusal, SagaMessage, SagaNote } from '../../../engine/protocols/saga/messages.ts';
import { orderName, ownOrder, theOrder } from '../../../engine/protocols/saga/order-names.ts';
import { STEPS } from '../../../engine/protocols/saga/steps.ts';
import { ORCHESTRATOR } from '../../../engine/protocols/saga/system.ts';
import type { Node } from '../../../engine/sim/node.ts';
import type { NameOf } from '../kit/definition.ts';
import { contentOf, wordsFrom } from '../kit/dictionary.ts';
import { number, text } from '../kit/vocabulary.ts';
import { SAGA_FIELDS, underWayIn } from './view.ts';
import { OUTCOMES } from './outcomes.ts';

const PAPER: Reference = { source: 'Garcia-Molina and Salem 1987', section: 'abstract' };
const RETRIES: Reference = { source: 'Temporal, Saga pattern', section: '“Best practices”' };
const PIVOT: Reference = { source: 'Microsoft, Saga pattern', section: '“Key concepts in the Saga pattern”' };
const ISOLATION: Reference = { source: 'Microsoft, Saga pattern', section: '“Strategies to address data anomalies”' };

export const WHY_REFUSED: Readonly<Record<Refusal, string>> = {
  'card-declined': 'the card was declined',
  'out-of-stock': 'nothing is left in stock',
  'unknown-address': 'the address is unknown',
  timeout: 'there was no answer in time',
};

const DONE: Readonly<Record<Action, string>> = {
  charge: 'charges the card',
  refund: 'refunds the money',
  reserve: 'reserves an item',
  release: 'puts the item back',
  ship: 'ships the parcel',
  deduct: 'takes the item off the books',
};

const ORDER = text('order', 'The order, such as c1-1.');
const ACTION = text('action', `The command: ${Object.keys(DONE).join(', ')}.`);
const REASON = text('why', `The reason: ${Object.keys(WHY_REFUSED).join(', ')}.`);
const OUTCOME = text('outcome', 'How it ended: completed or cancelled.');

const fields = (message: SagaMessage, nameOf: NameOf) =>
  contentOf({ ...message, order: orderName(message.order, nameOf) });

/** A command from the orchestrator to a service. */
function command(title: string, meaning: string, explanation: string, reference?: Reference) {
  return {
    title,
    meaning,
    label: ({ order }: { readonly order: string }, nameOf: NameOf) => `${title} ${orderName(order, nameOf)}`,
    fields,
    arrives: () => (reference ? ([explanation, reference] as const) : ([explanation] as const)),
  };
}

export const SAGA_WORDS = wordsFrom<SagaMessage, SagaNote>({
  roles: {
    busy: 'The orchestrator while an order is in progress.',
    waiting: 'A customer who has not heard yet how an order ended.',
  },
  roleOf({ id, disk, life }: Node<SagaMessage>) {
    if (id === ORCHESTRATOR) return underWayIn(readable(disk.log)) > 0 ? 'busy' : undefined;
    return life instanceof Customer &&
      life.state.placed.some(({ standing }) => standing === 'sent' || standing === 'accepted')
      ? 'waiting'
      : undefined;
  },
  fields: SAGA_FIELDS,
  messages: {
    order: {
      title: 'order',
      meaning: 'A customer places an order.',
      label: ({ order }, nameOf) => `${theOrder(order, nameOf)}`,
      fields,
      arrives: ({ sender }) => [
        `${sender} wants one item. The orchestrator has to save the order before it does anything else.`,
        PAPER,
      ],
    },
    accepted: {
      title: 'accepted',
      meaning: 'The orchestrator has accepted the order.',
      label: ({ order }, nameOf) => `accepted ${orderName(order, nameOf)}`,
      fields,
      answers: 'order',
      arrives: ({ receiver }) => [
        `From here on ${receiver} only waits. The order is the orchestrator's responsibility, whatever crashes.`,
      ],
    },
    outcome: {
      title: 'outcome',
      meaning: 'Tells a customer how the order ended.',
      label: ({ order, outcome }, nameOf) => `${orderName(order, nameOf)} ${OUTCOMES[outcome]}`,
      fields,
      arrives: ({ message, receiver }) => [
        message.outcome === 'completed'
          ? `${receiver} is told that the parcel is on its way.`
          : `${receiver} is told to expect no parcel, and a refund of any charge.`,
      ],
    },
    charge: command(
      'charge',
      'Tells payment to charge the card.',
      'The first step. If a later step fails, a refund compensates for it.',
      PAPER,
    ),
    refund: command(
      'refund',
      'Tells payment to give the money back.',
      "The compensation of the charge. It doesn't erase the charge: the customer's statement shows both.",
      PAPER,
    ),
    reserve: command(
      'reserve',
      'Tells stock to reserve an item.',
      'The second step. No other customer can buy the item, though this order may still be canceled.',
      ISOLATION,
    ),
    release: command(
      'release',
      'Tells stock to release the reserved item.',
      'The compensation of the reservation.',
      PAPER,
    ),
    ship: command(
      'ship',
      'Tells shipping to send the parcel.',
      'The pivot transaction. If shipping refuses, the earlier steps are compensated. Once the parcel has left, the saga can only go forward.',
      PIVOT,
    ),
    deduct: command(
      'deduct',
      'Tells stock that the item has left.',
      "The parcel is gone, so this step can't be refused. It is retried until it succeeds.",
      PIVOT,
    ),
    done: {
      title: 'done',
      meaning: 'A service has executed a command, now or earlier.',
      label: ({ order, action }, nameOf) => `${action} ${orderName(order, nameOf)}: done`,
      fields,
      answers: null,
      arrives: ({ message }) => [
        `The orchestrator has to log that "${message.action}" is done before it takes the next step.`,
        RETRIES,
      ],
    },
    refused: {
      title: 'refused',
      meaning: 'A service refuses a step.',
      label: ({ order, action }, nameOf) => `${action} ${orderName(order, nameOf)}: refused`,
      fields,
      answers: null,
      arrives: ({ message }) => [
        `A definite no: ${WHY_REFUSED[message.why]}. Now the earlier steps have to be compensated.`,
        PAPER,
      ],
    },
  },
  notes: {
    ordered: {
      meaning: 'A customer places an order.',
      fields: [ORDER],
      happens: ({ order }, node, nameOf) => [
        `${node} places ${ownOrder(order, nameOf, 'an')}`,
        `${node} sends it again until the orchestrator accepts it.`,
      ],
    },
    heard: {
      meaning: 'A customer hears how an order ended.',
      fields: [ORDER, OUTCOME],
      happens: ({ order, outcome }, node, nameOf) => [
        `${node} hears that ${ownOrder(order, nameOf, 'the')} is ${OUTCOMES[outcome]}`,
        "That is the orchestrator's view. The services' ledgers show what was really charged, refunded and shipped.",
      ],
    },
    accepted: {
      meaning: 'The orchestrator accepts an order.',
      fields: [ORDER],
      happens: ({ order }, node, nameOf) => [
        `${node} accepts ${theOrder(order, nameOf)}`,
        'Once the order is in the log on its disk, a crash can delay it, but not lose it.',
        PAPER,
      ],
    },
    compensating: {
      meaning: 'The orchestrator begins to compensate an order.',
      fields: [ORDER, text('failed', 'The step that was refused.'), REASON],
      happens: ({ order, failed, why }, node, nameOf) =>
        why === 'timeout'
          ? [
              `${node} starts to compensate ${orderName(order, nameOf)}: no answer to ${failed}`,
              `It treats a timeout as a failure, although "${failed}" may have been executed.`,
              RETRIES,
            ]
          : [
              `${node} starts to compensate ${orderName(order, nameOf)}: ${failed} failed`,
              `Since ${WHY_REFUSED[why]}, the order can't be completed. The steps that were done have to be compensated in reverse order.`,
              PAPER,
            ],
    },
    ended: {
      meaning: 'An order has ended.',
      fields: [ORDER, OUTCOME],
      happens: ({ order, outcome }, node, nameOf) => [
        `${node} ends ${theOrder(order, nameOf)}: ${OUTCOMES[outcome]}`,
        outcome === 'completed' ? 'All steps are done.' : 'It has no compensation left to send.',
        PAPER,
      ],
    },
    recovered: {
      meaning: 'The orchestrator has read its log after a crash.',
      fields: [number('unfinished', 'Orders that it continues.')],
      happens: ({ unfinished }, node) => [
        `${node} reads its log: ${unfinished} unfinished`,
        "For each of them it sends the next command. It may have sent it before the crash; the log can't tell. That is safe only because the services are idempotent.",
        RETRIES,
      ],
    },
    did: {
      meaning: 'A service executes a command.',
      fields: [ORDER, ACTION],
      happens: ({ order, action }, node, nameOf) => [
        `${node} ${DONE[action]} for ${orderName(order, nameOf)}`,
        'This local transaction commits at once. Only an idempotency key keeps a retry from repeating it.',
      ],
    },
    refused: {
      meaning: 'A service refuses a step.',
      fields: [ORDER, ACTION, REASON],
      happens: ({ order, action, why }, node, nameOf) => [
        `${node} refuses to ${action} for ${orderName(order, nameOf)}`,
        `The reason: ${WHY_REFUSED[why]}. The refusal goes into the ledger as well, so that a retry gets the same answer.`,
      ],
    },
    repeated: {
      meaning: 'A service recognizes a command that it has seen before.',
      fields: [ORDER, ACTION],
      happens: ({ order, action }, node, nameOf) => [
        `${node} has seen ${action} ${orderName(order, nameOf)} before`,
        'Order and command together are the idempotency key. The service repeats its answer and does nothing else.',
        RETRIES,
      ],
    },
    'kept-waiting': {
      meaning: 'Stock does not answer yet, since the last items are reserved.',
      fields: [ORDER],
      happens: ({ order }, node, nameOf) => [
        `${node} keeps ${orderName(order, nameOf)} waiting`,
        'The last items are reserved for orders that may still be canceled. The orchestrator will ask again.',
        ISOLATION,
      ],
    },
  },
  milestones: {
    did: ({ action }) => ({ text: action, tone: STEPS.some(({ undo }) => undo === action) ? 'warning' : 'good' }),
    refused: ({ action }) => ({ text: `${action} refused`, tone: 'bad' }),
    repeated: () => ({ text: 'duplicate skipped', tone: 'active' }),
    recovered: ({ unfinished }) => (unfinished > 0 ? { text: 'saga resumes', tone: 'active' } : undefined),
    ended: ({ outcome }) => ({
      text: `order ${OUTCOMES[outcome]}`,
      tone: outcome === 'completed' ? 'good' : 'warning',
    }),
  },
  routine: { messages: ['accepted'] },
  timers: {
    answer: {
      meaning: 'A command of the orchestrator times out.',
      of: 'order',
      fires: (node, order, nameOf) => [
        `${node} has no answer for ${orderName(order, nameOf)}`,
        "The command may be lost, or only the answer. Since it can't tell, it retries the command.",
        RETRIES,
      ],
    },
    accepted: {
      meaning: 'A customer has waited long enough for an order to be accepted.',
      of: 'order',
      fires: (node) => [
        `${node} retries its order`,
        'The order number is an idempotency key, so the orchestrator won’t start the order twice.',
      ],
    },
  },
});
