/** Builds the failure that an exercise's page shows. */
import type { Wording } from '../../../../course/grader/languages/wording.ts';
import type { PastFailure } from '../../../../course/progress/coding-round.ts';
import type { Failure, Place } from '../../../../shared/contract/failure.ts';
import type { VsCode } from '../../host.ts';
import { describeCalls } from '../../testing/calls-view.ts';
import type { FailedTest } from '../../testing/failing-runs.ts';
import { findUnaskedHint, MAX_PRINTED_LINES } from '../../testing/messages.ts';

export function describeFailure(vscode: VsCode, { copy, result, printed }: FailedTest, wording: Wording): Failure {
  const { message, expected = null, actual = null, story, hasRun } = result;
  const calls = !hasRun && result.calls?.length ? describeCalls(vscode, result) : null;
  return {
    message,
    place: result.location ?? result.stack?.[0] ?? null,
    hint: wording(findUnaskedHint(copy, result)) ?? null,
    expected,
    actual,
    calls,
    story: [...(story?.steps ?? [])],
    leadsWithStory: !calls || story?.places === undefined,
    printed: printed.slice(-MAX_PRINTED_LINES),
  };
}

/** Describes a failure that a coding round has stored for its review. */
export function describeStoredFailure(failure: PastFailure, wording: Wording): Failure {
  const { message, hint, expected, actual, story } = failure;
  return {
    message,
    hint: hint && wording(hint),
    expected,
    actual,
    story,
    leadsWithStory: false,
    place: null,
    calls: null,
    printed: [],
  };
}

/** Finds the line of code behind a row of the picture, or with null, the line of the failure itself. */
export function findPlace(failure: Failure, row: number | null): Place | null {
  return row === null ? failure.place : (failure.calls?.places[row] ?? null);
}
