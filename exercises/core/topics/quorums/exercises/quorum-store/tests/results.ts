/** Checks the result of get() against the answers that the client received. */
import { covers, isSame, knows, latestOf, show, type Version } from './versions.ts';

export interface Mistake {
  readonly message: string;
  readonly hint: string;
  /** The versions that the message names. */
  readonly versions: readonly Version[];
}

/**
 * @param answers the replicas' answers, in the order of their arrival
 * @param known all versions of the key that the client has seen
 */
export function findMistake(
  result: readonly Version[],
  answers: readonly (readonly Version[])[],
  r: number,
  known: readonly Version[] = answers.flat(),
): Mistake | undefined {
  for (const [index, version] of result.entries()) {
    if (!known.some((each) => isSame(each, version)))
      return {
        message: `get() returned ${show(version)}, which no replica has returned for this key.`,
        versions: [version],
        hint: 'Does get() merge or change vectors, or share its responses with another call? It only selects among its own responses.',
      };
    if (result.slice(0, index).some((each) => isSame(each, version)))
      return {
        message: `get() returned ${show(version)} twice.`,
        versions: [version],
        hint: 'Several replicas can hold the same version. Of versions with equal vectors, keep one.',
      };
    const newer = result.find((each) => !isSame(each, version) && knows(each.clock, version.clock));
    if (newer)
      return {
        message: `get() returned ${show(version)} beside ${show(newer)}, which replaces it.`,
        versions: [version, newer],
        hint: 'Is each version compared with all others, whichever arrived first?',
      };
  }
  if (answers.length < r)
    return {
      message: `get() returned, although only ${answers.length} of the reads sent since its start got a response, and R = ${r}.`,
      versions: [],
      hint: 'Does it reuse the responses of an earlier call? Those may lack a write that was acknowledged since.',
    };
  const isCovered = (answer: readonly Version[]): boolean => answer.every((version) => covers(result, version));
  if (answers.filter(isCovered).length >= r) return undefined;
  const lost = latestOf(answers.slice(0, r).flat()).find((version) => !covers(result, version))!;
  return {
    message: `A replica responded with ${show(lost)}, but get() returned ${result.map(show).join(' and ') || 'nothing'}. It dropped a version that no other one replaces.`,
    versions: [lost],
    hint: 'Does get() look at all versions in all R responses? One may only go if another vector knows everything that its vector knows.',
  };
}
