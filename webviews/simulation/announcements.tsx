/** What screen readers say as the run goes on. */
import type { SimulationView } from '../../src/shared/contract/simulation.ts';
import { Alert, LiveRegion } from '../kit/live-region.tsx';
import { describeCutShort } from './cut-short.tsx';
import { announceJob } from './job.tsx';
import type { SimulationModel } from './model.ts';
import { momentsOf, placeIn } from './moments.ts';
import { summarizeSearch } from './search.tsx';
import { MeasuringAnnouncement } from './timing/timing.tsx';
import { announceViolation } from './violation.tsx';

/** The live regions that tell screen readers about the run. While playing, steps are too fast to be read out. */
export function Announcements({ model }: { readonly model: SimulationModel }) {
  const view = model.view.value;
  return (
    <>
      <Alert text={announceViolation(view)} />
      <LiveRegion text={announceText(view)} />
      <LiveRegion text={model.player.playing.value ? 'Playing.' : announceStep(view)} />
      <LiveRegion text={model.notice.value ?? ''} />
      <LiveRegion text={describeCutShort(view)} />
      <LiveRegion text={announceJob(view.job)} />
      <LiveRegion text={summarizeSearch(view.search)} />
      <MeasuringAnnouncement timing={model.timing} />
    </>
  );
}

/** A node's notes say what came of the step, such as a new leader. */
function announceStep({ now: [event, ...caused], cursor }: SimulationView): string {
  if (event === undefined) return 'At the start: nothing has happened yet.';
  const titles = [event, ...caused.filter(({ kind }) => kind === 'note')].map(({ title }) => title);
  return `Step ${cursor.step}: ${titles.join('. ')}`;
}

/** What the intro or the scene says now. */
function announceText(view: SimulationView): string {
  if (view.intro) return `${view.intro.title}. ${view.intro.text}`.replaceAll('`', '');
  if (view.scene === null) return '';
  const said = momentsOf(view)[placeIn(view).at]?.told.map((told) => {
    if (told.kind === 'say') return told.text;
    return told.kind === 'ask' ? `Question: ${told.question}` : `Differs from the scenario. ${told.what} ${told.why}`;
  });
  return said?.join(' ').replaceAll('`', '') ?? '';
}
