/** Stores, their details, and what is on the users' devices. */
import { likeliest, type Meaning } from '../senses.ts';
import {
  among,
  CLIENTS,
  isCalledOnlyBy,
  isEndOfAService,
  isLeaf,
  ROUTERS,
  SERVICES,
  type BoxInContext,
} from '../surroundings.ts';
import { termsIn } from '../vocabulary.ts';
import { arrowSays, HOLDERS, isHolder, STORES, type Hint } from './hint.ts';

const WHEREABOUTS = /\b(?:presence|registry|routing|to \w+ server)\b/;

/** What a word weighs that only its ending makes a service, such as "holder". */
const AGENT_WEIGHT = 6;

/**
 * Whether a name such as "Postgres order tracker" says which store a box is, and what it keeps. A "Postgres migrator"
 * works on the store instead, and any such code would have an arrow to it.
 */
function isStoreWithPurpose(box: BoxInContext, kind: Meaning): boolean {
  const [product] = termsIn(box.name);
  if (product?.use !== 'product' || !product.isFirst || likeliest(product.senses) !== kind) return false;
  const purpose = box.name.slice(product.words.length).trim().split(' ');
  // A counter or a lock may be the only copy of its data, so the whiteboard asks which kind of store has it.
  if (purpose.includes('counter') || purpose.includes('lock')) return false;
  return purpose.length > 1 && box.weight <= AGENT_WEIGHT && isEndOfAService(box);
}

export const DATA: readonly Hint[] = [
  ...([...STORES, 'cache'] as const).map((kind): Hint => ({
    of: ['service'],
    senses: { [kind]: 6 },
    because: 'it names a store, and calls nothing.',
    applies: (box) => isStoreWithPurpose(box, kind),
  })),
  {
    of: [undefined],
    senses: { database: 4.5 },
    because: 'the arrow to it carries queries.',
    applies: (box) => isLeaf(box) && arrowSays(box, /\b(?:sql|jdbc|crud|persist|insert|read write)/),
  },
  {
    of: ['device-storage', 'database'],
    senses: { 'object-store': 3 },
    because: 'a server keeps files there.',
    applies: (box) =>
      isEndOfAService(box) && (box.name.includes('local') || arrowSays(box, /\b(?:upload|file|image|photo|pdf)/)),
  },
  {
    of: ['cache', 'queue'],
    senses: { 'key-value-store': 20 },
    because: 'several services keep their data there, and have no other store.',
    applies: (box) =>
      isLeaf(box) &&
      /redis|valkey/.test(box.name) &&
      !box.words.includes('cach') &&
      box.callers.length > 1 &&
      box.callers.every((caller) => !among(['worker', ...ROUTERS])(caller) && !caller.callees.some(among(STORES))),
  },
  {
    of: ['cache'],
    senses: { 'key-value-store': 20 },
    because: 'it says where users are connected, which no other store knows.',
    applies: ({ words }) => WHEREABOUTS.test(words) && !words.includes('cach'),
  },
  {
    of: ['cache'],
    senses: {},
    asks: true,
    because: 'is this the only copy of its counter? Then it is a key-value store.',
    applies: (box) => isLeaf(box) && /\bcounter\b/.test(box.words) && !/cach|limit/.test(box.words),
  },
  {
    of: SERVICES,
    senses: { worker: 4 },
    because: 'it passes on the changes of a store.',
    applies: (box) => isCalledOnlyBy(box, among(STORES)) && box.callees.some(isHolder),
  },
  {
    of: HOLDERS,
    senses: { 'device-storage': 30 },
    because: 'only a client uses it, beside its calls to a server.',
    applies: (box) =>
      box.weight >= 6 &&
      isLeaf(box) &&
      /\b(?:sq ?lite|local|offline)/.test(box.words) &&
      box.callers.every((caller) => among(CLIENTS)(caller) && caller.callees.some(among([...ROUTERS, 'service']))),
  },
];
