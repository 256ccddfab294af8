/** Audits Paxos Commit. A vote is chosen once a majority of the servers has accepted it in one ballot. */
import { checkClaims, findNode, namesExactly } from '../claims.ts';
import { Participants } from '../participants.ts';
import { checkSteps } from '../story-steps.ts';
import { listPaxosCommitSteps } from './commit-stories.ts';

export const AUDITORS = [
  {
    simulator: 'paxos-commit',
    variants: [
      { resourceManagers: 1 },
      { resourceManagers: 4 },
      { servers: 4 },
      { duplication: 0.3 },
      ...Array.from({ length: 6 }, (_, index) => ({ flaw: index + 1 })),
    ],
    start,
  },
];

const VALUES = { yes: 'prepared', no: 'aborted' };

function start({ servers }) {
  const nodes = new Participants();
  const majority = Math.floor(servers / 2) + 1;
  /** For each server and transaction, the ballot that it leads and the answers that it has. A crash ends it. */
  let ballots = [];
  return {
    read(event) {
      nodes.read(event);
      const { kind, node, payload } = event;
      if (kind === 'crash') ballots = ballots.filter(({ leader }) => leader !== node);
      const { note, transaction, ballot = 0, proposals = [], type } = payload?.message ?? payload ?? {};
      if (note === 'began' || note === 'ballot')
        ballots.push({ leader: node, transaction, ballot, promises: new Set(), acceptances: [] });
      const led = ballots.findLast((each) => each.leader === node && each.transaction === transaction);
      if (led?.ballot !== ballot || led.decision || (kind !== 'deliver' && kind !== 'note')) return;
      const acceptor = payload.from ?? node;
      if (type === 'phase-1b' || note === 'promised') led.promises.add(acceptor);
      if (type === 'phase-2b' || note === 'accepted')
        led.acceptances.push(...proposals.map((proposal) => ({ ...proposal, acceptor })));
      if (note === 'chosen') led.decision = payload.decision;
    },
    *check(moment) {
      yield* checkSteps(moment, listPaxosCommitSteps);
      // A participant can abort a transaction that still waits at a paused server, and so has nothing to draw.
      const latest = nodes.notes.findLast(({ transaction }) => transaction)?.transaction;
      const began = nodes.notes.filter(({ note }) => note === 'began').map(({ transaction }) => transaction);
      const subject = began.includes(latest) ? latest : began.at(-1);
      const led = ballots.filter(({ transaction }) => transaction === subject);
      const run = { ...moment, nodes, subject, majority, led };
      yield* checkClaims(moment, [...nodes.listRules(moment.view, subject), ...listRules(run)]);
    },
  };
}

function listRules({ view, events, nodes, subject, majority, led }) {
  const [{ participants = [], node: first } = {}] = nodes.list('began', subject);
  const listAccepted = (transaction) =>
    nodes
      .list('accepted', transaction)
      .flatMap(({ node, ballot, proposals }) => proposals.map((proposal) => ({ ...proposal, acceptor: node, ballot })));
  const countAcceptors = (acceptances, instance, value) => {
    const fitting = acceptances.filter((each) => each.instance === instance && each.value === value);
    const byBallot = Object.values(Object.groupBy(fitting, ({ ballot }) => ballot));
    return Math.max(0, ...byBallot.map((same) => new Set(same.map(({ acceptor }) => acceptor)).size));
  };
  const accepted = listAccepted(subject);
  const isChosen = (instance, vote, among = accepted) => countAcceptors(among, instance, VALUES[vote]) >= majority;
  const findHeld = (acceptor, instance) =>
    accepted.findLast((each) => each.acceptor === acceptor && each.instance === instance)?.value;
  const unstored = participants.filter(
    (node) => !['yes', 'no'].some((vote) => nodes.hasVoted(node, subject, vote) && isChosen(node, vote)),
  );
  const isSettled = (transaction) => {
    const [{ participants: all }] = nodes.list('began', transaction);
    const among = listAccepted(transaction);
    return all.every((node) => isChosen(node, 'yes', among)) || all.some((node) => isChosen(node, 'no', among));
  };
  const leader = led.toSorted((one, other) => one.ballot - other.ballot).at(-1);
  const noted = Object.fromEntries(
    events.flatMap(({ kind, payload }) => (kind === 'note' ? [[payload.note, payload]] : [])),
  );
  return [
    [/^caption: ★ (?:new )?leader/, ({ node }) => leader?.leader === node],
    [/^caption: ★ new leader/, ({ node }) => node !== first],
    [
      /^caption: ★ .*: (commit|abort)$/,
      ({ node }, decision) => nodes.list('chosen', subject, node).at(-1).decision === decision,
    ],
    [
      /^tally: (\d+) (?:read|promises?)(?: ✓|, needs (\d+))$/,
      (_, count, needs) =>
        Number(count) === leader.promises.size && (needs ? Number(needs) === majority : count >= majority),
    ],
    [
      /^tally: (\d+) yes( ✓)?/,
      (_, count, tick) =>
        Number(count) === participants.filter((node) => isChosen(node, 'yes', leader.acceptances)).length &&
        (!tick || Number(count) === participants.length),
    ],
    [/^table, .+: (yes|no)$/, ({ node, column }, vote) => findHeld(column, node) === VALUES[vote]],
    [/^table, .+: empty$/, ({ node, column }) => findHeld(column, node) === undefined],
    [
      /^verdict: [✓✗] .+: (yes|no) on (\d+) of/,
      ({ node }, vote, count) => isChosen(node, vote) && Number(count) === countAcceptors(accepted, node, VALUES[vote]),
    ],
    [
      /^verdict: Another transaction, (\S+): (?:(\w+) chosen|still under way)$/,
      (_, other, decision) => other !== subject && nodes.list('chosen', other).at(-1)?.decision === decision,
    ],
    [/^verdict: ✗ .+: both/, ({ node }) => isChosen(node, 'yes') && isChosen(node, 'no')],
    [/^(?:frame|line): ✓ (?:A majority stores every vote|Votes go to the acceptors)$/, () => unstored.length === 0],
    [/^line: ✗ No majority accepted (?:a vote|votes) from (.+)$/, (_, names) => namesExactly(view, names, unstored)],
    [/^line: ✓ .+ (?:hears|reads) (?:them )?from a majority$/, () => isSettled(subject)],
    [
      /^line: ✗ (.+) hears from only (\d+) of/,
      (_, name, count) => count < majority && nodes.list('chosen', subject, findNode(view, name)).length > 0,
    ],
    [/^line: All voted yes/, () => participants.every((node) => nodes.hasVoted(node, subject, 'yes'))],
    [/^line: (.+) voted no, so/, (_, name) => nodes.hasVoted(findNode(view, name), subject, 'no')],
    [/^card: (.+) takes over from (.+)$/, (_, name, old) => name !== old && findNode(view, old) === first],
    [
      /^card: The votes on \S+ are replicated$/,
      () => unstored.length === 0 || nodes.list('ballot', subject).length === 0,
    ],
    [/^milestone: .+ takes over$/, ({ node }) => nodes.list('began', noted.ballot.transaction)[0].node !== node],
    [/^sentence: .*(?:A majority has stored every|instance has chosen)/, () => isSettled(noted.chosen.transaction)],
    [/^sentence: .*is no longer in doubt/, () => noted.decided !== undefined],
  ];
}
