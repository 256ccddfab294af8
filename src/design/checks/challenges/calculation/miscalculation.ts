/** Tells a wrong count or rate from a wrong design, so that a candidate practices the one that they got wrong. */
import type { Binding } from '../binding/binding.ts';
import { findCalculatedFlaws, hasHotKey, utilizationOf } from './calculated.ts';
import { MECHANISMS } from '../mechanisms/registry.ts';

/**
 * Whether a run broke only because of a number.
 * @param held a later run of the same challenge that held, which is the better evidence
 */
export function isMiscalculated(broken: Binding, held: Binding | undefined): boolean {
  if (findCalculatedFlaws(broken).length > 0) return false;
  return held ? decisionsOf(broken) === decisionsOf(held) : !hasHotKey(broken) && hasWrongCount(broken);
}

/**
 * Serializes the candidate's decisions without their numbers. Every box has some number of servers, so stating one
 * isn't a decision.
 */
function decisionsOf({ questions, routes, uses }: Binding): string {
  return JSON.stringify([
    questions.flatMap(({ kind, id, answer }) => (kind === 'number' ? [] : [id, answer?.value])),
    routes.map(({ stops }) => stops.map(({ box }) => box.id)),
    uses
      .flatMap(({ mechanism, box }) => (MECHANISMS[mechanism].isAlwaysPresent ? [] : `${mechanism} ${box.id}`))
      .toSorted(),
  ]);
}

/** Whether a box that the candidate sizes has the wrong size, and the right one is allowed. */
function hasWrongCount(binding: Binding): boolean {
  const { challenge, targets, numbers } = binding;
  return challenge.boxes.some(({ id, allows, utilization: { atLeast = 0, below = 1 } = {} }) => {
    const box = targets.get(id);
    if (!box || binding.capacityOf(box).servers !== undefined) return false;
    const share = utilizationOf(binding, box);
    const needed = (share * binding.serversOf(box)) / numbers.of(below);
    const isOff = share > 0 && (share < numbers.of(atLeast) || share >= numbers.of(below));
    return isOff && needed <= numbers.of(allows.servers ?? Infinity);
  });
}
