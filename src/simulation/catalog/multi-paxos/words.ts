/** The dictionary of Multi-Paxos: one entry for each message, note, timer and role. */
import type { Reference } from '../../../shared/contract/simulation.ts';
import { formatKeyValue } from '../../../engine/protocols/key-value/commands.ts';
import { historyOf, isOfCommands, keyValueStore } from '../../../engine/protocols/key-value/history.ts';
import type {
  MultiPaxosMessage,
  MultiPaxosNote,
  Report,
  Role,
} from '../../../engine/protocols/multi-paxos/messages.ts';
import { MultiPaxosServer } from '../../../engine/protocols/multi-paxos/server.ts';
import { clientHistory } from '../../../engine/scene/client-history.ts';
import { explainCompleted } from '../kit/commands.ts';
import type { NameOf } from '../kit/definition.ts';
import { contentOf, wordsFrom, type Entries } from '../kit/dictionary.ts';
import { counted, inWords } from '../kit/format.ts';
import { flag, number, text } from '../kit/vocabulary.ts';
import { formatOutcome, formatValue, slotsOf } from './format.ts';
import { MULTI_PAXOS_FIELDS } from './view.ts';

const simple = (section: string): Reference => ({ source: 'Lamport, “Paxos Made Simple”, 2001', section });
/** The source for the parts of an implementation that the algorithm leaves open. */
const live = (section: string): Reference => ({
  source: 'Chandra, Griesemer and Redstone, “Paxos Made Live”, 2007',
  section,
});
const COLLECTION: Reference = {
  source: 'van Renesse and Altinbuken, “Paxos Made Moderately Complex”, 2015',
  section: 'section 4.2',
};

const BALLOT = number('ballot', 'The ballot.');
const SLOT = number('slot', 'The slot.');
const SERIAL = number('serial', "The command's number.");
const RECORDS = number('records', 'How many records it has.');

