/** The shared part of the commit protocols' dictionaries: common messages and fields, and a source. */
import type { Reference } from '../../../shared/contract/simulation.ts';
import type { Decision, Transaction, TransactionId } from '../../../engine/protocols/atomic-commitment/transaction.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import type { Field, NameOf } from '../kit/definition.ts';
import { inWords } from '../kit/format.ts';
import { flag, text } from '../kit/vocabulary.ts';
import { nameIn } from './commands.ts';

/** Bernstein, Hadzilacos and Goodman, "Concurrency Control and Recovery in Database Systems", 1987. */
export const bernstein = (section: string): Reference => ({
  source: 'Bernstein, Hadzilacos and Goodman 1987',
  section: `section ${section}`,
});

export const TRANSACTION = text('transaction', 'Its name.');
export const DECISION = text('decision', 'To commit or to abort.');

interface OfTransaction {
  readonly transaction: TransactionId;
}

type Vote = OfTransaction & { readonly yes: boolean };
type Decided = OfTransaction & { readonly decision: Decision };

/** Describes a message about a transaction. @param content what the message carries besides the transaction's name */
export function about<Message extends OfTransaction>(
  label: (message: Message, nameOf: NameOf) => string,
  content: (message: Message, nameOf: NameOf) => readonly Field[] = () => [],
) {
  return {
    label,
    fields: (message: Message, nameOf: NameOf): readonly Field[] => [
      { label: 'transaction', value: message.transaction },
      ...content(message, nameOf),
    ],
  };
}

export const participantsField = ({ participants }: Transaction, nameOf: NameOf): Field => ({
  label: 'participants',
  value: participants.map(nameOf).join(', '),
});

/** Messages that several protocols have. */
export const COMMON = {
  prepare: {
    ...about(
      ({ transaction }: Transaction) => `prepare ${transaction}`,
      (message, nameOf) => [participantsField(message, nameOf)],
    ),
    meaning: 'Asks for a vote.',
  },
  vote: {
    ...about(
      ({ transaction, yes }: Vote) => `vote ${yes ? 'yes' : 'no'} for ${transaction}`,
      ({ yes }) => [{ label: 'vote', value: yes ? 'yes' : 'no' }],
    ),
    meaning: 'Votes for or against the transaction.',
    answers: 'prepare',
  },
  decision: {
    ...about(
      ({ transaction, decision }: Decided) => `${decision} ${transaction}`,
      ({ decision }) => [{ label: 'decision', value: decision }],
    ),
    meaning: 'Says what was decided.',
  },
  acknowledgement: about(({ transaction }) => `acknowledgment of ${transaction}`),
  inquiry: about(({ transaction }) => `inquiry about ${transaction}`),
};

/** What a protocol says about an event that several protocols have. They share its title. */
type Said = readonly [explanation: string, reference?: Reference];

/** An explanation for each reason for a decision. */
export type Reasons<Reason extends string> = Readonly<
  Record<Reason, (node: string, transaction: TransactionId, decision: Decision) => Said>
>;

/**
 * Describes the note with which a coordinator begins a transaction.
 * @param explain gets the names of the participants, as in `p1 and p2`
 */
export const beganNote = (explain: (node: string, asked: string, transaction: TransactionId) => Said) => ({
  meaning: 'A coordinator asks for votes.',
  fields: [TRANSACTION],
  happens: ({ transaction, participants }: Transaction, node: string, nameOf: NameOf) =>
    [`${node} asks for votes on ${transaction}`, ...explain(node, named(participants, nameOf), transaction)] as const,
});

export const votedNote = (explain: Record<'yes' | 'no', (node: string, transaction: TransactionId) => Said>) => ({
  meaning: 'A participant votes.',
  fields: [TRANSACTION, flag('yes', 'Whether for the transaction.')],
  happens: ({ transaction, yes }: Vote, node: string) =>
    yes
      ? ([`${node} votes yes for ${transaction}`, ...explain.yes(node, transaction)] as const)
      : ([`${node} votes no on ${transaction}`, ...explain.no(node, transaction)] as const),
});

export const decidedNote = <Reason extends string>(reasons: Reasons<Reason>) => ({
  meaning: 'A node decides, or learns the decision.',
  fields: [TRANSACTION, DECISION, text('why', 'The reason.')],
  happens: ({ transaction, decision, why }: Decided & { readonly why: Reason }, node: string) =>
    [
      // Only its own part is aborted, and the coordinator has yet to decide.
      why === 'not-able' ? `${node} can’t prepare ${transaction}` : `${node} ${decision}s ${transaction}`,
      ...reasons[why](node, transaction, decision),
    ] as const,
});

export const votesTimer = (explain: (node: string) => Said) => ({
  meaning: 'The coordinator stops waiting for votes.',
  of: 'transaction',
  fires: (node: string, transaction: string) =>
    [`${node} stops waiting for votes on ${transaction}`, ...explain(node)] as const,
});

/** Explains the commands of users: a coordinator begins a transaction, and a participant aborts one. */
export const userCommands =
  (begins: Reference, aborts: Reference) => (command: string, node: string, nameOf: NameOf, id: NodeId) =>
    isCoordinator(nameOf.id(id))
      ? ([
          userBegins(command, node, nameOf),
          `The transaction's work is done. ${node} now has to commit it at every participant, or at none.`,
          begins,
        ] as const)
      : ([
          `A user aborts ${nameIn(command)} at ${node}`,
          `Until it votes yes, ${node} is free to abort. After that, this has no effect.`,
          aborts,
        ] as const);

/** Whether a node is a coordinator, by its ID. In two- and three-phase commit, coordinators are c, c1 and c2. */
export function isCoordinator(id: string): boolean {
  return /^c\d*$/.test(id);
}

export function named(nodes: readonly NodeId[], nameOf: NameOf): string {
  return inWords(nodes.map(nameOf), 'and');
}

/** `A user begins T1 for p1 and p2 at c`, from the command that begins it. */
export function userBegins(command: string, node: string, nameOf: NameOf): string {
  const [transaction = '', ...participants] = command.trim().split(/\s+/);
  const names = participants.map((name) => (/^\d+$/.test(name) ? nameOf(Number(name)) : nameOf.word(name)));
  return `A user begins ${transaction}${names.length === 0 ? '' : ` for ${inWords(names, 'and')}`} at ${node}`;
}
