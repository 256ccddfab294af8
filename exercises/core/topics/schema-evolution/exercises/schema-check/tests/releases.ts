/** A schema that changes at random. Its releases exchange messages, and the rules say what has to come of that. */
import type { Draw, Grading } from 'dsim/grading';
import { decoding, updating } from './calls.ts';
import type { Entry, Field, Schema, Value } from './schemas.ts';

const SYMBOLS = ['other', 'paid', 'unpaid', 'sent'] as const;
/** The first two values of a type serve as its defaults. */
const VALUES: Readonly<Record<string, readonly Value[]>> = {
  integer: [0, 100, -1],
  string: ['', '0', 'none'],
  boolean: [false, true],
  enum: SYMBOLS,
};
const USUAL: readonly [Field, Field, ...Field[]] = [
  { number: 1, name: 'tip', type: 'integer' },
  { number: 12, name: 'status', type: 'enum' },
  { number: 2, name: 'note', type: 'string' },
  { number: 20, name: 'gift', type: 'boolean' },
];

/** Removes the field with a number, or puts another one in its place. */
function drawChange(random: Draw): Field & { readonly isRemoved: boolean } {
  const usual = random.pick([USUAL[1], ...USUAL]);
  const type = random.chance(0.1) ? random.pick(USUAL).type : usual.type;
  const symbols = SYMBOLS.filter((_, place) => place < 2 || random.chance(0.5));
  return {
    number: usual.number,
    name: random.chance(0.2) ? random.pick(['bonus', 'tip', 'status', 'Note']) : usual.name,
    type,
    ...(type === 'enum' && { symbols: random.chance(0.3) ? symbols.toReversed() : symbols }),
    ...(random.chance(0.6) && { default: VALUES[type]![random.chance(0.2) ? 1 : 0]! }),
    isRemoved: random.chance(0.2),
  };
}

export function releaseAtRandom(t: Grading): void {
  t.steps({
    runs: 150,
    steps: 7,
    step: (random) => ({
      changes: Array.from({ length: random.between(1, 2) }, () => drawChange(random)),
      /** Which value a writer gives each field. With 4, it leaves out an optional one. */
      written: USUAL.map(() => random.integer(5)),
      reader: random.integer(60),
      /** Somebody deploys it, even if it reads wrong values. */
      isForced: random.chance(0.2),
    }),
    run(t, steps) {
      const history: Schema[] = [];
      let isSound = true;
      for (const { changes, written, reader, isForced } of steps) {
        let next = history.at(-1) ?? [];
        for (const { isRemoved, ...field } of changes) {
          const others = next.filter(({ number, name }) => number !== field.number && name !== field.name);
          next = isRemoved ? others : [field, ...others];
        }
        if (history.length > 0) expectRollout(t, history, next);
        const clashes = clashOf(history, next) !== undefined;
        if (clashes && !isForced) continue;
        history.push(next);
        isSound &&= !clashes;
        // The rules don't say what to make of a value of another type.
        if (!isSound) continue;
        const other = history[reader % history.length]!;
        exchange(t, next, other, written);
        exchange(t, other, next, written);
      }
    },
  });
}

function expectRollout(t: Grading, history: readonly Schema[], next: Schema): void {
  const clash = clashOf(history, next);
  const unread = history.findIndex((old) => obstacleTo(next, old) !== undefined);
  const lost = history.findIndex((old) => obstacleTo(old, next) !== undefined);
  const [ifRead, ifNot] = unread < 0 ? ['any-order', 'readers-first'] : ['writers-first', 'incompatible'];
  const backward =
    unread < 0
      ? 'The new version can read all earlier ones.'
      : `The new version can't read version ${unread + 1}, which ${obstacleTo(next, history[unread]!)}.`;
  const forward =
    lost < 0
      ? 'All earlier versions can read the new one.'
      : `Version ${lost + 1} can't read the new one, which ${obstacleTo(history[lost]!, next)}.`;
  t.expect.equal(
    t.learner.call('rollout', history, next),
    clash ? 'incompatible' : lost < 0 ? ifRead : ifNot,
    clash ?? `${backward} ${forward}`,
    {
      hint: clash
        ? 'Look for wrong values first, in all earlier versions. They make a change incompatible even if every read succeeds.'
        : 'Only a required field of the reader can make a read fail. Check each one against every earlier version, in both directions.',
    },
  );
}

/** Why some release would read a wrong value, if one would. */
function clashOf(history: readonly Schema[], next: Schema): string | undefined {
  for (const { number, name, type, default: value } of next)
    for (const old of history.flat()) {
      if (old.number !== number) {
        if (old.name === name) return `The name "${name}" has had another number.`;
      } else if (old.type !== type) return `Number ${number} has had another type.`;
      else if ((old.default ?? value) !== (value ?? old.default)) return `Number ${number} has had another default.`;
      else if (!history.at(-1)!.some((field) => field.number === number))
        return `Number ${number} was removed, and comes back.`;
    }
  return undefined;
}

/** What the writer does that makes the reader fail, and in which field. Undefined if it can read every message. */
function obstacleTo(reader: Schema, writer: Schema): string | undefined {
  for (const field of reader.filter((each) => each.default === undefined)) {
    const required = `the required field "${field.name}" (number ${field.number})`;
    const written = writer.find(({ number }) => number === field.number);
    if (!written) return `doesn't have ${required}`;
    if (written.default !== undefined) return `may leave out ${required}`;
    const unknown = valuesOf(written).find((value) => read(field, value) === undefined);
    if (unknown !== undefined) return `may write the unknown value "${unknown}" into ${required}`;
  }
  return undefined;
}

/** One release writes a message. The other one reads it, and changes some of the fields that it knows. */
function exchange(t: Grading, writer: Schema, reader: Schema, written: readonly number[]): void {
  const entryOf = (field: Field, choice: number): Entry => ({
    number: field.number,
    value: valuesOf(field)[choice % valuesOf(field).length]!,
  });
  const message = writer.flatMap((field, place) =>
    written[place] === 4 && field.default !== undefined ? [] : [entryOf(field, written[place]!)],
  );
  const values = reader.map(
    (field) => [field.name, read(field, message.find(({ number }) => number === field.number)?.value)] as const,
  );
  const unreadable = values.flatMap(([name, value]) => (value === undefined ? [name] : []));
  if (unreadable.length === 0)
    decoding(t)(
      reader,
      message,
      Object.fromEntries(values),
      'decode() returns the value or the default of each field.',
    );
  else {
    const { error } = t.learner.attempt('decode', reader, message);
    t.expect.ok(
      unreadable.some((name) => error?.message.includes(name)),
      `decode() fails with an error that names "${unreadable[0]}": it has no readable value, and no default.`,
      { actual: error?.message ?? 'no error' },
    );
  }

  const changed = reader.flatMap((field, place) =>
    written[place]! % 2 === 1 ? [{ field, entry: entryOf(field, place) }] : [],
  );
  const entries = new Map([...message, ...changed.map(({ entry }) => entry)].map((entry) => [entry.number, entry]));
  updating(t)(
    reader,
    message,
    Object.fromEntries(changed.map(({ field, entry }) => [field.name, entry.value])),
    [...entries.values()].sort((one, other) => one.number - other.number),
    "update() writes the changed fields and leaves the rest as it was, even if this release can't decode the message.",
  );
}

const valuesOf = ({ type, symbols }: Field): readonly Value[] => symbols ?? VALUES[type]!;

/** @returns undefined if the read fails */
const read = ({ symbols, default: otherwise }: Field, value: Value | undefined): Value | undefined =>
  value === undefined || symbols?.includes(String(value)) === false ? otherwise : value;
