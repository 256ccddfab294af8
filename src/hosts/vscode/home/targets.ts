/** The course's targets and a candidate's readiness, in words. */
import { principlesOf } from '../../../course/experience/stories.ts';
import type { Round } from '../../../course/experience/work.ts';
import type { PastInterview } from '../../../course/interview/past.ts';
import { topicsOf } from '../../../course/practice/syllabus.ts';
import { resultsOf } from '../../../course/progress/assessment.ts';
import { countMastered, type Tally } from '../../../course/progress/mastery.ts';
import type { Progress } from '../../../course/progress/progress.ts';
import { behavioralReadiness, designReadiness, type DesignReadiness } from '../../../course/progress/readiness.ts';
import {
  countRightAnswers,
  countSolved,
  meetsTarget,
  MIN_ANSWERS,
  RECENT_DAYS,
  TARGETS,
} from '../../../course/progress/targets.ts';
import { commandOf } from '../commands.ts';
import type { Catalog } from '../course/catalog.ts';
import { masteredInWords } from '../course/path-words.ts';
import type { VsCode } from '../host.ts';
import { assessmentInWords } from '../interview-results.ts';
import type { Line } from './actions.ts';

export type TargetLine = Line & { readonly isMet: boolean };

export function targetLines(vscode: VsCode, catalog: Catalog, progress: Progress, now: number): TargetLine[] {
  const { l10n } = vscode;
  const topics = topicsOf(catalog.packs);
  const answers = countRightAnswers(progress, topics, now);
  const exercises = countSolved(progress, topics);
  return [
    moduleTarget(vscode, catalog, progress),
    {
      label: l10n.t('Get over {0}% of questions right', percent(TARGETS.questions)),
      detail:
        answers.of === 0
          ? l10n.t('no recent answers')
          : l10n.t('{0} of {1} first tries in the last {2} days', answers.done, answers.of, RECENT_DAYS),
      command: commandOf('practice', ''),
      isMet: answers.of >= MIN_ANSWERS && meetsTarget(shareOf(answers), TARGETS.questions),
    },
    {
      label: l10n.t('Solve over {0}% of exercises', percent(TARGETS.exercises)),
      detail: l10n.t('{0} of {1} solved', exercises.done, exercises.of),
      command: commandOf('openExercise', ''),
      isMet: meetsTarget(shareOf(exercises), TARGETS.exercises),
    },
    ...assessmentTargets(vscode, catalog, progress),
  ];
}

/** Names the first module that is below the target. */
function moduleTarget(vscode: VsCode, { packs }: Catalog, progress: Progress): TargetLine {
  const label = vscode.l10n.t('Master over {0}% of each module', percent(TARGETS.module));
  for (const { packId, modules } of packs)
    for (const { moduleId, title, topics } of modules) {
      const mastered = countMastered(progress, topics);
      if (meetsTarget(shareOf(mastered), TARGETS.module)) continue;
      const command = commandOf('continue', '', { packId, moduleId });
      return { label, detail: `${title}: ${masteredInWords(vscode, mastered)}`, command, isMet: false };
    }
  return { label, isMet: true };
}

function assessmentTargets(vscode: VsCode, { packs }: Catalog, progress: Progress): TargetLine[] {
  return packs.flatMap(({ packId, modules }) =>
    modules.flatMap(({ moduleId, title, assessment }) => {
      if (assessment?.goal === undefined) return [];
      const results = resultsOf(progress, assessment);
      return {
        label: vscode.l10n.t('Score over {0}% on {1}', percent(assessment.goal), title),
        detail: assessmentInWords(vscode, results),
        command: commandOf('takeAssessment', '', { packId, moduleId }),
        isMet: meetsTarget(results.at(-1) ?? 0, assessment.goal),
      };
    }),
  );
}

export function readinessLines(
  { l10n }: VsCode,
  { packs }: Catalog,
  past: readonly PastInterview[],
  rounds: readonly Round[],
): TargetLine[] {
  const designs = designReadiness(past, topicsOf(packs));
  const stories = behavioralReadiness(rounds, principlesOf(packs).length);
  return [
    designs && {
      label: l10n.t('Design round'),
      detail: solvedInWords(l10n, designs),
      command: commandOf('mockInterview', ''),
      isMet: designs.done >= designs.of,
    },
    stories && {
      label: l10n.t('Behavioral round'),
      detail: l10n.t('{0} of {1} stories rehearsed', stories.done, stories.of),
      command: commandOf('behavioralRound', ''),
      // No code can tell whether a story is a good one.
      isMet: false,
    },
  ].filter((line) => line !== undefined);
}

/** Its numbers add up to those of the reviews, and it says why if they differ from the count. */
function solvedInWords(l10n: VsCode['l10n'], { done, of, played, secondGuesses }: DesignReadiness): string {
  if (played === 0) return l10n.t('{0} challenges solved (goal: {1})', done, of);
  const counts = [
    l10n.t('{0} solved of {1} played (goal: {2})', done, played, of),
    ...(secondGuesses === 0 ? [] : [l10n.t('{0} only on a second guess', secondGuesses)]),
  ].join(', ');
  return done === played
    ? counts
    : l10n.t('{0}. Hints, third tries, repeats and your own questions earn nothing.', counts);
}

function shareOf({ done, of }: Tally): number {
  return of === 0 ? 1 : done / of;
}

function percent(share: number): number {
  return Math.round(share * 100);
}
