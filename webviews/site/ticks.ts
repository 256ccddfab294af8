/** Remembers a visitor's experiments in the browser. Where it allows no storage, they last as long as the page. */
import type { Ticks } from '#shared/contract/simulation/site.ts';
import { withStorage } from '../kit/panel/local-storage.ts';

const PREFIX = 'dsim-experiment:';
const added = new Set<string>();

export const ticks: Ticks = {
  has: (key) => added.has(key) || withStorage((storage) => storage.getItem(PREFIX + key) !== null) === true,
  add(key) {
    added.add(key);
    withStorage((storage) => storage.setItem(PREFIX + key, 'done'));
  },
};
