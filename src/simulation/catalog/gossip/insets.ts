/** Shows how the rumor’s reach grows from round to round. */
import type { InsetView } from '../../../shared/contract/insets.ts';
import type { Heard, Rumor } from '../../../engine/protocols/gossip/gossip.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { bar, bars, MAX_ROWS } from '../kit/insets.ts';
import { notesUntil } from '../kit/notes.ts';

export function insetsOfGossip(moment: PicturedMoment<Rumor>): InsetView[] {
  const { length } = moment.simulator.nodes;
  const heard = notesUntil<Heard>(moment);
  const rounds = [...new Set([0, ...heard.map(({ note }) => note.age)])].sort((one, other) => one - other);
  const reach = rounds.slice(-MAX_ROWS).map((round) => {
    const { size } = new Set(heard.filter(({ note }) => note.age <= round).map(({ node }) => node));
    return bar(`round ${round}`, size, length, `${size} of ${length}`, 'warning');
  });
  return [bars('Nodes that have heard the rumor', reach)];
}
