/** Validates a parsed file against its schema, and describes each flaw in plain words with its position and remedy. */
import * as v from 'valibot';
import type { DataDocument, DataPath, DocumentFlaw } from './document.ts';
import { remedyForRemoved } from './removed-fields.ts';

/** The value as the schema returns it, with defaults; null if there are flaws. */
export interface Validated<Value> {
  readonly value: Value | null;
  readonly flaws: readonly DocumentFlaw[];
}

export function validate<Schema extends v.GenericSchema>(
  schema: Schema,
  document: DataDocument,
): Validated<v.InferOutput<Schema>> {
  if (document.flaws.length > 0) return { value: null, flaws: document.flaws };
  const lists = listsForObjects(document.value, alternatives(schema));
  const result = v.safeParse(schema, document.value);
  if (result.success && lists.length === 0) return { value: result.output, flaws: [] };
  const unquoted = new Map((result.issues ?? []).map((issue) => [issue, unquotedFlaw(issue, schema, document)]));
  const issues = (result.issues ?? [])
    .filter((issue) => !unquoted.get(issue))
    .flatMap(withinObject)
    .filter((issue) => !lists.some((list) => isWithin(list, pathOf(issue))));
  const strays = new Map(issues.filter(isUnknown).map((issue) => [issue, findMissingOuterKey(issue, issues)]));
  const places = new Set(strays.values());
  const flaws = [
    ...lists.map((path) => listFlaw(path, document)),
    ...[...unquoted.values()].flatMap((flaw) => flaw ?? []),
    ...issues
      .filter((issue) => !places.has(issue))
      .map((issue) => {
        const flaw = explainIssue(issue, schema, document);
        const place = strays.get(issue);
        return place
          ? { ...flaw, remedy: `Move it out, with less indentation: ${nameOf(pathOf(place))} is missing.` }
          : flaw;
      }),
  ];
  return { value: null, flaws: distinct(flaws) };
}

/** Finds lists where objects belong. valibot accepts a list as an object with numbered properties. */
function listsForObjects(value: unknown, schemas: readonly v.GenericSchema[], path: DataPath = []): DataPath[] {
  if (Array.isArray(value) && schemas.length > 0 && schemas.every(isObject)) return [path];
  if (typeof value !== 'object' || value === null) return [];
  const entries: [string | number, unknown][] = Array.isArray(value) ? [...value.entries()] : Object.entries(value);
  return entries.flatMap(([key, part]) =>
    listsForObjects(
      part,
      schemas.flatMap((schema) => partsOf(schema, key)),
      [...path, key],
    ),
  );
}

function isObject({ type }: v.GenericSchema): boolean {
  return type === 'strict_object' || type === 'record';
}

function listFlaw(path: DataPath, document: DataDocument): DocumentFlaw {
  return {
    ...document.locate(path),
    message: `${nameOf(path)} is a list, which does not fit.`,
    remedy: 'Write an object with named properties.',
  };
}

/** YAML reads a text with a colon as an object. Undefined if the issue has another cause. */
function unquotedFlaw(issue: Issue, schema: v.GenericSchema, document: DataDocument): DocumentFlaw | undefined {
  if (issue.expected !== 'string' && issue.expected !== TEXT_OR_OBJECT) return undefined;
  const path = pathOf(issue);
  const key = document.beforeColon?.(path);
  if (key === undefined || schemasAt(schema, [...path, key]).length > 0) return undefined;
  const ofObject =
    issue.expected === TEXT_OR_OBJECT ? ` If you mean an object, ${knownNames(schema, [...path, key])}` : '';
  return {
    ...document.locate(path),
    message: `${nameOf(path)} is read as an object, because of the colon after ${show(key)}.`,
    remedy: `Put the whole text in quotes.${ofObject}`,
  };
}

function isWithin(around: DataPath, path: DataPath): boolean {
  return around.every((key, index) => key === path[index]);
}

function pathOf(issue: Issue): DataPath {
  return (issue.path ?? []).map((item) => item.key as string | number);
}

type Issue = v.BaseIssue<unknown>;

const TEXT_OR_OBJECT = '(string | Object)';

/** Where text or an object may stand, the author of an object needs to know what is wrong inside it. */
function withinObject(issue: Issue): Issue[] {
  const { expected, path: around, issues = [] } = issue;
  if (expected !== TEXT_OR_OBJECT || !around) return [issue];
  const inside = issues.flatMap((each): Issue[] => (each.path ? [{ ...each, path: [...around, ...each.path] }] : []));
  return inside.length > 0 ? inside : [issue];
}

function isUnknown({ kind, expected }: Issue): boolean {
  return kind === 'schema' && expected === 'never';
}

/** Finds out whether an unknown property is missing in something around it: it is indented too far. */
function findMissingOuterKey(issue: Issue, issues: readonly Issue[]): Issue | undefined {
  const path = pathOf(issue);
  return issues.find((other) => {
    const place = pathOf(other);
    return other.input === undefined && place.at(-1) === path.at(-1) && isWithin(place.slice(0, -1), path.slice(0, -1));
  });
}

