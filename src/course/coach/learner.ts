/** What the coach knows about the learner. It never has a word from a story, a résumé or a system of their own. */
import { isPersonalRound, scenarioOf, type PastInterview } from '../interview/past.ts';
import { LEVEL_NAMES } from '../interview/review.ts';
import { stateMistake } from '../mistakes/in-interviews.ts';
import type { Mistake } from '../mistakes/mistake.ts';
import { collectMistakes, type LearnerHistory } from '../mistakes/record.ts';
import type { Pack } from '../pack/model.ts';
import { shortened } from '../pack/search/entries.ts';
import { daysUntil, parseDateAtNoon } from '../practice/days.ts';
import { drillKey } from '../progress/design-drills.ts';
import { interviewGoal } from '../progress/preparation.ts';
import { interviewDate, isSameItem, questionKey, type ItemKey, type Progress } from '../progress/progress.ts';
import { bulleted, quotedFromCourse } from './brief.ts';

const MAX_MISTAKES = 12;
const LONGEST_MISTAKE = 240;

/** A line of today's plan. */
interface PlannedLine {
  readonly work: string;
  readonly kind: string;
  readonly label: string;
  readonly isDone: boolean;
}

export interface Learner extends LearnerHistory {
  readonly today: readonly PlannedLine[];
  /** The questions that are open on the screen. A mistake that leads to one of them may have its answer. */
  readonly open: readonly ItemKey[];
}

export function tellLevel(progress: Progress): string {
  return `They prepare for a ${LEVEL_NAMES[interviewGoal(progress).level]} position.`;
}

export function tellLearner(learner: Learner, packs: readonly Pack[], now: number): string {
  const { progress, past, today, open } = learner;
  const mistakes = collectMistakes(learner, packs)
    .filter((mistake) => !open.some((key) => leadsTo(mistake, key)))
    .flatMap((mistake) => {
      const told = mistake.topic && tellMistake(mistake, past);
      return told ? `${tellDay(mistake.at, now)}, on "${mistake.topic.title}": ${told}` : [];
    });
  const list = (heading: string, lines: readonly string[]): string | false =>
    lines.length > 0 && `${heading}\n${quotedFromCourse(bulleted(lines))}`;
  return [
    '# The candidate',
    [tellLevel(progress), tellDate(progress, now)].filter(Boolean).join(' '),
    list("Today's plan:", today.map(tellTask)),
    list('Their open mistakes and gaps, the latest first:', mistakes.slice(0, MAX_MISTAKES)),
  ]
    .filter(Boolean)
    .join('\n\n');
}

function tellDate(progress: Progress, now: number): string | undefined {
  const noon = parseDateAtNoon(interviewDate(progress) ?? '');
  const days = noon === undefined ? -1 : daysUntil(noon, now);
  return days < 0 ? undefined : `Their interview is ${['today', 'tomorrow'][days] ?? `in ${days} days`}.`;
}

function tellDay(at: number, now: number): string {
  const days = Math.max(0, daysUntil(now, at));
  return ['Today', 'Yesterday'][days] ?? `${days} days ago`;
}

/** A story's line has the title that the learner gave it. */
function tellTask({ work, kind, label, isDone }: PlannedLine): string {
  return `${work === 'story' ? kind : `${kind}: ${label}`}${isDone ? ' (done)' : ''}`;
}

function leadsTo(mistake: Mistake, key: ItemKey): boolean {
  const { practice } = mistake;
  if (practice && isSameItem(questionKey(practice.topic, practice.question), key)) return true;
  return 'drill' in mistake && mistake.drill !== undefined && isSameItem(drillKey(mistake.drill), key);
}

/** Says what went wrong, but not what is right. Undefined for a mistake that has to stay with its round. */
function tellMistake(mistake: Mistake, past: readonly PastInterview[]): string | undefined {
  const brief = (text: string): string => shortened(text.trim().replaceAll(/\s+/gu, ' '), LONGEST_MISTAKE);
  switch (mistake.kind) {
    case 'question':
      return `missed the question "${brief(mistake.practice.question.prompt)}"`;
    case 'drill':
      return `missed the drill "${mistake.drill.title}"`;
    case 'puzzle':
      return "hasn't solved a puzzle";
    case 'exercise':
      return 'has an exercise whose tests fail';
    default: {
      const round = past.find(({ at }) => at === mistake.at);
      if (!round || !(round.kind === 'technical' || scenarioOf(round))) return undefined;
      if (isPersonalRound(round) && mistake.kind === 'gap') return 'has a gap from a mock interview';
      return `in a mock interview: ${brief(stateMistake(mistake))}`;
    }
  }
}
