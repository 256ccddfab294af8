/** Draws the two phases and the clients' commands, without heartbeats. */
import type { SequenceView } from '../../../shared/contract/views/sequence.ts';
import { formatKeyValue } from '../../../engine/protocols/key-value/commands.ts';
import type { MultiPaxosMessage, MultiPaxosNote } from '../../../engine/protocols/multi-paxos/messages.ts';
import { MultiPaxosServer } from '../../../engine/protocols/multi-paxos/server.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { sequenceOf, type Caption } from '../kit/views/sequence.ts';
import { formatOutcome } from './format.ts';

export function sequenceOfMultiPaxos(moment: PicturedMoment<MultiPaxosMessage>): SequenceView {
  return sequenceOf<MultiPaxosMessage, MultiPaxosNote>(moment, {
    messages: {
      Prepare: ({ ballot }) => numbered('prepare ballot', ballot),
      Promise: ({ ballot }) => numbered('promise ballot', ballot),
      Accept: ({ slot }) => numbered('accept slot', slot),
      Accepted: () => 'accepted',
      ClientRequest: ({ command }) => moment.nameOf.command(formatKeyValue(command)),
      ClientReply: ({ result }) => (result ? numbered('result:', formatOutcome(result)) : 'not the leader'),
    },
    notes: {
      'took-over': () => ({ text: 'leads all slots', tone: 'active' }),
      preempted: ({ by }) => ({ ...numbered('preempted by', by), tone: 'warning' }),
      chosen: () => ({ text: 'chosen', tone: 'good' }),
    },
    status: ({ life }) => (life instanceof MultiPaxosServer ? `${life.state.role}, ballot ${life.ballot}` : undefined),
  });
}

/** Rounds that differ only in the number are drawn once. */
function numbered(pattern: string, number: number | string): Caption {
  return { text: `${pattern} ${number}`, pattern };
}
