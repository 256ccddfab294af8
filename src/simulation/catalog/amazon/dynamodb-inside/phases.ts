/** Divides a run into the phases of the partition's leadership, each with its attempts. */
import type { Phase } from '#shared/contract/simulation/views/subjects/dynamodb.ts';
import type { Remark } from '#shared/contract/simulation/views/tone.ts';
import { FIRST_ROUTE, zoneOf } from './model/layout.ts';
import type { Call, InsideMessage, InsideNote } from './model/messages.ts';
import type { NodeId } from '#engine/sim/process.ts';
import type { Micros } from '#engine/sim/time.ts';
import { EVENT_CODES } from '#engine/sim/trace.ts';
import type { NameOf, TracedMoment } from '../../kit/definition.ts';
import { notesUntil } from '../../kit/notes.ts';
import { scanner } from '../../kit/scan.ts';
import { nameRequest } from './phrases.ts';

/** A whole failover, with the phase before it. */
const MAX_PHASES = 4;
const MAX_OUTCOMES = 2;

interface Outcome extends Remark {
  readonly client: NodeId;
  readonly attempt: number;
}

interface Stretch {
  readonly from: Micros;
  readonly status: 'leads' | 'waits' | 'paused' | 'none';
  readonly leader: NodeId | undefined;
  readonly outcomes: Outcome[];
}

interface Leadership {
  /** The replicas that hold a lease or wait for one, in the order of their elections. The last one is the leader. */
  readonly claims: Map<NodeId, 'leads' | 'waits' | 'expired'>;
  readonly paused: Set<NodeId>;
  /** The nodes whose latest crash struck them as the leader. */
  readonly crashedLeaders: Set<NodeId>;
  readonly stretches: Stretch[];
  /** Each application's open attempt, with the stretch in which it began. */
  readonly attempts: Map<NodeId, Pick<Call, 'command'> & { readonly attempt: number; readonly stretch: Stretch }>;
}

const scanLeadership = scanner(
  (): Leadership => ({
    claims: new Map([[FIRST_ROUTE.leader, 'leads']]),
    paused: new Set(),
    crashedLeaders: new Set(),
    stretches: [{ from: 0, status: 'leads', leader: FIRST_ROUTE.leader, outcomes: [] }],
    attempts: new Map(),
  }),
  (leadership, { code, node, time, detail }) => {
    const { claims, paused, crashedLeaders, stretches } = leadership;
    const latest = stretches.at(-1)!;
    if (code === EVENT_CODES.note) recordNote(leadership, detail as InsideNote, node);
    else if (code === EVENT_CODES.pause) paused.add(node);
    else if (code === EVENT_CODES.resume) paused.delete(node);
    else if (code === EVENT_CODES.crash) {
      if (node === [...claims.keys()].at(-1)) crashedLeaders.add(node);
      else crashedLeaders.delete(node);
      claims.delete(node);
      paused.delete(node);
    } else return;
    const [leader, claim] = [...claims].findLast(([, each]) => each !== 'expired') ?? [];
    const status = leader === undefined ? 'none' : paused.has(leader) ? 'paused' : (claim as 'leads' | 'waits');
    if (status === latest.status && leader === latest.leader) return;
    // A leader whose lease ran out during a pause learns that as soon as it resumes.
    if (latest.from === time && latest.outcomes.length === 0 && stretches.length > 1) stretches.pop();
    if (stretches.at(-1)!.status !== status || stretches.at(-1)!.leader !== leader)
      stretches.push({ from: time, status, leader, outcomes: [] });
  },
);

