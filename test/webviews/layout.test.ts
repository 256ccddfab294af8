import assert from 'node:assert/strict';
import fc from 'fast-check';
import type { NodeView } from '../../src/contract/simulation.ts';
import { createSession } from '../harness/sessions.ts';
import { captionOf } from '../../webviews/simulation/stage/caption.ts';
import { boxOf, overlap, placeLabels } from '../../webviews/simulation/stage/rate-labels.ts';
import { along, wayBetween } from '../../webviews/simulation/stage/ways.ts';
import { groupsOf, layOut, leastHeight, progress } from '../../webviews/simulation/layout.ts';

function nodesOf(servers: number, clients: number): Pick<NodeView, 'id' | 'kind'>[] {
  return Array.from({ length: servers + clients }, (_, id) => ({ id, kind: id < servers ? 'server' : 'client' }));
}

const stages = fc.record({
  servers: fc.integer({ min: 1, max: 50 }),
  clients: fc.integer({ min: 0, max: 3 }),
  width: fc.integer({ min: 288, max: 2200 }),
  height: fc.integer({ min: 380, max: 1400 }),
});

describe('the layout of the stage', () => {
  it('keeps every node inside and apart from the others', () => {
    fc.assert(
      fc.property(stages, ({ servers, clients, width, height }) => {
        const layout = layOut(nodesOf(servers, clients), width, height);
        for (const [index, a] of layout.places.entries()) {
          assert.ok(
            a.x >= layout.radius && a.x <= layout.width - layout.radius,
            `node ${index} leaves the stage sideways`,
          );
          assert.ok(a.y >= layout.radius && a.y <= layout.height - layout.radius, `node ${index} leaves the stage`);
          for (const b of layout.places.slice(index + 1))
            assert.ok(Math.hypot(a.x - b.x, a.y - b.y) > 2 * layout.radius);
        }
      }),
    );
  });

  it('lets long captions use free space, without covering another one or a node', () => {
    fc.assert(
      fc.property(stages, ({ servers, clients, width, height }) => {
        const { places, radius, captions, freeRooms } = layOut(nodesOf(servers, clients), width, height);
        if (captions === 'none') return;
        const boxes = places.map(({ x, y, labels }, node) => {
          const room = freeRooms[node]!;
          const near = labels === 'above' ? y - radius : y + radius;
          const far = labels === 'above' ? near - room.height : near + room.height;
          return {
            left: x - room.halfWidth,
            right: x + room.halfWidth,
            top: Math.min(near, far),
            bottom: Math.max(near, far),
          };
        });
        for (const [node, box] of boxes.entries()) {
          for (const [other, { x, y }] of places.entries()) {
            if (other === node) continue;
            const body = { left: x - radius, right: x + radius, top: y - radius, bottom: y + radius };
            assert.equal(overlap(box, body), 0, `the caption of node ${node} covers node ${other}`);
            assert.equal(overlap(box, boxes[other]!), 0, `the captions of nodes ${node} and ${other} overlap`);
          }
        }
      }),
    );
  });

  it('cuts off no caption of S3 beside a lesson, where its many nodes are small', async () => {
    const { nodes, elements } = await createSession('s3').seek({ time: 1_500_000 });
    const { captionRoom, freeRooms } = layOut(nodes, 398, leastHeight(nodes, elements.groups), elements.groups);
    const captions = nodes.map(({ id, summary }) => captionOf(summary, captionRoom, freeRooms[id]).join(' '));
    assert.deepEqual(
      captions,
      nodes.map(({ summary }) => summary),
    );
  });

  it('puts the clients to the left of the servers, the first one at the top', () => {
    const [one, other, ...clients] = layOut(nodesOf(2, 3), 800, 700).places;
    assert.ok(clients.every(({ x }) => x < Math.min(one!.x, other!.x)));
    assert.deepEqual(
      clients.toSorted((a, b) => a.y - b.y),
      clients,
    );
  });

  it('moves a message from its sender to its receiver, and no further', () => {
    const message = { sentAt: 100, arrivesAt: 300 };
    assert.deepEqual(
      [50, 100, 200, 300, 400].map((time) => progress(message, time)),
      [0, 0, 0.5, 1, 1],
    );
    assert.equal(progress({ sentAt: 100, arrivesAt: 100 }, 100), 1);
  });

  it('recognizes which cuts are a partition', () => {
    const nodes = nodesOf(4, 0);
    const cutsBetween = (groups: readonly (readonly number[])[]) =>
      groups.flatMap((group, index) =>
        groups
          .filter((_, other) => other !== index)
          .flatMap((other) => group.flatMap((from) => other.map((to) => ({ from, to })))),
      );
    const groups = [[0, 2], [1], [3]];
    assert.deepEqual(groupsOf({ nodes, cuts: cutsBetween(groups) }), groups);
    assert.equal(groupsOf({ nodes, cuts: [{ from: 0, to: 1 }] }), null);
    assert.equal(groupsOf({ nodes, cuts: [] }), null);
  });

  it('keeps traffic labels apart, beside a lesson and alone', async () => {
    const session = createSession('dynamodb');
    const { nodes, elements } = await session.seek({ time: 20_000_000 });
    for (const [width, height] of [
      [430, 280],
      [608, 310],
      [900, 500],
    ] as const) {
      const labels = [...placeLabels(elements.rates, layOut(nodes, width, height, elements.groups)).values()];
      assert.ok(labels.length > 3);
      for (const [place, label] of labels.entries()) {
        for (const other of labels.slice(place + 1))
          assert.equal(
            overlap(boxOf(label), boxOf(other)),
            0,
            `“${label.text}” lies over “${other.text}” at ${width} pixels`,
          );
      }
    }
  });

  it('never hides traffic labels behind a node, however narrow the picture is', async () => {
    const session = createSession('dynamodb');
    const { nodes, elements } = await session.seek({ time: 20_000_000 });
    for (const [width, height] of [
      [430, 280],
      [608, 200],
      [650, 170],
      [900, 500],
    ] as const) {
      const layout = layOut(nodes, width, height, elements.groups);
      for (const { x, y, text } of placeLabels(elements.rates, layout).values()) {
        for (const place of layout.places)
          assert.ok(Math.hypot(x - place.x, y - place.y) > layout.radius, `“${text}” at ${width} pixels`);
      }
    }
  });

  it('draws the path to each server past all others, even with little height', async () => {
    const session = createSession('balancing', { checks: 2 });
    const { nodes, elements } = await session.seek({ time: 2_000_000 });
    assert.equal(elements.rates.length, 6);
    for (const [width, height] of [
      [398, 260],
      [700, 180],
      [900, 500],
    ] as const) {
      const layout = layOut(nodes, width, height, elements.groups);
      const labels = [...placeLabels(elements.rates, layout).values()];
      assert.equal(labels.filter(({ text }) => text.includes('requests')).length, 1);
      for (const { from, to } of elements.rates) {
        const way = wayBetween(layout, from, to, 0);
        for (const [node, place] of layout.places.entries()) {
          if (node === from || node === to) continue;
          const nearest = Math.min(
            ...Array.from({ length: 101 }, (_, part) => {
              const { x, y } = along(way, part / 100);
              return Math.hypot(x - place.x, y - place.y);
            }),
          );
          assert.ok(
            nearest > layout.radius,
            `${nodes[node]!.name} hides the way to ${nodes[to]!.name} at ${width} pixels`,
          );
        }
      }
    }
  });
});