/** One value can violate two rules with the same remedy. */
function distinct(flaws: readonly DocumentFlaw[]): DocumentFlaw[] {
  return [...new Map(flaws.map((flaw) => [JSON.stringify(flaw), flaw])).values()];
}

function explainIssue(issue: Issue, schema: v.GenericSchema, document: DataDocument): DocumentFlaw {
  const path = pathOf(issue);
  const name = nameOf(path);
  if (issue.kind === 'validation') {
    return {
      ...document.locate(path),
      message: `${name} is ${show(issue.input)}, which does not fit.`,
      remedy: issue.message,
    };
  }
  if (isUnknown(issue)) {
    const remedy = remedyForRemoved(path);
    if (remedy) return { ...document.locateKey(path), message: `${name} is no longer part of the format.`, remedy };
    return {
      ...document.locateKey(path),
      message: `${name} does not belong here.`,
      remedy: `Remove it or correct its name; ${knownNames(schema, path)}`,
    };
  }
  if (issue.input === undefined) {
    return {
      ...document.locate(path.slice(0, -1)),
      message: `${name} is missing.`,
      remedy: `Add it: ${descriptionAt(schema, path) ?? inWords(issue.expected)}`,
    };
  }
  if (path.length === 0 && issue.input === null)
    return { ...document.locate(path), message: 'The file is empty.', remedy: 'Write its content.' };
  const lacksQuotes = issue.expected === 'string' && ['number', 'boolean'].includes(typeof issue.input);
  return {
    ...document.locate(path),
    message: `${name} is ${show(issue.input)}, which does not fit.`,
    remedy: lacksQuotes ? 'Put it in quotes, so that it is read as text.' : `Write ${inWords(issue.expected)}.`,
  };
}

/** Names the value at a path, such as `"title" of examples[0]`. */
function nameOf(path: DataPath): string {
  const last = path.at(-1);
  if (last === undefined) return 'The file';
  const around = path
    .slice(0, -1)
    .reduce<string>(
      (text, key) => (typeof key === 'number' ? `${text}[${key}]` : text === '' ? key : `${text}.${key}`),
      '',
    );
  if (typeof last === 'number') return `${around}[${last}]`;
  return around === '' ? `"${last}"` : `"${last}" of ${around}`;
}

function show(value: unknown): string {
  if (Array.isArray(value)) return value.length === 0 ? 'an empty list' : `a list of ${value.length}`;
  if (typeof value === 'object' && value !== null) return 'an object';
  if (typeof value !== 'string') return String(value);
  return value === '' ? 'empty' : JSON.stringify(value.length > 60 ? `${value.slice(0, 60)}…` : value);
}

const KINDS: Readonly<Record<string, string>> = {
  string: 'text',
  number: 'a number',
  boolean: 'true or false',
  Array: 'a list',
  Object: 'an object',
  [TEXT_OR_OBJECT]: 'text or an object',
};

/** Describes the expected value: the name of a type, or the allowed values as in `("a" | "b")`. */
function inWords(expected: string | null): string {
  if (expected === null) return 'another value';
  const values = expected.match(/"[^"]*"/g);
  if (values) return values.length === 1 ? `${values[0]}` : `one of ${values.join(', ')}`;
  return KINDS[expected] ?? expected;
}

function knownNames(schema: v.GenericSchema, path: DataPath): string {
  const names = new Set(schemasAt(schema, path.slice(0, -1)).flatMap((found) => Object.keys(entriesOf(found))));
  names.delete('$schema');
  return `what belongs here is ${[...names].join(', ')}.`;
}

function descriptionAt(schema: v.GenericSchema, path: DataPath): string | undefined {
  return schemasAt(schema, path)
    .map((found) => v.getDescription(found))
    .find((description) => description !== undefined);
}

/** The possible schemas of a value at a path. There are several if the path goes through a variant. */
function schemasAt(schema: v.GenericSchema, path: DataPath): v.GenericSchema[] {
  return path.reduce<v.GenericSchema[]>(
    (schemas, key) => schemas.flatMap((found) => partsOf(found, key)),
    alternatives(schema),
  );
}

function partsOf(schema: v.GenericSchema, key: string | number): v.GenericSchema[] {
  if ('item' in schema && typeof key === 'number') return alternatives(schema.item as v.GenericSchema);
  const entry = entriesOf(schema)[key];
  return entry ? alternatives(entry) : [];
}

function entriesOf(schema: v.GenericSchema): Readonly<Record<string, v.GenericSchema>> {
  return 'entries' in schema ? (schema.entries as Record<string, v.GenericSchema>) : {};
}

function alternatives(schema: v.GenericSchema): v.GenericSchema[] {
  if (schema.type === 'variant' || schema.expects === TEXT_OR_OBJECT)
    return (schema as v.GenericSchema & { options: v.GenericSchema[] }).options.flatMap(alternatives);
  return 'wrapped' in schema ? alternatives(schema.wrapped as v.GenericSchema) : [schema];
}