function recordNote({ claims, stretches, attempts }: Leadership, note: InsideNote, node: NodeId): void {
  switch (note.note) {
    case 'elected':
      claims.delete(node);
      claims.set(node, 'waits');
      return;
    case 'takes-over':
    case 'lease-regained':
      claims.set(node, 'leads');
      return;
    case 'lease-expired':
      claims.set(node, 'expired');
      return;
    case 'preempted':
    case 'steps-down':
      claims.delete(node);
      return;
    case 'called':
      attempts.set(node, { command: note.command, attempt: note.attempt, stretch: stretches.at(-1)! });
      return;
    case 'failed': {
      // An attempt may time out long after its cause is gone, so a failure is listed where it began.
      const { command, attempt, stretch } = attempts.get(node)!;
      stretch.outcomes.push({ client: node, attempt, text: nameAttempt(command, attempt), tone: 'bad' });
      return;
    }
    case 'answered': {
      // Only a leader serves the other requests, although its answer may arrive after its time.
      const stretch = stretches.findLast(({ status }) => note.isEventual || status === 'leads')!;
      const operation =
        note.command.op === 'get' && note.value !== null ? `read of ${note.value}` : nameRequest(note.command);
      const text = note.attempt > 1 ? nameAttempt(note.command, note.attempt) : operation;
      stretch.outcomes.push({ client: node, attempt: note.attempt, text, tone: 'good' });
      return;
    }
    default:
  }
}

const nameAttempt = ({ op }: Call['command'], attempt: number): string =>
  `${op === 'get' ? 'read' : 'write'}, attempt ${attempt}`;

/** The latest outcomes. An attempt that was retried is left out first, so that retries don't crowd out other requests. */
function pickOutcomes(outcomes: readonly Outcome[]): readonly Outcome[] {
  const isRetried = ({ client, attempt }: Outcome, index: number): boolean =>
    (outcomes.slice(index + 1).find((later) => later.client === client)?.attempt ?? 0) > attempt;
  const retried = outcomes.filter(isRetried);
  const kept = [...retried, ...outcomes.filter((each) => !retried.includes(each))].slice(-MAX_OUTCOMES);
  return outcomes.filter((each) => kept.includes(each));
}

export function findLeadership(moment: TracedMoment<InsideMessage>): Pick<Stretch, 'from' | 'status' | 'leader'> {
  return scanLeadership(moment).stretches.at(-1)!;
}

/** The group's members, as of the latest replacement in each zone. */
export function listMembers(moment: TracedMoment<InsideMessage>): NodeId[] {
  const successors = notesUntil<InsideNote>(moment).flatMap(({ note }) => (note.note === 'replaced' ? note.by : []));
  return FIRST_ROUTE.members.map((first) => successors.findLast((node) => zoneOf(node) === first) ?? first);
}

/** The nodes that are down, and led when they crashed. */
export function listCrashedLeaders(moment: TracedMoment<InsideMessage>): NodeId[] {
  const { nodes } = moment.simulator;
  return [...scanLeadership(moment).crashedLeaders].filter((node) => nodes[node]!.status === 'crashed');
}

export function listPhases(moment: TracedMoment<InsideMessage>): Phase[] {
  const shown = scanLeadership(moment).stretches.slice(-MAX_PHASES);
  return shown.map((stretch, index) => ({
    ...nameStretch(stretch, moment.nameOf),
    duration: (shown[index + 1]?.from ?? moment.simulator.now) - stretch.from,
    ...(index === shown.length - 1 && stretch.status !== 'leads' && { since: stretch.from }),
    outcomes: pickOutcomes(stretch.outcomes).map(({ client, attempt, text, tone }, at, all) => {
      // A retry beside its earlier attempt has no room to repeat whose request it is.
      const before = all[at - 1];
      const isRetry = before?.client === client && before.tone === 'bad' && before.attempt < attempt;
      return { text: isRetry ? `attempt ${attempt}` : `${moment.nameOf(client)}’s ${text}`, tone };
    }),
  }));
}

function nameStretch({ status, leader }: Stretch, nameOf: NameOf): Remark {
  if (leader === undefined) return { text: 'No leader', tone: 'bad' };
  if (status === 'paused') return { text: 'Leader is paused', tone: 'bad' };
  return status === 'waits'
    ? { text: 'Waiting out the old lease', tone: 'warning' }
    : { text: `${nameOf(leader)} leads`, tone: 'good' };
}
