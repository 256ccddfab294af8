// @tag slow
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { Ajv } from 'ajv';
import * as fc from 'fast-check';
import { toJsonSchema } from '@valibot/to-json-schema';
import { parse } from 'yaml';
import { parseJson } from '#course/pack/documents/json-document.ts';
import { fileSchemas } from '#course/pack/schema/files.ts';
import { FORMAT_VERSION } from '#course/pack/schema/pack.ts';
import { validate } from '#course/pack/documents/validate.ts';
import { seeds } from '#harness/seeds.ts';
import { ASSESSMENT, SAMPLE } from './packs.ts';
import { expectText } from '#harness/expected.ts';

type Kind = keyof typeof fileSchemas;

/** Validators for the JSON schemas that the build generates for editors. */
const editorSchemas = Object.fromEntries(
  Object.entries(fileSchemas).map(([kind, schema]) => [
    kind,
    new Ajv({ strict: false }).compile(toJsonSchema(schema, { typeMode: 'input' })),
  ]),
);

const accepts = (kind: Kind, data: unknown) => ({
  loader: validate(fileSchemas[kind], parseJson(JSON.stringify(data))).value !== null,
  editor: editorSchemas[kind]?.(data),
});

const CORE = path.resolve(import.meta.dirname, '../../../exercises/core');
const NAMES: Readonly<Record<string, Kind>> = {
  'pack.json': 'pack',
  'glossary.yaml': 'glossary',
  'topic.json': 'topic',
  'exercise.json': 'exercise',
  'debrief.yaml': 'debrief',
  'questions.yaml': 'questions',
  'question.yaml': 'design',
  'deep-dives.yaml': 'design-deep-dives',
};
const FOLDERS: Readonly<Record<string, Kind>> = { assessments: 'assessment', 'deep-dives': 'deep-dive' };
const kindOf = (file: string): Kind | undefined =>
  FOLDERS[path.basename(path.dirname(file))] ?? NAMES[path.basename(file)];

describe('the schemas of pack files', () => {
  it('accept the built-in pack, in the loader and in editors', () => {
    const files = readdirSync(CORE, { recursive: true, encoding: 'utf8' }).filter((file) => kindOf(file) !== undefined);
    assert.ok(files.length >= 7);
    for (const file of files) {
      const data: unknown = parse(readFileSync(path.join(CORE, file), 'utf8'));
      assert.deepEqual(accepts(kindOf(file)!, data), { loader: true, editor: true }, file);
    }
  });

  it('agree in the loader and in editors about data with any single change', async () => {
    const samples = Object.entries({ ...SAMPLE, ...ASSESSMENT }).flatMap(([file, text]) => {
      const kind = kindOf(file);
      return kind ? [{ kind, data: parse(text) as unknown }] : [];
    });
    const odd = ['Not A Slug', '../x', 'https://a.b', 'http://a.b', '1.2', '^1.2.3', 0.5, -1, 1e9, [], [1], {}, ''];
    const value = fc.oneof(fc.jsonValue({ maxDepth: 1 }), fc.constantFrom<unknown>(...odd));
    await fc.assert(
      fc.property(fc.constantFrom(...samples), fc.nat(), value, ({ kind, data }, partIndex, replacement) => {
        const changed = withOneChange(data, partIndex, replacement);
        const { loader, editor } = accepts(kind, changed);
        assert.equal(editor, loader, `${kind}: ${JSON.stringify(changed)}`);
      }),
      { seed: 1, numRuns: seeds(1500) },
    );
  });

  it('explain every property to authors', () => {
    for (const [kind, schema] of Object.entries(fileSchemas)) {
      const json = JSON.stringify(toJsonSchema(schema, { typeMode: 'input' }));
      JSON.parse(json, (key, part: { type?: unknown; properties?: Record<string, { description?: string }> }) => {
        for (const [name, property] of Object.entries(part?.properties ?? {})) {
          assert.ok(key === 'properties' || property.description !== undefined, `${kind}: ${name} has no description`);
        }
        return part;
      });
    }
  });

  it('keep the limits and defaults of this version of the format', async () => {
    // A design's rules are those of a question.
    const { design: _, ...distinct } = fileSchemas;
    const rules = Object.entries(distinct).flatMap(([kind, schema]) => [
      '',
      ...rulesOf(kind, toJsonSchema(schema, { typeMode: 'input' })),
    ]);
    await expectText(new URL('./schema.txt', import.meta.url), [`Format ${FORMAT_VERSION}`, ...rules]);
  });
});

/** A line for each place in a file, with what a JSON schema demands of it. */
function* rulesOf(place: string, schema, isOptional = false) {
  const { properties = {}, required = [], items, anyOf, oneOf, description: _, $schema: __, ...limits } = schema;
  const rules = Object.keys(limits)
    .toSorted()
    .map((name) => `${name} ${JSON.stringify(limits[name])}`);
  yield `${place}${isOptional ? '?' : ''}: ${rules.join(', ')}`;
  for (const [name, property] of Object.entries(properties))
    yield* rulesOf(`${place}.${name}`, property, !required.includes(name));
  if (items) yield* rulesOf(`${place}[]`, items);
  for (const [index, variant] of (anyOf ?? oneOf ?? []).entries())
    yield* rulesOf(`${place}(${variant.properties?.kind?.const ?? index + 1})`, variant);
}

/** The data with its n-th part replaced. */
function withOneChange(data: unknown, partIndex: number, replacement: unknown): unknown {
  const parts: (string | number)[][] = [];
  const collect = (part: unknown, at: (string | number)[]): void => {
    if (at.length > 0) parts.push(at);
    if (typeof part !== 'object' || part === null) return;
    for (const key of Array.isArray(part) ? part.keys() : [...Object.keys(part), 'more'])
      collect((part as Record<string | number, unknown>)[key], [...at, key]);
  };
  collect(data, []);
  const target = parts[partIndex % parts.length] ?? [];
  const copy = structuredClone(data);
  const container = target
    .slice(0, -1)
    .reduce<unknown>((part, key) => (part as Record<string | number, unknown>)[key], copy);
  (container as Record<string | number, unknown>)[target.at(-1) ?? ''] = replacement;
  return copy;
}
