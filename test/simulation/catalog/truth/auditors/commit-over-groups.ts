/** Audits two-phase commit over Raft groups. What a group has committed is what one of its members has executed. */
import { checkClaims } from '../claims.ts';
import { checkSteps } from '../story-steps.ts';
import { listGroupSteps } from './commit-stories.ts';

export const AUDITORS = [
  {
    simulator: 'commit-over-groups',
    steps: 300,
    variants: [
      { members: 1 },
      { members: 5 },
      { duplication: 0.3 },
      { transactionsEvery: 200_000 },
      ...Array.from({ length: 4 }, (_, index) => ({ flaw: index + 1 })),
    ],
    start,
  },
];

const VOTES_EARLY = 1;

function start({ members, flaw }) {
  const groupOf = (node) => Math.floor(node / members);
  const notes = [];
  const crashes = [];
  const crashed = new Set();
  /** The term of each member that has won an election, and hasn't crashed or seen a higher term since. */
  const leaders = new Map();
  /** For each transaction, the groups whose yes its leader has counted. */
  const rounds = new Map();
  function holdsLock(member) {
    const lastCrash = crashes.findLast(({ node }) => node === member)?.id ?? -1;
    const own = notes.filter(({ node, id }) => node === member && id > lastCrash);
    const isDecided = (name) => own.some(({ note, transaction }) => note === 'decided' && transaction === name);
    return own.some(({ note, transaction }) => note === 'prepared' && !isDecided(transaction));
  }

  return {
    read({ id, kind, node, payload }) {
      if (kind === 'crash') {
        crashes.push({ id, node });
        crashed.add(node);
      }
      if (kind === 'restart') crashed.delete(node);
      const message = kind === 'deliver' || kind === 'send' ? payload.message : undefined;
      const actor = kind === 'send' ? payload.from : node;
      if (kind === 'crash' || message?.term > leaders.get(actor)) {
        leaders.delete(actor);
        for (const round of rounds.values()) if (round.leader === actor) round.isOver = true;
      }
      const round = rounds.get((message ?? payload)?.transaction);
      if (round?.leader === node && !round.isOver) {
        if (kind === 'deliver' && message.type === 'vote' && message.yes) round.yes.add(message.group);
        if (payload.note === 'prepared') round.yes.add(groupOf(node));
        const isVeto = (kind === 'deliver' && message.yes === false) || payload.note === 'refused';
        if (isVeto || payload.note === 'gave-up') round.isOver = true;
      }
      if (kind !== 'note') return;
      notes.push({ ...payload, node, id });
      if (payload.note === 'leader') leaders.set(node, payload.term);
      if (payload.note === 'began') {
        // A leader that votes early counts its own group at once, unless another transaction holds the lock.
        const own = flaw === VOTES_EARLY && !holdsLock(node) ? [groupOf(node)] : [];
        rounds.set(payload.transaction, { ...payload, leader: node, yes: new Set(own) });
      }
    },
    *check(moment) {
      yield* checkSteps(moment, (run) => listGroupSteps(run, groupOf));
      const { view } = moment;
      const subject = / of (\S+)$/.exec(view.main.table.title)?.[1];
      const list = (note, member, transaction = subject) =>
        notes.filter(
          (each) => each.note === note && each.transaction === transaction && groupOf(each.node) === groupOf(member),
        );
      const findOutcome = (member) =>
        list('refused', member).length > 0 ? 'abort' : list('decided', member)[0]?.decision;
      const isCurrent = (node) =>
        leaders.has(node) &&
        !notes.some(
          (each) => each.note === 'leader' && groupOf(each.node) === groupOf(node) && each.term > leaders.get(node),
        );
      yield* checkClaims(moment, [
        [/^caption: ★ (?:new )?leader$/, ({ node }) => isCurrent(node)],
        [/^caption: ★ stale leader$/, ({ node }) => leaders.has(node) && !isCurrent(node)],
        [/^caption: (?:follower|candidate)$/, ({ node }) => !leaders.has(node)],
        [
          /^tally: (\d+) yes(?: ✓|, needs (\d+))$/,
          (_, count, needs = count) =>
            Number(count) === rounds.get(subject).yes.size && Number(needs) === rounds.get(subject).participants.length,
        ],
        [/^group: .*: ✓ committed$/, ({ node }) => findOutcome(node) === 'commit'],
        [/^group: .*: ↩ aborted$/, ({ node }) => findOutcome(node) === 'abort'],
        [/^group: .*: in doubt$/, ({ node }) => list('prepared', node).length > 0 && !findOutcome(node)],
        [/^group: 2PC \w+$/, ({ node }) => !findOutcome(node)],
        [/^table, Vote: yes$/, ({ node }) => list('prepared', node).length > 0],
        [/^table, Vote: no$/, ({ node }) => list('refused', node).length > 0],
        [/^table, Decision: (commit|abort)$/, ({ node }, decision) => findOutcome(node) === decision],
        [/^table, .+: ✗ crashed/, ({ node }) => crashed.has(node)],
        [
          /^sentence: .*? (?:commits|aborts) (\S+)\. .*releases the group's resource/,
          ({ node }, transaction) => list('prepared', node, transaction).length > 0,
        ],
        [/^sentence: .* doesn't lead group \w, so/, ({ node }) => !leaders.has(node)],
      ]);
    },
  };
}
