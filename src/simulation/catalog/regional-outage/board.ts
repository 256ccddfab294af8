/**
 * Draws the race for the DNS record from left to right, with a lane for each enactor, and one for what the record says
 * after each step. Once an old plan has replaced a newer one, the steps of that race stay.
 */
import type { BoardView, Card } from '../../../shared/contract/views/board.ts';
import type { Remark, Tone } from '../../../shared/contract/views/tone.ts';
import { Enactor } from '../../../engine/protocols/regional-outage/enactor.ts';
import type { OutageMessage, OutageNote, PlanNumber } from '../../../engine/protocols/regional-outage/messages.ts';
import { endpointIn } from '../../../engine/protocols/regional-outage/name-service.ts';
import { PARTS } from '../../../engine/protocols/regional-outage/system.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import { MINUTE, type Micros } from '../../../engine/sim/time.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { describeOutage } from '../kit/outages.ts';
import { noteScanner } from '../kit/scan.ts';
import { boardView, boldArrow, filledGrid, idOf, nodeCard } from '../kit/views/board.ts';
import { remark } from '../kit/views/network.ts';

type Moment = PicturedMoment<OutageMessage>;

/** An enactor's check that its plan is newer than the one in use. */
interface Check {
  readonly enactor: NodeId;
  readonly at: Micros;
  readonly current: PlanNumber;
}

interface Step extends Remark {
  readonly enactor: NodeId;
  readonly verb: 'Check' | 'Apply' | 'Delete';
  /** What the record says afterward. */
  readonly record: Pick<Card, 'title' | 'tone' | 'lines'>;
}

/** An enactor whose plan has been overtaken since its check. */
interface Stall extends Check {
  readonly plan: PlanNumber;
  readonly until: Micros;
}

interface Past {
  /** The latest write. In a race, it's followed by the late one and the cleanup. */
  writes: Step[];
  stall: Stall | undefined;
  readonly checks: Map<NodeId, Check>;
}

/** The check, the newer plan, the late write and the cleanup. */
const COLUMNS = [0, 1, 2, 3];

const SERVED: Card = { id: 'served', shape: 'chip', title: 'DNS has an address', tone: 'good', lines: [] };

const record = (title: string, text: string, tone: Tone): Step['record'] => ({
  title,
  tone,
  lines: [remark(text)],
});

const pastAt = noteScanner<OutageMessage, OutageNote, Past>(
  () => ({ writes: [], stall: undefined, checks: new Map() }),
  (past, note, node, received, time) => {
    const write = (verb: Step['verb'], text: string, tone: Tone, after: Step['record']): void =>
      void past.writes.push({ enactor: received!.from, verb, text, tone, record: after });
    const writeLate = (plan: PlanNumber, after: Step['record']): void => {
      const check = past.checks.get(received!.from);
      past.stall = check && { ...check, plan, until: time };
      write('Apply', `old plan ${plan}`, 'warning', after);
    };
    const forget = (): void => void Object.assign(past, { writes: [], stall: undefined });
    if (note.note === 'started') past.checks.set(node, { enactor: node, at: time, current: note.current });
    else if (note.note === 'restored') forget();
    else if (note.note === 'emptied')
      write('Delete', `old plan ${note.plan}`, 'bad', record('✗ Empty', 'no addresses', 'bad'));
    else if (note.note === 'applied' && note.plan >= note.before) {
      forget();
      write('Apply', `new plan ${note.plan}`, 'good', record(`Plan ${note.plan}`, 'newest', 'good'));
    } else if (note.note === 'applied') writeLate(note.plan, record(`Plan ${note.plan}`, 'outdated', 'warning'));
    else if (note.note === 'refused' && note.reason !== 'nothing-to-replace')
      writeLate(note.plan, record('✓ Refused', 'no change', 'good'));
  },
);

