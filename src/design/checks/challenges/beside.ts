/** The boxes beside a challenge's paths that may already be its fix. They only raise a question. */
import { affirms } from '../../drawing/model/mentions.ts';
import type { Component, Connection } from '../../drawing/model/model.ts';
import { MECHANISMS } from '../mechanisms.ts';
import type { Need } from './challenge.ts';
import type { Layout } from './layout.ts';
import { isShownAs } from './needs.ts';
import type { Route } from './routes.ts';

type Drawing = Pick<Layout, 'model' | 'boxes'>;

const LIMITER_WORDS = [
  ...MECHANISMS['rate-limit'].words!,
  'limiter',
  'throttl*',
  'shed*',
  'virtual queue',
  'waiting queue',
];

/** A box that is named for limiting requests, and the box of the route that would ask it or come after it. */
export function findLimiterBeside(
  { model, boxes }: Drawing,
  { stops }: Route,
): { readonly limiter: Component; readonly host: Component } | undefined {
  const limiter = [...model.components.values()].find(
    (box) => box.role !== 'client' && !boxes.includes(box) && affirms(box.words, LIMITER_WORDS),
  );
  if (!limiter) return undefined;
  const own = stops.map(({ box }) => box).filter(({ role }) => role !== 'client');
  const isJoined = ({ id }: Component): boolean =>
    model.connections.some(({ from, to }) => [from, to].includes(id) && [from, to].includes(limiter.id));
  const host = own.find(isJoined) ?? own[0];
  return host && { limiter, host };
}

/** The arrow from the paths to a box that can answer instead of the one in trouble. */
export function findStandInArrow({ model, boxes }: Drawing, need: Need): Connection | undefined {
  const onPath = new Set(boxes.map(({ id }) => id));
  return model.connections.find(
    ({ from, to }) => onPath.has(from) && !onPath.has(to) && isShownAs(model.components.get(to)!, need),
  );
}
