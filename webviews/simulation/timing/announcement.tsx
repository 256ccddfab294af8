import { LiveRegion } from '../../kit/accessibility/live-region.tsx';
import type { TimingModel } from './model.ts';

/** Announces a measurement to screen readers, without the progress, which would be read out constantly. */
export function MeasuringAnnouncement({ timing }: { readonly timing: TimingModel }) {
  const latest = timing.view.value?.measurements.at(-1);
  const text = timing.job.value?.running ? 'Measuring.' : latest ? `Measured: ${latest.label}.` : '';
  return <LiveRegion text={text} />;
}
