/** A behavioral round: two questions, each with follow-ups that depend on the answers, and then a self-review. */
import { PROBE_TITLES, probesOf, starOf, type Principle, type StoryProbe } from './stories.ts';
import { ROUNDS, textOf, type Asked, type Round } from './work.ts';

export const BEHAVIORAL_MINUTES = 20;
/** The minutes left for the design in a round that opens with behavioral questions. */
export const DESIGN_MINUTES = 35;

const QUESTIONS = 2;
/** How many probes a round of an earlier version has. */
const EARLIER_PROBES = 3;

export interface FollowUp {
  /** The id of the field with its answer. */
  readonly field: string;
  readonly ask: string;
}

interface Probing {
  readonly probe: StoryProbe;
  /** There is one follow-up, or two if the first answer lacks the point as well. */
  readonly followUps: readonly FollowUp[];
  readonly outcome: 'told' | 'when-asked' | 'missing';
}

/**
 * Asks about the principles that have come up least, and takes turns among their questions.
 * @param company has its own principles asked, if a pack has any
 */
export function chooseQuestions(all: readonly Principle[], company: string, earlier: readonly Round[]): Asked[] {
  const own = all.filter((principle) => principle.company === company);
  const asked = earlier.flatMap((round) => round.asked);
  const timesOf = ({ id }: Principle): number => asked.filter(({ principle }) => principle === id).length;
  return (own.length > 0 ? own : all)
    .toSorted((one, other) => timesOf(one) - timesOf(other))
    .slice(0, QUESTIONS)
    .map((principle) => {
      const { id, title, evidence, questions } = principle;
      return { principle: id, title, evidence, question: questions[timesOf(principle) % questions.length]! };
    });
}

/** The round's current question, and how many of its follow-ups have been asked; undefined once all is answered. */
export function positionIn(round: Round): { question: number; followUps: number } | undefined {
  let followUps = round.step;
  for (const question of round.asked.keys()) {
    const steps = 1 + followUpsOn(round, question).length;
    if (followUps < steps) return { question, followUps };
    followUps -= steps;
  }
  return undefined;
}

export function isFinished(round: Round): boolean {
  return positionIn(round) === undefined && round.design !== 'ahead';
}

export function followUpsOn(round: Round, question: number): FollowUp[] {
  const asked = round.heard?.[question]?.followUps.map((ask, index) => ({ field: `${question}/asked/${index}`, ask }));
  return asked ?? probingsOf(round, question).flatMap(({ followUps }) => followUps);
}

export function probingsOf(round: Round, question: number): Probing[] {
  const probes = probesOf(starOf(round, `${question}/`)).slice(0, round.isProbed ? undefined : EARLIER_PROBES);
  return probes.map((probe, index) => {
    const first = { field: `${question}/follow-up/${index}`, ask: probe.followUp };
    if (probe.isMet) return { probe, followUps: [first], outcome: 'told' };
    const supplies = ({ field }: FollowUp): boolean => probe.isSuppliedBy(textOf(round, field));
    const insists = round.isProbed && !supplies(first);
    const followUps = insists ? [first, { field: `${first.field}/again`, ask: probe.pushback }] : [first];
    return { probe, followUps, outcome: followUps.some(supplies) ? 'when-asked' : 'missing' };
  });
}

/** Whether the learner made every point, and no follow-up was left without an answer. It says nothing about their quality. */
export function isFullyAnswered(round: Round, question: number): boolean {
  const heard = round.heard?.[question];
  if (heard) {
    const shown = heard.findings.filter(({ outcome }) => outcome === 'told' || outcome === 'when-asked');
    const isAnswered = followUpsOn(round, question).every(({ field }) => textOf(round, field) !== '');
    return shown.length === PROBE_TITLES.length && isAnswered;
  }
  return probingsOf(round, question).every(
    ({ outcome, followUps }) => outcome !== 'missing' && textOf(round, followUps.at(-1)!.field) !== '',
  );
}

/**
 * Lists the finished rounds, the oldest first.
 * @param written all written answers by key
 */
export function finishedRounds(written: Readonly<Record<string, string>>): Round[] {
  return ROUNDS.among(written).filter(isFinished);
}

/** Lists the points of the self-review. No word check can decide them, so the candidate does. */
export function pointsOn({ asked }: Round, question: number): { id: string; text: string }[] {
  const points = {
    principle: asked[question]!.evidence,
    specific: 'You told one specific event, and not what you usually do.',
    reasons: 'You said why you chose this way over another one.',
    scope: 'For a senior role: you had to work out what the problem was, and you changed what other people did.',
  };
  return Object.entries(points).map(([id, text]) => ({ id: `${question}/${id}`, text }));
}
