/** The messages between groups, the records in their logs, and the notes of their members. */
import type { Decision, Transaction, TransactionId } from '../../atomic-commitment/model/transaction.ts';
import type { Entry, RaftMessage, Term } from '../../raft/model/messages.ts';

/** A group's index: group a is 0. */
export type GroupId = number;

/** A transaction whose participants and coordinator are groups. */
export interface GroupTransaction extends Transaction {
  /** The group that decides. */
  readonly coordinator: GroupId;
}

/** A message between groups. It goes to all members of the other group, and its leader acts on it. */
export type CommitMessage = GroupTransaction &
  (
    | { readonly type: 'prepare' }
    /** A yes is repeated until the decision is known, so it also asks for the decision. */
    | { readonly type: 'vote'; readonly group: GroupId; readonly yes: boolean }
    | { readonly type: 'decision'; readonly decision: Decision }
    | { readonly type: 'acknowledgement'; readonly group: GroupId }
    /** A user's command to a member that isn't the leader, forwarded within the group. */
    | { readonly type: 'begin' }
  );

/**
 * A message within a group, which replicates its log with Raft. Membership never changes, and there are no clients and
 * no snapshots.
 */
export type LogMessage = Extract<
  RaftMessage,
  { readonly type: 'AppendEntries' | 'AppendEntriesReply' | 'RequestVote' | 'RequestVoteReply' }
>;

export type GroupMessage = LogMessage | CommitMessage;

/**
 * An entry of a group's log. A participant of two-phase commit would force this record to its disk; a group commits it
 * here.
 */
export type GroupRecord = GroupTransaction & { readonly record: 'prepare' | Decision | 'end' };

/**
 * The commit protocol's record in a Raft entry.
 * @param entry of a member's log; undefined for one that can't be read or belongs to Raft itself
 */
export function recordIn(entry: unknown): GroupRecord | undefined {
  const known = entry as Entry | undefined;
  return known?.kind === 'record' ? (known.record as unknown as GroupRecord) : undefined;
}

/** Events worth naming in the trace. */
export type GroupNote =
  /** `unfinished` counts the transactions that it inherits with a yes vote, and without a decision. */
  | { readonly note: 'leader'; readonly term: Term; readonly unfinished: number }
  | { readonly note: 'turned-away'; readonly transaction: TransactionId }
  | { readonly note: 'began'; readonly transaction: TransactionId; readonly participants: readonly GroupId[] }
  | { readonly note: 'gave-up'; readonly transaction: TransactionId; readonly missing: readonly GroupId[] }
  | { readonly note: 'presumed-abort'; readonly transaction: TransactionId; readonly asked: GroupId }
  | { readonly note: 'in-doubt'; readonly transaction: TransactionId; readonly asks: GroupId }
  /** Every member writes these four when it executes the log. */
  | { readonly note: 'prepared'; readonly transaction: TransactionId }
  | { readonly note: 'refused'; readonly transaction: TransactionId; readonly holder: TransactionId }
  | { readonly note: 'decided'; readonly transaction: TransactionId; readonly decision: Decision }
  | { readonly note: 'ended'; readonly transaction: TransactionId };
