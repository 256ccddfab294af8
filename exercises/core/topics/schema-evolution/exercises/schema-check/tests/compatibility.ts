/** The rules of rollout(). Each violation comes with a hint for a solution that overlooks it. */
import { isRequired, isUnknownSymbol, show, type Field, type Schema } from './schemas.ts';

export interface Problem {
  readonly what: string;
  readonly hint: string;
}

/** Finds why some release would read a wrong value, if one would. */
export function findClash(history: readonly Schema[], next: Schema): Problem | undefined {
  const has = (schema: Schema, { number }: Field): boolean => schema.some((field) => field.number === number);
  const revived = next.find((field) => has(history.flat(), field) && !has(history.at(-1)!, field));
  if (revived) {
    const version = history.findLastIndex((old) => has(old, revived));
    const isSame = history[version]!.some(({ number, name }) => number === revived.number && name === revived.name);
    return {
      what: `number ${revived.number} is reused: version ${version + 1} has it, and the latest version, ${history.length}, doesn’t`,
      hint: isSame
        ? 'A removed number stays retired, even for a field with the same name and type.'
        : 'Do you look for numbers that any earlier version has, but the latest one lacks?',
    };
  }
  return findLatestProblem(
    history,
    (old, version) => next.flatMap((field) => old.flatMap((each) => findFieldClash(each, field, version) ?? []))[0],
  );
}

/** Finds the problem with the latest version that has one. */
export function findLatestProblem(
  history: readonly Schema[],
  find: (old: Schema, version: string) => Problem | undefined,
): Problem | undefined {
  const problems = history.map((old, index) => find(old, `version ${index + 1}`));
  const problem = problems.findLast((each) => each !== undefined);
  if (!problem || problems.at(-1)) return problem;
  return {
    ...problem,
    hint: 'A comparison with the latest version doesn’t show this. Does this check cover every earlier version, without a later one overwriting what it found?',
  };
}

function findFieldClash(old: Field, field: Field, version: string): Problem | undefined {
  const { number, name, type } = field;
  if (old.number !== number)
    return old.name === name
      ? {
          what: `the name "${name}" has number ${number}, and had number ${old.number} in ${version}`,
          hint: 'Do you also look up each field by name, whether or not its number is new?',
        }
      : undefined;
  const renamed =
    old.name === name ? undefined : 'The field was also renamed. Do you match fields by number for this check?';
  if (old.type !== type)
    return {
      what: `number ${number} has the type ${type}, and had the type ${old.type} in ${version}`,
      hint:
        renamed ??
        'Do you compare the types of all fields that share a number, required or optional, before you return anything else?',
    };
  if (isRequired(old) || isRequired(field) || old.default === field.default) return undefined;
  const hint =
    old.default && field.default
      ? 'If both versions have a default for a number, do you compare the two?'
      : 'Is a default that is zero, false or empty mistaken for no default in this comparison?';
  return {
    what: `number ${number} has the default ${show(field.default)}, and had the default ${show(old.default)} in ${version}`,
    hint: renamed ?? hint,
  };
}

/**
 * Finds what the writer does that makes the reader fail.
 * @param who names both, and ends with the writer
 */
export function findReadFailure(reader: Schema, writer: Schema, who: string): Problem | undefined {
  for (const field of reader.filter(isRequired)) {
    const required = `the required field "${field.name}"`;
    const written = writer.find(({ number }) => number === field.number);
    if (!written)
      return {
        what: `${who}, which doesn’t have ${required}`,
        hint: 'Do you check in this direction that the writer has every required field of the reader?',
      };
    if (!isRequired(written))
      return {
        what: `${who}, which has a default for ${required} and may leave it out`,
        hint: written.default
          ? 'It isn’t enough that the writer knows the field. Do you check that it’s required for the writer, too?'
          : `Is the writer’s default of ${show(written.default)} mistaken for no default?`,
      };
    const unknown = written.symbols?.find((symbol) => isUnknownSymbol(field, symbol));
    if (unknown !== undefined)
      return {
        what: `${who}, which may write the unknown enum value "${unknown}" into ${required}`,
        hint: 'For a required enum, do you check that each of the writer’s symbols is among the reader’s?',
      };
  }
  return undefined;
}
