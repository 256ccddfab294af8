/** The card "Where you stand": whether the learner keeps up, their biggest gap, and a line for each round and module. */
import { describeSkipped } from '../../../course/interview/report/headline.ts';
import { refOf } from '../../../course/pack/design-drills/drill.ts';
import { designDrillsOf } from '../../../course/pack/design-drills/offered.ts';
import { countDaysBehind } from '../../../course/plan/standing.ts';
import { findBiggestGap, type BiggestGap, type Evidence } from '../../../course/progress/biggest-gap.ts';
import { playsOf } from '../../../course/drills/rotation.ts';
import { isOpen } from '../../../course/progress/path.ts';
import { lessonKey } from '../../../course/progress/progress.ts';
import type { HomeLink, HomeState, StandingRow } from '../../../shared/contract/home.ts';
import { capitalized } from '../../../shared/util/text.ts';
import { commandOf } from '../commands.ts';
import { commandTo } from '../course/item-commands.ts';
import { describeTasks, shortTitle } from '../course/plan-lines.ts';
import type { VsCode } from '../host.ts';
import type { HomeActions, Line } from './actions.ts';
import { listModuleRows } from './modules.ts';
import type { PathView } from './path.ts';
import { listRoundRows } from './rounds.ts';
import { noteOn, suggestedDrill, type Candidate, type Note, type Row } from './standing-row.ts';

/** The button names a gap whose name is at most this long. */
const MAX_BUTTON_NAME = 24;
/** More evidence than this wouldn't be read. */
const MAX_CLAUSES = 2;

export function buildStanding(
  vscode: VsCode,
  candidate: Candidate,
  path: PathView,
  actions: HomeActions,
): HomeState['standing'] {
  const { l10n } = vscode;
  const { hasDate } = candidate.agenda;
  const modules = listModuleRows(vscode, candidate, path);
  const { gap, evidence, practice } = describeBiggestGap(vscode, candidate);
  const linkNote = (note: Note): HomeLink[] =>
    note.map((part) => actions.link(typeof part === 'string' ? { label: part } : part));
  const daysBehind = hasDate ? countDaysBehind(candidate.agenda.plan, candidate.progress) : undefined;
  const link = ({ title, note, ...row }: Row): StandingRow => ({
    ...row,
    title: actions.link(title),
    note: linkNote(note),
  });
  const groups = [
    {
      title: hasDate ? l10n.t("The interview's rounds") : l10n.t('Your practice'),
      rows: listRoundRows(vscode, candidate),
    },
    { title: l10n.t('The topics of your plan'), rows: modules },
  ];
  return {
    pace: describePace(vscode, daysBehind, modules),
    dropped: daysBehind ? linkNote(noteOnDropped(vscode, candidate)) : [],
    gap,
    evidence,
    practice: practice ? actions.link(practice) : null,
    groups: (hasDate ? groups : groups.toReversed())
      .filter(({ rows }) => rows.length > 0)
      .map(({ title, rows }) => ({ title, rows: rows.map(link) })),
  };
}

/** @param daysBehind undefined for a plan without a date, which has no schedule to fall behind */
function describePace({ l10n }: VsCode, daysBehind: number | undefined, modules: readonly Row[]): string {
  const sum = (key: 'done' | 'of'): number => modules.reduce((all, row) => all + row[key], 0);
  if (daysBehind === undefined) return l10n.t("You've completed {0} of {1} topics.", sum('done'), sum('of'));
  if (daysBehind === 0) return l10n.t("You're on schedule.");
  return daysBehind === 1 ? l10n.t("You're about a day behind.") : l10n.t("You're about {0} days behind.", daysBehind);
}

