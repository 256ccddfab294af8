/** Draws the two phases and the clients' commands, without heartbeats. */
import type { SequenceView } from '../../../shared/contract/views/sequence.ts';
import { formatKeyValue } from '../../../engine/protocols/key-value/commands.ts';
import type { MultiPaxosMessage, MultiPaxosNote } from '../../../engine/protocols/multi-paxos/messages.ts';
import { MultiPaxosServer } from '../../../engine/protocols/multi-paxos/server.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { numbered } from '../kit/views/sequence-folding.ts';
import { sequenceOf } from '../kit/views/sequence.ts';
import { formatOutcome } from './format.ts';

export function sequenceOfMultiPaxos(moment: PicturedMoment<MultiPaxosMessage>): SequenceView {
  return sequenceOf<MultiPaxosMessage, MultiPaxosNote>(moment, {
    messages: {
      Prepare: ({ ballot }) => numbered(ballot, (n) => `prepare ballot ${n}`),
      Promise: ({ ballot }) => numbered(ballot, (n) => `promise ballot ${n}`),
      Accept: ({ slot }) => numbered(slot, (n) => `accept slot ${n}`),
      Accepted: () => 'accepted',
      ClientRequest: ({ command }) => moment.nameOf.command(formatKeyValue(command)),
      ClientReply: ({ result }) => (result ? numbered(formatOutcome(result), (n) => `result: ${n}`) : 'not the leader'),
    },
    notes: {
      'took-over': () => ({ text: 'leads all slots', tone: 'active' }),
      preempted: ({ by }) => ({ ...numbered(by, (n) => `preempted by ${n}`), tone: 'warning' }),
      chosen: () => ({ text: 'chosen', tone: 'good' }),
    },
    status: ({ life }) => (life instanceof MultiPaxosServer ? `${life.state.role}, ballot ${life.ballot}` : undefined),
  });
}
