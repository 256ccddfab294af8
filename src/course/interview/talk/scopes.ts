/**
 * What a limit counts: one operation, all of them, or each user. A challenge applies a limit to the operation that may
 * wait, and that choice is often the insight, so it has to come from the candidate.
 */
import { isAbout, type Approach, type ChallengeSetup, type MechanismId } from '../../../shared/contract/challenge.ts';
import { MECHANISMS } from '../../../design/checks/mechanisms.ts';
import type { Words } from '../quotes.ts';
import type { Filled } from './translation.ts';

const ALL = 'all';

type Limit = Readonly<Record<'id' | 'box' | 'scope' | 'basis', string>>;

export function hasScope(id: MechanismId): boolean {
  return MECHANISMS[id].sparesUrgentWork === true;
}

export function tellScopes({ paths }: ChallengeSetup): string {
  const operations = paths.map(({ operation }) => `"${operation}"`).join(', ');
  return `Add "scope", which is what it counts: only ${operations}, "${ALL}" for everything there in total, or "each user". Add "basis" with the words that say so. If they haven't said it, leave both empty, and ask which requests it counts, without naming any.`;
}

/** Why a limit can't be filled in as it was said. Undefined if it can, or if the mechanism has no scope. */
export function checkScope(
  { id, box, scope, basis }: Limit,
  { mechanisms, paths }: ChallengeSetup,
  approach: Approach,
  words: Words,
): Pick<Filled, 'question' | 'remark'> | undefined {
  const offer = mechanisms.find((each) => each.id === id);
  if (!offer || !hasScope(offer.id)) return undefined;
  const isEntered = approach.mechanisms.some(
    (each) => each.mechanism === id && each.box === box && isAbout(each, offer.operation),
  );
  // Only its number changes then.
  if (isEntered && scope === '') return undefined;
  const name = offer.label.toLowerCase();
  const quote = scope === '' ? undefined : words.find(basis);
  if (quote === undefined) return { question: `Which requests does your ${name} count?` };
  const passing = paths.flatMap(({ operation, path }) => (path.includes(box) ? operation : []));
  const limited = passing.filter((operation) => (offer.operation ?? operation) === operation);
  const meant = scope === ALL ? passing : [scope];
  if (meant.join() === limited.join()) return undefined;
  return { remark: `This test can't run a ${name} with that scope (“${quote}”), so I've left it out.` };
}
