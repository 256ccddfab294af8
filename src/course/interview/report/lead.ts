/** What a review begins with: how the scenario's defining problem went, and where the drawing broke. */
import type { Report } from '../../../shared/contract/report.ts';
import { listed } from '../../../shared/util/text.ts';
import type { ChallengeRecord } from '../challenges/record.ts';
import type { Interview } from '../interview.ts';
import { isWritten } from '../material.ts';
import { definingIn, worstFirst } from './standings.ts';
import { tellMarker, toneOf } from './wording.ts';

interface ShownDrawing {
  readonly text: string;
  /** The ids of those at which it broke. */
  readonly boxes: string[];
  readonly title: string;
}

export function leadOf(challenges: readonly ChallengeRecord[]): Pick<Report, 'headline' | 'lead'> {
  const defining = definingIn(challenges);
  if (!defining) return { headline: tellWithoutDefining(challenges) };
  const { title, subject, mistake, fact, isPicked } = defining;
  const marker = tellMarker(defining);
  const picked = isPicked || defining.dive?.found === 'with help' ? tellHelp(defining) : '';
  return {
    headline: tellDefining(defining),
    lead: {
      tone: toneOf(defining),
      title: `${subject === title ? title : `${subject}, in “${title}”`}${marker ? ` (${marker})` : ''}`,
      detail: `${mistake ?? fact} ${picked}`.trim(),
      others: tellOthers(challenges.filter((each) => each !== defining)),
    },
  };
}

/** The drawing that the review shows: as it was when it broke, and the defining problem's first. */
export function ownDrawingOf({ challenges, design }: Interview): ShownDrawing {
  const broke = challenges.filter(({ broken }) => broken);
  const record = broke.find(({ defining }) => defining) ?? worstFirst(broke)[0];
  if (!record) return { text: design, boxes: [], title: 'Your design' };
  // A gap, a wrong box or an oversized fleet is a flaw too, but no run broke on it.
  const hasBroken = record.kind === 'race' || record.broken!.boxes.length > 0;
  return { ...record.broken!, title: `Your design ${hasBroken ? 'when it broke ' : ''}in “${record.title}”` };
}

export function strongDrawingOf({ scenario: { question } }: Interview): ShownDrawing | undefined {
  const text = isWritten(question) ? question.design : undefined;
  return text === undefined ? undefined : { text, boxes: [], title: 'One strong design' };
}

function tellDefining(record: ChallengeRecord): string {
  const { standing, dive, mistake, isMiscalculated, breaks = 1 } = record;
  if (dive?.found === 'at once' && standing !== 'held')
    return 'You saw the defining problem at once, but slipped in its follow-ups.';
  switch (standing) {
    case 'held':
      return `You saw the defining problem at once${dive ? '' : ', and your design held'}.`;
    case 'fixed when asked':
      if (dive) return 'You missed the defining problem, and fixed it after pushback.';
      if (isMiscalculated) return 'You saw the defining problem at once, and fixed your numbers after it broke.';
      return `You missed the defining problem, and fixed it after it broke${breaks > 1 ? ` ${breaks} times` : ''}.`;
    case 'fixed with a hint':
      return mistake === undefined
        ? 'You solved the defining problem with help.'
        : 'You missed the defining problem, and fixed it with help.';
    case 'unsolved':
      return "You didn't solve the defining problem.";
    case 'not checked':
      return 'Nothing checked your answer to the defining problem.';
  }
}

/** A good start must not hide a bad rest. */
function tellOthers(others: readonly ChallengeRecord[]): string {
  // "Who does what" says nothing about what is wrong, so a flaw that the boxes still have is spelled out.
  const gap = others.find(({ kind, fact, mistake }) => kind === 'boxes' && fact === mistake);
  const missed = worstFirst(others).filter((each) => each !== gap);
  const tell = (isUnsolved: boolean, what: string): string[] => {
    const some = missed.filter(({ standing }) => (standing === 'unsolved') === isUnsolved);
    return some.length === 0 ? [] : [`${listed(some.map(({ title }) => `“${title}”`))} ${what}.`];
  };
  return [
    ...tell(true, 'stayed unsolved'),
    ...tell(false, 'took help or another try'),
    ...(gap ? [gap.fact] : []),
  ].join(' ');
}

function tellHelp({ dive, isPicked, mistake }: ChallengeRecord): string {
  if (isPicked && mistake === undefined)
    return 'You picked that approach from a list after you had heard the problem, which counts as help.';
  const wasWeak = dive?.comparison.some(({ isChosen, unfit }) => isChosen && unfit !== undefined);
  const isFromList = isPicked || (wasWeak && dive?.markedBy === 'self');
  return isFromList ? 'Then you picked the fix from a list, which counts as help.' : '';
}

function tellWithoutDefining(challenges: readonly ChallengeRecord[]): string {
  if (challenges.length === 0) return 'No challenge tested your design.';
  const [worst] = worstFirst(challenges);
  if (worst)
    return `${worst.standing === 'unsolved' ? "You didn't solve" : 'You needed help or another try in'} “${worst.title}”.`;
  return challenges.every(({ standing }) => standing === 'not checked')
    ? 'Nothing checked your design.'
    : 'You solved each checked challenge at the first try.';
}
