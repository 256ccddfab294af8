/** Shows what each member believes about the others, below what is true. */
import type { Cell, InsetView } from '../../../shared/contract/insets.ts';
import { Detector } from '../../../engine/protocols/failure-detectors/detector.ts';
import type { DetectorMessage, Status } from '../../../engine/protocols/failure-detectors/messages.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { card, cell, grid, MAX_ROWS } from '../kit/insets.ts';

const BELIEFS: Readonly<Record<Status, Cell>> = {
  alive: cell('✓', 'open', 'alive'),
  suspected: cell('?', 'warning', 'suspected'),
  dead: cell('dead', 'bad'),
};

const FACTS = { up: cell('up', 'good'), paused: cell('paused', 'warning'), crashed: cell('down', 'bad') } as const;

export function insetsOfDetectors({ simulator: { nodes } }: PicturedMoment<DetectorMessage>): InsetView[] {
  if (nodes.length >= MAX_ROWS) return [card('chart:False alarms')];
  const beliefs = nodes.map(({ id, name, life }) => ({
    name: `${name} thinks`,
    cells: nodes.map((other) =>
      life instanceof Detector && other.id !== id ? BELIEFS[life.statusOf(other.id)] : null,
    ),
  }));
  const facts = { name: 'in fact', cells: nodes.map(({ status }) => FACTS[status]) };
  return [
    grid(
      'Who is alive?',
      nodes.map(({ name }) => name),
      [facts, ...beliefs],
    ),
  ];
}
