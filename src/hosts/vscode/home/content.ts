/** Home: today's work, where the learner stands, the whole plan, and past interviews. */
import { pastInterviews, type PastInterview } from '../../../course/interview/past.ts';
import { collectMistakes, returningQuestions } from '../../../course/mistakes/record.ts';
import { hasOnlyPlayed } from '../../../course/progress/levels.ts';
import type { HomeContract, HomeLink, HomeState } from '../../../shared/contract/home.ts';
import { commandId, commandOf } from '../commands.ts';
import { setDailyTime } from '../course/interview-date.ts';
import { describeShortcut } from '../course/shortcuts.ts';
import { Disposables } from '../disposables.ts';
import type { VsCode } from '../host.ts';
import { resumeInWords, summaryInWords } from '../interview-results.ts';
import type { PanelContent } from '../panels/content.ts';
import { pastRounds, type PastRound } from '../experience/past-rounds.ts';
import { listUnfinished, type Unfinished } from '../panels/interview/unfinished.ts';
import { HomeActions, type Line } from './actions.ts';
import { buildDaysAhead, buildHeading, buildLeftOut, buildToday } from './days.ts';
import { firstLevelOf, hostLevel } from './first-level.ts';
import { PathView } from './path.ts';
import type { HomeServices } from './services.ts';
import { solvedLines } from './solved.ts';
import { buildStanding } from './standing.ts';
import { formatDay } from './standing-row.ts';
import { targetLines } from './targets.ts';

/** The shortcuts on a newcomer's Home. */
const MORE_PRACTICE = ['codingExercises', 'findRace', 'drawDesign'] as const;

export function homeContent(services: HomeServices): PanelContent<HomeContract> {
  const { vscode, course, progress, plan } = services;
  const disposables = new Disposables();
  const changed = disposables.add(new vscode.EventEmitter<void>());
  for (const source of [course, progress, plan]) disposables.add(source.onDidChange(() => changed.fire()));
  const actions = new HomeActions(vscode, services.next);
  const { methods, figureOf } = hostLevel(services, actions, disposables);
  let hasChosen = false;
  /** A candidate without a date goes on to the whole page. */
  const prepare = async (): Promise<void> => {
    await vscode.commands.executeCommand(commandId('setInterviewDate'));
    hasChosen = true;
    changed.fire();
  };
  const learn = async (): Promise<void> => {
    if (await setDailyTime(vscode, progress)) await services.next.open();
  };
  return {
    title: vscode.l10n.t('Home'),
    onDidChange: changed.event,
    async state() {
      const state = await homeState(services, actions);
      const first = firstLevelOf(await course.catalog());
      // The level stays on the page after it's won, for its explanation and the replay.
      const isNewcomer = !hasChosen && state.interviews.length === 0 && hasOnlyPlayed(progress.current, first);
      if (!isNewcomer || !state.today.next) return { welcome: null, ...state };
      const level = first ? await figureOf(first) : null;
      const ways = { learn: actions.offer('learn', learn), prepare: actions.offer('prepare', prepare) };
      return { welcome: { ...ways, level }, ...state };
    },
    methods: {
      ...methods,
      async act({ action }) {
        await actions.run(action);
        return null;
      },
    },
    restoreData: () => undefined,
    dispose: () => disposables.dispose(),
  };
}

