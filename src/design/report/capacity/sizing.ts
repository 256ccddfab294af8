/** Gives each box as many servers as the load needs. It never takes any away: the author may have a reason for them. */
import type { Box, Design } from '../../run/design.ts';
import { KINDS, settingsOf } from '../../run/kinds.ts';
import { planOf } from '../../run/plan.ts';
import { SETTINGS } from '../../run/settings.ts';
import { withChanges } from '../../drawing/model/changes.ts';
import { runnable } from '../../drawing/model/model.ts';
import { readModel } from '../../drawing/model/read-model.ts';
import { writeMermaid } from '../../drawing/model/write-mermaid.ts';
import { capacityAt, countOf } from './capacity.ts';
import { hasPrimary } from './limits.ts';

/** A count that differs from the drawing's: of servers, or of the requests that users make a second. */
export interface CountOverride {
  readonly id: string;
  readonly setting: 'servers' | 'replicas' | 'rate';
  readonly value: number;
}

/** A balancer sends more to a box that has grown, so its twins' needs change. They settle within a few rounds. */
const MAX_ROUNDS = 8;

/**
 * The numbers of servers and partitions that boxes need at some load.
 * @param factor a multiple of the design's own load
 */
export function countsFor(design: Design, factor = 1): readonly CountOverride[] {
  const servers = serverCountsFor(design, factor);
  const counts = [...servers, ...partitionCountsFor(applyCounts(design, servers), factor)];
  return design.boxes.flatMap((box) => counts.find(({ id }) => id === box.id) ?? []);
}

/** A count of partitions that the drawing gives is a decision. One that it leaves open is sized like servers. */
export function leavesPartitionsOpen({ kind, settings }: Box): boolean {
  return kind === 'log' && settings.servers === undefined;
}

function partitionCountsFor(design: Design, factor: number): readonly CountOverride[] {
  const open = design.boxes.filter(leavesPartitionsOpen);
  const capacities = open.length > 0 ? capacityAt(planOf(design), factor) : [];
  return open.flatMap((box): CountOverride | [] => {
    const { limits } = capacities.find(({ id }) => id === box.id)!;
    const value = Math.min(SETTINGS.servers.most, Math.max(0, ...limits.map(({ partitions = 0 }) => partitions)));
    return value > settingsOf(box).servers ? { id: box.id, setting: 'servers', value } : [];
  });
}

export function serverCountsFor(design: Design, factor = 1): readonly CountOverride[] {
  const counts = new Map<string, CountOverride>();
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const plan = planOf(applyCounts(design, [...counts.values()]));
    const needs = new Map(capacityAt(plan, factor).map(({ id, servers }) => [id, servers]));
    // A run gives an autoscaled box its servers, but only for the design's own load.
    const short = plan.parts.filter(
      (part) => (needs.get(part.box.id) ?? 0) > countOf(part) && !(part.settings.autoscaling && factor <= 1),
    );
    for (const part of short) {
      const { id } = part.box;
      const count = needs.get(id)!;
      counts.set(
        id,
        hasPrimary(part) ? { id, setting: 'replicas', value: count - 1 } : { id, setting: 'servers', value: count },
      );
    }
    if (short.length === 0) break;
  }
  return design.boxes.flatMap(({ id }) => counts.get(id) ?? []);
}

export function applyCounts(design: Design, counts: readonly CountOverride[]): Design {
  if (counts.length === 0) return design;
  const boxes = design.boxes.map((box) => {
    const count = counts.find(({ id }) => id === box.id);
    return count ? { ...box, settings: { ...box.settings, [count.setting]: count.value } } : box;
  });
  return { ...design, boxes };
}

function scales(box: Box): boolean {
  return KINDS[box.kind].behavior === 'server' && settingsOf(box).autoscaling;
}

/** The servers that the autoscalers start for a multiple of the design's own load. */
export function autoscaledCountsFor(design: Design, factor: number): readonly CountOverride[] {
  const ids = new Set(design.boxes.filter(scales).map(({ id }) => id));
  return serverCountsFor(design, factor).filter(({ id }) => ids.has(id));
}

/** A run begins in the middle of the day, when each autoscaler has long since started the servers that the load needs. */
export function applyAutoscaling(design: Design): Design {
  const needs = design.boxes.some(scales) ? capacityAt(planOf(design), 1) : [];
  const boxes = design.boxes.map((box) => {
    const servers = scales(box) ? needs.find(({ id }) => id === box.id)!.servers : 0;
    if (servers <= settingsOf(box).servers) return box;
    return { ...box, settings: { ...box.settings, autoscaling: true, servers } };
  });
  // The same design has the same plan, which takes a while to make.
  return boxes.every((box, node) => box === design.boxes[node]) ? design : { ...design, boxes };
}

/**
 * "Size it for me": writes the counts that the load needs into a drawing.
 * @throws UserError that says why the text is no design
 */
export function withSizes(text: string): string {
  const model = runnable(readModel(text));
  return writeMermaid(withChanges(model, 'assumed', countsFor(model.design)));
}

export function withCounts(text: string, counts: readonly CountOverride[]): string {
  return counts.length > 0 ? writeMermaid(withChanges(runnable(readModel(text)), 'assumed', counts)) : text;
}
