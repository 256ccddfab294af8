/** Rules for picking an option that need no knowledge of the subject. */
import type { Dive } from '../../../../src/course/pack/deep-dives/dive.ts';

/** The right one is first. */
type Options = readonly string[];
type Score = (text: string, options: Options) => number;

const has = (pattern: RegExp) => (text: string) => Number(pattern.test(text));
const wordsOf = (text: string): string[] => text.toLowerCase().match(/[a-z']+/g) ?? [];
const hasLengthRank =
  (rank: number): Score =>
  (text, options) =>
    Number(text.length === options.map(({ length }) => length).toSorted((one, other) => other - one)[rank]);
const givesReason = has(/\b(because|since|so)\b/i);

const TRAITS: Readonly<Record<string, Score>> = {
  '"because" or "since"': has(/\b(because|since)\b/i),
  'a reason': givesReason,
  'an absolute': has(/\b(always|never|all|every|nothing|only)\b/i),
  'a hedge': has(/\b(may|can|unless|possibly|if)\b/i),
  '"and"': has(/\band\b/),
  commas: (text) => text.split(',').length,
  length: (text) => text.length,
  'the second longest': hasLengthRank(1),
  'the third longest': hasLengthRank(2),
  'a reason, then length': (text) => givesReason(text) * 1000 + text.length,
  'a reason, then brevity': (text) => givesReason(text) * 1000 - text.length,
  'a shared first word': (text, options) => options.filter((other) => wordsOf(other)[0] === wordsOf(text)[0]).length,
};

/** Each choice once, however many scenarios ask it. */
export function choicesIn(dives: readonly Dive[]): Map<string, Options> {
  const choices = new Map<string, Options>();
  for (const { id, approaches } of dives)
    for (const probe of approaches.flatMap(({ probes }) => probes))
      if (probe.kind === 'choice')
        choices.set(
          `${id} ${probe.id}`,
          probe.options.map(({ text }) => text),
        );
  return choices;
}

/** The share of the choices that picking the highest score gets right. Ties are broken by chance. */
export function successOf(score: Score, choices: readonly Options[]): number {
  const chances = choices.map((options) => {
    const scores = options.map((text) => score(text, options));
    const best = Math.max(...scores);
    return scores[0] === best ? 1 / scores.filter((each) => each === best).length : 0;
  });
  return chances.reduce((sum, chance) => sum + chance, 0) / choices.length;
}

export function successByRule(choices: readonly Options[]): { rule: string; share: number }[] {
  return Object.entries(TRAITS).flatMap(([trait, score]) => [
    { rule: `prefer ${trait}`, share: successOf(score, choices) },
    { rule: `avoid ${trait}`, share: successOf((text, options) => -score(text, options), choices) },
  ]);
}
