/** Far more drawings than anybody could read, as digests. The files in `pictures/` show what changed in them. */
import { hash } from 'node:crypto';
import { signal } from '@preact/signals';
import { layOut as layOutDesign } from '../../../webviews/drawing/layout.ts';
import { layOut, leastHeight } from '../../../webviews/simulation/layout.ts';
import { eventAt } from '../../../webviews/simulation/space-time/hits.ts';
import { paint } from '../../../webviews/simulation/space-time/painter.ts';
import { INKS, type Palette } from '../../../webviews/simulation/space-time/pen.ts';
import { SvgPen } from '../../../webviews/simulation/space-time/svg-pen.ts';
import { spanning } from '../../../webviews/simulation/space-time/viewport.ts';
import { placeLabels } from '../../../webviews/simulation/stage/rate-labels.ts';
import { crossedAt, pathOf, wayBetween } from '../../../webviews/simulation/stage/ways.ts';
import { Marks } from '../../../webviews/simulation/vocabulary.ts';
import { expectPicture } from '../pictures.ts';
import { historyOf } from './histories.ts';

type Below = (limit: number) => number;
const many = <T>(length: number, make: (place: number) => T): T[] => Array.from({ length }, (_, place) => make(place));
const rounded = (_: string, part: unknown) =>
  part instanceof Map ? [...part] : typeof part === 'number' ? Math.round(part * 97) : part;

function expectDigest(name: string, count: number, draw: (below: Below) => unknown): void {
  let state = 1;
  const drawings = many(count, () => draw((limit) => (state = (state * 48_271) % 2_147_483_647) % limit));
  expectPicture(`random-${name}.txt`, `${hash('sha256', JSON.stringify(drawings, rounded)).slice(0, 16)}\n`);
}

const KINDS = 'send send send note note note timer command sync crash restart pause resume start partition'.split(' ');

function randomHistory(below: Below, nodes: number) {
  let [time, flying] = [0, [] as { id: number; to: number }[]];
  const events = many(50, (id) => {
    const [kind, node, to] = [KINDS[below(KINDS.length)], below(nodes), below(nodes)];
    time += [0, 1, 8, 40][below(4)]!;
    const end = below(4) === 0 ? flying.shift() : undefined;
    if (end) return `${time}ms ${['deliver', 'deliver', 'drop', 'blocked'][below(4)]} ${end.to} ^${end.id}`;
    if (kind !== 'send') return `${time}ms ${kind} ${kind === 'partition' ? -1 : node} a ${'word '.repeat(below(4))}`;
    flying = [...flying, { id, to }];
    return `${time}ms send ${node} >${to} @${time + below(60)}ms ${['ask', 'answer', 'b', 'c', 'a long label'][below(5)]}`;
  });
  const role = () => ({ role: ['leader', 'candidate', 'follower', ''][below(4)]!, badge: ['', 'B'][below(2)]! });
  const roles = many(24, (place) => ({ event: 2 * place, node: below(nodes), ...role() }));
  const cuts = many(8, (place) => ({ event: 6 * place + below(6), links: many(below(3), (to) => ({ from: 0, to })) }));
  return historyOf(nodes, events.join('\n'), { roles, cuts });
}

describe('random drawings', () => {
  it('of runs stay the same, with the events under the pointer', () => {
    const palette = { ...Object.fromEntries(INKS.map((ink) => [ink, ink])), font: 'serif' } as Palette;
    expectDigest('runs', 120, (below) => {
      const names = many(2 + below(7), (node) => ['a', 'node', 'a longer name'][node % 3]!);
      const [history, from, moment] = [
        randomHistory(below, names.length),
        below(30) * 10_000 - 20_000,
        () => below(70) * 10_000,
      ];
      const size = {
        width: 200 + 10 * below(70),
        height: 160 + 10 * below(40),
        lines: names.length + 1,
        start: 0,
        scale: 1,
      };
      const view = spanning(
        { ...size, orientation: below(2) ? 'down' : 'right' },
        { from, to: from + 50_000 * 2 ** below(7) },
      );
      const [marks, pen, selected] = [new Marks(() => ({ answer: 'ask' }), signal([])), new SvgPen(palette), below(50)];
      const story = {
        message: '',
        events: many(3, (step) => ({ step, time: moment(), node: below(2), text: '', value: 'x'.repeat(3 * step) })),
      };
      const drawn = paint(pen, {
        ...{ history, view, names, selected, hovered: below(50), now: moment(), present: history.columns.until },
        limits: { marks: 20 + below(60), arrows: 5 + below(15) },
        bookmarks: many(2, moment),
        violations: many(3, (place) => ({ time: moment(), title: 'Agreement', ...(place === 1 && { story }) })),
        reach: below(3) ? history.causality.reachOf(selected) : null,
        markOf: (type) => marks.of(type),
        describeCut: ({ links }) => ({
          label: 'Partitioned: a | b',
          groups:
            links.length > 1
              ? null
              : [
                  [0, 3],
                  [1, 2],
                ],
        }),
      });
      return [
        pen.finish(1, 1, ''),
        many(60, () => eventAt(history.columns, view, drawn, below(view.width), below(view.height))),
      ];
    });
  });

  it('of stages stay the same', () => {
    expectDigest('stages', 250, (below) => {
      const [count, clients, size] = [2 + below(below(5) ? 10 : 50), below(3), 1 + below(5)];
      const nodes = many(count, (id) => ({
        id,
        kind: id < count - clients ? ('server' as const) : ('client' as const),
      }));
      const members = (place: number) => nodes.slice(place * size, (place + 1) * size).map(({ id }) => id);
      const groups = many(count < 12 ? below(2) * below(7) : 0, (place) => ({
        kind: 'zone' as const,
        name: `Zone ${place}`,
        nodes: members(place),
      }));
      const layout = layOut(nodes, 240 + 10 * below(80), leastHeight(nodes, groups) + 10 * below(25) - 50, groups);
      const rates = many(3, (perSecond) => ({
        from: below(count),
        to: below(count),
        perSecond,
        latency: below(2) ? null : 900,
        label: 'reads',
      }));
      const ways = rates.map(({ from, to }) => [pathOf(wayBetween(layout, from, to, 0)), crossedAt(layout, from, to)]);
      return [layout, ways, placeLabels(rates, layout)];
    });
  });

  it('of designs stay the same', () => {
    expectDigest('designs', 150, (below) => {
      const ids = many(2 + below(8), String);
      const arrows = many(below(12), () => ({ from: String(below(ids.length)), to: String(below(ids.length)) }));
      return layOutDesign(
        ids,
        arrows.filter(({ from, to }) => from !== to),
        100 + 4 * below(200),
      );
    });
  });
});
