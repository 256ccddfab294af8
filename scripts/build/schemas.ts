/** Converts the loader's schemas for pack files to the JSON schemas with which the editor completes and checks them. */
import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { toJsonSchema } from '@valibot/to-json-schema';
import type { Plugin } from 'esbuild';
import type { GenericSchema } from 'valibot';

interface SchemaModule {
  /** A schema for each kind of file, such as `pack` for pack.json. */
  readonly fileSchemas: Readonly<Record<string, GenericSchema>>;
}

/** Writes `<folder>/<kind>.schema.json` after each build of the module that exports `fileSchemas`. */
export function schemaWriter(folder: string): Plugin {
  return {
    name: 'json-schemas',
    setup(build) {
      build.onEnd(async (result) => {
        const module = result.outputFiles?.find((file) => file.path.endsWith('.js'));
        if (module === undefined) return;
        const { fileSchemas } = await load(module.text);
        await mkdir(folder, { recursive: true });
        await Promise.all(
          Object.entries(fileSchemas).map(([kind, schema]) =>
            writeFile(
              path.join(folder, `${kind}.schema.json`),
              `${JSON.stringify(toJsonSchema(schema, { typeMode: 'input' }))}\n`,
            ),
          ),
        );
      });
    },
  };
}

/** Node caches modules by path. A data URL is always new, so watch mode sees each change. */
async function load(code: string): Promise<SchemaModule> {
  return (await import(`data:text/javascript;base64,${Buffer.from(code).toString('base64')}`)) as SchemaModule;
}