async function homeState(services: HomeServices, actions: HomeActions): Promise<Omit<HomeState, 'welcome'>> {
  const { vscode, course, progress, written } = services;
  const [catalog, agenda] = await Promise.all([course.catalog(), services.plan.agenda()]);
  const { packs } = catalog;
  const { current } = progress;
  const now = progress.clock();
  const past = pastInterviews(written.all);
  const path = new PathView(vscode, agenda, progress, actions);
  const mistakes = collectMistakes({ progress: current, past, missed: progress.missed }, packs);
  const returning = returningQuestions(mistakes, current, now).length;
  const reviewOf = (mock: PastInterview): string => offerReview(services, actions, mock);
  const candidate = { packs, progress: current, past, written: written.all, agenda, now, reviewOf };
  const links = (lines: readonly Line[]): HomeLink[] => lines.map((line) => actions.link(line));
  const changeTime = {
    label: vscode.l10n.t('Change your time in a day…'),
    detail: '',
    action: actions.offer('setDailyTime', () => setDailyTime(vscode, progress)),
  };
  return {
    ...buildHeading(vscode, agenda, current, now),
    menu: [...(agenda.hasDate ? [] : [changeTime]), ...links(menuLines(vscode, agenda.hasDate))],
    today: await buildToday(services, agenda, past, actions),
    daysAhead: buildDaysAhead(vscode, agenda, now, actions),
    ...buildLeftOut(vscode, agenda, current, actions),
    standing: buildStanding(vscode, candidate, path, actions),
    shortcuts: links(MORE_PRACTICE.map((name) => describeShortcut(vscode, name))),
    solved: links(
      solvedLines(
        vscode,
        catalog.topics.map(({ topic }) => topic),
        current,
      ),
    ),
    targets: targetLines(vscode, { packs, progress: current, agenda, path, now }).map((line) => ({
      ...actions.link(line),
      isMet: line.isMet,
    })),
    mistakes: links(mistakeLines(vscode, mistakes.length, returning)),
    interviews: [
      ...listUnfinished(services.work, catalog).map((interview) => unfinishedLine(services, actions, interview)),
      ...[...past, ...pastRounds(vscode, written.all)]
        .toSorted((one, other) => other.at - one.at)
        .map((interview) => interviewLine(services, actions, interview, past)),
    ],
  };
}

/** Lists the commands of Home's menu. Most have no row in the tree, and no place in a learner's palette. */
function menuLines({ l10n }: VsCode, hasDate: boolean): Line[] {
  return [
    commandOf('setInterviewDate', hasDate ? l10n.t('Change the date or your time…') : l10n.t('Set an interview date…')),
    commandOf('practice', l10n.t('Practice')),
    commandOf('codingExercises', l10n.t('Coding Exercises')),
    commandOf('findRace', l10n.t('Find the Race…')),
    commandOf('drawDesign', l10n.t('Draw a Design…')),
    commandOf('takeAssessment', l10n.t('Take an assessment…')),
    commandOf('openStoryBank', l10n.t('Story bank')),
    commandOf('openProject', l10n.t('Project deep dive')),
    commandOf('beforeTheInterview', l10n.t('Before the Interview')),
    commandOf('saveCheatSheet', l10n.t('Save it for printing…')),
    commandOf('savePartnerSheet', l10n.t('Save a mock interview script…')),
  ].map((command) => ({ label: command.title, command }));
}

/** @param returning how many questions the open mistakes bring back */
function mistakeLines({ l10n }: VsCode, open: number, returning: number): Line[] {
  const practice = {
    label: l10n.t('Practice'),
    detail: returning === 1 ? l10n.t('1 mistake to review') : l10n.t('{0} mistakes to review', returning),
    command: commandOf('practice', ''),
  };
  const page = {
    label: l10n.t('Before the Interview'),
    detail: l10n.t('your mistakes and their answers, to print'),
    command: commandOf('beforeTheInterview', ''),
  };
  return [...(returning > 0 ? [practice] : []), ...(open > 0 ? [page] : [])];
}

function offerReview(services: HomeServices, actions: HomeActions, { kind, at }: PastInterview): string {
  return actions.offer(`interview ${at}`, () => services.openInterview({ interview: kind, past: at }));
}

function interviewLine(
  services: HomeServices,
  actions: HomeActions,
  interview: PastInterview | PastRound,
  past: readonly PastInterview[],
): HomeState['interviews'][number] {
  const { vscode } = services;
  const { title, at } = interview;
  if ('command' in interview)
    return {
      label: title,
      detail: interview.result,
      date: formatDay(vscode, at),
      action: actions.command(interview.command),
    };
  return {
    label: title,
    detail: summaryInWords(vscode, interview, past, services.progress.current),
    date: formatDay(vscode, at),
    action: offerReview(services, actions, interview),
  };
}

function unfinishedLine(
  services: HomeServices,
  actions: HomeActions,
  { subject, title, at }: Unfinished,
): HomeState['interviews'][number] {
  const { vscode } = services;
  const { l10n } = vscode;
  return {
    label: resumeInWords(vscode, title),
    detail: l10n.t('Unfinished'),
    date: formatDay(vscode, at),
    action: actions.offer(`resume ${at}`, () => services.openInterview(subject)),
  };
}
