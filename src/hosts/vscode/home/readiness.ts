/** For each round of the interview: what is done and what is open, in one line, and the one thing that would help most. */
import { listFlawsToPractice, type FlawToPractice } from '../../../course/drills/flaws.ts';
import { isPrepared } from '../../../course/experience/project.ts';
import { finishedRounds } from '../../../course/experience/round.ts';
import { isTellable, principlesOf } from '../../../course/experience/stories.ts';
import { PROJECTS, STORIES } from '../../../course/experience/work.ts';
import type { PastInterview } from '../../../course/interview/past.ts';
import { refOf, type DesignDrill } from '../../../course/pack/design-drills/drill.ts';
import { designDrillsOf } from '../../../course/pack/design-drills/offered.ts';
import { flowQuestionTitle } from '../../../course/pack/flow-questions.ts';
import { isInterviewQuestion } from '../../../course/pack/interview-questions.ts';
import type { Pack } from '../../../course/pack/model.ts';
import { isPracticed } from '../../../course/practice/choose.ts';
import { firstTries, startOfDay } from '../../../course/practice/days.ts';
import { STORIES_AT_ONCE, withCompanyRounds } from '../../../course/plan/own-work.ts';
import { interviewGoal, readPreparation } from '../../../course/progress/preparation.ts';
import { designScenarios } from '../../../course/practice/interview.ts';
import { recommended, topicsOf } from '../../../course/practice/syllabus.ts';
import { isDone, type Task } from '../../../course/plan/task.ts';
import { questionsOf, type TopicQuestion } from '../../../course/practice/topic-question.ts';
import { countedPlays, drillStanding } from '../../../course/progress/design-drills.ts';
import { hasFailed, questionKey, reviewsOf, type Progress } from '../../../course/progress/progress.ts';
import { behavioralReadiness, countMocks, ENOUGH_STORIES } from '../../../course/progress/readiness.ts';
import { commandOf } from '../commands.ts';
import type { Agenda } from '../course/agenda.ts';
import type { VsCode } from '../host.ts';
import type { Line } from './actions.ts';

export interface RoundReadiness {
  readonly round: string;
  readonly standing: string;
  readonly help: Line;
}

export interface Candidate {
  readonly packs: readonly Pack[];
  readonly progress: Progress;
  readonly past: readonly PastInterview[];
  /** All written answers by key. */
  readonly written: Readonly<Record<string, string>>;
  readonly plan: Agenda;
  readonly now: number;
}

export function readinessOf(vscode: VsCode, candidate: Candidate): RoundReadiness[] {
  const { packs, progress, past, plan } = candidate;
  // Without a date, there is nothing to be ready for, but mocks and drills still have their results.
  if (!plan.hasDate)
    return [
      past.some(({ kind }) => kind === 'design') ? design(vscode, candidate) : [],
      drills(vscode, candidate),
    ].flat();
  const { rounds } = withCompanyRounds(interviewGoal(progress), packs);
  return [
    rounds.includes('design') ? design(vscode, candidate) : [],
    rounds.includes('design') ? drills(vscode, candidate) : [],
    // Every round has some of these.
    technical(vscode, candidate),
    rounds.includes('behavioral') ? behavioral(vscode, candidate) : [],
    rounds.includes('project') ? project(vscode, candidate) : [],
    rounds.includes('troubleshooting') ? troubleshooting(vscode, candidate) : [],
    coding(vscode, candidate),
  ].flat();
}

function design(vscode: VsCode, candidate: Candidate): RoundReadiness | [] {
  const { packs, progress, past, plan } = candidate;
  if (designScenarios(topicsOf(packs)).length === 0) return [];
  const { l10n } = vscode;
  const flaws = listFlawsToPractice(past, progress, packs);
  const mocks = describeMocks(vscode, candidate);
  const open = flaws.length === 1 ? l10n.t('1 flaw to drill') : l10n.t('{0} flaws to drill', flaws.length);
  return {
    round: l10n.t('System design'),
    standing: flaws.length === 0 ? mocks : `${mocks}, ${open}`,
    help: linkToFirstPractice(vscode, candidate, flaws) ??
      firstPlanned(vscode, plan, (task) => task.kind === 'revisit' || isDesignMock(task)) ?? {
        label: l10n.t('Mock Interview'),
        command: commandOf('mockInterview', ''),
      },
  };
}

