/** A line of "Where you stand" for each round of the interview: how much is done, and how it went or what comes next. */
import { isPrepared } from '../../../course/experience/project.ts';
import { isComplete, principlesOf } from '../../../course/experience/stories.ts';
import { PROJECTS, STORIES } from '../../../course/experience/work.ts';
import { refOf } from '../../../course/pack/design-drills/drill.ts';
import { designDrillsOf } from '../../../course/pack/design-drills/offered.ts';
import { isInterviewQuestion } from '../../../course/pack/interview-questions.ts';
import { STORIES_AT_ONCE } from '../../../course/plan/rounds.ts';
import { isDone, type Task } from '../../../course/plan/task.ts';
import { isPracticed } from '../../../course/practice/choose.ts';
import { firstTries } from '../../../course/practice/days.ts';
import { recommended, topicsOf, withCompanyRounds } from '../../../course/practice/syllabus.ts';
import { questionsOf, type TopicQuestion } from '../../../course/practice/topic-question.ts';
import { drillStanding } from '../../../course/progress/design-drills.ts';
import { exerciseKey } from '../../../course/progress/exercises.ts';
import { interviewGoal, readPreparation } from '../../../course/progress/preparation.ts';
import { itemState, questionKey, reviewsOf, type Progress } from '../../../course/progress/progress.ts';
import { ENOUGH_STORIES } from '../../../course/progress/readiness.ts';
import { listCountedMocks } from '../../../course/plan/mocks.ts';
import { commandOf } from '../commands.ts';
import type { VsCode } from '../host.ts';
import type { HomeLine } from './actions.ts';
import { noteOnNext, type Candidate, type StandingRowData } from './standing-row.ts';

export function listRoundRows(vscode: VsCode, candidate: Candidate): StandingRowData[] {
  const { packs, progress, lastMock, agenda } = candidate;
  const hasPlayed = designDrillsOf(packs).some((drill) => drillStanding(progress, drill) !== 'new');
  const { rounds } = withCompanyRounds(interviewGoal(progress), packs);
  const rows = agenda.hasDate
    ? [
        rounds.includes('design') && design,
        rounds.includes('design') && drills,
        // Every round has some technical questions.
        technical,
        rounds.includes('troubleshooting') && troubleshooting,
        coding,
        rounds.includes('behavioral') && stories,
        rounds.includes('project') && project,
      ]
    : [exercises, hasPlayed && drills, lastMock !== undefined && design];
  return rows.flatMap((build) => (build && build(vscode, candidate)) || []);
}

function design(vscode: VsCode, candidate: Candidate): StandingRowData | undefined {
  const { l10n } = vscode;
  const { agenda, lastMock, packs } = candidate;
  const isMock = (task: Task): boolean => task.kind === 'mock' && task.round === 'design';
  const planned = agenda.scope.counted.filter(isMock);
  const done = (agenda.hasDate ? planned.filter(isDone) : listCountedMocks(candidate, packs, 'design')).length;
  const of = done + planned.filter((task) => !isDone(task)).length;
  if (of === 0 && !lastMock) return undefined;
  return {
    title: { label: l10n.t('System design'), command: commandOf('mockInterview', '') },
    done,
    of,
    count: of === 1 ? l10n.t('{0} of 1 mock', done) : l10n.t('{0} of {1} mocks', done, of),
    isUngraded: true,
    note: lastMock ? [lastMock] : noteOnNext(vscode, candidate, isMock),
  };
}

function drills(vscode: VsCode, candidate: Candidate): StandingRowData | undefined {
  const { l10n } = vscode;
  const { packs, progress } = candidate;
  const all = designDrillsOf(packs);
  if (all.length === 0) return undefined;
  const done = all.filter((drill) => drillStanding(progress, drill) === 'solved').length;
  const missed = all.find((drill) => drillStanding(progress, drill) === 'missed');
  return {
    title: { label: l10n.t('Drills'), command: commandOf('designDrills', '') },
    done,
    of: all.length,
    count: l10n.t('{0} of {1} solved', done, all.length),
    note: missed
      ? [`${l10n.t('Missed:')} `, { label: missed.problem, command: commandOf('designDrills', '', refOf(missed)) }]
      : noteOnNext(vscode, candidate, ({ kind }) => kind === 'drill'),
  };
}

function exercises(vscode: VsCode, { packs, progress }: Candidate): StandingRowData | undefined {
  const { l10n } = vscode;
  const all = topicsOf(packs).flatMap((topic) => topic.exercises);
  if (all.length === 0) return undefined;
  const done = all.filter((exercise) => itemState(progress, exerciseKey(exercise)) === 'done').length;
  return {
    title: { label: l10n.t('Coding exercises'), command: commandOf('codingExercises', '') },
    done,
    of: all.length,
    count: l10n.t('{0} of {1} solved', done, all.length),
    note: [],
  };
}

