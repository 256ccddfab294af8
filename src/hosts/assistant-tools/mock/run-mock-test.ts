/** Runs one of a design question's tests, or a what-if. The assistant takes the translator's place, and follows the same rules. */
import * as v from 'valibot';
import { userMessageOf } from '#shared/contract/messaging/errors.ts';
import { UserError } from '#shared/util/user-error.ts';
import { Words } from '#course/interview/quotes.ts';
import { parseAction } from '#course/interview/talk/actions.ts';
import type { LinkedRun } from '#course/interview/talk/linked.ts';
import { readTranslation } from '#course/interview/talk/reading.ts';
import { tellRun } from '#course/interview/talk/told-run.ts';
import { isEmptyResult, runTest } from '#course/interview/talk/result.ts';
import { situationFor, earlierResults, withRun } from '#course/interview/talk/runs.ts';
import { NamedTest, type Situation } from '#course/interview/talk/situation.ts';
import { buildTest } from '#course/interview/talk/test.ts';
import { tellHowToTranslate } from '#course/interview/talk/translator.ts';
import { LINK_PATHS } from '#simulation/workers/run-link.ts';
import { withPool } from '../scenarios.ts';
import { defineTool, type ToolContext } from '../tool.ts';
import { changeRuns, inputOf, linkTo, loadRuns, tellLostRuns, withdrawRun, type KeptRuns } from './kept-mocks.ts';
import { findMock, MockId, scenarioOf, tellTimeLeft, type Mock } from './mock.ts';

const MAX_CHARACTERS = 20_000;

/** We don't hear the candidate, so a quote can only be taken on trust. */
const UNHEARD = { find: (quote: string) => new Words([quote]).find(quote) };

const { operations, faults, promise } = NamedTest.entries;

const Input = v.object({
  mock: MockId,
  test: v.optional(v.pipe(v.string(), v.description("The id of one of the brief's tests."))),
  whatIf: v.optional(v.pipe(v.looseObject({}), v.description('A race of your own, in the place of "test".'))),
  operations: v.optional(v.pipe(operations.wrapped, v.description("Runs only these of a race's operations."))),
  faults: v.optional(v.pipe(faults.wrapped, v.description("Runs only these of a race's faults."))),
  promise: v.optional(v.pipe(promise.wrapped, v.description('The number of the promise that you asked about.'))),
  design: v.optional(
    v.pipe(v.looseObject({}), v.description("The candidate's whole design, in the form that this tool gives.")),
  ),
  board: v.optional(
    v.pipe(v.string(), v.maxLength(MAX_CHARACTERS), v.description('A Mermaid flowchart, if the candidate drew one.')),
  ),
  replaces: v.optional(
    v.pipe(
      v.number(),
      v.minValue(1),
      v.description('The number of a run that misread the candidate. It no longer counts, even if nothing else runs.'),
    ),
  ),
});

export const runMockTest = defineTool({
  name: 'dsim_run_mock_test',
  title: "Run a Mock Interview's Test",
  description: `Runs one of the brief's tests, or a race on the candidate's own tables, in a mock that dsim_start_mock has begun, and keeps the run with the mock. The first time for a test or a race, leave out "design": you get the form in which to write it down. Then call it with "design", and again after each fix. With only "mock", it tells the time that is left.`,
  keepsMocks: true,
  input: Input,
  run: async (input, context, signal) => {
    const mock = await findMock(input.mock, context);
    const { replaces } = input;
    if (replaces !== undefined) await withdrawRun(mock, context, signal, replaces);
    const withdrawn = replaces === undefined ? [] : [`Run ${replaces} is withdrawn.`];
    try {
      const told = await carryOut(input, mock, context, signal);
      return [...withdrawn, ...told, tellTimeLeft(mock, context.now())].join('\n\n');
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      throw new UserError([...withdrawn, userMessageOf(error)].join('\n\n'));
    }
  },
});