/** Mocks that the plan didn't ask for are counted apart, so that taking one doesn't move the goal. */
function describeMocks({ l10n }: VsCode, { past, plan }: Candidate): string {
  const taken = countMocks(past);
  const done = Math.min(taken, plan.plan.path.filter(isDesignMock).filter(isDone).length);
  const all = done + tasksAhead(plan).filter(isDesignMock).length;
  const planned = all === 1 ? l10n.t('{0} of 1 mock', done) : l10n.t('{0} of {1} mocks', done, all);
  return taken === done ? planned : l10n.t('{0} (plus {1} extra)', planned, taken - done);
}

function drills(vscode: VsCode, candidate: Candidate): RoundReadiness | [] {
  const { l10n } = vscode;
  const { packs, progress, plan } = candidate;
  const all = designDrillsOf(packs);
  const solved = all.filter((drill) => drillStanding(progress, drill) === 'solved').length;
  const missed = all.filter((drill) => drillStanding(progress, drill) === 'missed');
  const isStarted = solved + missed.length > 0;
  if (all.length === 0 || (!plan.hasDate && !isStarted)) return [];
  const tally =
    missed.length === 0 ? l10n.t('{0} solved', solved) : l10n.t('{0} solved, {1} to repeat', solved, missed.length);
  const next = missed[0]
    ? linkToDesignDrill(vscode, candidate, missed[0])
    : firstPlanned(vscode, plan, ({ kind }) => kind === 'drill');
  return {
    round: l10n.t('Design drills'),
    standing: isStarted ? tally : l10n.t('None played yet'),
    help: next ?? { label: l10n.t('Design Drills'), command: commandOf('designDrills', '') },
  };
}

function linkToDesignDrill({ l10n }: VsCode, { progress, now }: Candidate, drill: DesignDrill): Line {
  const isPlayedToday = countedPlays(progress, drill).some(({ at }) => at >= startOfDay(now));
  return {
    label: `${drill.problem}: ${drill.title}`,
    ...(isPlayedToday && { detail: l10n.t('played today, so it counts again from tomorrow') }),
    command: commandOf('designDrills', '', refOf(drill)),
  };
}

function linkToFirstPractice(vscode: VsCode, candidate: Candidate, flaws: readonly FlawToPractice[]): Line | undefined {
  const [practice] = flaws.flatMap((flaw) => flaw.practice ?? []);
  if (!practice) return undefined;
  if ('drillId' in practice) return linkToDesignDrill(vscode, candidate, practice);
  const { packId, topicId } = practice.topic;
  const ref = { packId, topicId, itemId: practice.question.questionId };
  return { label: flowQuestionTitle(practice.question), command: commandOf('findRace', '', ref) };
}

function isDesignMock(task: Task): boolean {
  return task.kind === 'mock' && task.round === 'design';
}

function behavioral(vscode: VsCode, { packs, written, plan }: Candidate): RoundReadiness | [] {
  const { l10n } = vscode;
  const told = behavioralReadiness(finishedRounds(written), principlesOf(packs).length);
  if (!told) return [];
  const stories = STORIES.among(written).filter(isTellable).length;
  const writes = ({ kind }: Task): boolean => kind === 'stories';
  const tells = (task: Task): boolean =>
    task.kind === 'behavioral' || (task.kind === 'mock' && task.company !== undefined);
  const planned = (counts: (task: Task) => boolean): number => STORIES_AT_ONCE * tasksAhead(plan).filter(counts).length;
  const [toWrite, toTell] = [
    Math.min(ENOUGH_STORIES, stories + planned(writes)),
    Math.min(told.of, told.done + planned(tells)),
  ];
  const unplanned =
    stories <= told.done
      ? { label: l10n.t('Two stories from your work'), command: commandOf('openStoryBank', '') }
      : { label: l10n.t('Behavioral round'), command: commandOf('behavioralRound', '') };
  return {
    round: l10n.t('Stories'),
    standing: l10n.t(
      '{0} of {1} written, {2} of {3} told aloud',
      stories,
      Math.max(stories, toWrite),
      told.done,
      toTell,
    ),
    help: firstPlanned(vscode, plan, (task) => writes(task) || tells(task)) ?? unplanned,
  };
}

