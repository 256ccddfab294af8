/** Cites what became of some messages in an invocation, and what the function reported. */
import type { Evidence, Grading } from 'dsim/grading';
import { addNote, cite } from '../../../../../shared-tests/patterns/evidence.ts';
import { attemptsFor, fateOf, type Entry, type Invocation } from './invocation.ts';

const OUTCOMES = { counted: 'counted', repeated: 'found a duplicate in', throttled: 'was throttled for' };
const MAX_NAMED = 3;

export function citeInvocation(t: Grading, run: Invocation, entries: readonly Entry[]): readonly Evidence[] {
  const unsent = entries.filter((entry) => attemptsFor(run, entry).length === 0);
  return [
    unsent.length > 0
      ? cite.context(run.event, unsent.map((entry) => `${entry.name} ${fateOf(run, entry)}`).join(', and '))
      : cite.plain(run.event),
    cite.context(entries.some(({ order }) => !order) ? run.invalid.at(-1) : undefined, 'passed an invalid order'),
    ...entries.flatMap((entry) =>
      attemptsFor(run, entry)
        .slice(-2)
        .map(({ event, outcome, at }) =>
          cite.context(
            event,
            event?.end ? `${OUTCOMES[outcome]} ${entry.name}` : `began with ${Math.floor(run.deadline - at)} ms left`,
          ),
        ),
    ),
    run.event?.end
      ? cite.failure(run.event.end, describeResult(run))
      : cite.failure(addNote(t, 'Lambda stops the function.'), 'timed out'),
  ];
}

function describeResult({ event, returning, isStream }: Invocation): string {
  if (event?.end?.error !== undefined) return 'failed the whole batch';
  const [first] = returning;
  if (!first) return 'reported no failure';
  if (isStream) return `reported ${first.name}`;
  return `reported ${returning.length > MAX_NAMED ? `${returning.length} messages` : returning.map(({ name }) => name).join(', ')}`;
}