/** @throws UserError if nothing ran */
async function carryOut(
  { mock: _, test: name, whatIf, design, board = '', replaces, ...part }: v.InferOutput<typeof Input>,
  mock: Mock,
  context: ToolContext,
  signal: AbortSignal,
): Promise<string[]> {
  if (name === undefined && !whatIf && !design) return [];
  if (!mock.asked) throw new UserError('Nothing ran, because this round has no design.');
  if ((name === undefined) === !whatIf) throw new UserError('Nothing ran.', 'Pass either "test" or "whatIf".');
  const kept = await loadRuns(mock, context, signal);
  const { runs, hasLostRuns } = kept;
  if (hasLostRuns && whatIf?.['do'] === 'rerun' && runs.length === 0)
    throw new UserError(`Nothing ran. ${tellLostRuns(context)}`, 'Write the whole "whatIf" again.');
  const situation = name === undefined ? readWhatIf(whatIf!, kept) : ({ do: 'test', id: name, ...part } as const);
  const test = buildTest(situation, mock.asked.question);
  if (!design)
    return [
      `Nothing has run yet. This is the form for "${test.check.title}".`,
      tellHowToTranslate(test, board),
      'Call this tool again with those members as "design".',
    ];
  const written = JSON.stringify(design);
  if (written.length > MAX_CHARACTERS)
    throw new UserError('The design is too long.', 'Write only what this test needs.');
  const read = readTranslation(written, UNHEARD, board, test, 0);
  if (!('reading' in read)) throw nothingRan('obstacle' in read ? [read.obstacle] : read.problems);
  const { reading } = read;
  const earlier = earlierResults(runs, { situation, replaces });
  const played = await withPool(context, [], signal, (pool) =>
    runTest(test, { ...reading, variant: 0, earlier }, pool),
  );
  if (!played) throw nothingRan(['The run took too long.']);
  const { playback: _playback, ...result } = played;
  if (isEmptyResult(result)) throw nothingRan([result.line, ...result.notes]);
  const attempt = { situation, variant: 0, reading, replaces };
  const add = (before: KeptRuns) => withRun(before.runs, attempt, test, result, before.withdrawn);
  const run = (await changeRuns(mock, context, signal, add)).at(-1)!;
  return [
    `Quote this line to the candidate: "${result.line}"`,
    'You wrote down this design yourself, and nothing has checked that it is what the candidate said. The first time, tell them so.',
    ...(context.mocks && hasLostRuns
      ? []
      : [tellHowToWatch({ scenario: scenarioOf(mock.asked), ...inputOf(run) }, context)]),
    tellRun(run),
    `The situation:\n${result.conditions.join('\n')}`,
    ...(hasLostRuns && (runs.length === 0 || context.mocks) ? [tellLostRuns(context)] : []),
  ];
}

function tellHowToWatch(run: LinkedRun, context: ToolContext): string {
  if (context.mocks) return 'The run is saved with the mock. Their editor offers to show them the run, and what ran.';
  const link = linkTo(context, LINK_PATHS.mockRun, run);
  return link === null
    ? 'The design is too long for a link.'
    : `This link shows them what ran: [Watch the run](${link})`;
}

function readWhatIf(whatIf: object, { runs, withdrawn }: KeptRuns): Situation {
  const action = parseAction(whatIf);
  if (typeof action === 'string') throw new UserError(`Nothing ran, because "whatIf" has a mistake. ${action}`);
  if (action.do !== 'race' && action.do !== 'load' && action.do !== 'rerun')
    throw new UserError('Nothing ran.', '"whatIf" takes "do": "race" or "do": "rerun".');
  return situationFor(action, runs, withdrawn);
}

function nothingRan(reasons: readonly string[]): UserError {
  return new UserError(
    ['Nothing ran.', ...reasons].join('\n'),
    "\nChange only how the design is written. If the candidate hasn't said what is missing, ask them, or go on in words.",
  );
}
