/** Whether a mock interview leads to an offer, and what stands in the way. */
import type { Decision } from '../../src/shared/contract/questions.ts';
import { GRADES } from '../questions/grades.ts';
import { LEVELS } from '../questions/levels.ts';
import { ScorecardView, type Practicing } from './scorecard.tsx';

export function DecisionView({ decision, open }: { readonly decision: Decision } & Practicing) {
  return (
    <>
      <h3 class="visually-hidden">The verdict</h3>
      <p class={`verdict ${GRADES[decision.grade].look}`}>{inWords(decision)}</p>
      {decision.reasons.length > 0 && (
        <ul>
          {decision.reasons.map((reason) => (
            <li key={reason}>{reason}</li>
          ))}
        </ul>
      )}
      {decision.scorecard && <ScorecardView scorecard={decision.scorecard} open={open} />}
    </>
  );
}

function inWords({ level, grade, points, needed, of, scorecard }: Decision): string {
  const verdict = `${GRADES[grade].name} (${LEVELS.find(([id]) => id === level)?.[1] ?? ''})`;
  if (scorecard) return `${verdict}. ${scorecard.reason}`;
  const all = of === 1 ? '1 point' : `${of} points`;
  if (points !== null)
    return `${verdict}: you covered ${points} of ${all}, and ${needed} ${needed === 1 ? 'is' : 'are'} needed.`;
  if (grade === 'undecided') return `${verdict}. Its points were never marked.`;
  return `${verdict}${grade === 'strong-no-hire' ? '' : ' at best'}, whatever your text covers.`;
}
