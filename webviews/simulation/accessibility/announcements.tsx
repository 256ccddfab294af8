/** What screen readers say as the run goes on. */
import { Alert, LiveRegion } from '../../kit/accessibility/live-region.tsx';
import { describeCutShort } from '../playback/cut-short.tsx';
import { chooseSentence, NOTHING_YET } from '../player/choose-sentence.ts';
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
          model.playback.playing.value ? 'Playing.' : (model.walkthrough.sentence.value?.title ?? announceStep(model))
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

/** The step's number makes a screen reader speak again when two steps have the same sentence. */
function announceStep(model: SimulationModel): string {
  const view = model.deferredView.value;
  const sentence = chooseSentence(view, { showsDetails: model.look.tools.value, experiment: model.experiment.value });
  return sentence ? `Step ${view.cursor.step}: ${sentence.title}` : NOTHING_YET;
}