export function drawRaceBoard(moment: Moment): BoardView {
  const past = pastAt(moment);
  const { plan, newest, isEmpty } = endpointIn(moment.simulator.nodes[PARTS.names]!.disk);
  const stall = past.stall ?? stallAt(moment, past, newest);
  const steps = [...(stall ? [checkOf(stall)] : []), ...past.writes.slice(1 - COLUMNS.length)];
  const laneOf = (enactor: NodeId): string[] => [
    idOf(enactor),
    ...COLUMNS.map((column) => {
      if (steps[column]?.enactor === enactor) return `step${column}`;
      return column === 1 && stall?.enactor === enactor ? 'stall' : '.';
    }),
  ];
  const [first, second, third] = PARTS.enactors.map(laneOf);
  const last = Math.max(0, steps.length - 1);
  const isUnreachable = isEmpty || describeOutage(moment, PARTS.names, [PARTS.applications]) !== undefined;
  const outcomes = COLUMNS.map((column) =>
    column > last ? '.' : isUnreachable && column === last ? 'outage' : 'served',
  );
  return boardView(moment, {
    cards: [
      ...PARTS.enactors.map((id) => nodeCard(moment, id, { icon: 'worker' })),
      nodeCard(moment, PARTS.names, {
        icon: 'database',
        lines: [remark(steps.length > 0 ? 'DynamoDB’s record' : `points to plan ${plan}`)],
      }),
      nodeCard(moment, PARTS.applications, { icon: 'client' }),
      ...steps.flatMap(({ verb, text, tone, record: after }, column): Card[] => [
        { id: `step${column}`, title: `${column + 1}. ${verb}`, tone, lines: [remark(text, tone)] },
        { id: `record${column}`, shape: 'cell', ...after },
      ]),
      ...(stall ? [stallCard(stall)] : []),
      ...(outcomes.includes('served') ? [SERVED] : []),
      ...(isUnreachable ? [{ id: 'outage', title: '✗ can’t find DynamoDB', tone: 'bad' as const, lines: [] }] : []),
    ],
    grid: filledGrid(
      [1, 1, 1, 1, 1],
      [
        [6, ...first!],
        [4],
        [7.5, idOf(PARTS.names), ...COLUMNS.map((column) => `record${column}`)],
        [4],
        [6, ...second!],
        [4.5, ...third!],
        [1],
        [4.5, idOf(PARTS.applications), ...outcomes],
      ],
    ),
    legend:
      'Time runs to the right. A plan is a list of addresses. Enactors point DNS to new plans, and delete old ones.',
    links: [...PARTS.enactors, PARTS.applications].map((id) => [idOf(id), idOf(PARTS.names)]),
    arrows: steps.map(({ verb, tone }, column) =>
      verb === 'Check'
        ? boldArrow(`record${column}`, `step${column}`, tone)
        : boldArrow(`step${column}`, `record${column}`, tone),
    ),
  });
}

/** An enactor that is still applying a plan older than the newest. */
function stallAt({ simulator }: Moment, { checks }: Past, newest: PlanNumber): Stall | undefined {
  return [...checks.values()].flatMap((check) => {
    const { life } = simulator.nodes[check.enactor]!;
    const plan = life instanceof Enactor && life.state.step === 'applying' ? life.state.plan : null;
    return plan !== null && plan < newest ? { ...check, plan, until: simulator.now } : [];
  })[0];
}

function checkOf({ enactor, plan, current }: Stall): Step {
  return {
    enactor,
    verb: 'Check',
    ...remark(`plan ${plan} is newer`, 'active'),
    record: record(`Plan ${current}`, 'at the check', 'plain'),
  };
}

function stallCard({ at, until }: Stall): Card {
  const minutes = Math.floor((until - at) / MINUTE);
  return {
    id: 'stall',
    title: 'Stalled',
    tone: 'warning',
    isIdle: true,
    lines: minutes > 0 ? [remark(`for ${minutes} min`, 'warning')] : [],
  };
}
