/** Sentences for the decisions that a Multi-Paxos server records in its notes. Each says only what its note has. */
import type { MultiPaxosNote } from './model/messages.ts';
import type { NameOf } from '../../kit/definition.ts';
import { inWords } from '../../kit/format.ts';
import { describeValue, slotsOf } from './format.ts';

type Note<Name> = Extract<MultiPaxosNote, { readonly note: Name }>;
type Sentence = readonly [title: string, explanation: string];

export function narratePromise(
  { ballot, candidate, accepted, snapshot, highest }: Note<'promised'>,
  node: string,
  nameOf: NameOf,
): Sentence {
  const title = `${node} promises ballot ${ballot} to ${nameOf(candidate)}`;
  if (highest > ballot) return [title, explainBrokenPromise(node, highest)];
  const reports = [
    ...(snapshot === null ? [] : [`a snapshot through slot ${snapshot}`]),
    ...(accepted.length > 0 ? [`what it has in ${slotsOf(accepted)}`] : []),
  ];
  const report =
    reports.length > 0
      ? `It reports ${inWords(reports, 'and')}.`
      : `It has nothing in the slots that ${nameOf(candidate)} asked about.`;
  return [
    title,
    `From now on ${node} must not take part in a lower ballot, in any slot, even after a crash. ${report}`,
  ];
}

function explainBrokenPromise(node: string, promised: number): string {
  return `${node} breaks its promise to ballot ${promised}. Paxos requires it to refuse, because that ballot's leader relies on what ${node} reported.`;
}

export function narrateTakeover(takeover: Note<'took-over'>, node: string, nameOf: NameOf): Sentence {
  const { ballot, promises, adopted, holes, ignored, executed, free } = takeover;
  const gaps = holes.filter((slot) => !ignored.includes(slot));
  const findings = [
    `${inWords(promises.map(nameOf), 'and')} are a majority.`,
    executed > 0 && `${node} keeps what it now knows to be chosen, through slot ${executed}.`,
    adopted.length > 0 &&
      `${node} can't tell whether what the promises report for ${slotsOf(adopted)} is already chosen. It could be, so ${node} proposes it again.`,
    ignored.length > 0 &&
      `A promise reports a value in ${slotsOf(ignored)}, but ${node} overwrites it with a no-op. Paxos requires a leader to adopt what is reported.`,
    gaps.length > 0 && `No promise reports anything in ${slotsOf(gaps)}, so ${node} fills that gap with a no-op.`,
    adopted.length + holes.length === 0 &&
      `The promises report nothing from slot ${free} on, so new commands go there and need only phase 2.`,
  ];
  return [`${node} leads in ballot ${ballot}`, findings.filter(Boolean).join(' ')];
}

export function narrateProposal(
  { slot, ballot, value, why }: Note<'proposed'>,
  node: string,
  nameOf: NameOf,
): Sentence {
  const explanations = {
    request: `A client's command goes into the next free slot. ${node} already has its promises for ballot ${ballot}, so it asks the acceptors right away.`,
    adopted: `A promise reported this value, so ${node} proposes it again in ballot ${ballot}. Of several reports for a slot, the rule is to take the one with the highest ballot.`,
    hole: `${node} has adopted no value for this slot. A no-op changes nothing, and lets later slots be executed. The rule allows it only where no promise reported a value.`,
  };
  return [`${node} proposes ${describeValue(value, nameOf)} in slot ${slot}`, explanations[why]];
}

export function narrateAcceptance(
  { slot, ballot, value, promised }: Note<'accepted'>,
  node: string,
  nameOf: NameOf,
): Sentence {
  return [
    `${node} accepts ${describeValue(value, nameOf)} in slot ${slot}`,
    promised > ballot
      ? explainBrokenPromise(node, promised)
      : `${node} remembers no promise above ballot ${ballot}. It writes what it accepts to disk before it answers.`,
  ];
}

export function narrateChoice(
  { slot, ballot, value, acceptors, isMajority }: Note<'chosen'>,
  node: string,
  nameOf: NameOf,
): Sentence {
  const choice = `${describeValue(value, nameOf)} is chosen in slot ${slot}`;
  const names = inWords(acceptors.map(nameOf), 'and');
  return isMajority
    ? [
        `${node} knows that ${choice}`,
        `${names} accepted it in ballot ${ballot}, and they are a majority. Every later leader needs a promise from one of them.`,
      ]
    : [
        `${node} assumes that ${choice}`,
        `Only ${names} has accepted it. Paxos requires a majority, because a later leader may never hear from that one server.`,
      ];
}

export function narrateExecution({ first, last, role, skipped }: Note<'executed'>, node: string): Sentence {
  if (skipped.length > 0)
    return [
      `${node} skips ${slotsOf(skipped)}, and executes slot ${last}`,
      `${node} doesn't know what is chosen there. Multi-Paxos requires it to wait, because replicas only reach the same state if they execute the same commands in the same order.`,
    ];
  return [
    `${node} executes ${first === last ? `slot ${first}` : `slots ${first} ${last === first + 1 ? 'and' : 'through'} ${last}`}`,
    `Replicas that execute the same commands in the same order reach the same state.${role === 'leader' ? ` As a leader, ${node} also answers the clients.` : ''}`,
  ];
}
