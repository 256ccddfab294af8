/**
 * Whether an interview leads to an offer. Only what code has checked earns one: the design, the estimates, the
 * flow and the deep dives. The points of the text can hold it back, whoever has judged them.
 */
import type { Decision, Grade, Level } from '../../../shared/contract/questions.ts';
import { foresightOf, gistOf } from '../walkthrough/follow-ups.ts';
import { depthInWords, depthLimits } from './depth.ts';
import type { Limit, Performance, ScoredPoint } from './performance.ts';
import { scorecardOf } from './scorecard.ts';

const WORST_FIRST: readonly Grade[] = ['strong-no-hire', 'no-hire', 'undecided', 'borderline', 'hire'];
/** The share of all points that an answer must cover for a level. */
const SHARES: Readonly<Record<Level, number>> = { mid: 0.5, senior: 0.65, principal: 0.8 };
/** The share of the needed points that is borderline. */
const NEARLY = 0.6;
/** Everybody miscalculates once. */
const SLIPS = 1;
/** With this many serious problems, the design is beyond repair. */
const HOPELESS = 3;

const GAPS = {
  'no drawing': 'You drew no design, so there is nothing that we could check.',
  'no walkthrough': "You skipped the walkthrough, so we can't tell whether your design does the job.",
};

export function decide(performance: Performance): Decision {
  const { level, points, probed } = performance;
  const limits = [designLimits, numberLimits, pointLimits]
    .flatMap((limitsOf) => [...limitsOf(performance)])
    .concat(probed ? [...depthLimits(probed, level)] : [])
    .toSorted((one, other) => WORST_FIRST.indexOf(one.grade) - WORST_FIRST.indexOf(other.grade));
  const [{ grade, reason } = offerFor(performance), ...others] = limits;
  return {
    level,
    grade,
    points: totalOf(points),
    needed: neededOf(points.length, level),
    of: points.length,
    reasons: others.map((other) => other.reason),
    scorecard: { reason, ...scorecardOf(performance) },
  };
}

export function neededOf(points: number, level: Level): number {
  return Math.ceil(points * SHARES[level]);
}

/** Null until all points are judged. */
export function totalOf(points: readonly ScoredPoint[]): number | null {
  return points.some(({ verdict }) => verdict === null) ? null : scoreOf(points);
}

/** A point that is partly met counts half. */
export function scoreOf(points: readonly Pick<ScoredPoint, 'verdict'>[]): number {
  return points.reduce((sum, { verdict }) => sum + { met: 1, partly: 0.5, missed: 0 }[verdict ?? 'missed'], 0);
}

function offerFor({ hasConditions, estimates, probed, isGuided }: Performance): Limit {
  const design = hasConditions ? 'passes our checks if its boxes do what you said' : 'meets its goals';
  const numbers = estimates.some(({ right }) => right) ? ', and your estimates add up' : '';
  const reason = `Your final design ${design}${numbers}.${probed ? ` ${depthInWords(probed)}` : ''}`;
  if (!isGuided) return { grade: 'hire', reason };
  return { grade: 'undecided', reason: `${reason} You saw model answers along the way, so take a mock for an offer.` };
}

function* designLimits({ design: { gap, isUnlabeled, problems, followUps }, probed }: Performance): Iterable<Limit> {
  // A problem is less serious if the candidate predicted what it does, and accepts that for a reason.
  const accepted = followUps.filter((each) => each.defense && foresightOf(each) === 'right').map(({ id }) => id);
  const serious = problems.filter(({ id, isUnderChange }) => !isUnderChange && !accepted.includes(id));
  const left = problems.length === 1 ? 'a problem' : `${problems.length} problems`;
  const [first] = serious;
  if (first)
    yield {
      grade: serious.length < HOPELESS ? 'no-hire' : 'strong-no-hire',
      reason: `Your final design still has ${left}${problems.length > 1 ? ', such as this one' : ''}: ${gistOf(first)}`,
    };
  else if (problems.some(({ isUnderChange }) => !isUnderChange))
    yield { grade: 'borderline', reason: `You predicted and defended ${left}, but the requirements don't allow that.` };
  else if (problems.length > 0)
    yield {
      grade: 'borderline',
      reason: `Your design works at first, but it has ${left} once the constraints change.`,
    };
  if (gap) yield { grade: 'undecided', reason: GAPS[gap] };
  // Deep dives test a claim better than a label does.
  if (isUnlabeled && !probed?.dives.length)
    yield {
      grade: 'borderline',
      reason: "Most of what you said your boxes do isn't in your drawing, so write it on them.",
    };

  const predictions = followUps.map(foresightOf);
  const wrong = predictions.filter((each) => each === 'wrong').length;
  if (wrong > SLIPS && !predictions.includes('right'))
    yield { grade: 'borderline', reason: `You mispredicted how your design fails ${wrong} times.` };
}

function* numberLimits({ estimates, miscalculations, opinion, isSpoken }: Performance): Iterable<Limit> {
  const right = estimates.filter((each) => each.right === true).length;
  const wrong = estimates.filter((each) => each.right === false).length + miscalculations.length;
  if (wrong > SLIPS) yield { grade: 'borderline', reason: `${wrong} of your numbers are wrong.` };
  // A language model finds the estimates in the text.
  else if (2 * right < estimates.length && opinion === undefined)
    yield {
      grade: 'borderline',
      reason: isSpoken
        ? 'The estimates in your conversation are unread until a language model reviews it.'
        : `You got ${right} of ${estimates.length} estimates right, and an offer takes at least half of them.`,
    };
}

function* pointLimits({ level, points, hasConditions, isOffTopic, opinion, probed }: Performance): Iterable<Limit> {
  // A language model can also read an answer in another language, and deep dives show more than a text does.
  if (isOffTopic && opinion === undefined && !probed?.dives.length)
    yield { grade: 'borderline', reason: "Your text doesn't explain your design, and a drawing alone earns no offer." };
  if (opinion === 'flattery') {
    yield { grade: 'borderline', reason: "The language model's points can't be trusted." };
    return;
  }
  const open = points.filter(({ verdict }) => verdict === null).length;
  const [most, needed] = [scoreOf(points) + open, neededOf(points.length, level)];
  if (most < needed)
    yield {
      grade: most < NEARLY * needed ? 'no-hire' : 'borderline',
      reason: `Your text covers ${open > 0 ? 'at most ' : ''}${most} of ${points.length} points, and this level takes ${needed}.`,
    };
  for (const { text, isEssential, verdict } of points)
    if (isEssential && verdict !== null && verdict !== 'met')
      yield { grade: 'borderline', reason: `An essential point isn't met: ${text}` };
  if (opinion === 'no-hire') yield { grade: 'borderline', reason: "The language model wouldn't hire you." };
  const isUnread = open > 0 || points.some(({ source }) => source === 'self');
  if (!hasConditions && !probed?.dives.length && isUnread)
    yield {
      grade: 'undecided',
      reason:
        "Only your text can show that the design does this system's job, and no language model has read all of it.",
    };
}
