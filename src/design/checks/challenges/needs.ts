/** Checks that the boxes which a candidate names can do what their answers claim. */
import { affirms } from '../../drawing/model/mentions.ts';
import type { Component } from '../../drawing/model/model.ts';
import type { Need, Option, Target } from './challenge.ts';
import { roleIn } from './roles.ts';

/** Whether a box can be what is needed. A kind that we only guessed rules nothing out. */
export function meets(box: Component, need: Need): boolean {
  return isShownAs(box, box.kindOrigin === 'assumed' ? { ...need, by: [roleIn(box)] } : need);
}

/** Whether its kind or its label says so. */
export function isShownAs(box: Component, { by, words, unless }: Omit<Need, 'what'>): boolean {
  return !affirms(box.words.slice(0, 1), unless) && (by.includes(roleIn(box)) || affirms(box.words, words));
}

/** Why a box can't be its target, or can't do a chosen option. Undefined if it can. */
export function mismatchOf(box: Component, target: Target, chosen: readonly Option[]): string | undefined {
  const claims = [
    ...chosen.map(({ label, needs }) => ({ claim: `You chose “${label}”.`, need: needs?.[target.id] })),
    { claim: `We asked “${target.ask}”`, need: target.needs },
  ];
  for (const { claim, need } of claims) {
    if (need && !meets(box, need))
      return `${claim} That needs ${need.what}, and your drawing doesn’t show ${box.name} as one.`;
  }
  return undefined;
}
