/** Decides whether a program's crash is the code's fault or the machine's, by running it once more. */
import type { ProgramBuilder } from './languages/program-builder.ts';
import type { Crash } from './limits.ts';
import type { GraderJob, ProgramCommand } from './messages.ts';
import type { EventSink } from './verdict-builder.ts';
import type { GradeEvent, GradingOutcome } from './verdict.ts';

export type RunJob = (job: GraderJob, sink: EventSink) => Promise<GradingOutcome>;

type Builder = Pick<ProgramBuilder, 'rebuild' | 'isIntact' | 'findRuntimeFault' | 'release'>;

const DAMAGED =
  'Files in the temporary folder were deleted or changed during the run, which says nothing about the code.';

/**
 * Runs a job. A program that crashes before its first case is built anew for the second try. After a later crash, the
 * same program gets one, but only for a grade: a learner who waits would otherwise wait twice for every crash.
 * @param isGrade whether the job has one case, whose result costs points
 */
export async function runWithSecondTry(
  job: GraderJob,
  sink: EventSink,
  run: RunJob,
  builder: Builder,
  isGrade = false,
): Promise<GradingOutcome> {
  let hasBegun = false;
  let hasPassed = false;
  const handleEvent = (event: GradeEvent): void => {
    hasBegun ||= event.kind === 'case-started';
    hasPassed ||= event.kind === 'case-ended' && event.result.state === 'passed';
    sink.handleEvent(event);
  };
  const first = await run(job, { handleEvent });
  const { program } = job;
  if (!program || first.kind === 'cancelled') return first;
  if (first.kind !== 'crashed') {
    // Java loads a class when it's first needed, so a deleted file looks like an error in the code.
    const isInDoubt = isGrade && !hasPassed && job.language?.toolchain !== undefined;
    return isInDoubt && !(await builder.isIntact(program)) ? ungraded(DAMAGED) : first;
  }
  // Under a debugger, every start would wait for the debugger again.
  if (job.root !== null) return first.isUnstarted ? ungraded(first.message) : first;
  if (hasBegun) {
    const fault = await builder.findRuntimeFault(program);
    if (fault !== undefined) return ungraded(fault);
    if (!isGrade) return first;
    // The first try has shown the case's output.
    const second = await run(job, {
      handleEvent: (event) => (event.kind === 'output' ? undefined : sink.handleEvent(event)),
    });
    return isUnstarted(second) ? explainRefusal(second, program, builder) : second;
  }
  const built = await builder.rebuild(program);
  if (built.kind !== 'built') return ungraded(built.message);
  try {
    const second = await run({ ...job, program: built.command }, sink);
    return isUnstarted(second) ? await explainRefusal(second, built.command, builder) : second;
  } finally {
    await builder.release(built.command);
  }
}

function isUnstarted(outcome: GradingOutcome): outcome is Crash {
  return outcome.kind === 'crashed' && outcome.isUnstarted === true;
}

/** A program that the system refuses to start has run none of the learner's code. */
async function explainRefusal({ message }: Crash, program: ProgramCommand, builder: Builder): Promise<GradingOutcome> {
  return ungraded((await builder.findRuntimeFault(program, true)) ?? message);
}

function ungraded(message: string): GradingOutcome {
  return { kind: 'ungraded', message };
}
