/** Checks a call of rollout(), and says which part of its answer is wrong. */
import type { Grading } from 'dsim/grading';
import { cite, findLast } from '../../../../../shared-tests/patterns/evidence.ts';
import { findClash, findLatestProblem, findReadFailure } from './compatibility.ts';
import type { Schema } from './schemas.ts';

/**
 * The results of rollout(), indexed by whether the new version reads the earlier ones (backward), and whether they read
 * it (forward).
 */
const RESULTS = [
  { name: 'any-order', isBackward: true, isForward: true },
  { name: 'readers-first', isBackward: true, isForward: false },
  { name: 'writers-first', isBackward: false, isForward: true },
  { name: 'incompatible', isBackward: false, isForward: false },
];
const TOO_STRICT =
  'Only a required field of the reader can make a read fail. Compare each earlier version with the new one by field number, and not with other earlier ones.';

/** @param ifTooStrict the hint for an answer that sees a problem where there is none */
export function expectRollout(t: Grading, history: readonly Schema[], next: Schema, ifTooStrict = TOO_STRICT): void {
  const clash = findClash(history, next);
  const backward = findLatestProblem(history, (old, version) =>
    findReadFailure(next, old, `the new version isn’t backward compatible, because it can’t read ${version}`),
  );
  const forward = findLatestProblem(history, (old, version) =>
    findReadFailure(
      old,
      next,
      `the new version isn’t forward compatible, because ${version} can’t read the new version`,
    ),
  );
  const expected = clash
    ? 'incompatible'
    : RESULTS.find(({ isBackward, isForward }) => isBackward === !backward && isForward === !forward)!.name;
  const actual = t.learner.call('rollout', history, next);
  if (actual === expected) return;
  const fail = (what: string, hint: string): never =>
    t.expect.fail(`rollout() returned '${String(actual)}', but ${what}.`, {
      expected,
      actual,
      hint,
      evidence: [cite.failure(findLast(t, 'return'), `should be '${expected}'`)],
    });
  const claim = RESULTS.find(({ name }) => name === actual) ?? fail('that isn’t one of the four results', '');
  if (clash) fail(`${clash.what}. That is a breaking change`, clash.hint);
  const missed = (claim.isBackward && backward) || (claim.isForward && forward);
  const unfounded = [
    ...(!claim.isBackward && !backward
      ? ['the new version is backward compatible, because it can read all earlier ones']
      : []),
    ...(!claim.isForward && !forward
      ? ['the new version is forward compatible, because all earlier versions can read it']
      : []),
  ];
  if (!missed) return fail(unfounded.join(', and '), ifTooStrict);
  if (unfounded.length > 0)
    fail(
      `it’s the other way around: ${missed.what}`,
      `Are reader and writer swapped in this check, or the two results? ${missed.hint}`,
    );
  if (backward && forward)
    fail(
      `both directions fail: ${missed.what}`,
      `${missed.hint} Check also that you don’t return as soon as one direction fails.`,
    );
  fail(missed.what, missed.hint);
}
