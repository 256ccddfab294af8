/** What an act has read or written, in words that name the values. */
import { asCode, listed } from '#shared/util/text.ts';
import { wordsOf, type Act } from './acts.ts';
import type { FlowEvent } from './engine/events.ts';
import { entryIn } from './engine/keyspace.ts';
import { firstWorld } from './engine/world.ts';
import { OUTSIDE } from './language/assembly.ts';
import type { Runnable } from './runnable.ts';
import { filterOf, UNNAMED_OUTPUT, valuesReadBy } from './timeline/step-words.ts';
import { nameRow } from './timeline/subjects.ts';
import { tellEntry, tellValue, withValues } from './timeline/values.ts';

interface Run {
  readonly events: readonly FlowEvent[];
  readonly runnable: Runnable;
}

/** A column or a key that a write sets. `from` is the committed value that it replaces, if there is one. */
export interface Written {
  readonly slot: number;
  readonly name: string;
  readonly from: string | undefined;
  readonly to: string;
}

const NAMED_VALUES = 2;

export function slotsOf({ access: { table, key, found = [] } }: Act, { runnable }: Run): readonly number[] {
  if (!table || table.box === OUTSIDE) return [];
  return table.isKeyspace ? [runnable.program.slots.at(table.index, [key!])] : found.map(({ slot }) => slot);
}

export const sharesSlot = (one: Act, other: Act, run: Run): boolean =>
  slotsOf(one, run).some((slot) => slotsOf(other, run).includes(slot));

export function writtenBy(act: Act, run: Run): readonly Written[] {
  const { kind, table, key, statement, found = [] } = act.access;
  const { program } = run.runnable;
  const before = run.events[act.time - 1]?.after ?? firstWorld(program);
  if (kind === 'select') return [];
  return slotsOf(act, run).flatMap((slot, at): Written | Written[] => {
    const old = program.slots.row(before.rows[slot]);
    if (table!.isKeyspace) {
      const [from, to] = [entryIn(old), entryIn(program.slots.row(act.event.after!.rows[slot]))];
      return to ? { slot, name: key!, from: from && tellEntry(from), to: tellEntry(to) } : [];
    }
    if (kind === 'delete') return [];
    const columns = statement?.kind === 'update' ? statement.set.map(([column]) => column) : [...table!.columns.keys()];
    return columns
      .filter((column) => !table!.key.includes(column))
      .map((column) => ({
        slot,
        name: table!.columns[column]!,
        from: old && tellValue(old[column] ?? null),
        to: tellValue(found[at]!.row[column] ?? null),
      }));
  });
}

/** "`status: paid`" */
export const tellWritten = (values: readonly Pick<Written, 'name' | 'to'>[]): string =>
  listed(values.slice(0, NAMED_VALUES).map(({ name, to }) => asCode(`${name}: ${to}`)));

/**
 * What an act does, without its actor: "writes `status: paid`".
 * @param about the slots that matter, if it writes several
 */
export function tellAct(act: Act, run: Run, about?: readonly number[]): string {
  const { kind, table, rows } = act.access;
  const plain = `${wordsOf(act).verb} ${act.object}`;
  if (!table || table.box === OUTSIDE) return plain;
  if (kind === 'select') return tellRead(act, run) ?? plain;
  if (rows === 0) return `tries to ${wordsOf(act).noun} ${act.object}`;
  const slots = slotsOf(act, run).filter((slot) => about?.includes(slot) ?? true);
  const all = writtenBy(act, run).filter(({ slot }) => slots.includes(slot));
  if (table.isKeyspace) return all[0] ? `sets ${act.object} to ${asCode(all[0].to)}` : `deletes ${act.object}`;
  if (slots.length !== 1) return plain;
  if (kind === 'delete') return `deletes ${nameRow(table, slots[0]!, run.runnable)}`;
  if (kind === 'insert' && !act.isReplacing) {
    const values = all.filter(({ to }) => to !== 'null');
    return `inserts ${values.length > 0 && values.length <= NAMED_VALUES ? tellWritten(values) : 'a row'} into ${table.name}`;
  }
  const changed = all.filter(({ from, to }) => from !== to);
  return all.length === 0 ? plain : `writes ${tellWritten(changed.length > 0 ? changed : all)}`;
}

function tellRead(act: Act, run: Run): string | undefined {
  const { table, statement, found = [] } = act.access;
  const { slots } = run.runnable.program;
  if (table!.isKeyspace) {
    const entry = entryIn(slots.row(act.event.after!.rows[slotsOf(act, run)[0]!]));
    return entry ? `reads ${asCode(tellEntry(entry))} from ${act.object}` : `doesn't find ${act.object}`;
  }
  const values = valuesReadBy(act.access).filter(([name]) => name !== UNNAMED_OUTPUT);
  const filter = filterOf(withValues(act.event, run.runnable));
  const rows = `${table!.name}${filter === undefined ? '' : ` where ${asCode(filter)}`}`;
  if (values.length === 1 && values[0]![0] === 'count')
    return `counts ${values[0]![1]} ${values[0]![1] === '1' ? 'row' : 'rows'} in ${rows}`;
  if (found.length === 0 && !statement!.query.isAggregate) return `finds no row in ${table!.name}`;
  if (values.length === 0 || (found.length > 1 && !statement!.query.isAggregate)) return undefined;
  return `reads ${tellWritten(values.map(([name, to]) => ({ name, to })))}`;
}
