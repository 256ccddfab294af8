import { nextLabel } from '../../../src/shared/contract/course/next-step.ts';
import { Button } from './button.tsx';

interface NextButtonProps {
  /** The title of the learner's next step. Without one, there is no button. */
  readonly next: string | null | undefined;
  readonly panel: { attempt(method: 'continue', params: null): Promise<unknown> };
}

/** Leads from a finished task to the next one, or says that the day is done. */
export function NextButton({ next, panel }: NextButtonProps) {
  return next ? <Button onClick={() => void panel.attempt('continue', null)}>{nextLabel(next)}</Button> : null;
}
