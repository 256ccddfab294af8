/** How callers give up and retry, in a challenge that takes this from the drawing. */
import type { Component, DesignModel } from '../../../drawing/model/model.ts';
import { formatPhrase } from '../../../drawing/reading/values.ts';
import type { Settings } from '../../../run/settings.ts';
import type { Binding } from './binding.ts';

export const RETRY_SETTINGS = ['timeout', 'retries', 'backoff', 'retryBudget'] as const;

type Retries = Partial<Pick<Settings, (typeof RETRY_SETTINGS)[number]>>;

/** What the arrow states, or else its caller. Nothing is assumed. */
export function drawnRetries(caller: Component, callee: Component, { design }: DesignModel): Retries {
  const arrow = design?.arrows.find(({ from, to }) => from === caller.id && to === callee.id);
  const stated = { ...caller.drawnSettings, ...arrow?.settings };
  return Object.fromEntries(
    RETRY_SETTINGS.flatMap((name) => (stated[name] === undefined ? [] : [[name, stated[name]]])),
  );
}

/** Builds a sentence for each call whose retries are set in the drawing. */
export function tellRetries({ challenge, stops, model }: Binding): readonly string[] {
  if (!challenge.callersRetry) return [];
  const sentences = stops.flatMap(({ caller, box }) => {
    const stated = caller ? drawnRetries(caller.box, box, model) : {};
    const phrases = RETRY_SETTINGS.flatMap((name) =>
      stated[name] === undefined ? [] : formatPhrase(name, stated[name]),
    );
    return phrases.length === 0 ? [] : `Calls from ${caller!.box.name} to ${box.name}: ${phrases.join(', ')}.`;
  });
  return [...new Set(sentences)];
}