function coding(vscode: VsCode, candidate: Candidate): StandingRowData | undefined {
  const { l10n } = vscode;
  const { agenda } = candidate;
  const isCoding = ({ kind }: Task): boolean => kind === 'coding';
  const rounds = agenda.scope.counted.filter(isCoding);
  const [done, of] = [rounds.filter(isDone).length, rounds.length];
  if (of === 0) return undefined;
  return {
    title: { label: l10n.t('Coding'), command: commandOf('codingExercises', '') },
    done,
    of,
    count: of === 1 ? l10n.t('{0} of 1 round', done) : l10n.t('{0} of {1} rounds', done, of),
    isUngraded: true,
    note: noteOnNext(vscode, candidate, isCoding),
  };
}

function stories(vscode: VsCode, candidate: Candidate): StandingRowData | undefined {
  const { l10n } = vscode;
  const { packs, written, agenda } = candidate;
  if (principlesOf(packs).length === 0) return undefined;
  const done = STORIES.among(written).filter(isComplete).length;
  const planned = agenda.scope.counted.filter(({ kind }) => kind === 'stories').length * STORIES_AT_ONCE;
  const of = Math.max(done, planned) || ENOUGH_STORIES;
  return {
    title: { label: l10n.t('Stories'), command: commandOf('openStoryBank', '') },
    done,
    of,
    count: l10n.t('{0} of {1} written', done, of),
    note: noteOnNext(vscode, candidate, ({ kind }) => kind === 'stories'),
  };
}

function project(vscode: VsCode, candidate: Candidate): StandingRowData {
  const { l10n } = vscode;
  const { written, progress, agenda } = candidate;
  const isWritten = PROJECTS.among(written).some(isPrepared);
  const done = isWritten ? 1 + Number(readPreparation(progress).projectRehearsedAt !== undefined) : 0;
  return {
    title: { label: l10n.t('Project'), command: commandOf('openProject', '') },
    done,
    of: done === 2 || agenda.scope.counted.some(({ kind }) => kind === 'project-rehearsal') ? 2 : 1,
    count: [l10n.t('Not written yet'), l10n.t('Written'), l10n.t('Rehearsed')][done]!,
    note: noteOnNext(vscode, candidate, ({ kind }) => kind === 'project' || kind === 'project-rehearsal'),
  };
}

function technical(vscode: VsCode, { packs, progress, agenda }: Candidate): StandingRowData | undefined {
  const { l10n } = vscode;
  const all = questionsOf(topicsOf(packs)).filter(({ question }) => isInterviewQuestion(question));
  const unanswered = agenda.scope.counted.filter((task) => task.kind === 'say' && !isDone(task)).length;
  const title = {
    label: l10n.t('Questions'),
    command: commandOf('interviewQuestions', '', { learnFirst: true }),
  };
  const row = describeAnswers(vscode, title, listLatestResults(progress, all), unanswered);
  return row && row.done > 0 ? { ...row, note: [l10n.t('By your own marks')] } : row;
}

function troubleshooting(vscode: VsCode, { packs, progress }: Candidate): StandingRowData | undefined {
  const { topic } = recommended(packs).find(({ rounds }) => rounds?.includes('troubleshooting')) ?? {};
  if (!topic) return undefined;
  const all = questionsOf([topic]).filter(({ question }) => isPracticed(question));
  const results = listLatestResults(progress, all);
  const command = commandOf('practice', '', { packId: topic.packId, topicId: topic.topicId });
  return describeAnswers(
    vscode,
    { label: vscode.l10n.t('Troubleshooting'), command },
    results,
    all.length - results.length,
  );
}

/** For each question that was answered, whether the latest try was right. A repeat right after the solution is no try. */
function listLatestResults(progress: Progress, questions: readonly TopicQuestion[]): boolean[] {
  return questions.flatMap(
    ({ topic, question }) => firstTries(reviewsOf(progress, questionKey(topic, question))).at(-1)?.right ?? [],
  );
}

function describeAnswers(
  { l10n }: VsCode,
  title: HomeLine,
  results: readonly boolean[],
  unanswered: number,
): StandingRowData | undefined {
  const [done, of] = [results.filter(Boolean).length, results.length + unanswered];
  return of === 0 ? undefined : { title, done, of, count: l10n.t('{0} of {1} known', done, of), note: [] };
}
