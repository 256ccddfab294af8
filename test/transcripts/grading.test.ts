// @tag slow
/**
 * What learners are told about short programs, each of which stands for others of its kind. An input begins with
 * index.ts. `>> NAME` begins another file, `>> cases` the test cases, and `>> with` more of the request, as JSON.
 * `>> machine` comes last, and describes a `Machine` to grade on.
 */
import { readdirSync } from 'node:fs';
import { listLines } from '#course/grader/account/text.ts';
import type { RunRecord } from '#engine/sim/recorded-process.ts';
import type { CaseResult, GradeRequest, Location } from '#course/grader/verdict.ts';
import { gradeInProcess } from '../course/grader/in-process.ts';
import { file, request } from '../course/grader/support.ts';
import { examples, linesOf } from '#harness/expected.ts';
import { onMachine, type Machine } from './kit/grading-machine.ts';

const TICKS = `ticks: (t) => t.expect.equal(t.learner.create('Clock').call('tick'), 1, 'A clock starts at 1.')`;

function requestOf(input: string): GradeRequest {
  const parts = input.split(/^(?=>> )/m).map((part) => /^(?:>> (.*)\n?)?([^]*)/.exec(part)!);
  const texts = Object.fromEntries(parts.map(([, name = 'index.ts', text = '']) => [name, text] as const));
  const { cases, with: more = '{}', ...others } = texts;
  const files = Object.entries(others).map(([path, text]) => file(path, text));
  const tests = files.filter(({ path }) => path.startsWith('tests/'));
  return request('', cases ?? TICKS, {
    exports: cases === undefined ? ['Clock'] : [],
    sources: files.filter((each) => !tests.includes(each)),
    ...(tests.length > 0 && { tests }),
    ...(JSON.parse(more) as Partial<GradeRequest>),
  });
}

function at(place: Location | null | undefined): string {
  return place ? ` @${place.file.replace('index.ts', '')}:${place.line}:${place.column}` : '';
}

function* describeCase(result: CaseResult): Iterable<string> {
  const { id, state, seed, hasRun, location, message, expected, actual, stack, account } = result;
  const notes = `${seed === undefined ? '' : ` with seed ${seed}`}${hasRun ? ', has a run' : ''}${at(location)}`;
  yield `${id} ${state}${notes}${message && `: ${message.replaceAll('\n\n', '\n  ')}`}`;
  if (expected !== undefined || actual !== undefined) yield `  expected ${expected}, actual ${actual}`;
  if (result.hint !== undefined) yield `  hint: ${result.hint}`;
  if (stack) yield `  stack: ${stack.map((frame) => frame.name + at(frame)).join(', ')}`;
  for (const { number, text, place } of account ? listLines(account) : [])
    yield `  ${number ? `${number}.` : '  '} ${text}${at(place)}`;
}

function* describeRun({ steps, schedule, failure }: RunRecord): Iterable<string> {
  const faults = schedule.map(({ at: time, action }) => `, ${action.kind} at ${time / 1_000}`).join('');
  yield `a run of ${steps} steps${faults}; step ${failure?.step} fails: ${failure?.message}`;
  yield* failure?.evidence?.map(({ step, text, place }) => `  step ${step}: ${text}${at(place)}`) ?? [];
}

/** Lines that differ only in their last number, which counts up, become one: `prints: 0 through 998, a line each`. */
function withRanges(lines: readonly string[]): readonly string[] {
  const successorOf = (line = '') => line.replace(/\d+$/, (number) => String(Number(number) + 1));
  const ranges: string[][] = [];
  for (const [at, line] of lines.entries()) {
    if (/\d$/.test(line) && line === successorOf(lines[at - 1])) ranges.at(-1).push(line);
    else ranges.push([line]);
  }
  return ranges.map(([first, ...rest]) =>
    rest.length > 0 ? `${first} through ${rest.at(-1).split(' ').at(-1)}, a line each` : first,
  );
}

/** Shortens a flood of output by counting its repetitions: `"x" × 10000`. */
function folded(lines: readonly string[]): string {
  return withRanges(lines)
    .join('\n')
    .replace(/(.\n?|\n)\1{99,}/g, (all, unit: string) => `${JSON.stringify(unit)} × ${all.length / unit.length} `);
}

async function* played(input: string): AsyncIterable<string> {
  const [text = '', machine] = input.split('\n>> machine\n');
  const events = machine
    ? await onMachine(requestOf(text), JSON.parse(machine) as Machine)
    : await gradeInProcess(requestOf(text)).then(({ outcome, events: all }) => [outcome.kind, ...all]);
  for (const event of events.filter((each) => each !== 'completed')) {
    if (typeof event === 'string') yield event;
    else if (event.kind === 'output') yield `prints${at(event.location)}: ${event.text}`;
    else if (event.kind === 'case-ended') yield* describeCase(event.result);
    else if (event.kind === 'recorded') yield* describeRun(event.run);
  }
}

const folder = new URL('./grading/', import.meta.url);

for (const name of readdirSync(folder))
  examples(new URL(name, folder), async (input) =>
    name === 'output.txt' ? folded(await linesOf(played(input))) : played(input),
  );