/** A dropped lesson says that it's one, because a short visit to its topic may still be planned. */
function noteOnDropped(vscode: VsCode, { agenda, progress }: Candidate): Note {
  const { l10n } = vscode;
  const lines = describeTasks(vscode, progress, agenda.scope.dropped).map(({ task, label, command }) => ({
    label: task.kind === 'learn' ? l10n.t('the lesson “{0}”', shortTitle(task.topic)) : `“${label}”`,
    command,
  }));
  const note = noteOn(vscode, l10n.t('To fit the days that are left, the plan has dropped'), lines);
  return note ? [...note, '.'] : [];
}

function describeBiggestGap(vscode: VsCode, candidate: Candidate): { gap: string; evidence: string; practice?: Line } {
  const { l10n } = vscode;
  const { progress, past, packs } = candidate;
  const found = findBiggestGap(progress, past, packs);
  if (found) {
    const name = typeof found.subject === 'string' ? found.subject : shortTitle(found.subject);
    const clauses = new Set(found.evidence.map((each) => describeEvidence(vscode, each, found.evidence)));
    return {
      gap: l10n.t('Your biggest gap: {0}.', name),
      evidence: `${capitalized([...clauses].slice(0, MAX_CLAUSES).join(', and '))}.`,
      practice: {
        label: name.length <= MAX_BUTTON_NAME ? l10n.t('Practice {0}', name) : l10n.t('Practice this topic'),
        command: commandToPractice(vscode, candidate, found),
      },
    };
  }
  const drills = designDrillsOf(packs);
  if (past.length > 0) return { gap: '', evidence: l10n.t('Your mocks, drills and answers show no open gap so far.') };
  const drill = suggestedDrill(candidate);
  if (drill && playsOf(progress, drills).length === 0)
    return {
      gap: '',
      evidence: l10n.t(
        'There is too little evidence to name a gap. A design drill or a mock interview would provide some.',
      ),
      practice: { label: l10n.t('Play a drill'), command: commandOf('designDrills', '', refOf(drill)) },
    };
  if (drills.length > 0)
    return {
      gap: '',
      evidence: l10n.t(
        'Your drills and answers show no open gap so far. A mock interview would provide more evidence.',
      ),
      practice: { label: l10n.t('Take a mock'), command: commandOf('mockInterview', '') },
    };
  return {
    gap: '',
    evidence: l10n.t('There is too little evidence to name a gap. Answering more questions would provide some.'),
    practice: { label: l10n.t('Practice'), command: commandOf('practice', '') },
  };
}

function describeEvidence({ l10n }: VsCode, evidence: Evidence, all: readonly Evidence[]): string {
  switch (evidence.kind) {
    case 'open flaw':
      return l10n.t('your design failed the test “{0}” in a mock', evidence.test);
    case 'missed challenge':
      return l10n.t('you missed “{0}” at the first try in the mock “{1}”', evidence.challenge, evidence.mock);
    case 'skipped stage':
      return l10n.t('{0} in your last mock', describeSkipped([evidence.stage]));
    case 'wrong estimates':
      return l10n.t('an estimate was wrong in your last mock');
    case 'missed drill':
      return l10n.t('you missed the drill “{0}”', evidence.drill.problem);
    case 'missed question': {
      const { length } = all.filter(({ kind }) => kind === evidence.kind);
      return length === 1
        ? l10n.t('you missed one of its questions')
        : l10n.t('you missed {0} of its questions', length);
    }
  }
}

/** A gap without a drill is practiced with its lesson, and after that with its questions. */
function commandToPractice(
  vscode: VsCode,
  { progress }: Candidate,
  { subject, practice }: BiggestGap,
): Line['command'] {
  if (practice && 'drillId' in practice) return commandOf('designDrills', '', refOf(practice));
  if (typeof subject === 'string') return undefined;
  const { packId, topicId } = subject;
  if (practice) return commandOf('findRace', '', { packId, topicId, itemId: practice.question.questionId });
  const isUnread = subject.lesson !== null && isOpen(progress, lessonKey(subject));
  return isUnread ? commandTo(vscode, subject, lessonKey(subject)) : commandOf('practice', '', { packId, topicId });
}
