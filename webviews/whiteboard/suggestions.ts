/** What the words in the field for adding may mean, the likeliest first. */
import type { FrameRole } from '../../src/shared/contract/board.ts';
import type { DrawingView } from '../../src/shared/contract/design.ts';
import { capitalized } from '../../src/shared/util/text.ts';

export type Addition =
  /** Without a kind, its label decides. */
  | { readonly type: 'box'; readonly label: string; readonly kind?: string }
  | { readonly type: 'arrow' | 'select'; readonly label: string; readonly id: string }
  | { readonly type: 'frame'; readonly label: string; readonly role: FrameRole }
  | { readonly type: 'note'; readonly label: string }
  /** `api > kafka > worker`. Each stop is a box that is there, or a new one. */
  | { readonly type: 'chain'; readonly label: string; readonly stops: readonly string[] };

/** Names that complete. Any other name is read like a label in the text. */
const PRODUCTS: Readonly<Record<string, string>> = {
  users: 'Clients, Mobile app, Browser',
  balancer: 'LB, NGINX',
  gateway: 'API gateway',
  service: 'API',
  'connection-server': 'WebSocket servers',
  function: 'Lambda',
  cdn: 'CloudFront',
  cache: 'Redis, Memcached',
  database: 'PostgreSQL, MySQL, Database, DB',
  'key-value-store': 'DynamoDB',
  'document-store': 'MongoDB',
  'wide-column-store': 'Cassandra',
  'object-store': 'S3',
  'search-index': 'Elasticsearch',
  queue: 'SQS, RabbitMQ',
  log: 'Kafka, Kinesis',
  'language-model': 'LLM',
};

const FRAMES: readonly Addition[] = [
  { type: 'frame', label: 'Zone', role: 'zone' },
  { type: 'frame', label: 'Region', role: 'region' },
  { type: 'frame', label: 'Group', role: 'group' },
];

const ACRONYM = /\b(?:ai|api|cdn|db|dlq|dns|id|lb|llm|ml|s3|sms|sql|url|waf|ws)\b/gi;

const MAX_SUGGESTIONS = 6;

/**
 * What the whiteboard offers to add for the words typed so far.
 * @param from the box that a new arrow would leave
 */
export function suggestionsFor(typed: string, drawing: DrawingView, from: string | undefined): readonly Addition[] {
  const words = typed.trim();
  const kinds = drawing.kinds.map(({ kind, title }): Addition => ({ type: 'box', label: title, kind }));
  if (words === '') return [...kinds, ...FRAMES];
  const note: Addition = { type: 'note', label: words };
  const stops = words.split(/\s*(?:-*>|→)\s*/).filter(Boolean);
  if (stops.length > 1) return [{ type: 'chain', label: stops.join(' → '), stops }, note];

  const name = stops[0] ?? words;
  const present = drawing.boxes.flatMap(({ id, label }): Addition[] => {
    const isNew =
      from !== undefined && from !== id && !drawing.arrows.some((each) => each.from === from && each.to === id);
    return [...(isNew ? [{ type: 'arrow', label, id } as const] : []), { type: 'select', label, id }];
  });
  const products = Object.entries(PRODUCTS).flatMap(([kind, names]) =>
    names.split(', ').map((label): Addition => ({ type: 'box', label, kind })),
  );
  const known = [...present, ...kinds, ...products, ...FRAMES];
  const exact = known.filter(({ label }) => label.toLowerCase() === name.toLowerCase());
  const begun = known.filter(
    (each) => !exact.includes(each) && each.label.toLowerCase().startsWith(name.toLowerCase()),
  );
  const asTyped: Addition = {
    type: 'box',
    label: capitalized(name).replace(ACRONYM, (letters) => letters.toUpperCase()),
  };
  const isKnown = exact.some(({ type }) => type === 'box');
  return [...[...exact, ...begun].slice(0, MAX_SUGGESTIONS), ...(isKnown ? [] : [asTyped]), note];
}

/** A stop of a chain: a box whose name begins with these words, or else a new one. */
export function stopFor(words: string, drawing: DrawingView): Addition {
  const boxes = suggestionsFor(words, drawing, undefined).filter(({ type }) => type === 'select' || type === 'box');
  return boxes.find(({ type }) => type === 'select') ?? boxes[0]!;
}
