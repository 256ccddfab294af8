/** A flow as a sequence diagram, with what the search found. */
import type { FlowPicture } from '../../src/shared/contract/design/solution-picture.ts';
import { FlowResult } from '../flows/result.tsx';
import { Sequence } from '../flows/sequence.tsx';

export function Flow({ title, report }: FlowPicture) {
  return (
    <figure class="solution-figure" data-fails={report.failure ? true : undefined}>
      <figcaption>{title}</figcaption>
      {report.example && <Sequence story={report.example} at={null} label={title} />}
      <FlowResult report={report} />
    </figure>
  );
}
