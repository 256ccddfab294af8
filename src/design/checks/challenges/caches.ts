/** Which of a drawing's boxes can answer an operation from a copy. */
import type { Component } from '../../drawing/model/model.ts';
import type { Operation } from './challenge.ts';
import { roleIn } from './roles.ts';

export function isCacheFor({ hitRate, cachedBy }: Operation, box: Component): boolean {
  const role = roleIn(box);
  return hitRate !== undefined && (role === 'cache' || role === 'cdn') && (cachedBy?.includes(role) ?? true);
}

/** A CDN only helps requests that pass through it. */
export function isSideCache(traffic: Operation, box: Component): boolean {
  return box.role !== 'cdn' && isCacheFor(traffic, box);
}
