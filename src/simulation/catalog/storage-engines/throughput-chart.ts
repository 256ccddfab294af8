/** Charts the writes that each engine has confirmed, all on one scale, with the stalls. */
import type { Chart } from '../../../shared/contract/views/board.ts';
import type { StorageMessage, StorageNote } from '../../../engine/models/storage-engines/messages.ts';
import type { NodeId } from '../../../engine/sim/process.ts';
import { SECOND, type Micros } from '../../../engine/sim/time.ts';
import type { PicturedMoment } from '../kit/definition.ts';
import { whole } from '../kit/format.ts';
import { noteScanner } from '../kit/scan.ts';
import { FIRST_ENGINE, loadOf, secondsOf } from './log.ts';

type Moment = PicturedMoment<StorageMessage>;

const SECONDS = 20;
/** The plot ends this far above its dashed line. */
const HEADROOM = 1.5;

const stallsUntil = noteScanner<StorageMessage, StorageNote, { node: NodeId; from: Micros; until?: Micros }[]>(
  () => [],
  (stalls, { note }, node, _received, time) => {
    const last = stalls.at(-1);
    if (last?.node === node && ['stalled', 'resumed', 'recovered'].includes(note)) last.until ??= time;
    if (note === 'stalled') stalls.push({ node, from: time });
  },
);

export function throughputChart(moment: Moment, engine: NodeId): Chart {
  const { nodes, now } = moment.simulator;
  const from = Math.max(0, now - SECONDS * SECOND);
  const histories = nodes.slice(FIRST_ENGINE).map((_, place) => secondsOf(moment, place).filter(({ at }) => at > from));
  const load = loadOf(moment);
  const unit = Math.max(1, load, ...histories.flat().map(({ written }) => Math.ceil(written / HEADROOM)));
  return {
    from,
    until: from + SECONDS * SECOND,
    name: `writes, last ${SECONDS} s`,
    threshold: `${unit === load ? 'load: ' : ''}${whole(unit)}/s`,
    // Each second is a bar that stands on the axis.
    points: histories[engine - FIRST_ENGINE]!.flatMap(({ at, written }): Chart['points'] => [
      [at - SECOND, 0],
      [at - SECOND, written / unit],
      [at, written / unit],
      [at, 0],
    ]),
    ticks: [],
    bands: stallsOf(moment, engine, from),
  };
}

function stallsOf(moment: Moment, engine: NodeId, since: Micros): Chart['bands'] {
  const { now } = moment.simulator;
  const all = stallsUntil(moment);
  return all
    .slice(all.findLastIndex(({ until = now }) => until <= since) + 1)
    .filter(({ node }) => node === engine)
    .map(({ from, until = now }, place, { length }) => ({
      from,
      until,
      text: place === length - 1 ? 'stall' : '',
      tone: 'bad',
    }));
}
