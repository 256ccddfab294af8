/**
 * Draws the DNS record as a pointer above the plans, and the enactors below them. Once an old plan has replaced a newer
 * one, the steps of that race stay, and so does the place from which the pointer moved.
 */
import type { Arrow, BoardView, Card, Grid } from '../../../shared/contract/views/board.ts';
import type { Remark } from '../../../shared/contract/views/cluster.ts';
import { Enactor } from '../../../engine/protocols/regional-outage/enactor.ts';
import type { OutageMessage, OutageNote, PlanNumber } from '../../../engine/protocols/regional-outage/messages.ts';
import { endpointIn, type Endpoint } from '../../../engine/protocols/regional-outage/name-service.ts';
import { PARTS } from '../../../engine/protocols/regional-outage/system.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import { MINUTE, type Micros } from '../../../engine/sim/time.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { noteScanner } from '../kit/scan.ts';
import { arrow, boardView, boldArrow, filledGrid, idOf, nodeCard } from '../kit/views/board.ts';
import { remark } from '../kit/views/network.ts';

type Moment = PicturedMoment<OutageMessage>;

/** What an enactor did to a plan, and how long after its check. */
interface Write extends Remark {
  readonly enactor: NodeId;
  readonly plan: PlanNumber;
  readonly delay: Micros;
}

interface Past {
  /** The latest write. In a race, it's followed by the late one and the cleanup. */
  writes: Write[];
  /** By enactor, when it last checked, and which plan was in use then. */
  readonly checks: Map<NodeId, { readonly at: Micros; readonly current: PlanNumber }>;
}

const [DNS, APPS] = [idOf(PARTS.names), idOf(PARTS.applications)];
/** The cards of the plans, and of the pointer's former place. */
const [OLD, BETWEEN, NEWEST, BEFORE] = ['old', 'between', 'newest', 'before'];

const pastAt = noteScanner<OutageMessage, OutageNote, Past>(
  () => ({ writes: [], checks: new Map() }),
  (past, note, node, received, time) => {
    const write = (plan: PlanNumber, text: string, tone: Remark['tone']): Write => {
      const enactor = received!.from;
      return { enactor, plan, text, tone, delay: time - (past.checks.get(enactor)?.at ?? time) };
    };
    if (note.note === 'started') past.checks.set(node, { at: time, current: note.current });
    else if (note.note === 'restored') past.writes = [];
    else if (note.note === 'emptied') past.writes.push(write(note.plan, `deletes plan ${note.plan}`, 'bad'));
    else if (note.note === 'applied' && note.plan >= note.before)
      past.writes = [write(note.plan, `applies plan ${note.plan}`, 'good')];
    else if (note.note === 'applied') past.writes.push(write(note.plan, `applies old plan ${note.plan}`, 'warning'));
    else if (note.note === 'refused' && note.reason !== 'nothing-to-replace')
      past.writes.push(write(note.plan, `✓ old plan ${note.plan} refused`, 'good'));
  },
);

export function boardOfRace(moment: Moment): BoardView {
  const past = pastAt(moment);
  const { writes } = past;
  const endpoint = endpointIn(moment.simulator.nodes[PARTS.names]!.disk);
  const { plan, newest, deletedUpTo, isEmpty } = endpoint;
  const hasMoved = plan < newest;
  const tone = isEmpty ? 'bad' : hasMoved ? 'warning' : 'good';
  // The oldest plan that matters: the one in use, one that was refused, or else the oldest that is kept.
  const old = hasMoved ? plan : Math.min(deletedUpTo + 1, ...writes.map((write) => write.plan));
  const cardOf = (each: PlanNumber): string => (each === newest ? NEWEST : each === old ? OLD : BETWEEN);
  const numberOf = (write: Write | undefined): string =>
    write && writes.length > 1 ? `${writes.indexOf(write) + 1}. ` : '';
  const late = writes.findLast((write) => write.tone === 'warning');
  const before: Card = { id: BEFORE, title: 'Before', isIdle: true, lines: [remark(`DNS pointed to plan ${newest}`)] };
  const moved: Arrow[] = [
    boldArrow(BEFORE, DNS, 'warning', `${numberOf(late)}pointer moves back`),
    arrow(BEFORE, NEWEST, 'plain', '', true),
  ];
  return boardView(moment, {
    cards: [
      nodeCard(moment, PARTS.applications, {
        tone: isEmpty ? 'bad' : 'plain',
        lines: [isEmpty ? remark('✗ can’t find DynamoDB', 'bad') : remark('✓ can find DynamoDB', 'good')],
      }),
      nodeCard(moment, PARTS.names, {
        tone,
        lines: [remark('DynamoDB’s record')],
        value: remark(isEmpty ? '✗ no addresses' : `points to plan ${plan}`, tone),
      }),
      ...(hasMoved ? [before] : []),
      ...(old < newest ? [planCard(OLD, old, endpoint)] : []),
      ...plansBetween(Math.max(old, deletedUpTo) + 1, newest - 1),
      planCard(NEWEST, newest, endpoint),
      ...PARTS.enactors.map((id) => enactorCard(moment, id, past)),
    ],
    grid: gridOf(hasMoved, false),
    narrowGrid: gridOf(hasMoved, true),
    legend: 'A plan is a list of addresses. Enactors point DNS to new plans, and delete old ones.',
    links: PARTS.enactors.map((id) => [idOf(id), DNS]),
    arrows: [
      arrow(APPS, DNS, isEmpty ? 'bad' : 'plain', '', isEmpty),
      boldArrow(DNS, cardOf(plan), tone),
      ...(hasMoved ? moved : []),
      ...PARTS.enactors.flatMap((id) =>
        old < newest && planOf(moment, id) === old && !writes.some((write) => write.plan === old)
          ? arrow(idOf(id), OLD, 'warning', 'about to apply', true)
          : [],
      ),
      ...writes.map((write) =>
        boldArrow(idOf(write.enactor), cardOf(write.plan), write.tone, numberOf(write) + write.text),
      ),
    ],
  });
}

