/** Checks a call of decode(), field by field. */
import type { Call, Grading, Thrown } from 'dsim/grading';
import { cite, type Found } from '../../../../../shared-tests/patterns/evidence.ts';
import { isUnknownSymbol, read, show, valueAt, type Entry, type Field, type Schema } from './schemas.ts';

export function expectDecode(t: Grading, schema: Schema, message: readonly Entry[]): void {
  const call = t.learner.attempt('decode', schema, message);
  const unreadable = schema.filter((field) => read(field, message) === undefined);
  if (unreadable.length > 0) return expectError(t, unreadable, message, call);
  if (call.error) refuseError(t, schema, message, call.error, call.event?.end);
  const actual = t.expect.shape<Record<string, unknown>>(call.value, {}, 'decode() didn’t return the values by name.');
  const expected = Object.fromEntries(schema.map((field) => [field.name, read(field, message)]));
  const wrong = schema.find(({ name }) => actual[name] !== expected[name]);
  if (wrong)
    t.expect.fail(
      `decode() returned ${show(actual[wrong.name])} for "${wrong.name}" instead of ${show(expected[wrong.name])}. That field ${stateOf(wrong, message)}.`,
      {
        expected,
        actual,
        hint: hintFor(wrong, message),
        evidence: [cite.failure(call.event?.end, `"${wrong.name}" should be ${show(expected[wrong.name])}`)],
      },
    );
  t.expect.equal(actual, expected, 'decode() returned more than the fields of the schema.', {
    evidence: [cite.failure(call.event?.end, 'has extra fields')],
    hint: 'Ignore entries whose number the schema doesn’t have, and build a new result in each call.',
  });
}

function expectError(t: Grading, unreadable: Schema, message: readonly Entry[], { error, event }: Call): void {
  const field = unreadable[0]!;
  const problem = `the required field "${field.name}" ${stateOf(field, message)}`;
  if (!error)
    t.expect.fail(`decode() didn’t fail, although ${problem}.`, {
      evidence: [cite.failure(event?.end, `should fail for "${field.name}"`)],
      hint: `What does your code do in this case if the ${field.type} field has no default? It may neither leave the field out nor choose a value.`,
    });
  t.expect.ok(
    unreadable.some(({ name }) => error.message.includes(name)),
    `decode() failed because ${problem}, but its error doesn’t have the field’s name in it.`,
    {
      actual: error.message,
      hint: 'Put the name into the message of the error for this case.',
      evidence: [cite.failure(event?.end, `doesn’t name "${field.name}"`)],
    },
  );
}

function refuseError(t: Grading, schema: Schema, message: readonly Entry[], error: Thrown, thrown: Found): never {
  const evidence = [cite.failure(thrown, 'rejected a readable message')];
  const failed = `decode() failed with “${error.message}”`;
  // Reading each field alone shows which one makes decode() fail.
  const fails = (fields: Schema, entries: readonly Entry[]) =>
    t.untold(() => t.learner.attempt('decode', fields, entries).error);
  const field = schema.find((each) =>
    fails(
      [each],
      message.filter(({ number }) => number === each.number),
    ),
  );
  if (field)
    t.expect.fail(
      `${failed}. The field "${field.name}" ${stateOf(field, message)}, and has to be read as ${show(read(field, message))}.`,
      { hint: hintFor(field, message), evidence },
    );
  const unknown = message.find((entry) => !schema.some(({ number }) => number === entry.number));
  t.expect.fail(`${failed}, although every field of the schema is readable.`, {
    evidence,
    hint: unknown
      ? `The schema doesn’t have number ${unknown.number}. Does decode() skip such an entry and go on with the next?`
      : 'Entries may come in any order. Do you find them by number, or by position?',
  });
}

function stateOf(field: Field, message: readonly Entry[]): string {
  const value = valueAt(message, field.number);
  if (value === undefined) return 'is missing from the message';
  return isUnknownSymbol(field, value)
    ? `has the unknown enum value ${show(value)}`
    : `has an entry with the value ${show(value)}`;
}

function hintFor(field: Field, message: readonly Entry[]): string {
  const value = valueAt(message, field.number);
  if (isUnknownSymbol(field, value))
    return 'Do you check the value against the symbols of the field? If it isn’t exactly one of them, the field’s default applies.';
  if (value === undefined)
    return field.default
      ? 'A field without an entry of its number gets its default.'
      : `Is a default of ${show(field.default)} mistaken for no default? Test whether there is one, not whether it’s truthy.<!-- java: Only null means that there is none. -->`;
  return value
    ? 'Find each entry by the number of its field, wherever it is in the message and whatever comes before it.'
    : `Is a value of ${show(value)} mistaken for a missing entry? Test whether the entry exists, not whether its value is truthy.<!-- java: Test only whether the entry exists. -->`;
}
