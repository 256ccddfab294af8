/** A tool that an assistant with a language model can call. */
import { toJsonSchema } from '@valibot/to-json-schema';
import * as v from 'valibot';
import { UserError } from '../../shared/util/user-error.ts';
import { userMessageOf } from '../../shared/contract/errors.ts';
import type { SearchIndex } from '../../course/pack/search.ts';
import type { Scene } from '../../engine/scene/scene.ts';
import type { WorkerPool } from '../../simulation/workers/worker-pool.ts';
import type { DistributedSystemsTopic } from '../../course/pack/model.ts';

export interface Tool {
  readonly name: string;
  readonly title: string;
  /** Tells the model what the tool does, and when and how to call it. */
  readonly description: string;
  /** Whether it runs a scenario, and so may run the code of a pack's simulation. */
  readonly runsScenarios?: true;
  /** A JSON schema. */
  readonly inputSchema: Readonly<Record<string, unknown>>;
  /** Rejects only if it is cancelled. */
  call(input: unknown, means: Means, signal: AbortSignal): Promise<Answer>;
}

export interface Answer {
  readonly text: string;
  /** Whether the text describes a mistake in the input, and what to write instead. */
  readonly isError: boolean;
}

/** The services that tools use. */
export interface Means {
  /** Starts threads that run these scenes. */
  pool(scenes: readonly Scene[], size: number): WorkerPool | Promise<WorkerPool>;
  /** The most threads. */
  readonly threads: number;
  /** The beginning of links to runs, such as `vscode://publisher.name`. */
  readonly linkBase: string;
  course(): Promise<SearchIndex>;
  topics(): Promise<readonly DistributedSystemsTopic[]>;
}

interface Definition<Schema extends v.GenericSchema> extends Pick<
  Tool,
  'name' | 'title' | 'description' | 'runsScenarios'
> {
  readonly input: Schema;
  /** @throws UserError with a message for the model */
  run(input: v.InferOutput<Schema>, means: Means, signal: AbortSignal): Promise<string>;
}

export function defineTool<Schema extends v.GenericSchema>({ input: schema, run, ...about }: Definition<Schema>): Tool {
  const { $schema: _, ...inputSchema } = toJsonSchema(schema, { typeMode: 'input' });
  return {
    ...about,
    inputSchema,
    call: async (input, means, signal) => {
      signal.throwIfAborted();
      try {
        const parsed = v.safeParse(schema, input);
        if (!parsed.success) throw new UserError(parsed.issues.map(describeIssue).join('\n'));
        const text = await run(parsed.output, means, signal);
        signal.throwIfAborted();
        return { text, isError: false };
      } catch (error) {
        if (signal.aborted || !(error instanceof Error)) throw error;
        return { text: userMessageOf(error), isError: true };
      }
    },
  };
}

function describeIssue(issue: v.BaseIssue<unknown>): string {
  const path = v.getDotPath(issue);
  return path === null ? issue.message : `${path}: ${issue.message}`;
}
