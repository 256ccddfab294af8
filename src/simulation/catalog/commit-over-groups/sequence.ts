/** Draws two-phase commit between the leaders. Of a group's own traffic, only the records that it replicates show. */
import type { SequenceView } from '../../../shared/contract/views/sequence.ts';
import { GroupMember } from '../../../engine/protocols/commit-over-groups/member.ts';
import { recordIn, type GroupMessage, type GroupNote } from '../../../engine/protocols/commit-over-groups/messages.ts';
import { decisionCaptions, IN_DOUBT } from '../atomic-commitment/decision-captions.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { sequenceOf } from '../kit/views/sequence.ts';

export function sequenceOfGroups(moment: PicturedMoment<GroupMessage>): SequenceView {
  return sequenceOf<GroupMessage, GroupNote>(moment, {
    messages: {
      prepare: () => 'prepare',
      vote: ({ yes }) => (yes ? 'yes' : 'no'),
      decision: ({ decision }) => decision,
      AppendEntries({ entries }, { to }) {
        const records = entries.flatMap((entry) => recordIn(entry)?.record ?? []);
        // A leader sends them to a crashed member again and again.
        const isNews = records.length > 0 && moment.simulator.nodes[to]!.status !== 'crashed';
        return isNews ? `log: ${records.join(', ')}` : undefined;
      },
    },
    notes: {
      leader: ({ term }) => (term > 1 ? { text: 'new leader', tone: 'active' } : undefined),
      prepared: () => IN_DOUBT,
      decided: decisionCaptions(moment),
    },
    status: ({ life }) => (life instanceof GroupMember ? life.raft.state.role : undefined),
  });
}
