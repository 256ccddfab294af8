/** What screen readers say as the run goes on. */
import type { SimulationView } from '../../../src/shared/contract/simulation.ts';
import { Alert, LiveRegion } from '../../kit/live-region.tsx';
import { describeCutShort } from '../playback/cut-short.tsx';
import { announceJob } from '../violations/job.tsx';
import type { SimulationModel } from '../model/model.ts';
import { summarizeSearch } from '../violations/search.tsx';
import { MeasuringAnnouncement } from '../timing/announcement.tsx';
import { announceViolation } from '../violations/violation.tsx';

/** The live regions that tell screen readers about the run. While playing, steps are too fast to be read out. */
export function Announcements({ model }: { readonly model: SimulationModel }) {
  const view = model.deferredView.value;
  return (
    <>
      <Alert text={announceViolation(view)} />
      <LiveRegion
        text={
          model.playback.playing.value ? 'Playing.' : (model.walkthrough.sentence.value?.title ?? announceStep(view))
        }
      />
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
