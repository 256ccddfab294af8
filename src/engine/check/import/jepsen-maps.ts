/**
 * Jepsen's operation maps in EDN: `{:type :invoke, :f :read, :value nil, :process 0}`, plain or as
 * `#jepsen.history.Op{…}`.
 */
import { EdnMap, EdnSet, EdnSymbol, Keyword, readEdnItems, Tagged, type Edn, type EdnText } from './edn.ts';
import { TextError } from './errors.ts';
import type { HistoryEvent, PlainValue } from './events.ts';
import { textOf, type PassOver } from './fields.ts';
import { readRecords, type NamedValues } from './records.ts';

/**
 * Reads the events of a history in EDN.
 * @param text one vector or list of maps, or one map after another
 * @throws TextError
 */
export function readMaps(text: string, passOver: PassOver): HistoryEvent[] {
  const { items, asides } = readEdnItems(text);
  const events = readRecords(mapsIn(items), passOver);
  passOver('comments', asides.comments);
  passOver('values that #_ leaves out', asides.discarded);
  return events;
}

function* mapsIn(items: EdnText['items']): Generator<NamedValues> {
  for (const { value, line, column } of items) {
    const map = value instanceof Tagged ? value.value : value;
    if (!(map instanceof EdnMap))
      throw new TextError(
        { line, column },
        'an operation is a map such as {:type :invoke, :f :read, :value nil, :process 0}.',
      );
    yield { entries: entriesOf(map), place: { line, column } };
  }
}

function entriesOf({ entries }: EdnMap): NamedValues['entries'] {
  return entries.map(([key, item]) => [textOf(toJson(key)), toJson(item)]);
}

/** Converts an EDN value to JSON. */
export function toJson(value: Edn): PlainValue {
  if (value instanceof Keyword || value instanceof EdnSymbol) return value.name;
  if (value instanceof Tagged) return toJson(value.value);
  if (value instanceof EdnSet) return value.items.map(toJson);
  if (value instanceof EdnMap) return Object.fromEntries(entriesOf(value));
  if (Array.isArray(value)) return (value as readonly Edn[]).map(toJson);
  if (typeof value === 'bigint') return String(value);
  return value as null | boolean | number | string;
}