export const MULTI_PAXOS_ENTRIES: Entries<MultiPaxosMessage, MultiPaxosNote> = {
  source: simple('section 3'),
  roles: {
    follower: 'Accepts what a leader proposes, and executes what is chosen.',
    candidate: 'Asks for promises for all slots at once.',
    leader: 'Proposes commands, slot by slot.',
  } satisfies Record<Role, string>,
  roleOf: ({ life }) => (life instanceof MultiPaxosServer && life.state.damage === null ? life.state.role : undefined),
  fields: MULTI_PAXOS_FIELDS,
  messages: {
    Prepare: {
      meaning: 'Asks for a promise for all slots from one on.',
      label: ({ ballot, from }) => `prepare ${ballot}, from slot ${from}`,
      arrives: ({ message: { ballot, from }, sender, receiver }) => [
        `${sender} wants to lead. It asks once, for every slot from ${from} on. ${receiver} promises, unless it has already promised a ballot above ${ballot}.`,
      ],
    },
    Promise: {
      meaning: 'Makes the promise, and reports what the acceptor knows about these slots.',
      answers: 'Prepare',
      label: ({ ballot }) => `promise ${ballot}`,
      fields: ({ ballot, ...report }, nameOf) => contentOf({ ballot, ...formatReport(report, nameOf) }),
      arrives: ({ message, sender, receiver }) => [
        `${sender} has promised to take part in no ballot below ${message.ballot}, in any slot. ${sumUp(message, sender)} ${receiver} needs promises from a majority, counting its own.`,
      ],
    },
    Accept: {
      meaning: 'Asks to accept a value in a slot.',
      label: ({ slot, value }, nameOf) => `accept ${formatValue(value, nameOf)} in slot ${slot}`,
      fields: ({ ballot, slot, value, chosen }, nameOf) =>
        contentOf({ ballot, slot, value: formatValue(value, nameOf), 'chosen up to': chosen }),
      arrives: ({ message: { ballot, slot, value }, sender, receiver }, nameOf) => [
        `Just phase 2: ${sender} leads in ballot ${ballot} and asks ${receiver} to accept ${formatValue(value, nameOf)} in slot ${slot}. It needs no phase 1, because the promises cover all slots.`,
      ],
    },
    Accepted: {
      meaning: 'Says that it was accepted.',
      answers: 'Accept',
      label: ({ slot }) => `accepted slot ${slot}`,
      arrives: ({ message: { slot }, sender, receiver }) => [
        `${sender} has ${receiver}'s proposal for slot ${slot} on disk. Once a majority has answered like this, the value is chosen.`,
        simple('section 2.2, phase 2b'),
      ],
    },
    Preempted: {
      meaning: 'Says that a higher ballot is promised.',
      answers: null,
      label: ({ ballot }) => `preempted by ballot ${ballot}`,
      arrives: ({ message: { ballot }, sender, receiver }) => [
        `${sender} has promised ballot ${ballot}. If ${receiver} leads in a lower one, it steps down, so that it doesn't compete with the higher one.`,
        simple('section 2.4'),
      ],
    },
    Heartbeat: {
      meaning: 'Says that the leader is alive, and up to which slot everything is chosen.',
      label: ({ ballot }) => `heartbeat (ballot ${ballot})`,
      fields: ({ ballot, chosen, executedByAll }) =>
        contentOf({ ballot, 'chosen up to': chosen, 'executed by all': executedByAll }),
      arrives: ({ message: { ballot, chosen }, sender, receiver }) => [
        `${sender} leads in ballot ${ballot}, and everything up to slot ${chosen} is chosen. Unless ${receiver} has promised a higher ballot, it keeps following and asks for what it is missing.`,
      ],
    },
    HeartbeatReply: {
      meaning: 'Says up to which slot a follower has executed.',
      answers: 'Heartbeat',
      label: ({ executed }) => `executed up to ${executed}`,
      arrives: ({ message: { executed }, sender }) => [
        `${sender} has executed everything up to slot ${executed}. A server deletes only slots that its snapshot covers, and keeps some of those until every server has executed them.`,
        COLLECTION,
      ],
    },
    CatchUp: {
      meaning: 'Asks what is chosen from a slot on.',
      label: ({ from }) => `what is chosen from slot ${from}?`,
      arrives: ({ message: { from }, sender }) => [
        `${sender} is missing what was chosen from slot ${from} on. Any server that knows can tell it: a chosen value never changes.`,
        live('section 5.5'),
      ],
    },
    Decided: {
      meaning: 'Says what is chosen.',
      answers: 'CatchUp',
      label: ({ chosen }) => `chosen up to ${chosen}`,
      fields: ({ ballot, chosen, ...report }, nameOf) =>
        contentOf({ ballot, 'chosen up to': chosen, ...formatReport(report, nameOf) }),
      arrives: ({ message: { snapshot }, sender, receiver }) => [
        `${sender} sends what was chosen. ${snapshot ? `It has already deleted the first of these slots, so it sends a snapshot for everything up to slot ${snapshot.slot}.` : `${receiver} records it as chosen, without having accepted it itself.`}`,
        live('section 5.5'),
      ],
    },
    ClientRequest: {
      meaning: 'Asks a server to execute a command.',
      label: ({ command }, nameOf) => nameOf.command(formatKeyValue(command)),
      fields: ({ serial, command }, nameOf) => contentOf({ serial, command: nameOf.command(formatKeyValue(command)) }),
      arrives: ({ message: { serial }, sender, receiver }) => [
        `Command number ${serial} from ${sender}. If ${receiver} leads, the rule is to put the command in the next free slot. If not, it says who does.`,
      ],
    },
    ClientReply: {
      meaning: 'Answers a client.',
      answers: 'ClientRequest',
      label: ({ result }) => (result ? `answer ${formatOutcome(result)}` : 'not the leader'),
      fields: ({ serial, result, leader }, nameOf) =>
        contentOf({
          serial,
          result: result ? formatOutcome(result) : 'none',
          leader: leader === null ? 'unknown' : nameOf(leader),
        }),
      arrives({ message: { serial, result, leader }, sender }, nameOf) {
        if (result) return [`${sender} has executed command number ${serial}. The result is ${formatOutcome(result)}.`];
        return [
          leader === null
            ? `${sender} doesn't lead, and doesn't know who does.`
            : `${sender} doesn't lead. As far as it knows, ${nameOf(leader)} does.`,
        ];
      },
    },
  },
  notes: {
    campaign: {
      meaning: 'A server begins phase 1 for all slots.',
      fields: [BALLOT, number('from', 'The first slot that it asks about.')],
      happens: ({ ballot, from }, node) => [
        `${node} begins ballot ${ballot}, for all slots from ${from} on`,
        `${node} wants to lead. A single phase 1 covers every slot whose value it doesn't know yet, however many there will be. First, it promises the ballot to itself.`,
      ],
    },
    promised: {
      meaning: 'An acceptor makes its promise.',
      fields: [BALLOT],
      happens: ({ ballot, candidate, accepted, snapshot }, node, nameOf) => [
        `${node} promises ballot ${ballot} to ${nameOf(candidate)}`,
        `From now on ${node} must not take part in a lower ballot, in any slot, even after a crash. It reports what it has accepted: ${snapshot === null ? '' : `a snapshot up to slot ${snapshot}, and `}${slotsOf(accepted)}. Both are on disk before the answer leaves.`,
      ],
    },
    'took-over': {
      meaning: 'A server has promises from a majority, and leads.',
      fields: [BALLOT],
      happens({ ballot, promises, adopted, holes }, node, nameOf) {
        const findings = [
          ...(adopted.length > 0
            ? [`What they accepted in ${slotsOf(adopted)} may be chosen, so ${node} proposes it again.`]
            : []),
          ...(holes.length > 0
            ? [
                `In ${slotsOf(holes)}, nothing could have been chosen, but later slots are waiting. ${node} fills the gap with a no-op.`,
              ]
            : []),
        ];
        const free = `They report nothing that might already be chosen, so ${node} is free in every slot that it asked about. From now on, a command needs only phase 2.`;
        return [
          `${node} leads in ballot ${ballot}`,
          `${inWords(promises.map(nameOf), 'and')} are a majority. ${findings.join(' ') || free}`,
        ];
      },
    },
    preempted: {
      meaning: 'A leader or candidate gives up its ballot.',
      fields: [BALLOT, number('by', 'The higher ballot that it has seen.'), text('was', 'Its role before.')],
      happens: ({ ballot, by, was }, node) => [
        `${node} gives up ballot ${ballot} for ballot ${by}`,
        `${node} was ${was === 'leader' ? 'the leader' : 'a candidate'} and has seen a higher ballot. It drops its own, so that the two don't keep blocking each other.`,
        simple('section 2.4'),
      ],
    },
    proposed: {
      meaning: 'A leader proposes something in a slot.',
      fields: [SLOT, BALLOT, text('why', 'The reason: request, adopted or hole.')],
      happens: ({ slot, ballot, value, why }, node, nameOf) => [
        `${node} proposes ${formatValue(value, nameOf)} in slot ${slot}`,
        {
          request: `A client's command goes into the next free slot, in ballot ${ballot}. ${node} already has its promises, so it asks the acceptors right away. It doesn't have to wait for earlier slots.`,
          adopted: `Of everything reported for this slot, this has the highest ballot. It may already be chosen, so ${node} proposes it again, in ballot ${ballot}.`,
          hole: 'No promise reported anything for this slot, so nothing is chosen in it. A no-op changes nothing, and lets the later slots be executed.',
        }[why],
      ],
    },
    accepted: {
      meaning: 'An acceptor accepts a value in a slot.',
      fields: [SLOT, BALLOT],
      happens: ({ slot, ballot }, node) => [
        `${node} accepts in slot ${slot}, in ballot ${ballot}`,
        `${node} remembers no promise for a higher ballot. It writes what it accepts to disk before it answers.`,
        simple('section 2.2, phase 2b'),
      ],
    },
    chosen: {
      meaning: 'A leader knows that its proposal is chosen.',
      fields: [SLOT, BALLOT],
      happens: ({ slot, ballot, value, acceptors }, node, nameOf) => [
        `${node} knows that ${formatValue(value, nameOf)} is chosen in slot ${slot}`,
        `${inWords(acceptors.map(nameOf), 'and')} accepted it in ballot ${ballot}. What a majority accepts is chosen. It stays the only value there as long as acceptors keep their promises and new leaders adopt what is reported.`,
      ],
    },
    executed: {
      meaning: 'A replica executes slots.',
      fields: [number('first', 'The first of them.'), number('last', 'The last of them.'), text('role', 'Its role.')],
      happens: ({ first, last, role }, node) => [
        `${node} executes ${first === last ? `slot ${first}` : `slots ${first} to ${last}`}`,
        `Everything before has been executed, so ${first === last ? 'this command is' : 'these commands are'} next. Replicas that execute the same commands in the same order reach the same state.${role === 'leader' ? ' As the leader, it also answers the clients.' : ''}`,
      ],
    },
    behind: {
      meaning: 'A replica hears that it lacks chosen slots.',
      fields: [
        number('from', 'The first slot that it lacks.'),
        number('chosen', 'The slot up to which everything is chosen.'),
      ],
      happens: ({ from, chosen }, node) => [
        `${node} is behind, from slot ${from} on`,
        `The leader says that everything up to slot ${chosen} is chosen, but ${node} doesn't have all the values. It asks for them.`,
        live('section 5.5'),
      ],
    },
    transferred: {
      meaning: 'A replica installs a snapshot.',
      fields: [SLOT, RECORDS],
      happens: ({ slot, records }, node) => [
        `${node} installs a snapshot up to slot ${slot}`,
        `These slots have been deleted elsewhere. The snapshot holds the state they led to, ${counted(records, 'record')}, and ${node} continues from there.`,
        live('section 5.5'),
      ],
    },
    'snapshot-taken': {
      meaning: 'A replica takes a snapshot.',
      fields: [SLOT, RECORDS],
      happens: ({ slot, records }, node) => [
        `${node} takes a snapshot up to slot ${slot}`,
        `${node} saves its state, ${counted(records, 'record')} including each client's latest command. The snapshot replaces everything executed so far.`,
        live('section 5.5'),
      ],
    },
    collected: {
      meaning: 'A server deletes slots that its snapshot covers.',
      fields: [number('upTo', 'The last of them.'), flag('executedByAll', 'Whether every server has executed them.')],
      happens: ({ upTo, executedByAll }, node) => [
        `${node} compacts its log up to slot ${upTo}`,
        executedByAll
          ? 'Every server has executed them, and a snapshot replaces them.'
          : "A snapshot replaces them. A server that hasn't executed them yet will get the snapshot.",
        COLLECTION,
      ],
    },
    recovered: {
      meaning: 'A server reads its disk after a restart.',
      fields: [
        number('promised', 'The ballot that it has promised.'),
        number('executed', 'The last slot that it has executed.'),
        number('last', 'The last slot that it knows anything about.'),
      ],
      happens: ({ promised, executed, last }, node) => [
        `${node} recovers from its disk`,
        `${node} comes back with ${promised === 0 ? 'no promise' : `its promise of ballot ${promised}`} and ${last === 0 ? 'an empty log' : `the slots up to ${last}`}.${executed === 0 ? '' : ` It rebuilds its state up to slot ${executed}.`} It starts as a follower, and the others will tell it what it missed.`,
        simple('section 2.5'),
      ],
    },
    'out-of-service': {
      meaning: "A server can't read its disk and takes part in nothing.",
      fields: [text('why', "What it can't read.")],
      happens: ({ why }, node) => [
        `${node} stays out of service`,
        `${node} can't read ${why} from its disk. Others rely on its promises, so it no longer participates.`,
        live('section 5.1'),
      ],
    },
    'duplicate-request': {
      meaning: 'A leader recognizes a command that it has executed.',
      fields: [SERIAL],
      happens: ({ client, serial }, node, nameOf) => [
        `${node} detects a duplicate command`,
        `${nameOf(client)}'s command number ${serial} has already been executed. ${node} repeats the old answer and doesn't use a slot.`,
      ],
    },
    invoked: {
      meaning: 'A client begins a command.',
      fields: [SERIAL],
      happens: ({ serial, command }, node, nameOf) => [
        `${node} asks: ${nameOf.command(formatKeyValue(command))}`,
        `${node} starts command number ${serial} and sends it to the server that it believes to be the leader.`,
      ],
    },
    completed: {
      meaning: 'A client gets the result of its request.',
      fields: [SERIAL],
      happens: ({ serial, command, result }, node, nameOf) => [
        `${node} is answered: ${nameOf.command(formatKeyValue(command))} = ${formatOutcome(result)}`,
        explainCompleted(node, serial, command.op),
      ],
    },
  },
  isSettledBy: (note, message) => message.type === 'Accepted' && note.note === 'chosen' && note.slot === message.slot,
  milestones: {
    campaign: (_, node) => ({ text: `${node} times out`, tone: 'warning' }),
    'took-over': (_, node) => ({ text: `${node} takes over`, tone: 'good' }),
    chosen: ({ slot }) => ({ text: `slot ${slot} chosen`, tone: 'good' }),
  },
  routine: { messages: ['Heartbeat', 'HeartbeatReply'], timers: ['heartbeat'] },
  timers: {
    election: {
      meaning: 'When it fires, the server begins phase 1.',
      fires: (node) => [
        `${node}: election timeout`,
        `${node} has heard nothing for its whole election timeout, and assumes that there is no leader. If it is wrong, nothing unsafe happens. At worst, two leaders preempt each other.`,
        simple('section 2.4'),
      ],
    },
    heartbeat: {
      meaning: 'A leader sends heartbeats, and resends whatever was not answered.',
      fires: (node) => [
        `${node}: time for a heartbeat`,
        `${node} says that it leads and up to which slot everything is chosen. It also resends whatever should have been answered by now.`,
      ],
    },
    snapshot: {
      meaning: 'A server takes the snapshot that is due.',
      fires: (node) => [
        `${node}: time for a snapshot`,
        `Since its last snapshot, ${node} has executed as many slots as it wants to keep.`,
        live('section 5.5'),
      ],
    },
    retry: {
      meaning: 'A client retries with another server.',
      fires: (node) => [
        `${node} times out`,
        `${node} got no answer in time. It sends the same command to another server, with the same number: the first attempt may have been executed after all.`,
      ],
    },
    think: { meaning: 'A client generates a command.' },
  },
  syncs: (node) => [
    `${node} syncs its disk`,
    `Others will rely on what ${node} says next, so it has to be on disk first.`,
    simple('section 2.5'),
  ],
  history: clientHistory(keyValueStore, { isOfHistory: isOfCommands, historyOf }),
};

export const MULTI_PAXOS_WORDS = wordsFrom(MULTI_PAXOS_ENTRIES);

function formatReport({ snapshot, entries }: Report, nameOf: NameOf) {
  return {
    snapshot: snapshot ? `up to slot ${snapshot.slot}` : 'none',
    slots:
      entries
        .map(
          ({ slot, ballot, value, chosen }) =>
            `${slot}: ${formatValue(value, nameOf)}, ${chosen ? 'chosen' : `accepted in ballot ${ballot}`}`,
        )
        .join('; ') || 'none',
  };
}

function sumUp({ snapshot, entries }: Report, sender: string): string {
  const accepted = entries.filter(({ chosen }) => !chosen).map(({ slot }) => slot);
  const parts = [
    ...(snapshot ? [`a snapshot up to slot ${snapshot.slot}`] : []),
    ...(entries.length > accepted.length ? ['what it knows has been chosen'] : []),
    ...(accepted.length > 0 ? [`what it has accepted in ${slotsOf(accepted)}`] : []),
  ];
  return parts.length > 0
    ? `With its promise ${sender} reports ${parts.join(', and ')}.`
    : `${sender} has nothing to report.`;
}