function project(vscode: VsCode, { written, progress, plan }: Candidate): RoundReadiness {
  const { l10n } = vscode;
  const hasBrief = PROJECTS.among(written).some(isPrepared);
  const rehearsed =
    readPreparation(progress).projectRehearsedAt === undefined
      ? l10n.t('Written, but not rehearsed')
      : l10n.t('Written and rehearsed');
  return {
    round: l10n.t('Project deep dive'),
    standing: hasBrief ? rehearsed : l10n.t('Not written yet'),
    help: firstPlanned(vscode, plan, ({ kind }) => kind === 'project' || kind === 'project-rehearsal') ?? {
      label: l10n.t('A system that you built'),
      command: commandOf('openProject', ''),
    },
  };
}

function coding(vscode: VsCode, { plan }: Candidate): RoundReadiness | [] {
  const { l10n } = vscode;
  const rounds = plan.plan.path.filter(({ kind }) => kind === 'coding');
  if (rounds.length === 0) return [];
  const done = rounds.filter(isDone).length;
  return {
    round: l10n.t('Coding'),
    standing: rounds.length === 1 ? l10n.t('{0} of 1 round', done) : l10n.t('{0} of {1} rounds', done, rounds.length),
    help: firstPlanned(vscode, plan, ({ kind }) => kind === 'coding') ?? {
      label: l10n.t('Coding Exercises'),
      command: commandOf('codingExercises', ''),
    },
  };
}

function troubleshooting(vscode: VsCode, { packs, progress }: Candidate): RoundReadiness | [] {
  const { l10n } = vscode;
  const { topic } = recommended(packs).find(({ rounds }) => rounds?.includes('troubleshooting')) ?? {};
  if (!topic) return [];
  const { packId, topicId, title } = topic;
  const results = latestResults(
    progress,
    questionsOf([topic]).filter(({ question }) => isPracticed(question)),
  );
  return {
    round: l10n.t('Troubleshooting'),
    standing: describeAnswers(vscode, results),
    help: { label: title, command: commandOf('practice', '', { packId, topicId }) },
  };
}

function technical(vscode: VsCode, { packs, progress }: Candidate): RoundReadiness | [] {
  const { l10n } = vscode;
  const all = questionsOf(topicsOf(packs)).filter(({ question }) => isInterviewQuestion(question));
  if (all.length === 0) return [];
  const results = latestResults(progress, all);
  const hasMiss = all.some(({ topic, question }) => hasFailed(progress, questionKey(topic, question)));
  return {
    round: l10n.t('Technical questions'),
    standing: describeAnswers(vscode, results),
    help: hasMiss
      ? {
          label: l10n.t('The questions that you missed'),
          command: commandOf('interviewQuestions', '', { kind: 'question', result: 'missed' }),
        }
      : {
          label: l10n.t('The questions to learn first'),
          command: commandOf('interviewQuestions', '', { learnFirst: true }),
        },
  };
}

/** For each question that was answered, whether the latest try was right. A repeat right after the solution is no try. */
function latestResults(progress: Progress, questions: readonly TopicQuestion[]): boolean[] {
  return questions.flatMap(
    ({ topic, question }) => firstTries(reviewsOf(progress, questionKey(topic, question))).at(-1)?.right ?? [],
  );
}

function describeAnswers({ l10n }: VsCode, results: readonly boolean[]): string {
  if (results.length === 0) return l10n.t('None answered yet');
  const missed = results.filter((isRight) => !isRight).length;
  return missed === 0
    ? l10n.t('{0} answered', results.length)
    : l10n.t('{0} answered, {1} to repeat', results.length, missed);
}

function tasksAhead({ plan }: Agenda): Task[] {
  return plan.days.flat().filter((task) => !isDone(task));
}

/** The first such task of the plan that is still open, with its day. */
function firstPlanned({ l10n }: VsCode, plan: Agenda, isWanted: (task: Task) => boolean): Line | undefined {
  for (const [day, lines] of plan.days.entries()) {
    const line = lines.find(({ task }) => !isDone(task) && isWanted(task));
    const detail = day === 0 ? l10n.t('today') : day === 1 ? l10n.t('tomorrow') : l10n.t('in {0} days', day);
    if (line) return { ...line, detail };
  }
  return undefined;
}
