/** The dictionary of three-phase commit: one entry for each message, note, timer and role. */
import type { Reference } from '../../../shared/contract/simulation.ts';
import { Coordinator } from '../../../engine/protocols/three-phase-commit/coordinator.ts';
import type {
  DecisionReason,
  ThreePhaseMessage,
  ThreePhaseNote,
} from '../../../engine/protocols/three-phase-commit/messages.ts';
import { Participant } from '../../../engine/protocols/three-phase-commit/participant.ts';
import type { State } from '../../../engine/protocols/three-phase-commit/termination.ts';
import {
  about,
  beganNote,
  bernstein,
  COMMON,
  decidedNote,
  isCoordinator,
  TRANSACTION,
  userCommands,
  votedNote,
  votesTimer,
  type Reasons,
} from '../atomic-commitment/words.ts';
import { wordsFrom } from '../kit/dictionary.ts';
import { inWords } from '../kit/format.ts';
import { THREE_PHASE_FIELDS } from './view.ts';
import { decisionMilestone } from '../atomic-commitment/decision-captions.ts';

const SKEEN: Reference = {
  source: 'Skeen, “Nonblocking Commit Protocols”, 1981',
  section: 'the fundamental nonblocking theorem',
};

const STATES: Readonly<Record<State, string>> = {
  uncertain: "uncertain: it doesn't know whether everyone voted yes",
  precommitted: 'precommitted: it knows that everyone voted yes',
  committed: 'committed',
  aborted: 'aborted',
  recovering: 'recovering: it crashed after voting',
};

const WHY_DECIDED: Reasons<DecisionReason> = {
  'all-acknowledged': () => [
    `No node is uncertain anymore: everyone knows that everyone voted yes. Any node that survives a crash from here on will commit, too.`,
  ],
  'the-others-have-crashed': () => [
    `A node that didn't acknowledge in time counts as crashed, and is to learn the decision when it is back. But if it is only slow or cut off, it may be about to abort. This is where three-phase commit depends on timing.`,
  ],
  'a-vote-was-no': () => [`A participant voted no. One no is enough, as in two-phase commit.`],
  'a-vote-is-missing': () => [
    `A vote is missing, or no participant was told to precommit. So no node can have committed, and it is safe to abort.`,
  ],
  'not-able': (node, transaction) => [
    `Another transaction holds ${node}'s resource. It can't promise to commit ${transaction} as well, so it aborts before voting.`,
  ],
  'asked-by-a-user': (node, transaction) => [
    `${node} hasn't voted on ${transaction} yet, so it may abort on its own. When asked, it votes no.`,
  ],
  'asked-before-the-vote': (node) => [
    `${node} is asked for its state and hasn't voted. So no node can have committed. ${node} aborts, and will never vote yes.`,
  ],
  termination: (_, __, decision) => [
    decision === 'commit'
      ? `A survivor is precommitted, so everyone voted yes, and by now no survivor is uncertain. If the silent nodes have really crashed, they can't have aborted.`
      : `It finds no precommit, and concludes that the coordinator can't have committed. That holds only if no message was late or lost.`,
  ],
  'all-have-crashed': () => [
    `All the others crashed after voting, too. A node that had decided would know, so none did, and it is safe to abort.`,
  ],
  told: (node) => [`${node} learns the decision and releases any resource that it holds.`],
};

