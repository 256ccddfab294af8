/** Finds the question that is most about a mistake. */
import { greatest } from '../../shared/util/greatest.ts';
import { memoized } from '../../shared/util/memoized.ts';
import type { Question } from '../pack/model.ts';
import { rootsIn } from '../pack/search-words.ts';
import type { TopicQuestion } from '../practice/topic-question.ts';

const rootsOf = memoized(({ prompt, solution }: Question) => new Set(rootsIn(`${prompt} ${solution}`)));

/** Of the short questions, the one that shares the most with the text. Rare words count more, and long questions less. */
export function closestQuestion(among: readonly TopicQuestion[], text: string): TopicQuestion | undefined {
  const short = among.filter(({ question: { kind } }) => kind !== 'design' && kind !== 'flow');
  const weighted = [...new Set(rootsIn(text))].map((root) => {
    const { length } = short.filter(({ question }) => rootsOf(question).has(root));
    return { root, weight: Math.log((1 + short.length) / Math.max(1, length)) };
  });
  return greatest(short, ({ question }) => {
    const roots = rootsOf(question);
    const shared = weighted.reduce((sum, { root, weight }) => sum + (roots.has(root) ? weight : 0), 0);
    return shared / Math.sqrt(1 + roots.size);
  });
}
