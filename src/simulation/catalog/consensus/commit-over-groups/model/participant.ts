/** The participant's part of a group's leader. The group has one resource, and keeps no state outside the log. */
import type { Decision, TransactionId } from '../../atomic-commitment/model/transaction.ts';
import type { GroupRecord, GroupTransaction } from './messages.ts';
import type { Member } from './parts.ts';
import type { TransactionState } from './transaction-table.ts';

export class Participant {
  private readonly member: Member;

  constructor(member: Member) {
    this.member = member;
  }

  onPrepare({ transaction, participants, coordinator }: GroupTransaction): void {
    const state = this.member.table.stateOf(transaction);
    if (state) this.vote(state);
    else this.prepare({ record: 'prepare', transaction, participants, coordinator });
  }

  /** The group votes yes once the record is in its log. From then on any of its leaders can commit. */
  prepare(record: GroupRecord): void {
    this.member.propose(record);
  }

  /** Repeats a yes until the decision is known, unless this leader counts the votes itself. */
  vote({ transaction, participants, coordinator, decision }: TransactionState): void {
    const { context, group, options } = this.member;
    if (decision === 'commit') return;
    if (decision === null && !this.member.coordinator.state.voting.has(transaction))
      context.setTimer(`decision ${transaction}`, options.repeatTimeout);
    this.member.sendTo(coordinator, {
      type: 'vote',
      transaction,
      participants,
      coordinator,
      group,
      yes: decision === null,
    });
  }

  onDecision({ transaction, participants, coordinator }: GroupTransaction, decision: Decision): void {
    const known = this.member.table.stateOf(transaction)?.decision ?? null;
    if (known === null) this.member.propose({ record: decision, transaction, participants, coordinator });
    else if (decision === 'commit') this.acknowledge({ transaction, participants, coordinator });
  }

  /** The group has the decision in its log, so its resource is free. */
  onDecided(state: TransactionState, decision: Decision): void {
    this.member.context.cancelTimer(`decision ${state.transaction}`);
    if (decision === 'commit') this.acknowledge(state);
  }

  private acknowledge({ transaction, participants, coordinator }: GroupTransaction): void {
    const { group } = this.member;
    if (coordinator !== group)
      this.member.sendTo(coordinator, { type: 'acknowledgement', transaction, participants, coordinator, group });
  }

  onSilence(transaction: TransactionId): void {
    const state = this.member.table.stateOf(transaction);
    if (state?.decision === null) this.stayInDoubt(state);
  }

  stayInDoubt(state: TransactionState): void {
    this.member.context.note({ note: 'in-doubt', transaction: state.transaction, asks: state.coordinator });
    this.vote(state);
  }

  /** A new leader votes again, because the old one may have failed before it could vote. */
  takeOver(): void {
    const { holder } = this.member.table;
    if (holder) this.stayInDoubt(holder);
  }

  resign(): void {
    const { holder } = this.member.table;
    if (holder) this.member.context.cancelTimer(`decision ${holder.transaction}`);
  }
}
