/** Plays the deep dives of whole mocks, and measures what repeats. */
import { NO_CLAIMS } from '../../../../src/course/interview/deep-dives/claims.ts';
import { historyOf, type History } from '../../../../src/course/interview/deep-dives/history.ts';
import {
  afterMove,
  startProbing,
  viewOfProbing,
  type Agenda,
  type SavedProbing,
} from '../../../../src/course/interview/probing/probing.ts';
import { divesIn } from '../../../../src/course/interview/stages/timetable.ts';
import { variantOf, type Dive } from '../../../../src/course/pack/deep-dives/dive.ts';
import { shuffled } from '../../../../src/shared/util/shuffle.ts';
import { expertMove } from '../interviewee.ts';

export function agendaWith(
  dives: readonly Dive[],
  { history = [], ...changes }: Partial<Agenda> & { history?: History } = {},
): Agenda {
  const unused = { task: undefined, wanted: undefined, isSpoken: false, followsChange: false };
  return {
    ...unused,
    dives,
    most: divesIn(),
    mistakes: { dives: [], history },
    seed: '',
    claimsIn: () => NO_CLAIMS,
    ...changes,
  };
}

/** Answers everything right, always on the first approach that fits. */
export function playMock(agenda: Agenda): SavedProbing {
  let probing = startProbing(agenda, '');
  for (let view = viewOfProbing(agenda, probing); view; view = viewOfProbing(agenda, probing)) {
    const { dive, numbers } = probing.open!;
    const asked = variantOf(
      agenda.dives.find(({ id }) => id === dive)!,
      numbers,
    )!;
    probing = afterMove(agenda, probing, expertMove(view, [asked]));
  }
  return probing;
}

export const historyAfter = (probing: SavedProbing): History => historyOf([{ panel: { probing } }]);

export const probesIn = (history: History): string[] =>
  history.flatMap(({ dive, answers }) => answers.map(({ probe }) => `${dive}/${probe}`));

/** The share of the tenth mock's probes that came up in nine other scenarios, with whatever nouns and numbers. */
export function repeatsInTenth(scenarios: readonly (readonly Dive[])[], seed: string, most = divesIn()): number {
  const mocks: History[] = [];
  for (const index of shuffled(seed, scenarios.length).slice(0, 10))
    mocks.push(historyAfter(playMock(agendaWith(scenarios[index]!, { history: mocks.flat(), seed, most }))));
  const tenth = probesIn(mocks.pop()!);
  const earlier = probesIn(mocks.flat());
  return tenth.filter((probe) => earlier.includes(probe)).length / tenth.length;
}
