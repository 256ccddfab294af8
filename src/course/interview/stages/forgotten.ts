/** Which clarifying questions a candidate forgot. The review and the record of mistakes have to agree on that. */
import type { Fact } from '../../pack/model.ts';
import { findAnsweringFacts, findFactsInParts } from './clarify.ts';

interface Asked {
  readonly question?: string | undefined;
  readonly facts: readonly string[];
  readonly offered?: readonly string[] | undefined;
}

/**
 * The essential facts that weren't given, except those that a question, or a part of one, may have meant.
 * @param summary the candidate's summary of the requirements. A candidate who has stated something there hasn't
 * forgotten it.
 */
export function forgottenFacts(facts: readonly Fact[], asked: readonly Asked[], summary = ''): Fact[] {
  const stated = summary.split(/[.;,]\s|\n/u).flatMap((clause) => findAnsweringFacts(clause, facts));
  const mayMean = ({ question = '', facts: given, offered = [] }: Asked, fact: Fact): boolean =>
    given.includes(fact.id) || offered.includes(fact.question) || findFactsInParts(question, facts).includes(fact);
  return facts.filter((fact) => fact.essential && !stated.includes(fact) && !asked.some((each) => mayMean(each, fact)));
}

/**
 * Counts the essential facts that the candidate asked for. Nobody asks everything in five minutes, so half of them are
 * enough. A fact that they have stated, or may have asked for in other words, earns nothing and costs nothing.
 */
export function countKeyQuestions(stages: Readonly<Record<'facts' | 'unasked' | 'forgotten', readonly Fact[]>>): {
  asked: number;
  of: number;
  areTooFew: boolean;
} {
  const key = stages.facts.filter(({ essential }) => essential);
  const asked = key.filter((fact) => !stages.unasked.includes(fact)).length;
  return { asked, of: key.length, areTooFew: 2 * stages.forgotten.length > key.length };
}
