/** Members that break one rule of two-phase commit over groups, to show what the rule is for. */
import type { Flaw } from '../../../kit/model/flaw.ts';
import type { MemberFactory } from './system.ts';
import { GroupMember } from './member.ts';

export interface GroupFlaw extends Flaw {
  spoil(member: GroupMember): void;
}

export const GROUP_FLAWS: readonly GroupFlaw[] = [
  {
    title: 'votes before its group has the prepare record',
    rule: 'The leader of a participant votes yes only once its group has committed a prepare record, so that the next leader can commit too.',
    source: 'Corbett et al. 2012 (Spanner), section 4.2.1',
    spoil: ({ participant, table }) => {
      const { prepare } = participant;
      participant.prepare = (record) => {
        prepare.call(participant, record);
        if (!table.holder) participant.vote({ ...record, hasPrepared: true, decision: null, hasEnded: false });
      };
    },
  },
  {
    title: 'tells a commit before its group has it',
    rule: 'The leader of the coordinating group announces a commit only once its group has committed the record. Otherwise its successor would not know about it.',
    source: 'Corbett et al. 2012 (Spanner), section 4.2.1',
    spoil: ({ coordinator }) => {
      const { decide } = coordinator;
      coordinator.decide = (transaction, decision) => {
        decide.call(coordinator, transaction, decision);
        coordinator.tell(transaction, decision, transaction.participants);
      };
    },
  },
  {
    title: 'presumes abort without asking its group',
    rule: 'A leader may have been replaced without knowing it. If it finds no decision, it may say “aborted” only once its group has agreed on that.',
    source: 'Raft (extended paper), section 8',
    spoil: ({ coordinator }) => {
      coordinator.presumeAbort = (transaction, group) => coordinator.tell(transaction, 'abort', [group]);
    },
  },
  {
    title: 'aborts by itself in doubt',
    rule: 'A group that has voted yes decides nothing until it knows the decision, however long that takes.',
    source: 'Mohan, Lindsay and Obermarck 1986, section 2',
    spoil: ({ participant }) => {
      participant.stayInDoubt = (state) => participant.onDecision(state, 'abort');
    },
  },
];

/** Creates members with that flaw, or correct ones if it is undefined. */
export function flawedMember(flaw: GroupFlaw | undefined): (...args: Parameters<MemberFactory>) => GroupMember {
  return (context, options) => {
    const member = new GroupMember(context, options);
    flaw?.spoil(member);
    return member;
  };
}
