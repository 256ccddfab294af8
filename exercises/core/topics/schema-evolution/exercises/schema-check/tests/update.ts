/** Checks a call of update(), entry by entry. */
import type { Grading } from 'dsim/grading';
import { cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { isUnknownSymbol, read, show, valueAt, type Entry, type Field, type Schema, type Value } from './schemas.ts';

type Finding = readonly [message: string, hint: string];

const KEEP =
  'Does update() rebuild the message from the schema or from decode()? Start from the original entries, and touch only those that change.';

export function expectUpdate(
  t: Grading,
  schema: Schema,
  message: readonly Entry[],
  changes: Readonly<Record<string, Value>>,
): void {
  const original = t.learner.hold(message);
  const call = t.learner.attempt<readonly unknown[]>('update', schema, original, changes);
  const citeResult = (remark: string) => [cite.failure(call.event?.end, remark)];
  if (call.error)
    t.expect.fail(`update() failed with “${call.error.message}”, although the changes are valid.`, {
      hint: hintForError(schema, message),
      evidence: citeResult('rejected valid changes'),
    });
  t.expect.ok(Array.isArray(call.value), 'update() didn’t return a list of entries.', {
    actual: call.value,
    hint: '',
    evidence: citeResult('not a list'),
  });
  const actual = sorted(
    call.value.map(
      (entry) =>
        t.expect.shape<Pick<Entry, 'number'>>(
          entry,
          { number: 'number' },
          'update() returned an entry without a field number.',
        ) as Entry,
    ),
  );
  const changed = schema.flatMap(({ number, name }) =>
    Object.hasOwn(changes, name) ? [{ number, value: changes[name]! }] : [],
  );
  const expected = sorted([...message.filter(({ number }) => valueAt(changed, number) === undefined), ...changed]);
  for (const { number } of [...expected, ...actual]) {
    const values = actual.filter((entry) => entry.number === number).map(({ value }) => value);
    if (values.length === 1 && values[0] === valueAt(expected, number)) continue;
    const field = schema.find((each) => each.number === number);
    const [old, change] = [valueAt(message, number), valueAt(changed, number)];
    const [text, hint] =
      field && change !== undefined
        ? explainChange(field, old, change, values)
        : explainRest(number, field, old, values);
    t.expect.fail(text, {
      expected,
      actual,
      hint,
      evidence: citeResult(
        `field ${number} should be ${valueAt(expected, number) === undefined ? 'absent' : `there once, with ${show(valueAt(expected, number))}`}`,
      ),
    });
  }
  t.expect.equal(actual, expected, 'update() returned an entry that has more than a number and a value.', {
    hint: '',
    evidence: citeResult('has extra data'),
  });
  t.expect.equal(original.value, message, 'update() modified the original message.', {
    evidence: citeResult('changed its argument'),
    hint: 'Build a new list, with a new entry for each change. A shallow copy of the list still shares its entries with the original.',
  });
}

const sorted = (entries: readonly Entry[]): readonly Entry[] =>
  entries.toSorted((one, other) => one.number - other.number);

function hintForError(schema: Schema, message: readonly Entry[]): string {
  const unreadable = schema.find((field) => read(field, message) === undefined);
  if (unreadable)
    return `This release can’t read "${unreadable.name}". Does update() decode or validate the message? It has to work on the entries as they are.`;
  const unknown = message.find((entry) => !schema.some(({ number }) => number === entry.number));
  return unknown ? `The schema doesn’t have number ${unknown.number}. Such an entry stays as it is.` : '';
}

function explainChange(field: Field, old: Value | undefined, change: Value, values: readonly Value[]): Finding {
  if (values.length > 1)
    return [
      `update() returned ${values.length} entries for the changed field "${field.name}", instead of one.`,
      `The message had ${show(old)} for it. Is a new entry added although one with that number exists?`,
    ];
  const message = `"${field.name}" changes to ${show(change)}, but update() returned ${values.length === 0 ? 'no entry' : show(values[0])} for it.`;
  if (change === field.default)
    return [
      message,
      'The new value equals the field’s default. Do you skip such a change? It needs an entry like any other.',
    ];
  if (!change)
    return [
      message,
      `Is a change to ${show(change)} mistaken for no change? Test whether the name is among the changes, not whether its value is truthy.<!-- java: Test the changes with containsKey(). -->`,
    ];
  if (old === undefined)
    return [
      message,
      'The message had no entry for this field. Does update() add one for each such change, under the field’s number?',
    ];
  return [
    message,
    `Does every change replace the entry with its field’s number, whatever the old value is? Here it was ${show(old)}.`,
  ];
}

function explainRest(
  number: number,
  field: Field | undefined,
  old: Value | undefined,
  values: readonly Value[],
): Finding {
  if (old === undefined)
    return [
      `update() added an entry with number ${number}, which is neither in the message nor among the changes.`,
      `Defaults apply only when reading. ${KEEP}`,
    ];
  const verb = ['dropped', 'changed'][values.length] ?? 'duplicated';
  if (!field)
    return [
      `update() ${verb} the entry with number ${number}, which its schema doesn’t have. What a newer release wrote has to survive.`,
      KEEP,
    ];
  return [
    `update() ${verb} the ${isUnknownSymbol(field, old) ? 'unknown enum value' : 'value'} ${show(old)} of "${field.name}", which isn’t among the changes.`,
    KEEP,
  ];
}
