/** What the sketches of services have in common. Each zone is a lane, so a retry through another zone crosses nothing. */
import type {
  ArchitectureBox,
  Service,
  Sketch,
  RequestStep,
  SupportingPart,
  TracedRequest,
} from '../../../../shared/contract/simulation/views/architecture.ts';
import type { BoardArrow, Card } from '../../../../shared/contract/simulation/views/board.ts';
import type { Tone } from '../../../../shared/contract/simulation/views/tone.ts';
import type { NodeId } from '../../../../engine/sim/process.ts';
import type { PicturedMoment } from '../definition.ts';
import { boardView, filledGrid, idOf, inGrid, nodeCard, type BoardSketch } from './board.ts';
import { listMentioned, type NarrationRules } from './mentions.ts';

/** A message of a request that has arrived or is lost. */
export interface RequestHop extends Pick<RequestStep, 'attempt' | 'tone' | 'word'> {
  readonly sender: NodeId;
  readonly receiver: NodeId;
  readonly isLost: boolean;
}

export function buildSketch<Message>(
  moment: PicturedMoment<Message>,
  { requests, flights, tiers }: Service,
  {
    leastHeight,
    isNumbered,
    needsSteps,
    supporting,
    ...parts
  }: BoardSketch<Message> &
    Omit<Sketch, 'board' | 'paths' | 'subject'> & { readonly messages?: { readonly words: NarrationRules<Message> } },
  pathOf: (request: TracedRequest) => readonly BoardArrow[],
): Sketch {
  const icons = new Map(tiers.flatMap(({ boxes }) => boxes.map(({ node, icon }) => [node, icon] as const)));
  const cards = parts.cards.map((card) => {
    const icon = card.shape === undefined && icons.get(card.node ?? -1);
    return icon ? { ...card, icon } : card;
  });
  const board = boardView(moment, { ...parts, cards });
  const isCut = ({ from, to }: BoardArrow): boolean =>
    board.arrows.some((each) => each.isDashed && [from, to].includes(each.from) && [from, to].includes(each.to));
  const isDown = (id: string): boolean =>
    moment.simulator.nodes.some((node) => idOf(node.id) === id && node.status === 'crashed');
  // A message that was lost, or an answer that never came, is about the crash itself.
  const fadeIfPast = (each: BoardArrow): BoardArrow =>
    !each.isDashed && [each.from, each.to].some(isDown) ? { ...each, isFaded: true } : each;
  const paths = requests.map((request) =>
    pathOf(request)
      .filter(
        (one, index, all) =>
          (one.from === one.to || !isCut(one)) &&
          all.findLastIndex(({ from, to }) => from === one.from && to === one.to) === index,
      )
      .map(fadeIfPast),
  );
  // A scene's author has named the parts that its captions need.
  const latest = requests.at(-1);
  const since = latest?.result ? Infinity : (latest?.id ?? moment.trace.inputsUntil(moment.step)[0]?.id ?? Infinity);
  const named = parts.messages && !moment.shown ? listMentioned(moment, parts.messages.words, since) : [];
  return {
    ...(leastHeight && { leastHeight }),
    ...(isNumbered && { isNumbered }),
    ...(needsSteps && { needsSteps }),
    ...(moment.shown && { subject: [...moment.shown] }),
    // Heartbeats would hide the request. What has landed is part of its path.
    board: { ...board, flights: board.flights.filter(({ id }) => flights.some(({ message }) => message === id)) },
    paths,
    supporting: listUninvolved(moment, supporting, [...board.arrows, ...paths.flat()], named),
  };
}

/** A part stays in the picture after its restart, so that it doesn't vanish under the learner's pointer. */
function listUninvolved(
  { trace, step, simulator }: PicturedMoment<unknown>,
  parts: readonly SupportingPart[],
  arrows: readonly BoardArrow[],
  named: readonly NodeId[],
): SupportingPart[] {
  const touched = new Set([
    ...trace.inputsUntil(step).map(({ node }) => node),
    ...simulator.network.cuts().flatMap(({ from, to }) => [from, to]),
  ]);
  const reached = new Set([...arrows.flatMap(({ from, to }) => [from, to]), ...named.map(idOf)]);
  return parts.filter(
    ({ nodes, cards }) => !nodes.some((node) => touched.has(node)) && !cards.some((id) => reached.has(id)),
  );
}

/** @param others the IDs of cards that go with those of the nodes */
export function supportingPart(nodes: readonly NodeId[], ...others: string[]): SupportingPart {
  return { nodes: [...nodes], cards: [...nodes.map(idOf), ...others] };
}

export function hopsOf({ steps }: TracedRequest): RequestHop[] {
  return steps.flatMap(({ arrows, attempt, tone, word }) =>
    arrows.flatMap(({ fate, ...ends }) =>
      fate === 'in flight' ? [] : { ...ends, attempt, tone, isLost: fate === 'lost', ...(word && { word }) },
    ),
  );
}

export function findBox({ tiers }: Service, node: NodeId): ArchitectureBox | undefined {
  return tiers.flatMap(({ boxes }) => boxes).find((box) => box.node === node);
}

/** The color that keeps a retry apart from the first attempt. */
export const toneOfAttempt = (attempt: number): Tone => (attempt === 0 ? 'active' : 'warning');

export const ZONE_IDS = ['zone0', 'zone1', 'zone2'];

export function zoneCards({ zones }: Service, coversOf: (zone: number) => [string, string]): Card[] {
  return zones.map(({ name, status }, zone) => ({
    id: ZONE_IDS[zone]!,
    zone,
    title: status === 'up' ? name : `✗ ${name}`,
    shape: 'label',
    covers: coversOf(zone),
    tone: status === 'up' ? 'plain' : status === 'down' ? 'bad' : 'warning',
    lines: [],
  }));
}

/**
 * Builds the card of a minor part. It has no room for a fault's words, so a sign stands before its title, or in place
 * of a letter.
 */
export function chipOf(moment: PicturedMoment<unknown>, node: NodeId, parts: Partial<Card> = {}): Card {
  const card = nodeCard(moment, node, { shape: 'chip', ...parts });
  return card.isIdle
    ? {
        ...card,
        title: `${card.tone === 'bad' ? '✗' : '‖'} ${card.title.length > 1 ? card.title : ''}`.trim(),
        lines: [],
      }
    : card;
}

/** Cards side by side, in no box. */
export function rowCard(id: string, ids: readonly string[], widths = ids.map(() => 1)): Card {
  return {
    id,
    title: '',
    shape: 'label',
    lines: [],
    content: inGrid(filledGrid(widths, [[1, ...ids]])),
  };
}

/** The latest records as cells, and free places after them. */
export function cellsOf(ids: readonly string[], records: readonly Omit<Card, 'id'>[]): Card[] {
  const latest = records.slice(-ids.length);
  return ids.map((id, index) => ({ id, shape: 'cell', ...(latest[index] ?? { title: '', lines: [], isIdle: true }) }));
}

/** The cell that shows one of so many records, unless it is too old. */
export function cellAt(ids: readonly string[], index: number, count: number): string | undefined {
  return index < 0 ? undefined : ids[index - Math.max(0, count - ids.length)];
}