function gridOf(hasMoved: boolean, isNarrow: boolean): Grid {
  return filledGrid(isNarrow ? [1, 0, 1, 0, 1] : [1, 0.15, 1, 0.15, 1], [
    [5, '.', '.', APPS],
    [1.4],
    hasMoved ? [6, DNS, '.', '.', '.', BEFORE] : [6, '.', '.', '.', '.', DNS],
    [4],
    [6.5, OLD, '.', BETWEEN, '.', NEWEST],
    [8],
    [isNarrow ? 7 : 5, ...PARTS.enactors.flatMap((id) => [idOf(id), '.'])],
  ]);
}

function isDeleted(each: PlanNumber, { plan, deletedUpTo, isEmpty }: Endpoint): boolean {
  return each === plan ? isEmpty : each <= deletedUpTo;
}

function planCard(id: string, plan: PlanNumber, endpoint: Endpoint): Card {
  const card = { id, shape: 'cell', title: `Plan ${plan}` } as const;
  const isInUse = plan === endpoint.plan;
  if (isDeleted(plan, endpoint))
    return { ...card, tone: isInUse ? 'bad' : 'plain', isIdle: !isInUse, lines: [remark('✗ deleted')] };
  return id === NEWEST
    ? { ...card, tone: 'good', lines: [remark('newest')] }
    : { ...card, tone: isInUse ? 'warning' : 'plain', lines: [remark('outdated')] };
}

function plansBetween(first: PlanNumber, last: PlanNumber): Card[] {
  const title = first < last ? `Plans ${first}–${last}` : `Plan ${first}`;
  return first > last ? [] : [{ id: BETWEEN, shape: 'chip', title, lines: [] }];
}

/** The plan that an enactor is applying. */
function planOf({ simulator }: Moment, enactor: NodeId): PlanNumber | null {
  const { life } = simulator.nodes[enactor]!;
  return life instanceof Enactor && life.state.step === 'applying' ? life.state.plan : null;
}

function enactorCard(moment: Moment, id: NodeId, { writes, checks }: Past): Card {
  const { life } = moment.simulator.nodes[id]!;
  const late = writes.find(({ enactor, delay, tone }) => enactor === id && tone !== 'bad' && delay >= MINUTE);
  if (late)
    return nodeCard(moment, id, {
      tone: 'warning',
      lines: [remark(`stalled for ${Math.floor(late.delay / MINUTE)} min`, 'warning')],
    });
  if (!(life instanceof Enactor)) return nodeCard(moment, id);
  const { step, plan } = life.state;
  if (step !== 'applying')
    return nodeCard(moment, id, { lines: [remark(step === 'cleaning' ? 'cleaning up' : 'idle')] });
  const current = checks.get(id)?.current;
  return current
    ? nodeCard(moment, id, { tone: 'active', lines: [remark(`checked: ${plan} is newer than ${current}`, 'active')] })
    : nodeCard(moment, id, { lines: [remark(`tries plan ${plan}`)] });
}
