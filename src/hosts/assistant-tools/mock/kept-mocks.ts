/** Keeps a mock between an assistant's calls: in the editor's folder if there is one, and otherwise in memory. */
import * as v from 'valibot';
import { UserError } from '#shared/util/user-error.ts';
import { LinkedMock, MAX_RUNS, playInput, type RunInput } from '#course/interview/talk/linked.ts';
import { ConversationRun } from '#course/interview/talk/run.ts';
import { findRun, withoutRun } from '#course/interview/talk/runs.ts';
import { encodeLink, MAX_BYTES } from '#simulation/workers/run-link.ts';
import { MAX_LINK } from '../parts.ts';
import { withPool } from '../scenarios.ts';
import type { ToolContext, MockFolder } from '../tool.ts';
import { scenarioOf, type Mock } from './mock.ts';

export interface KeptRuns {
  readonly runs: readonly ConversationRun[];
  /** The runs that were withdrawn, whose correction may take several calls. */
  readonly withdrawn?: readonly v.InferOutput<typeof WithdrawnRun>[] | undefined;
  /** Whether the mock wasn't found at some point, so that its earlier runs are missing. */
  readonly hasLostRuns: boolean;
  /** The assistant's verdict, once it has ended the mock. */
  readonly feedback?: LinkedMock['feedback'];
}

/** Says why a mock wasn't found. The editor deletes a mock's file once it has recorded it. */
export function tellLostRuns({ mocks }: ToolContext): string {
  return mocks
    ? 'The user has recorded or discarded this mock in their editor. If they have recorded it, it keeps the verdict and the runs that it had then, and nothing that you do now changes it. Otherwise, its earlier runs are lost. Tell them so.'
    : 'Any earlier runs of this mock are lost, because the server was restarted. Tell the user so if there were any, and say nothing of their results that you can no longer see.';
}

const WithdrawnRun = v.pick(ConversationRun, ['number', 'situation']);

const KeptMock = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    ...v.pick(LinkedMock, ['runs', 'feedback']).entries,
    withdrawn: v.optional(v.array(WithdrawnRun)),
    hasLostRuns: v.optional(v.boolean(), false),
  }),
);

/** Leaves room for the feedback. */
const MAX_BYTES_OF_RUNS = MAX_BYTES - 32_000;
const MAX_WITHDRAWN = 3;
const MAX_IN_MEMORY = 200;

const texts = new Map<string, string>();
const IN_MEMORY: MockFolder = {
  read: async (name) => texts.get(name),
  write: async (name, text) => remember(texts, name, text),
};

/** A file has only the input of each run. These are the results that this process has got, by their input. */
const results = new Map<string, ConversationRun>();

/** Assistants make calls in parallel, and each change has to see the one before it. */
let lastChange: Promise<unknown> = Promise.resolve();

/** Reads a mock's runs. After a restart, they run again. */
export async function loadRuns(mock: Mock, context: ToolContext, signal: AbortSignal): Promise<KeptRuns> {
  const { success, output } = v.safeParse(KeptMock, await (context.mocks ?? IN_MEMORY).read(nameOfFile(mock)));
  if (!success) return { runs: [], hasLostRuns: true };
  const runs = [];
  for (const [index, input] of output.runs.entries()) {
    const key = keyOf(mock, input);
    const run =
      results.get(key) ??
      (await withPool(context, [], signal, (pool) => playInput(input, index + 1, mock.asked!.question, pool))).run;
    remember(results, key, run);
    runs.push(run);
  }
  return { ...output, runs };
}

/** @throws UserError if the mock has no room for another run */
export function changeRuns(
  mock: Mock,
  context: ToolContext,
  signal: AbortSignal,
  change: (kept: KeptRuns) => readonly ConversationRun[],
): Promise<readonly ConversationRun[]> {
  return inTurn(async () => {
    const kept = await loadRuns(mock, context, signal);
    const runs = change(kept);
    const bytes = new TextEncoder().encode(JSON.stringify(runs.map(inputOf))).length;
    if (runs.length > MAX_RUNS || bytes > MAX_BYTES_OF_RUNS)
      throw new UserError("This run doesn't count, because the mock has no room for more.", 'Go on in words.');
    await keepMock(mock, context, { ...kept, runs });
    return runs;
  });
}

/**
 * Withdraws a run, unless it's withdrawn already.
 * @throws UserError if the mock never had it
 */
export function withdrawRun(mock: Mock, context: ToolContext, signal: AbortSignal, number: number): Promise<void> {
  return inTurn(async () => {
    const kept = await loadRuns(mock, context, signal);
    const { runs, withdrawn = [] } = kept;
    const { situation } = findRun([...runs, ...withdrawn], number);
    const others = withoutRun(withdrawn, number).slice(1 - MAX_WITHDRAWN);
    await keepMock(mock, context, {
      ...kept,
      runs: withoutRun(runs, number),
      withdrawn: [...others, { number, situation }],
    });
  });
}

/** Ends a mock with the assistant's verdict, which any later run leaves as it is. */
export function keepFeedback(
  mock: Mock,
  context: ToolContext,
  signal: AbortSignal,
  feedback: LinkedMock['feedback'],
): Promise<{ readonly kept: KeptRuns; readonly linked: LinkedMock }> {
  return inTurn(async () => {
    const kept = { ...(await loadRuns(mock, context, signal)), feedback };
    return { kept, linked: await keepMock(mock, context, kept) };
  });
}

function inTurn<Result>(change: () => Promise<Result>): Promise<Result> {
  const changing = lastChange.then(change);
  lastChange = changing.catch(() => undefined);
  return changing;
}

/** @returns what the editor needs to record it */
export async function keepMock(
  mock: Mock,
  context: ToolContext,
  { runs, withdrawn, hasLostRuns, feedback }: KeptRuns,
): Promise<LinkedMock> {
  const { asked, ...settings } = mock;
  const took = Math.max(0, context.now() - mock.at);
  const linked = { ...settings, scenario: asked && scenarioOf(asked), took, runs: runs.map(inputOf), feedback };
  for (const run of runs) remember(results, keyOf(mock, inputOf(run)), run);
  await (context.mocks ?? IN_MEMORY).write(nameOfFile(mock), JSON.stringify({ ...linked, withdrawn, hasLostRuns }));
  return linked;
}

export function inputOf({ situation, number, reading: { text, approach } }: ConversationRun): RunInput {
  return { situation, text, approach, number };
}

/** Null if the link wouldn't fit into a result. */
export function linkTo({ linkBase }: ToolContext, path: string, data: object): string | null {
  const link = encodeLink(linkBase, path, data);
  return link !== null && link.length <= MAX_LINK ? link : null;
}

function nameOfFile({ at }: Mock): string {
  return `${at}.json`;
}

/** The schema puts the members into one order. */
function keyOf({ at }: Mock, input: RunInput): string {
  return JSON.stringify([at, v.parse(LinkedMock.entries.runs, [input])]);
}

function remember<Value>(recent: Map<string, Value>, key: string, value: Value): void {
  recent.set(key, value);
  if (recent.size > MAX_IN_MEMORY) recent.delete(recent.keys().next().value!);
}