export const THREE_PHASE_WORDS = wordsFrom<ThreePhaseMessage, ThreePhaseNote>({
  source: bernstein('7.5'),
  roles: {
    coordinator: 'Collects votes, tells everyone to precommit, and then to commit.',
    participant:
      'Votes, holds its resource until it knows the decision, and leads the termination if the coordinator is gone.',
  },
  roleOf: ({ life }) =>
    life instanceof Coordinator ? 'coordinator' : life instanceof Participant ? 'participant' : undefined,
  fields: THREE_PHASE_FIELDS,
  messages: {
    prepare: {
      ...COMMON.prepare,
      arrives: ({ message: { transaction }, sender, receiver }) => [
        `Phase one: ${sender} asks whether ${receiver} can commit ${transaction}. This is ${receiver}'s last chance to say no.`,
      ],
    },
    vote: {
      ...COMMON.vote,
      arrives: ({ message: { transaction, yes }, sender, receiver }) => [
        yes
          ? `${sender} is uncertain from now on. Once every participant has voted yes, ${receiver} starts the second phase.`
          : `One no is enough: ${transaction} will abort.`,
      ],
    },
    precommit: {
      ...about(({ transaction }) => `precommit ${transaction}`),
      meaning: 'Says that everyone voted yes.',
      arrives: ({ receiver }) => [
        `The extra phase that two-phase commit lacks. Everyone voted yes, and ${receiver} has to know that before anyone commits.`,
      ],
    },
    acknowledgement: {
      ...COMMON.acknowledgement,
      meaning: 'Confirms that the sender knows this.',
      answers: 'precommit',
      arrives: ({ sender, receiver }) => [
        `${sender} is no longer uncertain. ${receiver} can commit once that is true of every live node.`,
      ],
    },
    decision: {
      ...COMMON.decision,
      arrives: ({ message: { transaction, decision }, sender, receiver }) => [
        `The last phase: ${sender} has decided to ${decision} ${transaction}. If ${receiver} hasn't decided yet, it does the same.`,
      ],
    },
    'state-request': {
      ...about(({ transaction }) => `request for the state of ${transaction}`),
      meaning: "Asks for a node's state, during termination.",
      arrives: ({ message: { transaction }, sender, receiver }) => [
        `${sender} leads the termination of ${transaction}. ${receiver} reports its state and waits for ${sender} from now on.`,
      ],
    },
    inquiry: {
      ...COMMON.inquiry,
      meaning: 'Asks, after a restart, what was decided.',
      arrives: ({ sender, receiver }) => [
        `${sender} crashed after voting, and asks for the decision. If ${receiver} doesn't know it either, ${sender} has to wait.`,
      ],
    },
    state: {
      ...about(
        ({ transaction, state }) => `${state} in ${transaction}`,
        ({ state }) => [{ label: 'state', value: state }],
      ),
      meaning: "Reports a node's state.",
      answers: 'state-request',
      arrives: ({ message: { state }, sender }) => [`${sender} is ${STATES[state]}.`],
    },
  },
  notes: {
    began: beganNote((node, asked) => [
      `${node} asks ${asked} to prepare, as in two-phase commit. If a participant doesn't answer within a round trip, ${node} concludes that it crashed.`,
    ]),
    voted: votedNote({
      yes: (node, transaction) => [
        `${node} promises to commit ${transaction} if that is the decision, and keeps its locks. It is uncertain: it doesn't know how the others voted.`,
        bernstein('7.3'),
      ],
      no: (node, transaction) => [
        `${node} has aborted ${transaction} on its own. A participant may do that until it votes yes.`,
        bernstein('7.3'),
      ],
    }),
    precommitted: {
      meaning: 'A node learns that everyone voted yes.',
      fields: [TRANSACTION],
      happens: ({ transaction }, node, nameOf, id) =>
        isCoordinator(nameOf.id(id))
          ? [
              `${node} precommits ${transaction}`,
              `Everyone voted yes, but ${node} doesn't commit yet. First, everyone has to learn about the votes. No node may commit while a live node could still be uncertain: after a crash, the survivors couldn't tell what to do.`,
              SKEEN,
            ]
          : [
              `${node} precommits ${transaction}`,
              `${node} now knows that everyone voted yes. It can't commit yet, because others may not know. And it only aborts if everyone who knows is gone.`,
            ],
    },
    decided: decidedNote(WHY_DECIDED),
    terminating: {
      meaning: 'A participant leads the termination protocol.',
      fields: [TRANSACTION],
      happens: ({ transaction }, node) => [
        `${node} leads the termination of ${transaction}`,
        `${node} has heard nothing for so long that it treats the coordinator, and everyone before ${node} in the list, as crashed. It asks the survivors for their states and leads them to a decision.`,
      ],
    },
    recovered: {
      meaning: 'A node has read its log after a restart.',
      happens: ({ transactions }, node) =>
        transactions.length > 0
          ? [
              `${node} recovers, in doubt about ${inWords(transactions, 'and')}`,
              `The others may have decided without ${node} in the meantime. So it doesn't decide on its own and stays out of their termination protocol. It keeps asking until a node knows the decision.`,
            ]
          : [
              `${node} recovers with nothing in doubt`,
              `If ${node} hadn't voted on a transaction, or hadn't told anyone to precommit it, there is nothing on its disk. That counts as an abort.`,
            ],
    },
  },
  milestones: {
    began: ({ transaction }) => ({ text: `${transaction} begins`, tone: 'active' }),
    terminating: (_, node) => ({ text: `${node} takes over`, tone: 'warning' }),
    decided: (note) => (note.why === 'told' ? undefined : decisionMilestone(note)),
  },
  timers: {
    votes: votesTimer((node) => [
      `A round trip has passed, so ${node} treats any silent node as crashed. No participant was told to precommit, so ${node} can abort.`,
    ]),
    acknowledgements: {
      meaning: 'The node that told the others to precommit stops waiting for acknowledgments.',
      of: 'transaction',
      fires: (node, transaction) => [
        `${node} stops waiting for acknowledgments of ${transaction}`,
        `A round trip has passed, so ${node} treats any silent node as crashed. Everyone else knows that all votes were yes.`,
      ],
    },
    silence: {
      meaning: 'A participant has heard nothing for too long and leads the termination.',
      of: 'transaction',
      fires: (node, transaction) => [
        `${node} has heard nothing about ${transaction} for too long`,
        `If messages are as fast as promised, the node in charge of ${transaction} has crashed. In two-phase commit, ${node} could only ask and wait. Here it can lead the others to a decision.`,
      ],
    },
    states: {
      meaning: 'The leader of the termination stops waiting for states.',
      of: 'transaction',
      fires: (node, transaction) => [
        `${node} has the answers about ${transaction}`,
        `${node} treats any node that didn't answer within a round trip as crashed. The survivors' states show what may have been decided.`,
      ],
    },
    inquire: {
      meaning: 'A node that has recovered in doubt asks.',
      of: 'transaction',
      fires: (node, transaction) => [
        `${node} asks again about ${transaction}`,
        `${node} crashed after voting, and no node has told it the decision yet.`,
      ],
    },
  },
  syncs: (node) => [
    `${node} forces its log`,
    `The record now survives a crash. Only then does ${node} tell anyone what it says.`,
  ],
  commanded: userCommands(bernstein('7.3'), bernstein('7.3')),
});
