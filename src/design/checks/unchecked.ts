/** Names what a drawing states and no check has used, so that a verdict never seems to cover it. */
import { listed } from '../../shared/util/text.ts';
import type { RunnableModel } from '../drawing/model/model.ts';
import { readModel } from '../drawing/model/read-model.ts';
import { readDesign } from '../drawing/reading/read-design.ts';
import type { Result } from './check.ts';

export function uncheckedIn(text: string, results: readonly Result[]): readonly string[] {
  const model = readModel(text);
  if (!model.design) return [];
  const unread = readDesign(text).problems.map(({ line, message }) => `Line ${line + 1}. ${message}`);
  return [...(results.some(({ kind }) => kind === 'goals') ? [] : ownGoalsIn(model)), ...unread];
}

function ownGoalsIn({ source }: RunnableModel): readonly string[] {
  const goals = source.comments.flatMap((comment) => (comment.about === 'goal' ? comment.items : []));
  return goals.length > 0 ? [`The drawing's own goals: ${listed(goals.map(({ text }) => `"${text}"`))}.`] : [];
}
