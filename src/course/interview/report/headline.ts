/** What mattered most in a mock, in the one sentence that its review, Home and the lists share. */
import type { Outcome } from '../../../shared/contract/report.ts';
import { counted } from '../../../shared/util/numbers.ts';
import { capitalized, listed } from '../../../shared/util/text.ts';
import { findGaps, type Gap, type MockRecord, type PracticedStage } from './gaps.ts';
import { isTest, outcomeOf } from './outcome.ts';

/** After one of these gaps, the tests that held are beside the point. */
const SERIOUS: ReadonlySet<Gap['kind']> = new Set(['failed tests', 'skipped stages', 'skipped tests']);

const STAGE_NAMES: Readonly<Record<PracticedStage, string>> = {
  requirements: 'requirements',
  estimates: 'estimates',
  api: 'API',
  'data-model': 'data model',
};

/** The sentence has no period, because lists continue it with a date. */
export function headlineOf(record: MockRecord): string {
  const gaps = findGaps(record);
  if (gaps.some(({ kind }) => SERIOUS.has(kind))) {
    const named = gaps.filter(({ kind }) => SERIOUS.has(kind) || kind === 'unwritten stages').slice(0, 2);
    return capitalized(named.map(describeGap).join(', and '));
  }
  const outcomes = record.challenges.filter(isTest).map(outcomeOf);
  const held = describeHeld(outcomes);
  const caveats = gaps.slice(0, 1).map(describeGap);
  if (held === undefined) return ['Nothing was tested', ...caveats].join(', and ');
  const unrun = outcomes.filter((outcome) => outcome === 'not tested').length;
  if (unrun > 0) caveats.unshift(`${unrun === 1 ? 'another' : `${unrun} others`} didn't run`);
  return caveats.length === 0 ? held : `${held}, but ${caveats.join(', and ')}`;
}

/** A gap as a clause, such as "you skipped the estimates". */
export function describeGap(gap: Gap): string {
  switch (gap.kind) {
    case 'failed tests': {
      const [first, ...others] = gap.challenges;
      if (others.length > 0) return `your design failed ${share(gap.challenges.length, gap.of, 'test')}`;
      return first!.kind === 'boxes' ? 'your architecture has a flaw' : `your design failed the test “${first!.title}”`;
    }
    case 'skipped tests':
      return `you skipped ${share(gap.challenges.length, gap.of, 'test')}`;
    case 'unsolved dives':
      return gap.challenges.length === 1
        ? `you didn't solve the deep dive “${gap.challenges[0]!.title}”`
        : `you left ${share(gap.challenges.length, gap.of, 'deep dive')} unsolved`;
    case 'skipped stages':
      return `you skipped ${listed(gap.stages.map((stage) => `the ${STAGE_NAMES[stage]}`))}`;
    case 'unwritten stages':
      return `you wrote no ${gap.stages.map((stage) => STAGE_NAMES[stage]).join(' or ')}`;
    case 'wrong estimates':
      return gap.count === 1 ? 'one of your estimates was wrong' : `${gap.count} of your estimates were wrong`;
  }
}

function describeHeld(outcomes: readonly Outcome[]): string | undefined {
  const fixes = outcomes.filter((outcome) => outcome === 'broke, then held').length;
  const held = outcomes.filter((outcome) => outcome === 'held').length + fixes;
  if (held === 0) return undefined;
  const subject = fixes === 0 ? 'Your design' : `After ${fixes === 1 ? 'a fix' : `${fixes} fixes`}, your design`;
  return `${subject} held in ${held < outcomes.length ? counted(held, 'test') : share(held, held, 'test')}`;
}

function share(count: number, total: number, noun: string): string {
  if (count < total) return `${count} of ${total} ${noun}s`;
  return total === 1 ? `the only ${noun}` : total === 2 ? `both ${noun}s` : `all ${total} ${noun}s`;
}
