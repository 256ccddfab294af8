/** A schema that changes at random. Its releases exchange messages, and the rules say what has to come of that. */
import type { Draw, Grading } from 'dsim/grading';
import { findClash } from './compatibility.ts';
import { expectDecode } from './decode.ts';
import { expectRollout } from './rollout.ts';
import type { Entry, Field, Schema, Value } from './schemas.ts';
import { expectUpdate } from './update.ts';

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
  const symbols = SYMBOLS.filter((_, index) => index < 2 || random.chance(0.5));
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
      /** A forced release is deployed even if it reads wrong values. */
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
        const clashes = findClash(history, next) !== undefined;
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

/** One release writes a message. The other one reads it, and changes some of the fields that it knows. */
function exchange(t: Grading, writer: Schema, reader: Schema, written: readonly number[]): void {
  const entryOf = (field: Field, choice: number): Entry => ({
    number: field.number,
    value: valuesOf(field)[choice % valuesOf(field).length]!,
  });
  const message = writer.flatMap((field, index) =>
    written[index] === 4 && field.default !== undefined ? [] : [entryOf(field, written[index]!)],
  );
  expectDecode(t, reader, message);
  const changes = reader.flatMap((field, index) =>
    written[index]! % 2 === 1 ? [[field.name, entryOf(field, index).value] as const] : [],
  );
  expectUpdate(t, reader, message, Object.fromEntries(changes));
}

const valuesOf = ({ type, symbols }: Field): readonly Value[] => symbols ?? VALUES[type]!;
